import { familyOf, isInSubnet } from '@lvs/host/addresses'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import {
  findAddressAssignments,
  type Interface,
  isLoopback,
  isRunning,
  type Route,
  readInterfaces,
  readRoute,
  selectRouted,
} from '@lvs/host/network'
import { failure, forFirstReading, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { allVipsOf, type InstanceFacts, instanceOf, type RoutedVip, type VipPlace } from '../../facts.ts'
import type { RequestContext } from '../../gather-context.ts'

/** Finds the interface on which to probe a VIP. */
export async function findPlace(
  vip: string,
  { options, interfaces, instances, links, probes, deadline }: Omit<RequestContext, 'neighbours' | 'arping'>,
): Promise<Outcome<VipPlace>> {
  if (!interfaces.ok) return interfaces
  // The interface that holds the VIP decides, so no program needs to look up the route.
  const isHeld: boolean = findAddressAssignments(vip, interfaces.value).some(assignment =>
    usesArp(assignment.interface),
  )
  const route: Outcome<Route> = isHeld
    ? success({ type: 'local', device: 'lo', gateway: undefined, source: vip })
    : await readRoute(vip, probes, deadline)
  const configured = instanceOf(vip, instances)?.interface
  return choosePlace(vip, options.interface ?? links?.get(vip), configured, interfaces.value, route)
}

/**
 * Chooses the interface for a VIP. Fails with `unreachable` if ARP does not work there.
 * `named` is the interface of --interface.
 * `configured` is that of keepalived.conf; it counts for a link-local VIP, because no route leads to its network.
 */
export function choosePlace(
  vip: string,
  named: string | undefined,
  configured: string | undefined,
  interfaces: readonly Interface[],
  route: Outcome<Route>,
): Outcome<VipPlace> {
  const holdings = findAddressAssignments(vip, interfaces)
  const bound = holdings.filter(holding => usesArp(holding.interface))
  const isLinkLocal = vip.startsWith('fe80:') && configured !== undefined
  // Another host with the same vmac would not reply to its own MAC. So requests leave by the interface below the vmac.
  const own = bound[0]?.interface
  const chosen =
    named ?? own?.below ?? own?.name ?? (isLinkLocal ? configured : chooseInterface(vip, interfaces, route))
  if (chosen === undefined) return explainRoute(vip, route)
  const found = interfaces.find(({ name }) => name === chosen)
  if (found === undefined)
    return failure('missing', `this host has no interface ${chosen}`, [
      { ...inspect('Run', 'ip -br link'), isSelfEvident: true },
    ])
  if (!usesArp(found)) return failure('unreachable', `${chosen} does not support ARP`, onDirector)
  const isLocal = route.ok && route.value.type === 'local'
  return success({
    interface: chosen,
    running: isRunning(found),
    held: bound.length > 0,
    onLoopback: holdings.length > bound.length || (bound.length === 0 && isLocal),
    dadFailed: bound.some(({ address }) => address.dadFailed),
  })
}

const onDirector = [
  elsewhere(
    inspect('Run the check on a director', 'check_vip_conflict --config /etc/keepalived/keepalived.conf'),
  ),
]
const withInterface = [fix('Use -I with the interface in the network of the VIP, for example -I eth0')]

function usesArp(link: Interface): boolean {
  return !isLoopback(link) && !link.flags.includes('NOARP')
}

/**
 * Returns the interface of the route to the VIP.
 * If the VIP is on this host or the right interface is down, the route leads elsewhere.
 * Then it returns the interface with an address in the same network.
 */
function chooseInterface(
  vip: string,
  interfaces: readonly Interface[],
  route: Outcome<Route>,
): string | undefined {
  const near = interfaces.filter(
    link =>
      usesArp(link) &&
      link.addresses.some(({ address, prefix }) => address !== vip && isInSubnet(vip, address, prefix)),
  )
  const running = near.find(isRunning)
  if (near.length > 0 && running === undefined) return near[0]?.name
  if (!route.ok) return undefined
  const device = interfaces.find(({ name }) => name === route.value.device)
  if (route.value.type === 'local' || (device !== undefined && isLoopback(device))) return running?.name
  const isDirect = route.value.type === 'unicast' && route.value.gateway === undefined
  return isDirect ? device?.name : undefined
}

function explainRoute(vip: string, route: Outcome<Route>): Outcome<never> {
  if (vip.startsWith('fe80:'))
    return failure('unreachable', 'a link-local VIP requires an interface', withInterface)
  if (!route.ok) {
    return route.kind === 'unreachable'
      ? failure('unreachable', 'this host has no route to the VIP', onDirector)
      : failure(route.kind, route.text, route.hint)
  }
  const { type, gateway } = route.value
  if (gateway !== undefined) {
    const text = `this host is in another network, behind the router ${gateway}`
    return failure('unreachable', text, onDirector)
  }
  const text =
    type === 'local'
      ? 'the VIP is on a loopback of this host, and no other interface is in its network'
      : `the route to the VIP is of type ${type}`
  return failure('unreachable', text, withInterface)
}

/**
 * Selects the VIPs that are outside the networks of this director by design, as in a cloud.
 * `unreachable` are the VIPs for which this host cannot send requests.
 */
export function findRouted(
  unreachable: readonly string[],
  instances: readonly InstanceFacts[],
  interfaces: readonly Interface[],
): RoutedVip[] {
  if (unreachable.length === 0) return []
  const outside = new Set(selectRouted(instances.flatMap(allVipsOf), interfaces))
  // A director that has lost its link or its own address is outside all networks.
  const isConnected = ({ interface: name, family }: InstanceFacts) =>
    interfaces.some(
      link =>
        (name === undefined || link.name === name) &&
        isRunning(link) &&
        link.addresses.some(({ address }) => familyOf(address) === family && !outside.has(address)),
    )
  const connected = new Set(instances.filter(isConnected).flatMap(allVipsOf))
  return unreachable
    .filter(vip => outside.has(vip) && connected.has(vip))
    .map(vip => ({ vip, held: findAddressAssignments(vip, interfaces).length > 0 }))
}

/**
 * Splits the VIPs of a director without VRRP.
 * If one is on an interface in its network (`announced`), clients find it by ARP, and no other host may reply.
 * A router brings the packets for the `others`, and several directors may have them.
 */
export async function sortOwnVips(
  vips: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<{ readonly announced: readonly string[]; readonly others: readonly string[] }>> {
  const interfaces = await readInterfaces(forFirstReading(probes), deadline)
  if (!interfaces.ok) return interfaces
  const isInNetwork = (vip: string, { addresses }: Interface): boolean =>
    addresses.some(
      ({ address, prefix, family }) => prefix < (family === 4 ? 32 : 128) && isInSubnet(vip, address, prefix),
    )
  const { announced = [], others = [] } = Object.groupBy(vips, vip =>
    findAddressAssignments(vip, interfaces.value).some(
      assignment => usesArp(assignment.interface) && isInNetwork(vip, assignment.interface),
    )
      ? 'announced'
      : 'others',
  )
  return success({ announced, others })
}
