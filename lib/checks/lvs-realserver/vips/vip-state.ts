/** Determines and describes the state of each VIP on a real server: in use, missing, redirected, or present but unusable. */

import { familyOf } from '@lvs/host/addresses'
import { type ProblemSubjects, thisHost } from '@lvs/host/findings'
import {
  type AddressAssignment,
  findAddressAssignments,
  isRunning,
  type LocalRoute,
  localRouteOf,
} from '@lvs/host/network'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type ForwardedService, interfacesOf, type LocalServerFacts } from '../facts.ts'
import { aboutTargets } from '../sentences.ts'

/** A VIP of the expected services, and its state on this host. */
export interface ExpectedServerVip {
  readonly address: string
  readonly targets: readonly ForwardedService[]
  /** Interfaces that have the address, in use or not. */
  readonly holdings: readonly AddressAssignment[]
  /** The route by which the kernel accepts packets for the VIP; `missing`: it does not accept them. */
  readonly route: LocalRoute | 'missing' | 'unknown'
}

export function listVips(
  targets: readonly ForwardedService[],
  facts: Pick<LocalServerFacts, 'routes' | 'interfaces'>,
): ExpectedServerVip[] {
  return [...Map.groupBy(targets, ({ vip }) => vip)].flatMap(([address, own]) => {
    if (address === undefined) return []
    const local = facts.routes[familyOf(address)]
    const route = local?.ok === true ? (localRouteOf(address, local.value) ?? 'missing') : 'unknown'
    return { address, targets: own, holdings: findAddressAssignments(address, interfacesOf(facts)), route }
  })
}

/** True if the kernel accepts packets for the VIP. */
export function isInUse({ route }: Pick<ExpectedServerVip, 'route'>): boolean {
  return typeof route === 'object'
}

/** True if clients reach this host: it has the VIP, or the firewall redirects each of its services. */
export function isReceived(vip: ExpectedServerVip): boolean {
  return isInUse(vip) || (belongsHere(vip) && listUnredirected(vip).length === 0)
}

/** Returns the services that need the VIP on this host. */
export function listUnredirected({ targets }: ExpectedServerVip): ForwardedService[] {
  return targets.filter(({ method, redirect }) => method !== 'NAT' && redirect === undefined)
}

/** True if this host needs the VIP. Behind NAT, only the directors have it. */
export function belongsHere({ targets }: Pick<ExpectedServerVip, 'targets'>): boolean {
  return targets.some(({ method }) => method !== 'NAT')
}

/** Where a VIP is, or why it is not in use there. VIPs with the same location are named together. */
export interface VipStatus {
  readonly status:
    | 'in use'
    | 'missing'
    | 'unknown'
    | 'dadfailed'
    | 'tentative'
    | 'no local route'
    | 'down'
    | 'redirected'
  readonly interfaces: readonly string[]
  /** The local route that covers a VIP which no interface has. */
  readonly network?: string
  /** The chain that redirects the VIP, if the check has read it. */
  readonly chain?: string
}

export function locateVip(vip: ExpectedServerVip): VipStatus {
  const { holdings, route, targets } = vip
  const interfaces = uniq(holdings.map(holding => holding.interface.name))
  if (route === 'unknown') return { status: route, interfaces }
  if (route !== 'missing') {
    const network = holdings.length === 0 ? `${route.address}/${route.prefix}` : undefined
    return { status: 'in use', interfaces, network }
  }
  if (isReceived(vip))
    return {
      status: 'redirected',
      interfaces,
      chain: targets.find(target => target.redirect)?.redirect?.chain,
    }
  if (holdings.length === 0) return { status: 'missing', interfaces }
  if (holdings.some(({ address }) => address.dadFailed)) return { status: 'dadfailed', interfaces }
  const running = holdings.filter(holding => isRunning(holding.interface))
  if (running.some(({ address }) => address.tentative)) return { status: 'tentative', interfaces }
  return { status: running.length > 0 ? 'no local route' : 'down', interfaces }
}

/** Formats the status of a VIP: `on lo`, `missing from this host`. */
export function describeLocation({ status, interfaces, network, chain }: VipStatus): Phrase {
  const names = joinWords(interfaces)
  if (status === 'unknown') return `on ${names || 'no interface'}, but the local routes are unknown`
  if (status === 'missing') return say`missing from ${thisHost}`
  if (status === 'redirected')
    return chain === undefined ? 'redirected according to --assume-rule' : `redirected by ${chain}`
  if (status === 'in use')
    return network === undefined ? `on ${names}` : `covered by the local route ${network}`
  const reason = {
    dadfailed: 'another host has it too (dadfailed)',
    tentative: 'duplicate address detection has not finished (tentative)',
    'no local route': 'its local route is missing',
    down: `${names} is down`,
  }[status]
  return `on ${names} but not in use, because ${reason}`
}

/**
 * Returns the VIPs and services that a finding about these VIPs concerns.
 * NAT services are left out: their packets for the VIP never reach this host.
 */
export function aboutVips(vips: readonly ExpectedServerVip[]): ProblemSubjects {
  return aboutTargets(vips.flatMap(({ targets }) => targets.filter(({ method }) => method !== 'NAT')))
}
