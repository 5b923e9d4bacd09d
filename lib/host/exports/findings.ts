/** `@lvs/host/findings` has the terms in which a problem is reported: rules, their values, and actions. */

export {
  type Action,
  addLastingSteps,
  addWarning,
  type Command,
  changedAddresses,
  type DaemonStep,
  type DisruptiveStep,
  daemon,
  disruptiveStep,
  elsewhere,
  fix,
  type Hint,
  inspect,
  intent,
  joinCommands,
  listCutOff,
  mergeHints,
  orElse,
  repeatFor,
  rollOut,
  runAfter,
  runCommand,
  type Steps,
  type SystemctlVerb,
  splitWarning,
  untilReboot,
} from '../findings/action.ts'
export { firewallGap, firewallKind } from '../findings/firewall-gap.ts'
export type { ClusterComponent } from '../findings/part.ts'
export { hostAt, partsOf, placeholder, thisHost } from '../findings/phrase.ts'
export type {
  CausalLinks,
  EvidenceBasis,
  Impact,
  Refutation,
  Rule,
  RuleIdOf,
  Rules,
  Trait,
} from '../findings/rule.ts'
export { aboutAll, joinAbout, type ProblemSubjects } from '../findings/subjects.ts'
export { declareValues, type Values, type ValuesFor, type ValuesOf } from '../findings/values.ts'
