import { addressIn, type Fields, numberIn, objectsIn, parseObjects, readEach, textIn } from '#data/json.ts'

/** The route of the kernel to an address, as `ip -j route get ADDRESS` shows it. Plain JSON. */
export interface Route {
  /** `local` for an address of this host; `unicast`, `blackhole`, `unreachable`, `prohibit`. */
  readonly type: string
  readonly device: string | undefined
  /** The router; undefined if the address is on the link itself. */
  readonly gateway: string | undefined
  readonly source: string | undefined
}

/** Parses the output of `ip -j route get` (iproute2's ip/iproute.c); undefined for any other text. */
export function parseRouteGet(text: string): Route | undefined {
  const [fields] = parseObjects(text) ?? []
  if (fields?.dst === undefined) return undefined
  const [hop] = listHops(fields)
  return {
    type: textIn(fields.type) ?? 'unicast',
    device: textIn(hop?.dev),
    gateway: addressIn(hop?.gateway),
    source: addressIn(fields.prefsrc),
  }
}

/**
 * Parses the output of `ip -j route get` with the MTU that the route has itself, or that the kernel has learnt for this
 * address.
 */
export function parseRouteMtu(text: string): (Route & { readonly mtu: number | undefined }) | undefined {
  const route = parseRouteGet(text)
  const [metrics] = objectsIn(parseObjects(text)?.[0]?.metrics)
  return route && { ...route, mtu: numberIn(metrics?.mtu) }
}

/** An entry of the routing table: `192.0.2.0/24 dev eth0`. */
export interface MatchedRoute extends Route {
  /** `192.0.2.0/24`, `192.0.2.10`, `default`. */
  readonly destination: string
}

/** Parses the output of `ip -j route get fibmatch ADDRESS`: the entry itself, not its result. undefined for any other text. */
export function parseRouteMatch(text: string): MatchedRoute | undefined {
  const route = parseRouteGet(text)
  const destination = textIn(parseObjects(text)?.[0]?.dst)
  return route === undefined || destination === undefined ? undefined : { ...route, destination }
}

/** A default route of this host. */
export interface DefaultRoute {
  readonly gateway: string | undefined
  readonly device: string | undefined
  readonly metric: number
  /** It is one of several next hops of its route. */
  readonly isMultipath?: true
}

/** Returns the fields of each next hop of a route. A multipath route has them in `nexthops`. */
function listHops(route: Fields): readonly Fields[] {
  const hops = objectsIn(route.nexthops)
  return hops.length === 0 ? [route] : hops
}

/**
 * Parses the output of `ip -j route show default`, with one entry for each next hop and the preferred route first.
 * undefined for any other text.
 */
export function parseDefaultRoutes(text: string): readonly DefaultRoute[] | undefined {
  return readEach(text, fields => (fields.dst === undefined ? undefined : fields))
    ?.filter(({ dst }) => dst === 'default')
    .flatMap(route =>
      listHops(route).map(hop => ({
        gateway: addressIn(hop.gateway),
        device: textIn(hop.dev),
        metric: numberIn(route.metric) ?? 0,
        ...(hop !== route && { isMultipath: true as const }),
      })),
    )
    .toSorted((one, other) => one.metric - other.metric)
}

/** A route of any routing table. */
export interface TableRoute {
  /** `192.0.2.0/24`, `default`. */
  readonly destination: string
  readonly gateway: string | undefined
  readonly table: string
}

/** Parses the output of `ip -j route show table all`; undefined for any other text. */
export function parseTableRoutes(text: string): readonly TableRoute[] | undefined {
  return readEach(text, route => {
    const destination = textIn(route.dst)
    if (destination === undefined) return undefined
    const table = textIn(route.table) ?? 'main'
    return listHops(route).map(({ gateway }) => ({ destination, gateway: addressIn(gateway), table }))
  })?.flat()
}

/** The tables that the rules of `ip -j rule show` look up; undefined for any other text. */
export function parseRuleTables(text: string): readonly string[] | undefined {
  return readEach(text, ({ priority, table }) => (priority === undefined ? undefined : (textIn(table) ?? '')))
}

/** The types of routes that drop packets, each with the error of the kernel (fib_props in net/ipv4/fib_semantics.c). */
const droppingRoutes = [
  ['blackhole', 'Invalid argument'],
  ['prohibit', 'Permission denied'],
  ['unreachable', 'No route to host'],
] as const

/** The type of the route that has made `ip route get` fail with this message; undefined if the route is missing. */
export function parseRouteError(text: string): (typeof droppingRoutes)[number][0] | undefined {
  return droppingRoutes.find(([, error]) => text.includes(error))?.[0]
}

/** True for a route such as `blackhole`, which leads nowhere. */
export function dropsPackets({ type }: Route): boolean {
  return droppingRoutes.some(([dropping]) => dropping === type)
}
