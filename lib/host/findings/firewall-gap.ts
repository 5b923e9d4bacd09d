/** A gap is a source that a check could not read. One of this kind may drop packets: a firewall, tc, or their settings. */
export const firewallKind = 'firewall'

/** Returns a gap of the kind `firewallKind`. A prediction does not call a failover to a host with such a gap safe. */
export function firewallGap(subject: string): { readonly kind: string; readonly subject: string } {
  return { kind: firewallKind, subject }
}
