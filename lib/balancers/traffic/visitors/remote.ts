/**
 * Notes when clients from other networks have last got a response. Only they prove the way through the router.
 * A few of them are enough, so this also works where the traffic is too thin for a rate.
 */

import { bytesOf, isInSubnet } from '@lvs/host/addresses'
import type { AttachedNetwork } from '@lvs/host/network'

export interface ServedClient {
  readonly client: string
  /** Seconds since its response. */
  readonly age: number
}

/**
 * `regular` remote clients within `seconds` show that a website has regular ones.
 * `ofRepair` are enough to show the end of an outage. A single one could be the monitoring host.
 */
export const remoteClients = { regular: 4, seconds: 60, ofRepair: 2 } as const

/**
 * Returns the seconds since each of the last remote clients has got a response. `served` and the result have the newest first.
 * undefined if there are too few, or if the networks of this host are unknown.
 */
export function listRemoteAges(
  served: Iterable<ServedClient>,
  networks: readonly AttachedNetwork[] | undefined,
): number[] | undefined {
  if (networks === undefined) return undefined
  const seen = new Set<string>()
  const ages: number[] = []
  for (const { client, age } of served) {
    if (ages.length === remoteClients.regular || age > 2 * remoteClients.seconds) break
    if (seen.has(client)) continue
    seen.add(client)
    if (isRemote(client.replace(/^::ffff:(?=\d+\.)/i, ''), networks)) ages.push(Math.max(0, Math.ceil(age)))
  }
  return ages.length < remoteClients.ofRepair ? undefined : ages
}

function isRemote(client: string, networks: readonly AttachedNetwork[]): boolean {
  return (
    bytesOf(client) !== undefined &&
    !networks.some(({ address, prefix }) => isInSubnet(client, address, prefix))
  )
}
