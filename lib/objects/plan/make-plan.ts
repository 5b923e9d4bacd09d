/**
 * Builds the monitoring plan of a cluster (hosts, services and groups) from the site file and the configurations of the
 * directors.
 */

import { hasNamed, orderBy } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { findOwnServers } from '@lvs/host/keepalived-conf'
import type { Site } from '#site/site.ts'
import { refuseWithoutDirector, UserError } from '#site/user-error.ts'
import { adviseJoins, adviseOptions, adviseServices } from './advice.ts'
import { type CheckCall, dropSwitchedOff } from './call.ts'
import { type ConfiguredService, listVirtualServices } from './configured-services.ts'
import { type DirectorInput, hasOnlyCopies, nameDirectors } from './directors.ts'
import { findWhyUnasked, isDnsOrUdpCall, protocolOf, refuseOtherProtocol } from './dns-udp-calls.ts'
import { withFirewall } from './firewall.ts'
import { addHostOptions } from './host-options.ts'
import {
  agentServices,
  allowStandby,
  checkMarks,
  compareCopies,
  servicesOfDirector,
  servicesOfRealServer,
  servicesWithoutKeepalived,
} from './host-services.ts'
import {
  acceptUnreached,
  indexVips,
  listInnerGateways,
  listRealServers,
  planHosts,
  type RealServerHost,
} from './hosts.ts'
import { joinMarkEntries, listUnbalanced } from './local-services.ts'
import { findMismatches, findOverridden } from './mismatches.ts'
import { objectName } from './object-names.ts'
import { findOffer } from './offer.ts'
import type { Advice, Plan, PlanGroup, PlanHost, PlanService } from './plan.ts'
import { indexModels } from './real-server-calls.ts'
import { dropGone, listUnusedOfHosts } from './unused-entries.ts'
import { callService, endpointOf, lacksSecret } from './virtual-services.ts'

/**
 * Decides what to monitor in a cluster. `written` is the site file. Its mode `classic` stands for the six single checks.
 * The hosts in `earlier`, from an earlier run, keep their names, because history and the user's own objects refer to them.
 * `isForRun`: the plan is for one run of the cluster tool, not for generated files. It may leave real servers to planLater().
 * Throws a `UserError` if two hosts have the same name, or the site file names something that the copies do not have.
 */
export function makePlan(
  sources: readonly DirectorInput[],
  written: Site,
  earlier: ReadonlySet<string> = new Set(),
  isForRun = false,
): Plan {
  if (sources.length === 0) throw refuseWithoutDirector()
  refuseOtherProtocol(written)
  const directors = nameDirectors(sources, earlier)
  const balanced = listVirtualServices(directors)
  const joined: Site = joinMarkEntries(written, balanced)
  const isClassic: boolean = written.mode === 'classic'
  const site: Site = isClassic ? dropGone(joined, directors, balanced) : joined
  const { local = [], lost = [] } = listUnbalanced(directors, balanced, site)
  const configured = [...balanced, ...local]
  const virtualServices = [...configured, ...lost]
  const realServers = listRealServers(directors, virtualServices, site, earlier)
  // A VIP that is only the gateway of real servers need not answer ping. A run sees for itself whether the directors have it.
  const innerGateways: ReadonlySet<string> = isForRun
    ? new Set()
    : listInnerGateways(directors, virtualServices, site)
  const hosts = planHosts(directors, realServers, virtualServices, site).map(host =>
    host.kind === 'VIP' && innerGateways.has(host.address)
      ? { ...host, call: acceptUnreached(host.call) }
      : host,
  )
  const vips = hosts.filter(({ kind }) => kind === 'VIP')
  const mismatches = findMismatches(directors, configured, lost, hosts, site)
  // A mismatch only throws with copies of keepalived.conf. A change on the directors must not end all monitoring.
  const mistake = mismatches.find(({ isAboutNames }) => !isAboutNames)
  if (mistake !== undefined && hasOnlyCopies(sources)) throw mistake.refusal
  const modelsOf = indexModels(directors)
  const vipNames = new Map(vips.map(({ address, name }) => [address, name]))
  const vipSettings = indexVips(site)
  const ownServers = findOwnServers(directors)
  const planServer = (server: RealServerHost) => {
    const own = ownServers.find(({ address }) => server.addresses.includes(address))
    const planned = servicesOfRealServer(server, modelsOf(server.addresses), vipNames, site)
    // A director that is a real server for firewall marks only gets this check by ssh. NRPE would need a new command for it.
    if (planned.length === 0 && isForRun && site.transport === 'ssh')
      return directors.flatMap(director => (director.name === server.name ? checkMarks(director, site) : []))
    return planned.map(service => (own === undefined ? service : allowStandby(service, own.director, site)))
  }
  // With general options for check_lvs_realserver, nothing is deferred: findOverridden() must compare them with each service.
  const defersRealServers: boolean = isForRun && site.options.check_lvs_realserver === undefined
  const later = new Map(
    realServers.flatMap(server => (defersRealServers && !server.isDirector ? [[server.name, server]] : [])),
  )
  const planLater: Plan['planLater'] = host => {
    const server = later.get(host)
    return server && planServer(server).map(service => completeService(service, site))
  }

  const services = [
    ...directors.flatMap(director =>
      director.given.keepalived === false
        ? servicesWithoutKeepalived(director, directors.length > 1, site)
        : servicesOfDirector(director, balanced.length > 0, site),
    ),
    ...directors.flatMap((director, at) => compareCopies(director, directors.slice(at + 1), site)),
    ...realServers.filter(({ name }) => !later.has(name)).flatMap(planServer),
    ...vips
      .filter(({ address }) => vipSettings.get(address)?.ping !== false)
      .map(vip => pingVip(vip, innerGateways)),
  ]
  const unchecked: ConfiguredService[] = []
  const incomplete: Advice[] = []
  const taken = new Set<string>()
  for (const virtualService of virtualServices.toSorted(
    orderBy(({ service }) => Number(service.kind === 'fwmark')),
  )) {
    const { key, block } = virtualService
    const given = site.services[key]
    if (given?.check === 'none') continue
    const endpoint = endpointOf(virtualService, given)
    const host = endpoint === undefined ? undefined : vipNames.get(endpoint.vip)
    const call = endpoint && callService(virtualService, endpoint, given, site.options.check_vip_service)
    if (endpoint === undefined || host === undefined || call === undefined) unchecked.push(virtualService)
    else {
      const chosen = { ...site.options.check_vip_service, ...given?.options }
      const name = ['no-verify', 'any-name'].some(option => option in call.options && !(option in chosen))
      const isWeb: boolean = (given?.check ?? 'http').startsWith('http')
      const page = isWeb && lacksSecret(findOffer(block, endpoint.port), chosen)
      incomplete.push(...adviseOptions(key, given, { name, page, isPlain: call.mode === 'tcp' && !page }))
      // A firewall mark may share its address and port with another virtual server.
      const usual = `${protocolOf(call)} ${endpoint.port}`
      const isTaken: boolean = taken.has(`${host} ${usual}`)
      taken.add(`${host} ${usual}`)
      services.push({
        host,
        name: isTaken ? `${usual} ${objectName(key)}` : usual,
        groups: [host],
        call,
        tested: virtualService,
      })
    }
  }
  const complete = services.map(service => completeService(service, site))
  const isUdp = ({ service }: ConfiguredService) => service.kind === 'address' && service.protocol === 'UDP'
  return {
    cluster: site.cluster,
    directors,
    balanced,
    local,
    hosts,
    groups: listGroups(hosts, complete, realServers, vips, site),
    services: complete,
    ...(defersRealServers && { planLater }),
    advice: [
      ...adviseServices(unchecked, virtualServices, directors, site),
      ...adviseJoins(virtualServices, realServers),
      ...incomplete,
    ],
    unasked: Object.fromEntries(
      unchecked.filter(isUdp).map(service => [service.key, findWhyUnasked(service)]),
    ),
    mismatches,
    notes: [
      ...(site.notes ?? []),
      ...findOverridden(services, site),
      // For the six checks, planSixChecks() adds these notes, after its own services.
      ...(isClassic || isForRun ? [] : listUnusedOfHosts(hosts, complete, site)),
    ],
  }
}

/**
 * Adds what the site file has for all services, or for every call of a check.
 * A service without `call` checks the agent itself. One with `command` runs on the agent, and any other on the monitoring host.
 */
export function completeService({ call, ...service }: PlanService, site: Site): PlanService {
  const groups = [site.cluster, ...service.groups]
  const { attempts } = site.check
  // Nagios and Icinga must know that an agent is down before they are certain about any service that needs it.
  if (call === undefined)
    return { ...service, name: agentServices[site.transport], groups, attempts: Math.max(1, attempts - 1) }
  // docs/rules.md has a heading for each check.
  const url = site['notes-url']?.replace(/[\s"<>`]/g, encodeURIComponent)
  const general = Object.entries(dropSwitchedOff(site.options[call.check])).filter(([name]) =>
    call.check === 'check_vip_service'
      ? // The call of a service has chosen those that fit its mode, and that it has not switched off.
        !isDnsOrUdpCall(call) && name in call.options
      : // A call may contain a password, so check_lvs_cluster reads it from the site file.
        name !== 'call',
  )
  const complete: CheckCall = { ...call, options: { ...Object.fromEntries(general), ...call.options } }
  return {
    ...service,
    groups,
    call: addHostOptions(
      service.command === undefined ? complete : withFirewall(complete, site),
      service.host,
      site,
    ),
    attempts: service.command === undefined ? undefined : attempts + 1,
    notes: `What an alarm means, and how to fix it: lvs-checks explain ${call.check}`,
    notesUrl: url === undefined ? undefined : `${url}#${call.check}`,
  }
}

function pingVip({ name: host, address }: PlanHost, innerGateways: ReadonlySet<string>): PlanService {
  const call = { check: 'check_vip_ping', options: { hostname: [address] } }
  return {
    host,
    name: 'Ping',
    groups: [host],
    call: innerGateways.has(address) ? acceptUnreached(call) : call,
  }
}

/**
 * Host groups by kind. Service groups for the cluster, for all real servers, for each real server, and for each VIP with
 * the real servers behind it.
 */
function listGroups(
  hosts: readonly PlanHost[],
  services: readonly PlanService[],
  realServers: readonly RealServerHost[],
  vips: readonly PlanHost[],
  { cluster }: Site,
): PlanGroup[] {
  const group = (kind: PlanGroup['kind'], name: string, members = ''): PlanGroup => ({
    kind,
    name,
    alias: `LVS ${cluster}${members === '' ? '' : `: ${members}`}`,
  })
  const hostGroups = new Set(hosts.flatMap(({ groups }) => groups))
  const used = new Set(services.flatMap(({ groups }) => groups))
  return [
    ...[...hostGroups].map(name => group('hosts', name, name.slice(cluster.length + 1).replaceAll('-', ' '))),
    ...[
      group('services', cluster),
      group('services', `${cluster}-real-servers`, 'real servers'),
      ...realServers.map(({ name, addresses }) =>
        group('services', name, `real server ${addresses.join(', ')}`),
      ),
      ...vips.map(({ name, address }) => group('services', name, `VIP ${address}`)),
    ].filter(({ name }) => used.has(name)),
  ]
}

/** Returns the name of the host for the services that concern the whole cluster. */
export function nameClusterHost(hosts: readonly PlanHost[], { cluster }: Site): string {
  const name = `${cluster}-cluster`
  if (hasNamed(hosts, name))
    throw new UserError(`the name ${name} is reserved for the whole cluster`, [
      fix('Use another name in the site file'),
    ])
  return name
}
