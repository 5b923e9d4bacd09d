import {
  compare,
  type DirectorSetup,
  findOtherServers,
  followEntries,
  type KnownEntry,
  kernelTable,
} from '@lvs/checks/facts'
import { type OtherServer, toVirtualServer } from '@lvs/checks/parsers'
import type { Probes } from '@lvs/checks/probe'
import type { Deadline } from '@lvs/plugin'
import { undefinedIfEmpty } from '#core/lists.ts'

const recentMs: number = 3_600_000

/**
 * The virtual servers that keepalived does not provide, also those that have left the table. undefined if there are none.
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
  const selectUndeclared = (services: readonly KnownEntry[]): KnownEntry[] => {
    const strays = new Set(
      services.length === 0 ? [] : compare(configured, { source: 'save', services }).strays,
    )
    return services.filter(each => strays.has(each))
  }
  // Until its next reload, keepalived keeps an entry that has left its file.
  const mayBeOwn: boolean =
    !isLoaded && director.running?.children.some(({ role }) => role === 'checkers') === true
  const known = await followEntries(entries, { now, select: selectUndeclared, learns: !mayBeOwn }, probes)
  const all: OtherServer[] = [
    ...declared.map(block => ({ ...block, origin: 'rules file' as const })),
    ...known.map(each => describeEntry(each, now)),
  ]
  return undefinedIfEmpty(all)
}

/** A description must not change with each health check, so it has no weights of the table. */
function describeEntry(entry: KnownEntry, now: number): OtherServer {
  const findGone = (seen: number = now): OtherServer['gone'] =>
    seen === now ? undefined : now - seen < recentMs ? 'recently' : 'long ago'
  const { sorryServer: _, realServers, ...block } = toVirtualServer(entry, 'table', kernelTable)
  const times = new Map(entry.servers.map(({ address, port, seen }) => [`${address} ${port}`, seen]))
  return {
    ...block,
    origin: 'table',
    isUnused: entry.isUsed ? undefined : true,
    gone: findGone(entry.seen),
    realServers: realServers.map(each => ({
      ...each,
      weight: 1,
      gone: findGone(times.get(`${each.address} ${each.port}`)),
    })),
  }
}
