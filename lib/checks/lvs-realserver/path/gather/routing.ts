import { formats } from '../../../../parsers/host/formats.ts'
import { makeRouter, type RouteEntry } from '../../../../parsers/host/route-table.ts'
import { readRoutesFor } from '../../../../probe/host/routes.ts'
import { readKernelFile } from '../../../../probe/host/sources.ts'
import type { Probes } from '../../../../probe/probes.ts'

/** The main routing tables, read from /proc: they answer most questions without a process for each address. */
export interface Routing {
  /** The most specific route; undefined without one, or if the table cannot be read. */
  readonly find: (address: string) => RouteEntry | undefined
  /** There are other tables, so a policy rule may decide instead. */
  readonly hasPolicies: boolean
  /** Families with routes of the types blackhole, unreachable or prohibit. */
  readonly refusing: ReadonlySet<4 | 6>
}

/** @param addresses those of the services: the check needs only the routes of their families */
export async function readRouting(
  addresses: readonly string[],
  probes: Pick<Probes, 'readFile' | 'readFileStart'>,
): Promise<Routing> {
  const [routes, tables] = await Promise.all([
    readRoutesFor(addresses, probes),
    readKernelFile('/proc/net/fib_triestat', 1_000_000, formats.routingTables, probes),
  ])
  const refusing = routes.filter(({ device }) => device === undefined)
  return {
    find: makeRouter(routes),
    // Each table has a title: `Main:`, `Local:`, `Id 100:` (fib_triestat_seq_show() in net/ipv4/fib_trie.c).
    hasPolicies: tables.ok && /^Id \d/m.test(tables.value),
    refusing: new Set(refusing.map(({ network }) => (network.includes(':') ? 6 : 4))),
  }
}
