import { parseAddress } from '#addresses/address.ts'
import { readHexEndpoint } from '#network/parse/parse-sockets.ts'

/** A sync daemon of IPVS sends the table of connections (master), or receives it from the other director (backup). */
export type SyncRole = 'master' | 'backup'

/**
 * Finds the running sync daemons of IPVS by the sockets that the kernel opens for them (its ip_vs_sync.c): the master
 * connects to the multicast group, the backup binds it. Every user may read the sockets, but ipvsadm needs root.
 * `text` is /proc/net/udp, or udp6 for an IPv6 group.
 */
export function findSyncDaemons(text: string, group: string, port: number): readonly SyncRole[] {
  const address = parseAddress(group)?.text
  const isGroup = (hex = '') => {
    const endpoint = readHexEndpoint(hex)
    return endpoint !== undefined && endpoint.address === address && endpoint.port === port
  }
  const roles = new Set<SyncRole>()
  for (const line of text.split('\n')) {
    const [, local, remote, , , , , user] = line.trim().split(/\s+/, 8)
    if (user !== '0') continue
    if (isGroup(remote)) roles.add('master')
    if (isGroup(local)) roles.add('backup')
  }
  return [...roles]
}

/** Whether root has bound a multicast group, as the backup daemon does. Most other programs bind all addresses instead. */
export function hasMulticastReceiver(text: string): boolean {
  return text.split('\n').some(line => {
    const [, local = '', , , , , , user] = line.trim().split(/\s+/, 8)
    return user === '0' && /^(?:22[4-9]\.|23\d\.|ff[\da-f]{2}:)/.test(readHexEndpoint(local)?.address ?? '')
  })
}
