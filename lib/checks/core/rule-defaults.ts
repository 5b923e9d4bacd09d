/**
 * The fields that many rules have in common. `basis` says how a rule knows about an impact on clients: `inferred` from a
 * setting or a state, `risk` if that needs another event such as a failover, and `lint` for a mere flaw.
 */

/** The common fields of each rule that means that the check could not find out. That says nothing about clients. */
export const unknownRuleDefaults = { state: 'UNKNOWN', basis: 'risk' } as const

/** The common fields of each rule for a setting or a state that implies an outage. */
export const inferredOutage = { state: 'CRITICAL', basis: 'inferred' } as const

/** The common fields of each CRITICAL rule that affects no client until something else happens. */
export const majorRisk = { state: 'CRITICAL', basis: 'risk' } as const

/** The common fields of each WARNING that affects no client yet. With an empty `breaks`, it is the cause of no symptom. */
export const minorRisk = { state: 'WARNING', basis: 'risk', breaks: [] } as const

/** The common fields of each rule for a flaw that is only advice. */
export const lintAdvice = { state: 'advice', basis: 'lint' } as const

/** The name of the rule case that applies if connections contradict a finding. */
export const ifClientsConnect = 'if clients get through anyway'
