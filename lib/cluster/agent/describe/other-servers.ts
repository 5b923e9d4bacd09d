/** Describes the virtual servers of this director that keepalived does not manage. */

import {
  compare,
  type DirectorSetup,
  findOtherServers,
  kernelTable,
  type SavedIpvsEntry,
  trackIpvsEntries,
} from '@lvs/checks/facts'
import { undefinedIfEmpty } from '@lvs/host/data'
import { toVirtualServer } from '@lvs/host/ipvs'
import type { OtherServer } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'

/** An entry that has left the IPVS table counts as gone `recently` for so long. */
const recentMs: number = 3_600_000

/**
 * Returns the virtual servers that keepalived does not manage, or undefined if there are none: those that a rules file of
 * ipvsadm declares, and the other entries of the IPVS table (`strays`), also those that have left it since an earlier run.
 * @param isLoaded keepalived uses its present files
 */
export async function describeOthers(
  director: DirectorSetup,
  isLoaded: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<OtherServer[] | undefined> {
  const found = await findOtherServers(director, probes, deadline)
  if (found === undefined) return undefined
  const { declared, entries } = found
  const { global, virtualServers } = director.model
  const configured = { global, virtualServers: [...virtualServers, ...declared] }
  const now: number = deadline.today()
  const selectUndeclared = (services: readonly SavedIpvsEntry[]): SavedIpvsEntry[] => {
    const strays = new Set(
      services.length === 0 ? [] : compare(configured, { source: 'save', services }).strays,
    )
    return services.filter(service => strays.has(service))
  }
  // Until its next reload, keepalived keeps an entry that has left its file. So no new entry is learned as foreign until then.
  const mayBeOfKeepalived: boolean =
    !isLoaded && director.running?.children.some(({ role }) => role === 'checkers') === true
  const known = await trackIpvsEntries(
    entries,
    { now, select: selectUndeclared, learns: !mayBeOfKeepalived },
    probes,
  )
  const all: OtherServer[] = [
    ...declared.map(block => ({ ...block, origin: 'rules file' as const })),
    ...known.entries.map(entry => describeEntry(entry, now)),
  ]
  return undefinedIfEmpty(all)
}

/** Describes an entry of the IPVS table. It omits the weights, because a description must not change with each health check. */
function describeEntry(entry: SavedIpvsEntry, now: number): OtherServer {
  const findGone = (seen: number = now): OtherServer['gone'] =>
    seen === now ? undefined : now - seen < recentMs ? 'recently' : 'long ago'
  const { sorryServer: _, realServers, ...block } = toVirtualServer(entry, 'table', kernelTable)
  const times = new Map(entry.servers.map(({ address, port, seen }) => [`${address} ${port}`, seen]))
  return {
    ...block,
    origin: 'table',
    isUnused: entry.isUsed ? undefined : true,
    gone: findGone(entry.seen),
    realServers: realServers.map(server => ({
      ...server,
      weight: 1,
      gone: findGone(times.get(`${server.address} ${server.port}`)),
    })),
  }
}
