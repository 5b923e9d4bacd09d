import { addressesOf, familyOf } from '@lvs/host/addresses'
import { findOtherOwner, readIpvsLimits, type Table, type TableService } from '@lvs/host/ipvs'
import {
  findAddressAssignments,
  makeRouter,
  readInterfaces,
  readLocalAddresses,
  readRoutesFor,
  readSysctl,
} from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { findSlowLinks } from '#shared/kernel/gather.ts'
import type { HeldVip } from '../../facts.ts'
import type { DirectorPathFacts } from '../facts.ts'
import { gatherAnswers } from './answers.ts'
import { findDeadServers } from './dead-servers.ts'
import { findFullServices } from './full-services.ts'
import { findPingLosses, pingServers } from './pings.ts'
import type { PathRequest } from './request.ts'
import { findReturnPath } from './return-path.ts'
import { findReversePathLoss } from './reverse-path.ts'
import {
  findDuplicateAddress,
  findServerPaths,
  findSilentLinks,
  listUsedServerAddresses,
} from './server-paths.ts'
import { readPathSettings } from './settings.ts'

/** The number of real servers that is enough to show which interfaces lead to them. */
const sampledServers = 200
/**
 * The number of routes from which local routes are not checked.
 * The kernel lists them among all others, and a router of the Internet has too many.
 */
const manyRoutes = 1_000

/**
 * Follows a packet from the client to the real server. A healthy cluster costs a few files of the kernel, tc and some
 * pings. Only real servers that get no clients, or whose clients get no answer, are worth more.
 */
export async function gatherPath(
  request: PathRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorPathFacts> {
  const asked: PathRequest = {
    ...request,
    table: await selectOwnServices(request, probes, deadline),
    keepsDrainedClients: await keepsDrainedClients(request, probes),
  }
  const { expected, vips, table, pid, localServers = [] } = asked
  // On a standby, the other director has the connections, and this one only synced copies.
  const isServing = vips.length > 0 || expected.instances.length === 0
  const answers = isServing ? gatherAnswers(asked, probes, deadline) : undefined
  // Programs and /proc/sys only show the network namespace of the check.
  if (pid !== undefined)
    return { answers: await answers, full: await findFullServices(asked, undefined, probes, deadline) }
  const { realServers = [], instances } = expected
  const used = new Set(listUsedServerAddresses(table.services.values()))
  // `::` asks for the IPv6 routes too, because the clients of an IPv6 virtual server may have any address of this family.
  const clients = table.services.values().some(({ service }) => service.family === 6) ? ['::'] : []
  const named = [...vips, ...realServers].map(({ address }) => address)
  const routes = await readRoutesFor([...named, ...used, ...clients], probes)
  const findEntry = makeRouter(routes)
  // Packets to a real server on this host use no link, although its address is in the network of one.
  const findRoute = (address: string) => (localServers.includes(address) ? undefined : findEntry(address))
  const usedLinks = new Set(
    [...used].slice(0, sampledServers).flatMap(address => findRoute(address)?.device ?? []),
  )
  const links = new Set([...instances.flatMap(instance => instance.interface ?? []), ...usedLinks])
  // VIPs on a vmac are left out of the rp_filter test, unless they have a network of their own: judgeVmacs() reports those.
  const isOnVmac = ({ address, interface: name }: HeldVip) =>
    instances.some(
      instance =>
        instance.usesVmac &&
        instance.ownInterface === name &&
        findRoute(address)?.device === instance.interface &&
        findRoute(address)?.hasGateway === false,
    )
  const followLost = async () => {
    const found = await answers
    const counted = found?.ok === true ? found.value : []
    const paths = await findServerPaths(asked, counted, routes, probes, deadline)
    const [losses, silentLinks, twin, wayBack] = await Promise.all([
      findPingLosses(asked, paths, probes, deadline),
      findSilentLinks(asked, paths, usedLinks, probes, deadline),
      findDuplicateAddress(asked, paths, probes, deadline),
      findReturnPath(counted, findRoute, probes, deadline),
    ])
    return { answers: found, ways: paths, losses, silentLinks, twin, wayBack }
  }
  const pinged = asked.skipsCables ? [] : realServers.filter(({ address }) => used.has(address))
  const [lost, dead, unrouted, reversePath, cables, slow, settings, ofKernel, rejections] = await Promise.all(
    [
      followLost(),
      isServing ? findDeadServers(asked, probes, deadline) : undefined,
      routes.length < manyRoutes ? findUnrouted(vips, probes, deadline) : undefined,
      findReversePathLoss({ vips: vips.filter(vip => !isOnVmac(vip)), table }, routes, probes, deadline),
      pingServers(pinged, findRoute, probes, deadline),
      findSlowLinks([...links], probes, deadline),
      readPathSettings(expected, findRoute, probes),
      asked.isPrivileged ? readIpvsLimits(expected.syncDaemon !== undefined, probes, deadline) : undefined,
      selectRejections(asked),
    ],
  )
  const { thresholds, ...limits } = ofKernel ?? {}
  const full = await findFullServices(asked, thresholds, probes, deadline)
  return {
    ...lost,
    dead,
    unrouted,
    reversePath,
    cables,
    slow,
    settings,
    limits: ofKernel && limits,
    rejections,
    full,
  }
}

/**
 * Returns the table without the virtual servers of another program, such as kube-proxy: its pods are not real servers of
 * this cluster.
 */
export async function selectOwnServices(
  { table, expected: { realServers = [] }, pid }: PathRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Table> {
  const configured = new Set(addressesOf(realServers))
  const isKnown = ({ servers }: TableService) => servers.every(({ address }) => configured.has(address))
  const all = [...table.services.values()]
  if (pid !== undefined || all.every(isKnown)) return table
  const owned = new Set((await findOtherOwner(all, probes, deadline))?.services)
  const services = [...table.services].filter(([key, service]) => !owned.has(key) || isKnown(service))
  return { ...table, services: new Map(services) }
}

/** True if a persistent virtual server has a real server with weight 0, and the kernel leaves its clients there. */
async function keepsDrainedClients({ table, pid }: PathRequest, probes: Probes): Promise<boolean> {
  const isDrained: boolean = table.services
    .values()
    .some(({ persistence, servers }) => persistence && servers.some(({ weight }) => weight === 0))
  if (!isDrained || pid !== undefined) return false
  const setting = await readSysctl(['net', 'ipv4', 'vs', 'expire_quiescent_template'], probes)
  return setting.ok && setting.value === 0
}

async function selectRejections({
  rejections,
  table,
}: PathRequest): Promise<DirectorPathFacts['rejections']> {
  const own = ((await rejections) ?? [])
    .map(rejection => ({ ...rejection, services: rejection.services.filter(key => table.services.has(key)) }))
    .filter(({ services }) => services.length > 0)
  return own.length === 0 ? undefined : own
}

/** IPv4 VIPs that are on an interface, although the kernel does not accept packets for them. */
async function findUnrouted(
  vips: readonly HeldVip[],
  probes: Probes,
  deadline: Deadline,
): Promise<HeldVip[]> {
  const four = vips.filter(({ address }) => familyOf(address) === 4)
  const local = four.length === 0 ? undefined : await readLocalAddresses('/proc/net', probes)
  const missing = local?.ok ? four.filter(({ address }) => !local.value.includes(address)) : []
  // They may just have moved to the other director.
  const now = missing.length === 0 ? undefined : await readInterfaces(probes, deadline)
  return now?.ok ? missing.filter(({ address }) => findAddressAssignments(address, now.value).length > 0) : []
}
