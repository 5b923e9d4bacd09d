/**
 * Plans the checks for services that the directors serve themselves, such as HAProxy, including the test requests to each
 * standby.
 * A call is a check with its options. A service of the plan has a `command` if an agent runs it, and not the monitoring host.
 */

import { familyOf } from '@lvs/host/addresses'
import { findNamed, hasNamed, keysOf } from '@lvs/host/data'
import {
  type CheckCall,
  type ConfiguredService,
  callService,
  dropSwitchedOff,
  endpointOf,
  isDnsOrUdpCall,
  isSecretOption,
  keyOfCall,
  listOwnVips,
  listVirtualServices,
  type NamedDirector,
  nameDirectors,
  optionsOfFile,
  optionsOfTakeover,
  withFirewall,
} from '@lvs/objects/plan'
import { type Site, toSiteKey } from '@lvs/objects/site'
import type { DirectorSource } from '../file/directors.ts'
import type { ClusterHost, ClusterPlan, DirectRequest } from './cluster-plan.ts'
import { listBoundServices } from './listeners.ts'

/**
 * Adds `local` to the hosts of the directors: the check of the services that they serve themselves, and the test requests.
 * `local` are the services without a virtual server, and `balanced` those with one.
 */
export function addLocalCalls(
  hosts: readonly ClusterHost[],
  directors: readonly NamedDirector[],
  { local, balanced }: Readonly<Record<'local' | 'balanced', readonly ConfiguredService[]>>,
  site: Site,
): ClusterHost[] {
  // A firewall mark, or a virtual server with port 0, may take the packets of any port. undefined: its VIP is unknown.
  const allPortVips = balanced.flatMap(({ key, service }) =>
    service.kind === 'fwmark' ? [site.services[key]?.address] : service.port === 0 ? [service.address] : [],
  )
  // The services to check, each with its test request. The site file (`given`) may switch off the check, or only the request.
  const checked = local.flatMap(service => {
    const [given, endpoint] = [site.services[service.key], endpointOf(service)]
    if (endpoint === undefined || given?.check === 'none') return []
    if (allPortVips.some(vip => vip === undefined || vip === endpoint.vip)) return []
    const call = callService(service, endpoint, given, site.options.check_vip_service)
    // A datagram that needs no reply would not show whether a standby is ready.
    const isAsked = given?.['ask-real-servers'] !== false && call?.options['no-reply-needed'] === undefined
    return { ...endpoint, key: service.key, call: isAsked ? call : undefined }
  })
  const vipsBy = new Map(directors.map(director => [director, new Set(listOwnVips(director))]))
  // A VIP may belong to only two of three directors.
  // One that no director has may be on any, and a director without VRRP may have any.
  const mayHold = (director: NamedDirector, vip: string): boolean =>
    vipsBy.get(director)?.has(vip) === true ||
    director.model.instances.length === 0 ||
    vipsBy.values().every(vips => !vips.has(vip))
  return hosts.map(host => {
    const director = findNamed(directors, host.name)
    const own = checked.filter(({ vip }) => director !== undefined && mayHold(director, vip))
    if (director === undefined || own.length === 0) return host
    const keys = keysOf(own)
    const requests = own.flatMap(({ call, vip }) => (call ? planRequest(call, vip, host.address) : []))
    return { ...host, local: { keys, call: callLocalServices(keys, director, site), requests } }
  })
}

/**
 * Reduces a plan to the part that shows whether the standbys could serve: the agents of the directors with local services, and
 * the test requests to these services through the VIP.
 */
export function narrowToStandbys(plan: ClusterPlan): ClusterPlan {
  const hosts = plan.hosts.filter(({ local }) => local !== undefined)
  const keys = new Set(hosts.flatMap(({ local }) => local?.keys ?? []))
  const addresses = new Map(plan.hosts.map(({ name, address }) => [name, address]))
  const services = plan.services.filter(({ host, call, command }) =>
    command === undefined
      ? call !== undefined && keys.has(toSiteKey(keyOfCall(addresses.get(host) ?? '', call)))
      : hasNamed(hosts, host),
  )
  const isAsked = ({ name }: ClusterHost): boolean => services.some(({ host }) => host === name)
  return { ...plan, services, hosts: plan.hosts.filter(isAsked) }
}

/**
 * Lists for each director the services on its VIPs, as the listening sockets of all directors show them.
 * A description from an earlier run (`age`) only counts while its director may still respond (`isAwaited`).
 */
export function listBoundPorts(sources: readonly DirectorSource[]): string[][] {
  const listeners = sources.flatMap(
    ({ description, age, isAwaited }) => ((age === undefined || isAwaited) && description?.listening) || [],
  )
  // On a director with virtual servers, a proxy that listens on all addresses is not meant for the VIPs.
  const proxied = sources.flatMap(
    ({ model, description }) => (model.virtualServers.length === 0 && description?.proxied) || [],
  )
  return sources.map(source => listBoundServices(listOwnVips(source), listeners, proxied))
}

/** Lets the agents check the services that the sockets of the directors show. No request is sent, because its form is unknown. */
export function addBoundServices(
  plan: ClusterPlan,
  sources: readonly DirectorSource[],
  site: Site,
): ClusterPlan {
  const balanced = listVirtualServices(nameDirectors(sources))
  const bound = listBoundPorts(sources)
  const hosts = plan.hosts.map((host, at) => {
    // The hosts of a plan begin with the directors, in the order of `sources`.
    const source = sources[at]
    const keys = (bound[at] ?? []).filter(key => balanced.every(service => service.key !== key))
    if (source === undefined || keys.length === 0) return host
    return { ...host, local: { keys, call: callLocalServices(keys, source, site), requests: [] } }
  })
  return { ...plan, hosts }
}

/** Returns the call of check_lvs_realserver for the local services of a director. Each key is like `192.0.2.10:80`. */
function callLocalServices(
  keys: readonly string[],
  director: Pick<NamedDirector, 'given' | 'description'>,
  site: Site,
): CheckCall {
  const check = 'check_lvs_realserver'
  // The other options of this check are for real servers.
  const { state, firewall, 'role-checks': roleChecks } = dropSwitchedOff(site.options[check])
  const options: CheckCall['options'] = {
    'local-service': [keys.join(',')],
    ...optionsOfFile('check_lvs_director', director, site),
    ...(state !== undefined && { state }),
    ...optionsOfTakeover(check, site),
    ...(firewall !== undefined && { firewall }),
    ...(roleChecks !== undefined && { 'role-checks': roleChecks }),
  }
  return withFirewall({ check, options }, site)
}

/** Plans the test request of a VIP for one director: to its own `address`, and for its agent to its loopback. */
function planRequest(call: CheckCall, vip: string, address: string): DirectRequest {
  const onDirector = redirect(call, vip, familyOf(vip) === 4 ? '127.0.0.1' : '::1')
  return {
    key: keyOfCall(vip, call),
    call: redirect(call, vip, address),
    agentCall: isPublic(onDirector) ? onDirector : undefined,
  }
}

/**
 * Returns the same request for another address, without its time thresholds: a standby is idle and cold. It also drops the
 * options that add further targets or choose the address family. The Host header and SNI keep the name of the original request.
 */
function redirect(call: CheckCall, vip: string, address: string): CheckCall {
  const { warning: _w, critical: _c, realserver: _r, config: _f, 'config-id': _i, ...kept } = call.options
  const {
    'keepalived-version': _k,
    'on-directors': _o,
    'use-ipv4': _4,
    'use-ipv6': _6,
    hostname = vip,
    ...options
  } = kept
  const usesTls = options.ssl !== undefined || options.certificate !== undefined
  const place: CheckCall['options'] =
    call.mode === 'tcp' || isDnsOrUdpCall(call)
      ? { hostname: address, ...(usesTls && { sni: options.sni ?? hostname }) }
      : { 'IP-address': address, hostname }
  // Each `protocol` but SMTP is that of a database, which on a standby is a replica until the failover.
  const role = options.protocol !== undefined && options.protocol !== 'smtp' && { 'read-only': true as const }
  return { ...call, options: { ...options, ...place, ...role, connections: '1' } }
}

/** The options that may be passed to an agent: they name no file of the monitoring host, and send nothing that may be a secret. */
const publicOptions: ReadonlySet<string> = new Set(
  `IP-address hostname port url method connections timeout state expect string not-string header-string regex eregi linespan
  invert-regex pagesize max-age no-body max-body ssl sni server-name no-verify certificate continue-after-certificate all
  refuse mismatch maxbytes proxy-protocol haproxy-protocol http-version query type answer transport rcode any-answer
  expect-nxdomain expect-authority protocol read-only user database`.split(/\s+/),
)

function isPublic({ options }: CheckCall): boolean {
  return (
    Object.keys(options).every(name => publicOptions.has(name)) &&
    !Object.entries(options).some(isSecretOption)
  )
}
