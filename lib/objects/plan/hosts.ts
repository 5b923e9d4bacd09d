/** Plans the hosts to monitor (directors, real servers and VIPs), with their names, parents and host checks. */

import { proxyOptions } from '@lvs/checks/options'
import { addressesOf, familyOf, isLoopbackAddress, parseAddress } from '@lvs/host/addresses'
import { groupAlike, namesOf, orderBy } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { findOwnServers, gatewaysOf } from '@lvs/host/keepalived-conf'
import type { Site } from '#site/site.ts'
import type { SiteService, SiteVip } from '#site/site-entries.ts'
import { findSshPort, narrowToHost } from '#site/ssh-login.ts'
import { UserError } from '#site/user-error.ts'
import { type CheckCall, dropSwitchedOff, valuesOf } from './call.ts'
import { type ConfiguredService, serversOf } from './configured-services.ts'
import { listMovingAddresses, type NamedDirector } from './directors.ts'
import { protocolOf } from './dns-udp-calls.ts'
import { joinAddresses } from './dual-stack.ts'
import type { PlanHost } from './plan.ts'
import { callService, endpointOf } from './virtual-services.ts'

/** A real server, which may have several addresses. */
export interface RealServerHost {
  readonly name: string
  readonly addresses: readonly string[]
  /** True for a director that is its own real server. It has a host and an agent already. */
  readonly isDirector: boolean
  /** According to the site file, only the directors reach it. */
  readonly isUnreachable?: boolean
}

/**
 * Groups addresses of real servers by host. Hosts without a name in the site file are named after their first address, which
 * is that of IPv4 if they have both.
 * @param earlier the hosts of an earlier run: two of them do not become one
 */
export function listRealServers(
  directors: readonly NamedDirector[],
  services: readonly ConfiguredService[],
  { cluster, 'real-servers': named, 'unreachable-hosts': unreachable }: Site,
  earlier: ReadonlySet<string>,
): RealServerHost[] {
  const names = new Map<string, string>()
  for (const [name, addresses] of Object.entries(named)) {
    for (const text of addresses) {
      const address = parseAddress(text)?.text
      if (address === undefined) throw new UserError(`real-servers: ${name}: ${text} is not an address`)
      const other = names.get(address)
      if (other !== undefined)
        throw new UserError(`real-servers: ${address} belongs to both ${other} and ${name}`)
      names.set(address, name)
    }
  }
  const all = new Set(addressesOf(services.flatMap(({ block }) => serversOf(block))))
  const ownServers = findOwnServers(directors)
  // The directors may have different sorry servers.
  for (const block of directors.flatMap(({ model }) => model.virtualServers))
    if (block.sorryServer && !ownServers.some(own => own.block === block)) all.add(block.sorryServer.address)
  // A service has the block of its first director, but each later one may have itself as a server.
  for (const { director, address } of ownServers) if (director.addresses.includes(address)) all.add(address)
  // A sorry server on the loopback is the director itself.
  const addresses = [...all].filter(address => !isLoopbackAddress(address))
  const directorAt = (address: string) =>
    directors.find(director => director.addresses.includes(address) || director.name === names.get(address))
  const nameOf = (address: string) => directorAt(address)?.name ?? names.get(address)
  const hostOf = (address: string) => nameOf(address) ?? `${cluster}-rs-${address}`
  for (const pair of joinAddresses(services)) {
    if (pair.every(address => earlier.has(hostOf(address)))) continue
    const name = pair.map(nameOf).find(each => each !== undefined) ?? `${cluster}-rs-${pair[0]}`
    for (const address of pair) if (nameOf(address) === undefined) names.set(address, name)
  }
  const byName = Map.groupBy(addresses.toSorted(orderBy(familyOf)), hostOf)
  return [...byName].map(([name, own]) => ({
    name,
    addresses: own,
    isDirector: own.some(address => directorAt(address) !== undefined),
    ...([name, ...own].some(each => unreachable.includes(each)) && { isUnreachable: true }),
  }))
}

/** The settings of the site file for each VIP, by the usual form of its address. */
export function indexVips({ vips }: Site): Map<string, SiteVip> {
  return new Map(Object.entries(vips).map(([key, value]) => [parseAddress(key)?.text ?? key, value]))
}

/** The VIPs of all VRRP instances and virtual servers. */
export function listVips(
  directors: readonly NamedDirector[],
  services: readonly ConfiguredService[],
  site: Site,
): string[] {
  const balanced = services.flatMap(({ service }) => (service.kind === 'address' ? service.address : []))
  const asked = services.flatMap(service => findAskedVip(service, site) ?? [])
  // A VIP of the site file is monitored even if no director has it: they may have lost it by mistake.
  const named = [...indexVips(site)].flatMap(([key, { ping = true }]) =>
    ping && parseAddress(key) ? key : [],
  )
  const addresses = new Set([...listMovingAddresses(directors, site), ...balanced, ...asked, ...named])
  return [...addresses].filter(address => !address.startsWith('fe80:'))
}

/** The states for a host that ping cannot reach. Each host needs a check, but that must not make it DOWN. */
const acceptSilence: string[] = ['no-reply=ok', 'unreachable=ok', 'own-network=ok']

/**
 * The VIPs that only real servers use, as their gateway. The monitoring host need not reach them, unless the site file has
 * `ping: true`. The directors report a gateway that none of them has.
 */
export function listInnerGateways(
  directors: readonly NamedDirector[],
  services: readonly ConfiguredService[],
  site: Site,
): Set<string> {
  const used = new Set(services.map(service => findAskedVip(service, site)))
  const settings = indexVips(site)
  const inner = directors
    .flatMap(({ model }) => [...gatewaysOf(model).values()])
    .flatMap(same => (same.some(each => used.has(each)) ? [] : same))
  // A firewall mark without an address stands for some VIP, which is one of these if there is no other.
  const others = listMovingAddresses(directors, site).filter(each => !inner.includes(each))
  const mayBeMarked = (vip: string): boolean =>
    used.has(undefined) && !others.some(each => familyOf(each) === familyOf(vip))
  return new Set(inner.filter(each => !mayBeMarked(each) && settings.get(each)?.ping === undefined))
}

/** Changes the ping of a VIP that the monitoring host need not reach, so that no reply is OK. */
export function acceptUnreached(call: CheckCall): CheckCall {
  return { ...call, options: { ...call.options, state: [...valuesOf(call.options.state), ...acceptSilence] } }
}

/**
 * Returns the host check of a VIP without ping: a connection to its first TCP port, or else a request to the first UDP
 * service whose query is known.
 */
function callWithoutPing(vip: string, services: readonly ConfiguredService[], site: Site): CheckCall {
  const calls = services.flatMap((service): CheckCall[] => {
    const given: SiteService = { ...site.services[service.key], 'ask-real-servers': false }
    const endpoint = endpointOf(service, given)
    const call = endpoint && callService(service, endpoint, given, site.options.check_vip_service)
    if (endpoint === undefined || call === undefined) return []
    if (protocolOf(call) === 'UDP') return [{ ...call, options: { ...call.options, connections: '1' } }]
    // Without the header, the service would log an error for each host check.
    const proxy = Object.entries(call.options).filter(([name]) => Object.hasOwn(proxyOptions, name))
    const options = { hostname: vip, port: `${endpoint.port}`, ...Object.fromEntries(proxy) }
    return [{ check: call.check, mode: 'tcp', options }]
  })
  const silent: CheckCall = { check: 'check_vip_ping', options: { hostname: [vip], state: acceptSilence } }
  return calls.find(call => protocolOf(call) === 'TCP') ?? calls[0] ?? silent
}

/** Returns the options for the port of the agent. The host check of a director connects to it if ping gets no reply. */
function chooseAgentPort(site: Site): CheckCall['options'] {
  if (site.transport === 'ssh') return { port: `${findSshPort(site) ?? 22}` }
  return { port: `${site.nrpe.port}`, ...(site.nrpe.port === 5666 ? {} : { nrpe: true }) }
}

/**
 * Plans a host for each director, real server and VIP. Throws a `UserError` if two hosts have the same name.
 * `isRedundant` marks a host check that shows no more than other checks: of an unreachable real server, or a VIP without ping.
 */
export function planHosts(
  directors: readonly NamedDirector[],
  realServers: readonly RealServerHost[],
  services: readonly ConfiguredService[],
  site: Site,
): PlanHost[] {
  const { cluster } = site
  const host = (
    kind: PlanHost['kind'],
    name: string,
    addresses: readonly string[],
    parents: readonly string[],
    call: CheckCall,
  ): PlanHost => ({
    kind,
    name,
    alias: `${kind} ${kind === 'director' ? name : addresses.join(', ')} of ${cluster}`,
    address: addresses[0] ?? '',
    addresses,
    groups: [cluster, `${cluster}-${kind.toLowerCase().replace(' ', '-')}s`],
    parents,
    call,
    exists: site['existing-hosts'].includes(name),
  })
  const parents = namesOf(directors)
  const direct = new Set(
    services
      .flatMap(({ block }) => serversOf(block))
      .flatMap(({ method, address }) => (method === 'NAT' ? [] : address)),
  )
  const settings = indexVips(site)
  const byVip = Map.groupBy(services, service => findAskedVip(service, site))
  const hosts = [
    ...directors.map(({ name, address, addresses }) =>
      host('director', name, addresses, [], {
        check: 'check_lvs_director',
        options: {
          ...chooseAgentPort(narrowToHost(name, site)),
          // A user who names a port wants to know whether it is open.
          ...dropSwitchedOff({ 'ping-first': site['host-check'].port === undefined, ...site['host-check'] }),
          hostname: address,
        },
      }),
    ),
    ...realServers
      .filter(({ isDirector }) => !isDirector)
      .map(({ name, addresses, isUnreachable }) => {
        const [hostname = ''] = addresses
        const options: CheckCall['options'] = isUnreachable
          ? { hostname, state: acceptSilence }
          : { ...dropSwitchedOff(site['host-check']), hostname }
        // With NAT only, a real server is in a network behind the directors.
        const behind = addresses.some(address => direct.has(address)) ? [] : parents
        const call: CheckCall = { check: 'check_lvs_realserver', options }
        const planned = host('real server', name, addresses, behind, call)
        return isUnreachable ? { ...planned, isRedundant: true } : planned
      }),
    ...listVips(directors, services, site).map(address => {
      const { name = `${cluster}-vip-${address}`, ping = true } = settings.get(address) ?? {}
      const instead = ping ? undefined : callWithoutPing(address, byVip.get(address) ?? [], site)
      const options = { ...dropSwitchedOff(site.options.check_vip_ping), hostname: [address] }
      const call: CheckCall = instead ?? { check: 'check_vip_ping', options }
      return { ...host('VIP', name, [address], [], call), isRedundant: instead !== undefined }
    }),
  ]
  for (const [one, other] of groupAlike(hosts, ({ name }) => name))
    if (other !== undefined)
      throw new UserError(
        `the ${one.alias} and the ${other.alias} have the same name, ${one.name}`,
        one.kind === 'director' && other.kind === 'director'
          ? [fix('Name each director: NAME=FILE on the command line, or name: in the site file')]
          : [fix('Give one of them another name in the site file')],
      )
  return hosts
}

/** Returns the VIP to which the checks send the requests for a service. For a firewall mark, the site file names it. */
function findAskedVip(service: ConfiguredService, { services }: Site): string | undefined {
  return endpointOf(service, services[service.key])?.vip
}
