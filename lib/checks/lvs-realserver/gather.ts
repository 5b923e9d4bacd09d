import type { Deadline } from '@lvs/plugin'
import { parseAddress } from '#core/address.ts'
import { unique } from '#core/lists.ts'
import { listBonded } from '#parsers/host/interface.ts'
import { localRouteOf } from '#parsers/host/local-route.ts'
import { readInterfaces } from '#probe/host/iproute.ts'
import { readSockets } from '#probe/host/sockets.ts'
import { success } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { forFirstReading, shareCommands } from '#probe/share.ts'
import { gatherFirewall } from '#shared/firewall/gather.ts'
import { readConntrack } from '#shared/kernel/gather.ts'
import { findLosses } from '#shared/kernel/losses.ts'
import { gatherOwnTable } from './also-director/gather/gather.ts'
import { isArpQuiet } from './arp/exposure.ts'
import { gatherArpFilter, mayBeDirector, readArpSettings } from './arp/gather.ts'
import { listExpected } from './expected/gather.ts'
import type { LocalServerFacts, RealServerFacts } from './facts.ts'
import { selectFirewall } from './firewall/gather/gather.ts'
import { gatherGateways } from './gateway/gather.ts'
import { findDirectorFacingLinks } from './interfaces/director-links.ts'
import { trimInterfaces } from './interfaces/gather.ts'
import { readLoad } from './load/gather.ts'
import type { RealServerOptions } from './options.ts'
import { gatherPath } from './path/gather/gather.ts'
import { gatherRedirects } from './redirect/gather/gather.ts'
import { addConnected } from './running/gather.ts'
import { findClosedEndpoints, gatherSockets } from './service/gather.ts'
import { gatherTunnels } from './tunnel/gather.ts'
import { readLocalRoutes } from './vips/gather.ts'
import { listVips } from './vips/vip-state.ts'

/** True for the commands whose output is shared, because both the firewall part and the path part of the check need it. */
export function isSharedCommand(line: string): boolean {
  return ['tc qdisc show', 'ss -Hton state syn-recv', 'ip tcp_metrics show'].includes(line)
}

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
  const vips = unique(named.flatMap(({ vip }) => vip ?? []))
  const ripsOf = (vip: string) => named.flatMap(service => (service.vip === vip ? (service.rip ?? []) : []))
  const facing = Object.fromEntries(
    vips.map(vip => [
      vip,
      options.interface.length > 0 ? options.interface : findDirectorFacingLinks(vip, ripsOf(vip), all),
    ]),
  )
  const [routes, arp] = await Promise.all([
    readLocalRoutes(vips, probes, deadline),
    readArpSettings(vips, facing, all, probes),
  ])
  const isLocal = (vip: string) => {
    const local = routes[parseAddress(vip)?.family ?? 4]
    return local?.ok === true && localRouteOf(vip, local.value) !== undefined
  }
  const host = { interfaces, facing, routes, arp, firewall }
  const first = await readSockets(forFirstReading(probes), deadline)
  const { targets, doubt } = await gatherRedirects(named, host, first, probes, deadline)
  const asked = gatherSockets(targets, isLocal, probes, deadline, first)
  const request = { targets, likely, gateways, interfaces: all, facing, isLocal, sockets: asked }
  const mayBeUnlisted: boolean = options.config !== undefined && !isArpQuiet(host)
  const [sockets, path, losses, tunnels, gateway, director, filter] = await Promise.all([
    asked,
    gatherPath(request, probes, deadline),
    readConntrack(probes).then(table => findLosses(listBonded(all), table?.max, probes, deadline)),
    gatherTunnels(targets, all, probes, deadline),
    gatherGateways(expected.value, all, probes, deadline),
    gatherOwnTable({ vips, ofDirector, interfaces: all, mayBeUnlisted }, probes, deadline),
    selectFirewall(firewall, targets, { facing, interfaces, directors }, probes, deadline),
  ])
  const arpFilter = await gatherArpFilter(listVips(targets, host), { ...host, director }, probes, deadline)
  return {
    from,
    expected: success({ ...expected.value, targets }),
    interfaces: interfaces.ok ? success(trimInterfaces(all, targets, facing)) : interfaces,
    facing,
    routes,
    sockets,
    closed: await findClosedEndpoints(targets, { ...host, sockets }, first, probes, deadline),
    losses,
    path,
    load,
    ...filter,
    arp,
    arpFilter,
    ...(director === undefined &&
      (await mayBeDirector(listVips(targets, host), host, probes)) && { mayBeDirector: true }),
    redirectDoubt: doubt,
    ...tunnels,
    ...gateway,
    director,
  }
}
