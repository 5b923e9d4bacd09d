import type { Deadline } from '@lvs/plugin'
import { familyOf } from '#core/address.ts'
import { effective } from '#parsers/host/arp-settings.ts'
import type { Client } from '#parsers/host/clients.ts'
import { formats } from '#parsers/host/formats.ts'
import { type Interface, isLoopback, isRunning } from '#parsers/host/interface.ts'
import { isUnanswered } from '#parsers/host/neighbour.ts'
import { parseRouteGet, type Route } from '#parsers/host/route.ts'
import { makeRouter, type RouteEntry } from '#parsers/host/route-table.ts'
import { readClients } from '#probe/host/clients.ts'
import { askIp } from '#probe/host/iproute.ts'
import { readNeighbours } from '#probe/host/neighbours.ts'
import { readRoutesFor } from '#probe/host/routes.ts'
import { readKernelFile } from '#probe/host/sources.ts'
import { readSetting } from '#probe/host/sysctl.ts'
import { singlePing } from '#probe/net/single-ping.ts'
import type { Outcome } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { fewClients } from '#shared/packet-filter/gather.ts'
import type { ClientPath } from '../facts.ts'
import { type ChosenClient, chooseClients, type Served } from './choose-clients.ts'

/** An address behind NAT. Its VIP stands for clients in the network of the VIP. */
export type BehindNat = Served & { readonly vip: string | undefined }

/** @param served with DR and TUN: the VIPs that are in use here */
export async function gatherClientPaths(
  served: readonly Served[],
  behindNat: readonly BehindNat[],
  interfaces: readonly Interface[],
  routing: Routing,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly ClientPath[]> {
  if (served.length + behindNat.length === 0) return []
  const clients = await readClients(probes, deadline)
  // Behind NAT this host's own connections have the same address. Clients wait, or a newer route has taken them from the interface.
  const isTaken = ({ address, served: used }: Client) => {
    const [route, own] = [routing.find(address), behindNat.find(each => each.address === used)]
    return route !== undefined && route.prefix > 0 && route.device !== own?.link.name
  }
  const waiting = clients.filter(each => each.waitsFor !== undefined || isTaken(each))
  const nat = [...chooseClients(waiting, behindNat, routing.find), ...nearVips(behindNat, routing)]
  const questions = [
    ...chooseClients(clients, served, routing.find).filter(each => !isPlain(each, interfaces, routing)),
    ...nat.map(each => ({ ...each, special: findSpecial(each.client, routing), isBehindNat: true as const })),
  ]
  const paths = await Promise.all(questions.map(makeAsker(interfaces, probes, deadline)))
  return paths.flatMap(path => {
    const earlier = clients.filter(({ served, waitsFor }) => served === path.served && waitsFor === undefined)
    if (path.isBehindNat && path.isKnown && path.waitsFor === undefined) {
      // Containers of this host may use its address too, and a ban of a few clients is intended.
      const far = earlier.filter(
        ({ address }) => routing.find(address)?.network !== routing.find(path.served)?.network,
      )
      const isLost = !path.answer.ok || path.isDead || isUnanswered(path.nextHop)
      return isLost && far.every(isTaken) ? path : []
    }
    return path.waitsFor !== undefined && doAllWait(earlier, clients)
      ? { ...path, allWait: true as const }
      : path
  })
}

/** A scan leaves half-open connections too, but not those of earlier clients. */
function doAllWait(earlier: readonly Client[], all: readonly Client[]): boolean {
  const waits = ({ address, served }: Client) =>
    all.filter(each => each.address === address && each.served === served && each.waitsFor !== undefined)
      .length > 1
  return earlier.length > 0 && earlier.length <= fewClients && earlier.every(waits)
}

/** The main table shows the whole way: the client is in the network of the interface, and nothing else decides. */
function isPlain(
  { isNear, special, waitsFor, link }: ChosenClient,
  interfaces: readonly Interface[],
  { hasPolicies }: Routing,
): boolean {
  if (!isNear || special !== undefined || waitsFor !== undefined || hasPolicies) return false
  const isWide = ({ family, prefix, scope }: Interface['addresses'][number]) =>
    scope === 'global' && prefix < (family === 4 ? 32 : 128)
  return !interfaces.some(
    each =>
      (each.name === link && each.vrf !== undefined) || (isLoopback(each) && each.addresses.some(isWide)),
  )
}

/** The route to the address, if it is not the default route. */
function findSpecial(address: string, { find }: Routing): string | undefined {
  const route = find(address)
  return route === undefined || route.prefix === 0 ? undefined : route.network
}

/** Behind NAT, clients near the directors are the ones that a second network card or a special route takes away. */
function nearVips(behindNat: readonly BehindNat[], routing: Routing): ChosenClient[] {
  const { find, hasPolicies } = routing
  return behindNat.flatMap(({ address, link, vip }) => {
    const route = vip === undefined ? undefined : find(vip)
    const special = vip === undefined ? undefined : findSpecial(vip, routing)
    // If the directors and clients share this network, no route can help: the clients must be elsewhere.
    const isShared = route?.device === link.name && !route.hasGateway
    if (vip === undefined || isShared || (special === undefined && !hasPolicies)) return []
    const unknown = { isKnown: false, isNear: false, clients: 0, all: 0 }
    return { ...unknown, client: vip, served: address, link: link.name, special }
  })
}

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
    hasPolicies: tables.ok && /^Id /m.test(tables.value),
    refusing: new Set(refusing.map(({ network }) => familyOf(network))),
  }
}

/** States of neighbours that have answered, or that need not. `FAILED` may be from last week. */
const present = ['REACHABLE', 'STALE', 'DELAY', 'PROBE', 'NOARP']

/** Asks the kernel what it does with the packets of clients, and with the answers. */
function makeAsker(
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): (question: ChosenClient) => Promise<ClientPath> {
  const asked = new Map<string, Promise<string | undefined>>()
  let first: ReturnType<typeof readNeighbours> | undefined
  const get = (words: readonly string[]): Promise<Outcome<Route>> =>
    askIp(['-j', 'route', 'get', ...words], parseRouteGet, probes, deadline)

  /**
   * The state of a neighbour. If it is not known to be there, ping makes the kernel look for it. The kernel never looks for a
   * permanent entry, so there only an answer counts.
   */
  const findNeighbour = async (address: string, device: string): Promise<string | undefined> => {
    const find = async (all: ReturnType<typeof readNeighbours>) => {
      const neighbours = await all
      if (!neighbours.ok) return undefined
      return neighbours.value.find(each => each.address === address && each.device === device)?.state
    }
    first ??= readNeighbours(probes, deadline)
    const state = await find(first)
    if (state !== undefined && present.includes(state)) return state
    const target = address.startsWith('fe80') ? `${address}%${device}` : address
    const reply = await probes.ping(singlePing(target), deadline)
    if (reply.ok && reply.value.received > 0) return 'REACHABLE'
    return find(readNeighbours(probes, deadline))
  }

  return async question => {
    const { client, served, link, isKnown, isTunnelled, waitsFor } = question
    const vrf = interfaces.find(({ name }) => name === link)?.vrf
    const setting = familyOf(served) === 6 ? undefined : await readSetting(link, 'rp_filter', probes)
    const rpFilter = setting?.ok === true && effective(setting.value) > 0 ? setting.value : undefined
    const isAsked = isKnown && isTunnelled !== true && (vrf !== undefined || rpFilter !== undefined)
    const [answer, arrival] = await Promise.all([
      get([client, 'from', served]),
      isAsked ? get([served, 'from', client, 'iif', link]) : undefined,
    ])
    const way = { ...question, arrival, rpFilter, vrf, answer }
    const { device, gateway, type } = answer.ok ? answer.value : {}
    if (device === undefined || type !== 'unicast') return way
    const leaving = interfaces.find(({ name }) => name === device)
    if (leaving !== undefined && (!isRunning(leaving) || leaving.kind === 'dummy'))
      return { ...way, isDead: true }
    // The client is there: its packets have just arrived. But if it waits, its MAC address may be wrong.
    if (gateway === undefined && device === link && waitsFor === undefined) return way
    const hop = gateway ?? client
    const state = asked.getOrInsertComputed(`${hop} ${device}`, () => findNeighbour(hop, device))
    return { ...way, nextHop: await state }
  }
}
