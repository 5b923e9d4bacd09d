import { type Action, inspect } from './action.ts'

/** The kind of a gap behind which a firewall, traffic control or a setting of either may drop packets. */
export const firewallKind = 'firewall'

/** Returns a gap of the kind `firewallKind`. A prediction does not call a failover to a host with such a gap safe. */
export function firewallGap(subject: string): { readonly kind: string; readonly subject: string } {
  return { kind: firewallKind, subject }
}

/** Returns `hiddenCauses` for a rule about lost packets. `command` reads the firewall; by default the same call does. */
export function mayBeFirewall(command?: string): Readonly<Record<string, Action>> {
  return {
    [firewallKind]: inspect(command === undefined ? 'Run this check as root' : 'Run as root', command),
  }
}
