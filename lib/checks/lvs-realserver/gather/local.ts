import { parseAddress } from '../../../core/address.ts'
import type { ArpSettings } from '../../../parsers/host/arp-settings.ts'
import { type Interface, isLoopback } from '../../../parsers/host/interface.ts'
import { countProcessors, type Load, parseLoadAverages } from '../../../parsers/host/load.ts'
import { type LocalRoute, localRouteOf, parseLocalRoutes } from '../../../parsers/host/local-route.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { readModel } from '../../../probe/host/config-model.ts'
import { askIp, readDefaultRoutes, readInterfaces } from '../../../probe/host/iproute.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import { familyOf } from '../../../runtime/cli/common.ts'
import { gatherPacketFilter } from '../../packet-filter/gather.ts'
import { findDeadLinks, findFacing, isTunnel } from '../director-links.ts'
import { listLikely, type Named, targetLimit, targetsOfModel, targetsOfOptions } from '../expected.ts'
import type { Expected, LocalFacts, Target } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { gatherDirector } from './director.ts'
import { selectPacketFilter } from './packet-filter.ts'
import { gatherPath } from './path/path.ts'
import { readSetting } from './settings.ts'
import { gatherSockets } from './sockets.ts'

export async function gatherLocal(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalFacts> {
  const [interfaces, load, firewall] = await Promise.all([
    readInterfaces(probes, deadline),
    readLoad(probes),
    gatherPacketFilter(options.firewall, probes, deadline),
  ])
  const expected = await listExpected(options, interfaces, probes, deadline)
  const from = options.config ?? 'the options'
  const targets = expected.ok ? expected.value.targets : []
  if (targets.length === 0) return { from, expected, interfaces, facing: {}, routes: {}, load, firewall }
  const all = interfaces.ok ? interfaces.value : []
  const vips = [...new Set(targets.flatMap(({ vip }) => vip ?? []))]
  const ripsOf = (vip: string) => targets.flatMap(each => (each.vip === vip ? (each.rip ?? []) : []))
  const facing = Object.fromEntries(
    vips.map(vip => [
      vip,
      options.interface.length > 0 ? options.interface : findFacing(vip, ripsOf(vip), all),
    ]),
  )
  const routes = await readLocalRoutes(vips, probes, deadline)
  const isLocal = (vip: string) => {
    const local = routes[parseAddress(vip)?.family ?? 4]
    return local?.ok === true && localRouteOf(vip, local.value) !== undefined
  }
  const asked = gatherSockets(targets, isLocal, probes, deadline)
  const { likely = [], gateways = [], directors = [] } = expected.ok ? expected.value : {}
  const request = { targets, likely, gateways, interfaces: all, facing, isLocal, sockets: asked }
  const [sockets, path, arp, rpFilter, defaultRoutes, director, filter] = await Promise.all([
    asked,
    gatherPath(request, probes, deadline),
    readArpSettings(vips, facing, all, probes),
    readRpFilter(targets, all, probes),
    readGateways(targets, probes, deadline),
    gatherDirector(vips, all, probes),
    selectPacketFilter(firewall, targets, { facing, interfaces, directors }, probes, deadline),
  ])
  return {
    from,
    expected,
    interfaces: interfaces.ok ? success(trimInterfaces(all, targets, facing)) : interfaces,
    facing,
    routes,
    sockets,
    path,
    load,
    ...filter,
    arp,
    rpFilter,
    defaultRoutes,
    director,
  }
}

/** Only the interfaces that matter: a host may have thousands. */
function trimInterfaces(
  interfaces: readonly Interface[],
  targets: readonly Target[],
  facing: LocalFacts['facing'],
): Interface[] {
  const names = new Set(Object.values(facing).flat())
  const addresses = new Set(targets.flatMap(({ vip, rip }) => [vip, rip]))
  const dead = targets.flatMap(({ vip, rip }) => findDeadLinks(vip, rip, interfaces))
  const usesTunnels = targets.some(({ method }) => method === 'TUN')
  return interfaces.filter(
    each =>
      isLoopback(each) ||
      names.has(each.name) ||
      dead.includes(each) ||
      (usesTunnels && isTunnel(each)) ||
      each.addresses.some(({ address }) => addresses.has(address)),
  )
}

async function listExpected(
  options: RealServerOptions,
  interfaces: Outcome<readonly Interface[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Expected>> {
  const { vip: vips, port: ports, method = 'DR', gateway, config } = options
  const named: Named = { vips, ports, method, family: familyOf(options) }
  if (config === undefined) {
    const targets = targetsOfOptions(named)
    const excess = targets.length > targetLimit
    return success({ targets: targets.slice(0, targetLimit), gateways: gateway, marks: [], excess })
  }
  const model = await readModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  // The addresses of this host decide which real server of the file it is.
  if (!interfaces.ok) return interfaces
  const own = interfaces.value.flatMap(each => each.addresses.map(({ address }) => address))
  const known = new Set(own)
  const expected = targetsOfModel(model.value, known, named)
  const likely = listLikely(model.value, known, vips)
  const all = likely.length > 0 ? { ...expected, likely } : expected
  return success(gateway.length > 0 ? { ...all, gateways: gateway } : all)
}

/** The local routes decide which packets the kernel accepts: for addresses in use, and for whole networks. */
async function readLocalRoutes(
  vips: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<LocalFacts['routes']> {
  const read = async (family: 4 | 6): Promise<Outcome<readonly LocalRoute[]> | undefined> => {
    const own = vips.filter(each => parseAddress(each)?.family === family)
    if (own.length === 0) return undefined
    const argv = [`-${family}`, '-j', 'route', 'show', 'table', 'local', 'type', 'local']
    const all = await askIp(argv, parseLocalRoutes, probes, deadline)
    return all.ok ? success([...new Set(own.flatMap(each => localRouteOf(each, all.value) ?? []))]) : all
  }
  const [four, six] = await Promise.all([read(4), read(6)])
  return { 4: four, 6: six }
}

async function readLoad(probes: Probes): Promise<Outcome<Load>> {
  const [loadavg, online] = ['/proc/loadavg', '/sys/devices/system/cpu/online'] as const
  const content = await probes.readFile(loadavg, 4_096)
  if (!content.ok) return content
  const averages = parseLoadAverages(content.value.toString('latin1'))
  if (averages === undefined) return failure('malformed', `${loadavg} does not contain load averages`)
  const processors = await probes.readFile(online, 65_536)
  if (!processors.ok) return processors
  const cores = countProcessors(processors.value.toString('latin1'))
  return cores === undefined || cores === 0
    ? failure('malformed', `${online} does not contain processors`)
    : success({ averages, cores })
}

/** Of the interfaces to the directors and of lo. IPv6 has no such settings. */
async function readArpSettings(
  vips: readonly string[],
  facing: LocalFacts['facing'],
  interfaces: readonly Interface[],
  probes: Probes,
): Promise<LocalFacts['arp']> {
  const asked = vips.filter(each => parseAddress(each)?.family === 4).flatMap(each => facing[each] ?? [])
  if (asked.length === 0) return undefined
  const loopbacks = interfaces.filter(isLoopback).map(({ name }) => name)
  const settings: ArpSettings[] = []
  for (const name of new Set([...asked, ...loopbacks])) {
    const [ignore, announce] = await Promise.all([
      readSetting(name, 'arp_ignore', probes),
      readSetting(name, 'arp_announce', probes),
    ])
    if (!ignore.ok) return ignore
    if (!announce.ok) return announce
    settings.push({ interface: name, ignore: ignore.value, announce: announce.value })
  }
  return success(settings)
}

/** The kernel checks unpacked packets as if the tunnel interface had received them. */
async function readRpFilter(
  targets: readonly Target[],
  interfaces: readonly Interface[],
  probes: Probes,
): Promise<LocalFacts['rpFilter']> {
  if (!targets.some(({ method }) => method === 'TUN')) return undefined
  const read = interfaces
    .filter(isTunnel)
    .map(async ({ name }) => [name, await readSetting(name, 'rp_filter', probes)] as const)
  return Object.fromEntries(await Promise.all(read))
}

async function readGateways(
  targets: readonly Target[],
  probes: Probes,
  deadline: Deadline,
): Promise<LocalFacts['defaultRoutes']> {
  const nat = targets.filter(({ method }) => method === 'NAT')
  if (nat.length === 0) return undefined
  // If no address is known, it is IPv4.
  const families = new Set(nat.map(({ rip, vip = '' }) => parseAddress(rip ?? vip)?.family ?? 4))
  const read = (family: 4 | 6) =>
    families.has(family) ? readDefaultRoutes(family, probes, deadline) : undefined
  const [four, six] = await Promise.all([read(4), read(6)])
  return { 4: four, 6: six }
}
