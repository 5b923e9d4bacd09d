/**
 * Checks whether a boot restores the VIPs, interfaces, addresses and gateways that the cluster needs from this host.
 * An "effect" is one thing that a unit, a script or a file does at boot. `isSure`: the boot certainly gets there.
 * `isUndone`: it removes the item. `weighEffects` turns the effects for one item into `restored`, `lost` or `not found`.
 */

import { findDirectorFacingLinks, isInNetwork, readLocalRoutes } from '@lvs/checks/facts'
import { familyOf, vipsOf } from '@lvs/host/addresses'
import { type Boot, isPreexistingInterface } from '@lvs/host/boot'
import { findNamed, namesOf } from '@lvs/host/data'
import { inspect } from '@lvs/host/findings'
import { listNeededVips, type Model } from '@lvs/host/keepalived-conf'
import {
  findAddressAssignments,
  type Interface,
  isLoopback,
  localRouteOf,
  readDefaultRoutes,
  readFouPorts,
} from '@lvs/host/network'
import type { Gap } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { type BootRequirement, maxFacts } from '#wire/boot.ts'
import { tunnelNames } from '../../own-calls.ts'
import type { Roles } from '../roles.ts'
import { type BootNeedResult, type BootSearchResult, selectBootEffects, weighEffects } from '../search.ts'
import { type BootFirewall, findRedirect } from './filter.ts'

/** The kinds of files that could restore these items. If one of them is unreadable, a missing item does not count as lost. */
const topics = ['network', 'scripts', 'units'] as const
/** The kinds of virtual interfaces that can count as restored. For any other kind, no effect is certain. */
const supportedKinds = /^(?:bond|bridge|dummy|ip6tnl|ipip|macvlan|vlan)$/

/**
 * Returns the VIPs that a real server, or a director without VRRP, needs as addresses of its own.
 * keepalived itself restores the VIPs that it moves, but not a second copy of them on the loopback.
 * `targets` are the services that directors forward to this host. With NAT, they need no VIP.
 */
export function listOwnVips({ targets, director, interfaces }: Roles): string[] {
  const moved = new Set(vipsOf(director?.model.instances ?? []))
  const vips = new Set([
    ...targets.flatMap(({ method, vip }) => (method === 'NAT' ? [] : (vip ?? []))),
    ...(director === undefined ? [] : listNeededVips(director.model).slice(0, maxFacts)),
  ])
  return [...vips].filter(
    vip =>
      !moved.has(vip) ||
      findAddressAssignments(vip, interfaces).some(assignment => isLoopback(assignment.interface)),
  )
}

/** Checks that a boot restores each VIP of this host: as an address, or else through a redirect of the firewall. */
export async function findVips(roles: Roles, boot: Boot, filters: BootFirewall): Promise<BootNeedResult[]> {
  const vips: string[] = listOwnVips(roles)
  const routes = await readLocalRoutes(vips, boot.files.probes, boot.files.deadline)
  return vips.map(vip => {
    const local = routes[familyOf(vip)]
    const route = local?.ok ? localRouteOf(vip, local.value) : undefined
    const isTunnelled: boolean = roles.targets.some(target => target.vip === vip && target.method === 'TUN')
    // The interface for the output. For a VIP that is absent, it is the usual one.
    const device: string = route?.device ?? (!isTunnelled ? 'lo' : familyOf(vip) === 4 ? 'tunl0' : 'ip6tnl0')
    // Without a local route, this host does not have the VIP at present, so the firewall may deliver its packets.
    const isRedirected: boolean = local?.ok === true && route === undefined
    const found: BootSearchResult = findAddress([vip, route?.address ?? vip], route?.device, boot)
    const redirect =
      isRedirected && found.effect !== 'restored' ? findRedirect(vip, roles, filters) : undefined
    // The redirect only counts if the saved rules have it, or if the active ones do (`run time`).
    const usesRedirect: boolean = redirect?.effect === 'restored' || redirect?.obstacle?.reason === 'run time'
    return { kind: 'vip', name: vip, device, ...(redirect && usesRedirect ? redirect : found) }
  })
}

/**
 * Finds the place that restores an address at boot. The `value` of an effect is its interface or label, such as `lo:0`.
 * The name `*` stands for all addresses of that interface.
 * @param device the interface that has the address at present. The same address on another one does not count
 */
function findAddress(names: readonly string[], device: string | undefined, boot: Boot): BootSearchResult {
  const effects = selectBootEffects(boot, 'address', ...names, '*')
  const labels: string[] = effects.flatMap(({ isUndone, value }) => (isUndone ? [] : (value ?? [])))
  const isOn = (label: string, name: string): boolean => label === name || label.startsWith(`${name}:`)
  // An effect on all addresses of an interface only counts if another effect adds this address there.
  const relevant = effects
    .filter(
      ({ name, value }) => name !== '*' || value === undefined || labels.some(label => isOn(label, value)),
    )
    .map(effect =>
      device === undefined || isOn(effect.value ?? '', device) ? effect : { ...effect, isSure: false },
    )
  return weighEffects(relevant, topics)
}

/**
 * Returns the interfaces that keepalived or the VIPs of a real server need, with their parent interfaces (`below`).
 * It omits the loopback, and the vmacs that keepalived creates itself (`ownInterface`).
 */
export function listInterfaces(roles: Roles): Interface[] {
  const { director, interfaces, targets } = roles
  const ofKeepalived = new Set(director?.model.instances.map(({ ownInterface }) => ownInterface))
  const names = new Set([
    ...namesOf(director?.model.interfaces ?? []),
    ...listOwnVips(roles).flatMap(vip =>
      findAddressAssignments(vip, interfaces).map(assignment => assignment.interface.name),
    ),
    ...listFacing(roles),
    ...(targets.some(({ method }) => method === 'TUN') ? tunnelNames : []).filter(name =>
      interfaces.some(link => link.name === name && link.flags.includes('UP')),
    ),
  ])
  // The loop also visits the names that it adds, so it finds the parents of parents.
  for (const name of names) names.add(findNamed(interfaces, name)?.below ?? name)
  return interfaces.filter(link => names.has(link.name) && !ofKeepalived.has(link.name) && !isLoopback(link))
}

/** Returns the interfaces on which a real server receives packets from the directors. */
function listFacing({ targets, interfaces, gateways }: Roles): string[] {
  const vips = new Set(targets.flatMap(({ method, vip }) => (method === 'NAT' ? gateways : (vip ?? []))))
  const rips: string[] = uniq(targets.flatMap(({ rip }) => rip ?? []))
  return uniq([...vips].flatMap(vip => findDirectorFacingLinks(vip, rips, interfaces)))
}

/** Checks that a boot creates each needed interface. Hardware and the veth of a container exist by themselves. */
export function findInterfaces(roles: Roles, boot: Boot): BootNeedResult[] {
  const virtual = listInterfaces(roles).filter(link => !isPreexistingInterface(link))
  return virtual.map(({ name, kind: type = '' }) => {
    const effects = selectBootEffects(boot, 'interface', name).map(effect =>
      supportedKinds.test(type) ? effect : { ...effect, isSure: false },
    )
    return { kind: 'interface', name, type, ...weighEffects(effects, topics) }
  })
}

/**
 * Checks that a boot restores the addresses from which a director sends adverts and health checks, or at which it reaches a
 * real server.
 */
export function findAddresses(roles: Roles, boot: Boot): BootNeedResult[] {
  const { director, interfaces } = roles
  const facing: string[] = listFacing(roles)
  const moving = new Set([...listOwnVips(roles), ...vipsOf(director?.model.instances ?? [])])
  const listFixedAddresses = (link: Interface): string[] =>
    link.addresses.flatMap(({ address, scope }) =>
      scope === 'global' && !moving.has(address) ? address : [],
    )
  const needed = new Set([
    ...(director === undefined
      ? []
      : listSources(director.model, name =>
          interfaces.filter(link => link.name === name).flatMap(listFixedAddresses),
        )),
    ...interfaces
      .filter(({ name }) => facing.includes(name))
      .flatMap(listFixedAddresses)
      .slice(0, 100),
  ])
  return [...needed].flatMap(address => {
    const [holding] = findAddressAssignments(address, interfaces)
    if (holding === undefined) return []
    const need: BootRequirement = { kind: 'address', name: address, device: holding.interface.name }
    const found: BootSearchResult =
      // A dynamic IPv4 address returns if its interface uses DHCP (`lease`). The filter drops mere mentions of the interface.
      holding.address.dynamic && familyOf(address) === 4
        ? weighEffects(
            selectBootEffects(boot, 'lease', holding.interface.name).filter(({ kind }) => kind === 'lease'),
            topics,
          )
        : findAddress([address], holding.interface.name, boot)
    // The manager of a container usually sets its first address. So it is no problem if no file of the boot names that.
    const isOfManager: boolean =
      holding.interface.kind === 'veth' &&
      listFixedAddresses(holding.interface).find(each => familyOf(each) === familyOf(address)) === address
    return isOfManager && found.effect === 'not found' && found.place === undefined
      ? []
      : { ...need, ...found }
  })
}

/**
 * Lists the source addresses of the adverts and of the health checks.
 * Without unicast_src_ip, an IPv4 instance uses the first IPv4 address of its interface.
 */
function listSources(
  { instances, virtualServers }: Model,
  addressesOf: (name: string) => string[],
): string[] {
  const checkers = virtualServers.flatMap(({ realServers }) => realServers.flatMap(server => server.checkers))
  return [
    ...instances.flatMap(
      ({ unicastSource, interface: main, vips }) =>
        unicastSource?.value ??
        addressesOf(main?.value ?? '').find(each => familyOf(each) === 4 && vips[0]?.family !== 6) ??
        [],
    ),
    ...checkers.flatMap(({ source }) => source?.address ?? []),
  ]
}

/** Checks that a boot restores the default route of a real server behind NAT. Its responses must return through the director. */
export async function findGateways(
  { gateways, targets, interfaces, director }: Roles,
  boot: Boot,
): Promise<BootNeedResult[]> {
  if (director !== undefined || !targets.some(({ method }) => method === 'NAT')) return []
  const facts: BootNeedResult[] = []
  for (const family of new Set(gateways.map(familyOf))) {
    const routes = await readDefaultRoutes(family, boot.files.probes, boot.files.deadline)
    // Only a gateway that is in a default route at present must be restored.
    const routesText: string = routes.ok ? JSON.stringify(routes.value) : ''
    for (const name of new Set(gateways.filter(gateway => routesText.includes(`"${gateway}"`)))) {
      const rivals = selectBootEffects(boot, 'gateway').filter(
        effect => effect.name === '*' || familyOf(effect.name) === family,
      )
      // Only one default route counts, so each effect for another gateway removes this one.
      const effects = rivals.map(rival =>
        rival.name === name ? rival : { ...rival, isUndone: true as const },
      )
      const found: BootSearchResult = weighEffects(
        [...effects, ...selectBootEffects(boot, 'mention', name)],
        topics,
      )
      const link = interfaces.find(link => isInNetwork(name, link))
      // DHCP or a router advertisement may set the route, so a gateway that was not found is not reported then.
      const mayBeLeased: boolean =
        link?.addresses.some(address => address.dynamic && address.family === family) === true
      if (found.effect !== 'not found' || !mayBeLeased)
        facts.push({ kind: 'gateway', name, device: link?.name, ...found })
    }
  }
  return facts
}

/** Returns a gap if this host has a GUE port, because the agent does not know the places that open one at boot. */
export async function findGueGap({ targets }: Roles, { files }: Boot): Promise<Gap[]> {
  if (!targets.some(({ method }) => method === 'TUN')) return []
  const ports = await readFouPorts(files.probes, files.deadline)
  if (!ports.ok || !ports.value.some(({ isGue }) => isGue)) return []
  const actions = [inspect('Check that the boot loads the module fou, and runs ip fou add')]
  return [{ subject: 'the ports for GUE after a boot', reason: 'the agent does not look for them', actions }]
}
