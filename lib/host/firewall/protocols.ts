/** Other names and the numbers of protocols, as /etc/protocols and nft show them. */
const names: Readonly<Record<string, string>> = {
  '1': 'icmp',
  '2': 'igmp',
  '4': 'ipencap',
  ipv4: 'ipencap',
  '6': 'tcp',
  '17': 'udp',
  '41': 'ipv6',
  '47': 'gre',
  '51': 'ah',
  '58': 'icmpv6',
  'ipv6-icmp': 'icmpv6',
  '112': 'vrrp',
  carp: 'vrrp',
  '132': 'sctp',
}

/** Returns the canonical name of a protocol, given its number or another name. */
export function nameProtocol(text: string): string {
  return names[text] ?? text
}
