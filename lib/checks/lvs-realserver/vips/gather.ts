import { familyOf, hostPrefixLength, parseAddress } from '@lvs/host/addresses'
import { type LocalRoute, localRouteOf, parseLocalRoutes, parseRouteGet, queryIp } from '@lvs/host/network'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { LocalServerFacts } from '../facts.ts'

/**
 * Reads the local routes that cover the VIPs.
 * They decide which packets the kernel accepts: for addresses in use, and for whole networks.
 */
export async function readLocalRoutes(
  vips: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts['routes']> {
  const read = async (family: 4 | 6): Promise<Outcome<readonly LocalRoute[]> | undefined> => {
    const own = vips.filter(vip => parseAddress(vip)?.family === family)
    if (own.length === 0) return undefined
    const argv = [`-${family}`, '-j', 'route', 'show', 'table', 'local', 'type', 'local']
    const all = await queryIp(argv, parseLocalRoutes, probes, deadline)
    return all.ok ? success(uniq(own.flatMap(each => localRouteOf(each, all.value) ?? []))) : all
  }
  const [four, six] = await Promise.all([read(4), read(6)])
  return { 4: four, 6: six }
}

/** Maximum number of VIPs for which the check asks the kernel about another routing table. */
const maxAskedVips: number = 20

/**
 * Searches the other routing tables for local routes to VIPs that no interface has, and adds those that the kernel uses.
 * `routed` has the VIPs whose route only works for marked packets or transparent sockets, as with TPROXY.
 */
export async function addOtherTables(
  absent: readonly string[],
  known: LocalServerFacts['routes'],
  probes: Probes,
  deadline: Deadline,
): Promise<{ readonly routes: LocalServerFacts['routes']; readonly routed: readonly string[] }> {
  const routes = { ...known }
  const routed: string[] = []
  for (const [family, vips] of Map.groupBy(absent, familyOf)) {
    const argv = [`-${family}`, '-j', 'route', 'show', 'table', 'all', 'type', 'local']
    const all = await queryIp(argv, text => parseLocalRoutes(text, family), probes, deadline)
    const covered = vips.flatMap(vip => {
      const route = all.ok ? localRouteOf(vip, all.value) : undefined
      return route === undefined ? [] : { vip, route }
    })
    for (const { vip, route } of covered.slice(0, maxAskedVips)) {
      // With `from`, the kernel also tests that it may send answers from the VIP.
      const used = await queryIp(['-j', 'route', 'get', vip, 'from', vip], parseRouteGet, probes, deadline)
      const others = routes[family]
      if (!used.ok || used.value.type !== 'local' || !others?.ok) routed.push(vip)
      else
        routes[family] = success([...others.value, { ...route, address: vip, prefix: hostPrefixLength(vip) }])
    }
  }
  return { routes, routed }
}
