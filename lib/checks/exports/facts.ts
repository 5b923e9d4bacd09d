/** `@lvs/checks/facts` has the facts that the checks gather, and the functions that derive more of them. */

export {
  type CheckedVip,
  type DatabaseResult,
  type DirectResult,
  type FailingTracker,
  mostChecked,
  type Observed,
  type RequestResult,
} from '../core/observed.ts'
export type { DriftFacts, ExpectedFacts } from '../ipvs-drift/facts.ts'
export type { ConfigFacts } from '../keepalived-config/facts.ts'
export type { DirectorFacts, LocalFacts as LocalDirectorFacts } from '../lvs-director/facts.ts'
export type { InstanceLog, LogFacts } from '../lvs-director/log/facts.ts'
export type { LocalFacts as LocalRealServerFacts, RealServerFacts, Target } from '../lvs-realserver/facts.ts'
export type { Conversation, ServiceFacts } from '../vip-service/facts.ts'
