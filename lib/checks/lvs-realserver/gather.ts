import { parseAddress } from '@lvs/host/addresses'
import { listBonded, localRouteOf, readInterfaces, readSockets, type Socket } from '@lvs/host/network'
import { forFirstReading, type Probes, shareCommands, success, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { gatherFirewall } from '#shared/firewall/gather.ts'
import { readConntrack } from '#shared/kernel/gather.ts'
import { findLosses } from '#shared/kernel/losses.ts'
import { gatherOwnTable } from './also-director/gather/gather.ts'
import { isArpQuiet } from './arp/exposure.ts'
import { gatherArpFilter, readArpSettings } from './arp/gather.ts'
import { listExpected } from './expected/gather.ts'
import type { ForwardedService, LocalServerFacts, RealServerFacts } from './facts.ts'
import { selectFirewall } from './firewall/gather/gather.ts'
import { gatherGateways } from './gateway/gather.ts'
import { findDirectorFacingLinks, isVipOwner } from './interfaces/director-links.ts'
import { trimInterfaces } from './interfaces/gather.ts'
import { readLoad } from './load/gather.ts'
import type { RealServerOptions } from './options.ts'
import { gatherPath } from './path/gather/gather.ts'
import { gatherRedirects, hasSocket } from './redirect/gather/gather.ts'
import { addConnected } from './running/gather.ts'
import { findClosedEndpoints, gatherSockets } from './service/gather.ts'
import { gatherTunnels } from './tunnel/gather.ts'
import { addOtherTables, readLocalRoutes } from './vips/gather.ts'
import { nameEntries, updateSeenBefore } from './vips/seen-before.ts'
import { belongsHere, isInUse, isReceived, listVips } from './vips/vip-state.ts'

/** True for the commands whose output is shared, because both the firewall part and the path part of the check need it. */
export function isSharedCommand(line: string): boolean {
  return ['tc qdisc show', 'ip -j link show', 'ss -Hton state syn-recv', 'ip tcp_metrics show'].includes(line)
}

/** Gathers the facts of check_lvs_realserver: on a director (--local-service), from outside (-H), or on the real server. */
export async function gatherRealServer(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RealServerFacts> {
  if (options['local-service'].length > 0) {
    const { gatherOnDirector } = await import('./on-director/gather.ts')
    const facts: LocalServerFacts = await gatherOnDirector(
      options,
      shareCommands(probes, isSharedCommand),
      deadline,
    )
    return { local: await addConnected(facts, probes, deadline) }
  }
  if (options.hostname !== undefined) {
    const { gatherRemote } = await import('./from-outside/gather.ts')
    return { remote: await gatherRemote(options, probes, deadline) }
  }
  const facts: LocalServerFacts = await gatherLocal(options, shareCommands(probes, isSharedCommand), deadline)
  const local: LocalServerFacts = await addConnected(facts, probes, deadline)
  if (options['vip-script'] === undefined) return { local }
  const { gatherScript } = await import('./vip-script/gather.ts')
  const script = await gatherScript(options['vip-script'], options.backup, probes, deadline)
  return { local: { ...local, script } }
}

async function gatherLocal(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts> {
  const [interfaces, load, firewall] = await Promise.all([
    readInterfaces(probes, deadline),
    readLoad(probes),
    gatherFirewall(options.firewall, probes, deadline),
  ])
  const expected = await listExpected(options, interfaces, probes, deadline)
  const from = options.config ?? 'the options'
  if (!expected.ok || expected.value.targets.length === 0)
    return { from, expected, interfaces, facing: {}, routes: {}, load, firewall }
  const { targets: named, likely = [], gateways, directors = [], ofDirector = [] } = expected.value
  const all = interfaces.ok ? interfaces.value : []
  const vips = uniq(named.flatMap(({ vip }) => vip ?? []))
  const ripsOf = (vip: string) => named.flatMap(service => (service.vip === vip ? (service.rip ?? []) : []))
  const facing = Object.fromEntries(
    vips.map(vip => [
      vip,
      options.interface.length > 0 ? options.interface : findDirectorFacingLinks(vip, ripsOf(vip), all),
    ]),
  )
  const [inTable, arp] = await Promise.all([
    readLocalRoutes(vips, probes, deadline),
    readArpSettings(vips, facing, all, probes),
  ])
  const listAbsent = (routes: LocalServerFacts['routes']) =>
    listAbsentVips(named, { interfaces, routes, firewall })
  const { routes, routed } = await addOtherTables(listAbsent(inTable), inTable, probes, deadline)
  const isLocal = (vip: string) => {
    const local = routes[parseAddress(vip)?.family ?? 4]
    return local?.ok === true && localRouteOf(vip, local.value) !== undefined
  }
  const host = { interfaces, facing, routes, arp, firewall }
  const allSockets = await readSockets(forFirstReading(probes), deadline)
  const openSockets = valueIfOk(allSockets)?.sockets
  const seen = await updateSeenBefore(listWorking(named, host, openSockets), host, probes)
  const { targets, doubt } = await gatherRedirects(
    {
      ...host,
      targets: named,
      absent: listAbsent(routes),
      routed,
      sockets: openSockets,
      assumed: options['assume-rule'],
      seen,
    },
    probes,
    deadline,
  )
  const pendingSockets = gatherSockets(targets, isLocal, probes, deadline, allSockets)
  const request = { targets, likely, gateways, interfaces: all, facing, isLocal, sockets: pendingSockets }
  // Without the ARP settings of a real server, this may be a standby director that only its own keepalived.conf lists.
  const mayBeUnlisted: boolean = options.config !== undefined && !isArpQuiet(host)
  const [sockets, path, losses, tunnels, gateway, director, filter] = await Promise.all([
    pendingSockets,
    gatherPath(request, probes, deadline),
    readConntrack(probes).then(table => findLosses(listBonded(all), table?.max, probes, deadline)),
    gatherTunnels(targets, all, probes, deadline),
    gatherGateways(expected.value, all, probes, deadline),
    gatherOwnTable({ vips, ofDirector, interfaces: all, mayBeUnlisted }, probes, deadline),
    selectFirewall(
      firewall,
      targets,
      { facing, interfaces, directors, sockets: openSockets },
      probes,
      deadline,
    ),
  ])
  const states = listVips(targets, host)
  const arpFilter = await gatherArpFilter(states, { ...host, director }, seen, probes, deadline)
  const misplaced = states.filter(vip => belongsHere(vip) && (!isReceived(vip) || isVipOwner(vip.holdings)))
  const managed =
    misplaced.length === 0
      ? undefined
      : await (await import('./vips/managed.ts')).findManagedVips(
          misplaced,
          { interfaces, director },
          probes,
          deadline,
        )
  return {
    from,
    expected: success({ ...expected.value, targets }),
    interfaces: interfaces.ok ? success(trimInterfaces(all, targets, facing)) : interfaces,
    facing,
    routes,
    sockets,
    closed: await findClosedEndpoints(targets, { ...host, sockets }, allSockets, probes, deadline),
    losses,
    path,
    load,
    ...filter,
    arp,
    arpFilter,
    managed,
    redirectDoubt: doubt,
    ...tunnels,
    ...gateway,
    director,
  }
}

type HostFacts = Pick<LocalServerFacts, 'interfaces' | 'routes' | 'firewall'>

/**
 * Lists the VIPs that this host needs, but lacks. If the local routes are unknown, a VIP only counts if the firewall rules were
 * read, because they can show that it is redirected.
 */
export function listAbsentVips(targets: readonly ForwardedService[], host: HostFacts): string[] {
  const hasRules: boolean = firewallIfRead(host.firewall) !== undefined
  return listVips(targets, host)
    .filter(belongsHere)
    .flatMap(({ address, route, holdings }) =>
      (route === 'missing' || (route === 'unknown' && hasRules)) && holdings.length === 0 ? address : [],
    )
}

/** Lists what works without firewall rules, as entries for `updateSeenBefore`. */
function listWorking(
  targets: readonly ForwardedService[],
  host: HostFacts & Pick<LocalServerFacts, 'arp' | 'facing'>,
  sockets: readonly Socket[] = [],
): string[] {
  const isQuiet: boolean = host.arp?.ok === true && isArpQuiet(host)
  // A director has its VIPs only as MASTER.
  const held = listVips(targets, host).filter(vip => isInUse(vip) && !isVipOwner(vip.holdings))
  return [
    ...held
      .map(({ address }) => nameEntries({ vip: address }))
      .flatMap(({ address, arp }) => (isQuiet ? [address, arp] : address)),
    ...targets.flatMap(target => (hasSocket(target, sockets) ? nameEntries(target).socket : [])),
  ]
}
