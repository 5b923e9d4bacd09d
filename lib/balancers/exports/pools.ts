/** `@lvs/balancers/pools` has the tree of websites, pools and servers, and the verdicts on its pools. */

export type { Balancer, ServerAdminState, SwitchRequest } from '../pools/balancer.ts'
export {
  contrastKinds,
  type Defect,
  type DefectKind,
  defectKinds,
  describeDefect,
  type HealthCheckContrast,
  locateDefect,
} from '../pools/defect.ts'
export {
  type CertificateFile,
  describeSkipped,
  maxCertificateFiles,
  type OwnProgram,
  type ProgramFacts,
  withoutTree,
} from '../pools/program.ts'
export {
  limitSources,
  maxSources,
  type NoteSource,
  reportSource,
  type SourceReport,
} from '../pools/source.ts'
export {
  hasDetour,
  hasServer,
  isPaused,
  isUsable,
  listChosen,
  listLeaders,
  listPoolNames,
  listServing,
  matchesName,
  maxPages,
  nameWebsites,
  observations,
  obstacles,
  type Pool,
  poolNeeds,
  roles,
  type Server,
  serverStates,
  splitAddress,
  summarizeServer,
  type Tree,
  unusedReasons,
  type Website,
  type WebsiteAccess,
  type WebsitePage,
  type WebsiteRoute,
  webProtocols,
  type YesNoUnknown,
} from '../pools/tree.ts'
export { balancers, findBalancer, formatLogCommand } from '../registry.ts'
