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

/** The common names of ports in /etc/services, which a hand-written rule may use. */
const services = new Map(Object.entries({ ssh: 22, domain: 53, http: 80, https: 443 }))

/** Returns the number of a port, given that number or a common name. NaN for another name. */
export function parseRulePort(text: string): number {
  return services.get(text) ?? Number(text)
}
