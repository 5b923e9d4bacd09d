/** Finds the addresses from which this host reaches the directors. */

import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { familyOf } from '@lvs/host/addresses'
import { resolve } from '@lvs/host/requests'
import { type Deadline, withinSeconds } from '@lvs/plugin'

/** The addresses from which this host reaches these hosts. */
export async function findOwnAddresses(hosts: readonly string[], deadline: Deadline): Promise<string[]> {
  const soon: Deadline = withinSeconds(5, deadline)
  const resolved = await Promise.all(hosts.map(host => resolve(host, undefined, soon)))
  const own = new Set<string>()
  for (const address of resolved.flatMap(outcome => (outcome.ok ? outcome.value : []))) {
    const source: string | undefined = await findSource(address)
    if (source !== undefined) own.add(source)
  }
  return [...own]
}

/**
 * Returns the source address for reaching an address.
 * Connecting a UDP socket only chooses the route: it sends nothing, and needs no iproute2.
 */
async function findSource(address: string): Promise<string | undefined> {
  const socket = createSocket(familyOf(address) === 4 ? 'udp4' : 'udp6')
  try {
    // Any port would do.
    socket.connect(9, address)
    await once(socket, 'connect')
    return socket.address().address.replace(/%.*/, '')
  } catch {
    return undefined
  } finally {
    socket.close()
  }
}
