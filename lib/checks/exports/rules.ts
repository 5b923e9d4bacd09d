/** `@lvs/checks/rules` has the rules of the checks, and the functions that apply one to facts. */

export { adviseGrant, adviseOnReplication, describeLeaderHint } from '../advice/database.ts'
export {
  type ExpectedFailover,
  explainObstacle,
  nameTrackers,
  promoteSecondaries,
} from '../advice/explain-obstacle.ts'
export { fitToDirectors } from '../advice/fit-hints.ts'
export { describeRisk, nextStart, withoutForecast } from '../advice/forecast.ts'
export { adviseNonlocalBind, showSnat } from '../advice/kernel.ts'
export {
  type File,
  raiseFileLimit,
  type SysctlSetting,
  setSysctls,
  toFileName,
  writeFiles,
  writeModules,
  writeSettings,
} from '../advice/persistent-fixes.ts'
export {
  adviseOnCause,
  type Counted,
  countCauses,
  describeCause,
  joinClauses,
} from '../advice/role-changes.ts'
export { describeFlaw, fixFlaw } from '../advice/script-flaw.ts'
export { type FindingOf, listLimit, makeReporter, worstImpact } from '../core/finding.ts'
export type { Finding } from '../findings.ts'
export { report as reportDrift } from '../ipvs-drift/rules.ts'
export { shareRules } from '../ipvs-drift/shares/rules.ts'
export { allowForUnknownFiles } from '../keepalived-config/file/gather/unknown-files.ts'
export { toFinding } from '../keepalived-config/file/judge.ts'
export { lintFiles } from '../keepalived-config/host/gather/files.ts'
export { lintInterfaces } from '../keepalived-config/host/gather/interfaces.ts'
export { findPitfalls } from '../keepalived-config/host/gather/pitfalls.ts'
export { type HostDiagnostic, hostRules } from '../keepalived-config/host/rules.ts'
export { compareModels } from '../keepalived-config/pair/gather/compare.ts'
export type { PeerDifference } from '../keepalived-config/pair/gather/difference.ts'
export { joinDifferences } from '../keepalived-config/pair/judge.ts'
export { checkRules, configRules, stateOf } from '../keepalived-config/rules.ts'
export { judgeSenders } from '../lvs-director/firewall/judge/adverts.ts'
export { report as reportDirector } from '../lvs-director/from-outside/rules.ts'
export { remoteRules } from '../lvs-realserver/from-outside/rules.ts'
export { judgeUnprepared } from '../lvs-realserver/judge-unprepared.ts'
export type { PoolContext } from '../lvs-realserver/proxy/judge/pool-context.ts'
export { judgeLeaders, judgePools } from '../lvs-realserver/proxy/judge/pools.ts'
export { reportHealthPorts } from '../lvs-realserver/service/health-ports.ts'
export { report as reportService } from '../lvs-realserver/service/rules.ts'
export { judgeUnpacking } from '../lvs-realserver/tunnel/unpacking.ts'
export { ruleTables } from '../rules.ts'
export { type Dependency, dependencies, isListedInExplains, linksOf } from '../shared/dependencies.ts'
export { byNameServer } from '../shared/takeover/facts.ts'
export { adviseDeclaration, mayBeSetUp } from '../shared/takeover/judge.ts'
export { takeoverDeclaration } from '../shared/takeover/rules.ts'
