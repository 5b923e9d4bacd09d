import type { Rules } from './rule.ts'

/**
 * Problems that a cause explains, if a check reports them at the same time. On directors and services, the problem of a real
 * server only explains statements that concern this real server.
 */
export interface Effect {
  /**
   * Where they are. `services`: what clients get. `VIPs`: the same, ping, and who answers for a VIP. `hosts behind NAT`: real
   * servers that the monitoring host reaches through the directors.
   */
  readonly on: 'this host' | 'directors' | 'services' | 'VIPs' | 'hosts behind NAT'
  /** Ids of rules. `RULE:VARIANT` selects one kind of problem of a rule. */
  readonly rules: readonly string[]
  /** If the cause names some of these, it only explains problems that concern one of them. */
  readonly same?: readonly ('VIP' | 'service' | 'real server')[]
  /** Otherwise clients do not notice the fault of this director. */
  readonly if?: 'it holds the VIP' | 'no director is MASTER'
  /** Only services with this forwarding method. */
  readonly method?: 'DR' | 'NAT' | 'TUN'
}

/** What the rules of a check explain in the whole cluster. `lvs-checks status` uses it to tell causes from consequences. */
export type Effects<R extends Rules = Rules> = readonly {
  readonly causes: readonly ((keyof R & string) | `${keyof R & string}:${string}`)[]
  readonly explain: readonly Effect[]
}[]
