import { parseAddress } from '../../../core/address.ts'
import { joinWords } from '../../../core/text.ts'
import { type Holding, holdingsOf, isRunning } from '../../../parsers/host/interface.ts'
import { type LocalRoute, localRouteOf } from '../../../parsers/host/local-route.ts'
import type { LocalFacts, Target } from '../facts.ts'

/** A VIP of the expected services, and its state on this host. */
export interface Vip {
  readonly address: string
  readonly targets: readonly Target[]
  /** Interfaces that have the address, in use or not. */
  readonly holdings: readonly Holding[]
  /** The route by which the kernel accepts packets for it; `missing`: it does not accept them. */
  readonly route: LocalRoute | 'missing' | 'unknown'
}

export function familyOf(address: string): 4 | 6 {
  return parseAddress(address)?.family ?? 4
}

/** The prefix length of a single address. */
export function fullLength(address: string): 32 | 128 {
  return familyOf(address) === 4 ? 32 : 128
}

/** The VIPs of the targets, each once, in their order. */
export function listVips(targets: readonly Target[], { interfaces, routes }: LocalFacts): Vip[] {
  return [...Map.groupBy(targets, ({ vip }) => vip)].flatMap(([address, own]) => {
    if (address === undefined) return []
    const local = routes[familyOf(address)]
    const route = local?.ok === true ? (localRouteOf(address, local.value) ?? 'missing') : 'unknown'
    return {
      address,
      targets: own,
      holdings: holdingsOf(address, interfaces.ok ? interfaces.value : []),
      route,
    }
  })
}

/** The kernel accepts packets for the VIP. */
export function isInUse({ route }: Pick<Vip, 'route'>): boolean {
  return typeof route === 'object'
}

/** Behind NAT only the directors have the VIP. */
export function belongsHere({ targets }: Pick<Vip, 'targets'>): boolean {
  return targets.some(({ method }) => method !== 'NAT')
}

/** Where a VIP is, or why it is not in use there: `on lo`, `missing from this host`. */
export function describePlace({ holdings, route }: Vip): string {
  const names = joinWords([...new Set(holdings.map(each => each.interface.name))])
  if (route === 'unknown') return `on ${names || 'no interface'}, but the local routes are unknown`
  if (names === '')
    return route === 'missing'
      ? 'missing from this host'
      : `covered by the local route ${route.address}/${route.prefix}`
  if (route !== 'missing') return `on ${names}`
  const reason = holdings.some(({ address }) => address.dadFailed)
    ? 'another host has it too (dadfailed)'
    : holdings.some(each => each.address.tentative && isRunning(each.interface))
      ? 'duplicate address detection has not finished (tentative)'
      : holdings.some(each => isRunning(each.interface))
        ? 'its local route is missing'
        : `${names} is down`
  return `on ${names} but not in use, because ${reason}`
}

/** Groups addresses with the same problem: it is reported once, with all of them. */
export function groupByProblem<T>(
  found: readonly { readonly address: string; readonly problem: T }[],
): { readonly addresses: readonly string[]; readonly problem: T }[] {
  return [...Map.groupBy(found, ({ problem }) => JSON.stringify(problem)).values()].flatMap(same => {
    const addresses = [...new Set(same.map(({ address }) => address))]
    return same.slice(0, 1).map(({ problem }) => ({ addresses, problem }))
  })
}
