import { familyOf } from '@lvs/host/addresses'
import type { Packet } from '@lvs/host/firewall'
import type { Tunnel } from '@lvs/host/ipvs'

/**
 * Returns the outer header of a packet in the tunnel to a real server, which is all that a firewall sees of it.
 * @param inner the family of the VIP
 */
export function describeOuterPacket(
  inner: 4 | 6,
  server: string,
  { type, port }: Tunnel = { type: 'ipip' },
): Pick<Packet, 'family' | 'protocol' | 'port' | 'address'> {
  const protocol: string = { ipip: inner === 4 ? 'ipencap' : 'ipv6', gre: 'gre', gue: 'udp' }[type]
  return { family: familyOf(server), protocol, port, address: server }
}
