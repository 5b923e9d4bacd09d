/** Looks up how the kernel of a real server routes the packets of a client, and the responses. */

import { familyOf } from '@lvs/host/addresses'
import {
  effectiveSetting,
  findNeighbourEntry,
  type Interface,
  isLoopback,
  isRunning,
  type MatchedRoute,
  makeRouter,
  parseRouteGet,
  queryIp,
  type Route,
  readNeighbours,
  readRoutesFor,
  readSetting,
} from '@lvs/host/network'
import { formats, type Outcome, type Probes, readKernelFile } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import type { ClientPath } from '../facts.ts'
import type { ChosenClient } from './choose-clients.ts'

/** True if the main table shows the whole path: the client is in the network of the interface, and nothing else decides. */
export function hasTrivialPath(
  { isNear, special, waitsFor, link }: ChosenClient,
  interfaces: readonly Interface[],
  { hasPolicies }: Routing,
): boolean {
  if (!isNear || special !== undefined || waitsFor !== undefined || hasPolicies) return false
  const isWide = ({ family, prefix, scope }: Interface['addresses'][number]) =>
    scope === 'global' && prefix < (family === 4 ? 32 : 128)
  return !interfaces.some(
    device =>
      (device.name === link && device.vrf !== undefined) ||
      (isLoopback(device) && device.addresses.some(isWide)),
  )
}

/** Returns the network of the route to the address, unless it is the default route. */
export function findSpecificRoute(address: string, { find }: Routing): string | undefined {
  const route = find(address)
  return route === undefined || route.prefix === 0 ? undefined : route.network
}

/** The main routing tables, read from /proc. They serve most lookups without a process for each address. */
export interface Routing {
  /** The most specific route; undefined without one, or if the table cannot be read. */
  readonly find: (address: string) => MatchedRoute | undefined
  /** There are other tables, so a policy rule may decide instead. */
  readonly hasPolicies: boolean
  /** Families with routes of the types blackhole, unreachable or prohibit. */
  readonly refusing: ReadonlySet<4 | 6>
}

/** Reads the routing tables for the address families of the services in `addresses`. */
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
    hasPolicies: tables.ok && /^Id /m.test(tables.value),
    refusing: new Set(refusing.map(({ network }) => familyOf(network))),
  }
}

/** States of neighbours that have answered, or that need not. `FAILED` may be from last week. */
const reachableStates = ['REACHABLE', 'STALE', 'DELAY', 'PROBE', 'NOARP']

/** Returns a function that looks up what the kernel does with the packets of a client, and with the responses. */
export function makePathLookup(
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): (question: ChosenClient) => Promise<ClientPath> {
  const asked = new Map<string, Promise<string | undefined>>()
  let first: ReturnType<typeof readNeighbours> | undefined
  const get = (words: readonly string[]): Promise<Outcome<Route>> =>
    queryIp(['-j', 'route', 'get', ...words], parseRouteGet, probes, deadline)

  /**
   * Returns the state of a neighbour. If it is not known to be there, a ping makes the kernel resolve it.
   * The kernel never resolves a permanent entry, so there only a response to the ping counts.
   */
  const findNeighbour = async (address: string, device: string): Promise<string | undefined> => {
    const find = async (all: ReturnType<typeof readNeighbours>) => {
      const neighbours = await all
      if (!neighbours.ok) return undefined
      return findNeighbourEntry(neighbours.value, address, device)?.state
    }
    first ??= readNeighbours(probes, deadline)
    const state = await find(first)
    if (state !== undefined && reachableStates.includes(state)) return state
    const target = address.startsWith('fe80') ? `${address}%${device}` : address
    const reply = await probes.ping(singlePing(target), deadline)
    if (reply.ok && reply.value.received > 0) return 'REACHABLE'
    return find(readNeighbours(probes, deadline))
  }

  return async question => {
    const { client, served, link, isKnown, isTunnelled, waitsFor } = question
    const vrf = interfaces.find(({ name }) => name === link)?.vrf
    const setting = familyOf(served) === 6 ? undefined : await readSetting(link, 'rp_filter', probes)
    const rpFilter = setting?.ok === true && effectiveSetting(setting.value) > 0 ? setting.value : undefined
    // The route of the incoming packet is only looked up if a VRF or rp_filter may drop it.
    const checksArrival = isKnown && isTunnelled !== true && (vrf !== undefined || rpFilter !== undefined)
    const [answer, arrival] = await Promise.all([
      get([client, 'from', served]),
      checksArrival ? get([served, 'from', client, 'iif', link]) : undefined,
    ])
    const path = { ...question, arrival, rpFilter, vrf, answer }
    const { device, gateway, type } = answer.ok ? answer.value : {}
    if (device === undefined || type !== 'unicast') return path
    const leaving = interfaces.find(({ name }) => name === device)
    if (leaving !== undefined && (!isRunning(leaving) || leaving.kind === 'dummy'))
      return { ...path, isDead: true }
    // A client on this link needs no test, because its packets have arrived. But with a half-open connection, its MAC may be
    // wrong.
    if (gateway === undefined && device === link && waitsFor === undefined) return path
    const hop = gateway ?? client
    const state = asked.getOrInsertComputed(`${hop} ${device}`, () => findNeighbour(hop, device))
    return { ...path, nextHop: await state }
  }
}
