export { compare, compareFacts } from '../ipvs-drift/compare/compare.ts'
export { syncDaemonGap } from '../ipvs-drift/facts.ts'
export { report as reportDrift } from '../ipvs-drift/rules.ts'
export { listLimit } from '../keepalived-config/file/gather/about.ts'
export { allowForUnknownFiles } from '../keepalived-config/file/gather/unknown-files.ts'
export { toFinding } from '../keepalived-config/file/judge.ts'
export { accountOf } from '../keepalived-config/host/gather/accounts.ts'
export { lintFiles } from '../keepalived-config/host/gather/files.ts'
export { lintInterfaces } from '../keepalived-config/host/gather/interfaces.ts'
export { searched, searchProgram } from '../keepalived-config/host/gather/scripts.ts'
export {
  findStartedPath,
  findTraps,
  lacksInterpreter,
  textLimit,
} from '../keepalived-config/host/gather/traps.ts'
export {
  explainObstacle,
  nameTrackers,
  promoteSecondaries,
  type Subject,
} from '../keepalived-config/pair/explain-obstacle.ts'
export { compareModels } from '../keepalived-config/pair/gather/compare.ts'
export type { Difference } from '../keepalived-config/pair/gather/difference.ts'
export { matchInstances } from '../keepalived-config/pair/gather/match.ts'
export { joinDifferences } from '../keepalived-config/pair/judge.ts'
export { describeRisk, nextStart } from '../keepalived-config/running/claims.ts'
export { findLoaded, findStartTime, listLoads } from '../lvs-director/daemon/config-loaded.ts'
export { findNewest } from '../lvs-director/daemon/gather/expected.ts'
export { viewDirector } from '../lvs-director/director-view.ts'
export { report as reportDirector } from '../lvs-director/from-outside/rules.ts'
export {
  adviseOnCause,
  type Counted,
  countCauses,
  describeCause,
  joinClauses,
} from '../lvs-director/log/causes.ts'
export { isOfNamesake } from '../lvs-director/log/gather.ts'
export { listSources } from '../lvs-director/packet-filter/adverts-to-follow.ts'
export { judgeSenders } from '../lvs-director/packet-filter/judge/adverts.ts'
export {
  answersThroughNat,
  betweenDirectors,
  into,
  out,
} from '../lvs-director/packet-filter/packets-to-follow.ts'
export { withoutQueued } from '../lvs-director/path/gather/count-answers.ts'
export { locateVips } from '../lvs-director/roles/vip-locations.ts'
export { describeLeaderHint } from '../lvs-director/words.ts'
export { listExpected } from '../lvs-realserver/expected/gather.ts'
export { portsOf, targetsOfModel } from '../lvs-realserver/expected/targets.ts'
export { findFacing, isInNetwork } from '../lvs-realserver/interfaces/director-links.ts'
export { runsScriptAsMaster } from '../lvs-realserver/on-director/notify.ts'
export {
  isUntested,
  listOwnServices,
  type Readiness,
  socketStates,
} from '../lvs-realserver/on-director/readiness.ts'
export { readOpenFiles } from '../lvs-realserver/path/gather/open-files.ts'
export type { Circumstances } from '../lvs-realserver/proxy/judge/circumstances.ts'
export { judgeLeaders, judgePools } from '../lvs-realserver/proxy/judge/pools.ts'
export { findSigns } from '../lvs-realserver/redirect/gather/signs.ts'
export { socketPlaceOf } from '../lvs-realserver/service/listening.ts'
export { allowAbsent } from '../lvs-realserver/service/program.ts'
export { report as reportService } from '../lvs-realserver/service/rules.ts'
export { listDevices } from '../lvs-realserver/tunnel/devices.ts'
export { type Device, judgeUnpacking, type Tunnelled } from '../lvs-realserver/tunnel/unpacking.ts'
export { describeFlaw, fixFlaw } from '../lvs-realserver/vip-script/flaw.ts'
export { readLocalRoutes } from '../lvs-realserver/vips/gather.ts'
export { report as reportVips } from '../lvs-realserver/vips/rules.ts'
export {
  aboutTargets,
  keyOfService,
  listPorts,
  namePorts,
  nameVips,
  withoutForecast,
} from '../lvs-realserver/words.ts'
export { adviseGrant, adviseOnReplication } from '../vip-service/database/words.ts'
export { isUnheard } from '../vip-service/facts.ts'
export { endOf } from '../vip-service/tls/judge/certificate.ts'
