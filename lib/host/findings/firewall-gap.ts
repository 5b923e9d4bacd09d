/** The kind of a gap behind which a firewall, traffic control or a setting of either may drop packets. */
export const firewallKind = 'firewall'

/** Returns a gap of the kind `firewallKind`. A prediction does not call a failover to a host with such a gap safe. */
export function firewallGap(subject: string): { readonly kind: string; readonly subject: string } {
  return { kind: firewallKind, subject }
}
