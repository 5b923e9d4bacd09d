/** The kind of a gap behind which a firewall, traffic control or a setting of either may drop packets. */
export const firewallKind = 'firewall'

/** Names a gap of this kind. A prediction does not call a failover to this host safe. */
export function firewallGap(subject: string): { readonly kind: string; readonly subject: string } {
  return { kind: firewallKind, subject }
}
