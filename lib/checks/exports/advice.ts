/** `@lvs/checks/advice` has the fixes and explanations that both a check and the cluster print. */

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
