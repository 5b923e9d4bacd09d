/** `@lvs/checks/rules` has the rules of the checks, and the functions that apply one to facts. */

export type { Part } from '../core/part.ts'
export type { Basis, Impact, Links, Rule, RuleIdOf, Rules, Trait } from '../core/rule.ts'
export { declareValues, type Values, type ValuesOf } from '../core/values.ts'
export type { Finding } from '../findings.ts'
export { shareRules } from '../ipvs-drift/shares/rules.ts'
export { type HostDiagnostic, hostRules } from '../keepalived-config/host/rules.ts'
export { checkRules, rules as configRules, stateOf } from '../keepalived-config/rules.ts'
export { remoteRules } from '../lvs-realserver/from-outside/rules.ts'
export { ruleTables } from '../rules.ts'
export { type Dependency, dependencies, isNamed, linksOf } from '../shared/dependencies.ts'
