import { type Action, firewallKind, fix, inspect } from '@lvs/host/findings'
import type { FirewallSnapshot } from '@lvs/host/firewall'
import { type Failure, failure, type Outcome, valueIfOk } from '@lvs/host/probes'

/** The firewall rules, or why they are unknown. `gap` of a snapshot says why a part of them is unknown. */
export type FirewallFacts = Outcome<FirewallSnapshot> | 'not asked'

/**
 * Whether the firewall has rules of a kind that the check has not read, as far as an unprivileged user can find out.
 * `likely`: the kernel has such a rule. `possible`: nothing shows that it has none.
 */
export type UnreadRules = 'likely' | 'possible'

/** The maximum number of clients whose packets are traced one by one. With more, the clients are not just a few proxies. */
export const fewClients = 10

/** Returns the firewall rules, or undefined if the check has not read them. */
export function firewallIfRead(firewall: FirewallFacts | undefined): FirewallSnapshot | undefined {
  return firewall === 'not asked' ? undefined : valueIfOk(firewall)
}

export function isFullyRead(firewall: FirewallFacts): boolean {
  return firewall !== 'not asked' && firewall.ok && firewall.value.gap === undefined
}

const useFirewall: Action = fix('Use --firewall, so that the check reads the rules with sudo')

/** Why the firewall was not read in a call without --firewall. */
export const notAsked: Failure = failure('denied', 'only root may read the firewall', [useFirewall])

/** Why the check does not know all rules. */
export function explainUnread(firewall: FirewallFacts): Failure {
  const problem = firewall === 'not asked' ? undefined : firewall.ok ? firewall.value.gap : firewall
  return problem ?? notAsked
}

/** Returns `hiddenCauses` for a rule about lost packets. `command` reads the firewall; by default the same call does. */
export function mayBeFirewall(command?: string): Readonly<Record<string, Action>> {
  return {
    [firewallKind]: inspect(command === undefined ? 'Run this check as root' : 'Run as root', command),
  }
}
