/**
 * Derives the `Layout` of a cluster (its hosts, VIPs, services and instances) from the monitoring plan.
 * The plan lists the hosts and services for the monitoring system. The call of a service is its check with the options.
 * A service has the key `TCP 192.0.2.10:80` in the layout, and `192.0.2.10:80` in the site file (`toSiteKey`).
 */

import { proxyOptions } from '@lvs/checks/options'
import { addressesOf, formatEndpoint, formatService } from '@lvs/host/addresses'
import {
  type DescribedChecker,
  type DescribedModel,
  type DescribedVirtualServer,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import {
  type CheckCall,
  type FloatingAddress,
  findHostName,
  hideInChecker,
  isDnsOrUdpCall,
  keyOfCall,
  listFloating,
  listOwnVips,
  type PlanHost,
  usesUdp,
} from '@lvs/objects/plan'
import { parseSiteKey, type Site, toSiteKey } from '@lvs/objects/site'
import { hideUrl } from '@lvs/plugin/text'
import { findInstance } from '#wire/floating.ts'
import type { ConfiguredInstance, HealthCheck, Layout, PageRequest, VirtualService } from '#wire/layout.ts'
import type { DirectorSource } from '../file/directors.ts'
import { keyForClients } from './address-index.ts'
import type { ClusterPlan } from './cluster-plan.ts'
import { listConfiguredInstances, listServices } from './layout.ts'

/**
 * Returns the name of a host in the output. People know a VIP by its address, and also a real server that has no name in the site
 * file. The generated name of such a server ends with `-rs-ADDRESS`.
 */
export function nameOf({ kind, name, address }: PlanHost): string {
  return kind === 'VIP' || name.endsWith(`-rs-${address}`) ? address : name
}

/**
 * Builds the layout. The site file adds what keepalived.conf lacks: the VIP and port of a firewall mark, and floating addresses.
 */
export function describeCluster(plan: ClusterPlan, sources: readonly DirectorSource[], site: Site): Layout {
  const {
    director = [],
    'real server': realServers = [],
    VIP: vips = [],
  } = Object.groupBy(plan.hosts, ({ kind }) => kind)
  const models = sources.map(({ model }) => model)
  // The virtual servers. Only a firewall mark lacks a VIP.
  const balanced = listServices(models).map(service => {
    const given = service.vip === undefined ? site.services[toSiteKey(service.key)] : undefined
    if (given === undefined) return service
    const mark = { ...service, vip: given.address, port: given.port }
    return usesUdp(given) ? { ...mark, isUdpMark: true as const } : mark
  })
  const vipsOfKeepalived = new Set(sources.flatMap(listOwnVips))
  const floating = listFloating(site).filter(({ address }) => !vipsOfKeepalived.has(address))
  return {
    name: plan.cluster,
    directors: director.map(({ name, addresses }) => ({ name, addresses })),
    realServers: realServers.map(host => ({
      name: nameOf(host),
      addresses: host.addresses,
      // Only a real server behind NAT has the directors as its parents.
      isBehindNat: host.parents.length > 0 || undefined,
      // The plan marks a real server as `isRedundant` if the site file lists it as unreachable.
      ...(host.isRedundant && { isUnreachable: true as const }),
    })),
    vips: addressesOf(vips),
    services: addRequests([...balanced, ...listPrograms(plan, balanced)], models, plan).map(each =>
      markKubernetes(each, site),
    ),
    instances: models.flatMap(model => addFloating(listConfiguredInstances(model), floating)),
    ...(floating.length > 0 && { floating }),
  }
}

function markKubernetes(service: VirtualService, { services }: Site): VirtualService {
  const isKubernetes: boolean = services[toSiteKey(service.key)]?.check === 'kubernetes'
  return isKubernetes ? { ...service, isKubernetes: true } : service
}

/** Adds each floating address to the VIPs of its instance, because it depends on all that the instance depends on. */
function addFloating(
  instances: readonly ConfiguredInstance[],
  floating: readonly FloatingAddress[],
): ConfiguredInstance[] {
  return instances.map(instance => {
    const own = floating.filter(each => findInstance(each, instances) === instance)
    return { ...instance, vips: [...instance.vips, ...addressesOf(own)] }
  })
}

/**
 * Lists the services without a virtual server, such as HAProxy on the directors: those with a test request, and the UDP services
 * that get none (`unasked`).
 */
function listPrograms(plan: ClusterPlan, balanced: readonly VirtualService[]): VirtualService[] {
  const known = new Set(balanced.map(keyForClients))
  return [...indexCalls(plan).keys().map(toSiteKey), ...Object.keys(plan.unasked)].flatMap(name => {
    const { host: vip = '', port, protocol = 'TCP' } = parseSiteKey(name) ?? {}
    const key = `${protocol} ${formatEndpoint(vip, port)}`
    return port === undefined || known.has(key) ? [] : { key, vip, port, servers: [] }
  })
}

/** Returns the call that tests each service through its VIP, by the key that clients know. */
export function indexCalls({ hosts, services }: ClusterPlan): Map<string, CheckCall> {
  const addresses = new Map(hosts.map(({ name, address }) => [name, address]))
  return new Map(
    services.flatMap(({ host, call }) =>
      call?.check === 'check_vip_service' ? [[keyOfCall(addresses.get(host) ?? '', call), call]] : [],
    ),
  )
}

/** Adds to each service the health checks of its real servers, and the test request of the monitoring host. */
function addRequests(
  services: readonly VirtualService[],
  models: readonly DescribedModel[],
  plan: ClusterPlan,
): VirtualService[] {
  const [blocks, calls] = [indexBlocks(models), indexCalls(plan)]
  const cache = new Map<DescribedVirtualServer, ReadonlyMap<string, readonly HealthCheck[]>>()
  return services.map(service => {
    const call = calls.get(keyForClients(service))
    // Why a UDP service gets no test request.
    const unasked = plan.unasked[toSiteKey(service.key)]
    if (call === undefined) return unasked === undefined ? service : { ...service, unasked }
    const ofBlocks = (blocks.get(service.key) ?? []).map(each => cache.getOrInsertComputed(each, listChecks))
    const servers = service.servers.map(server => {
      const [checks, ...others] = ofBlocks.map(each => each.get(server.address))
      // The health checks of a real server stay unknown unless all directors have the same.
      const isCommon = others.every(other => JSON.stringify(other) === JSON.stringify(checks))
      return isCommon ? { ...server, checks } : server
    })
    if (isDnsOrUdpCall(call)) return { ...service, servers, question: describeQuestion(call) }
    const sendsProxyHeader = Object.keys(proxyOptions).some(name => name in call.options) || undefined
    const page: PageRequest | undefined = describeCall(call)
    // A service without a scheduler is a program on the directors.
    const request = service.scheduler === undefined ? undefined : page
    const lacksHostName = (page?.path === '/' && page.host === undefined) || undefined
    const onlyConnects = (call.mode === 'tcp' && !(call.options.expect ?? call.options.protocol)) || undefined
    return {
      ...service,
      servers,
      request,
      lacksHostName,
      sendsProxyHeader,
      ...(onlyConnects && { onlyConnects }),
    }
  })
}

/**
 * Maps each service key to its virtual_server blocks.
 * No limit is needed, because the plan has refused a cluster with too many services.
 */
function indexBlocks(models: readonly DescribedModel[]): Map<string, DescribedVirtualServer[]> {
  const blocks = new Map<string, DescribedVirtualServer[]>()
  for (const block of models.flatMap(({ virtualServers }) => virtualServers))
    for (const service of servicesOf(block)) blocks.getOrInsert(formatService(service), []).push(block)
  return blocks
}

/** Maps the address of each real server to its health checks. A host that a virtual server uses on two ports has no entry. */
function listChecks({ realServers }: DescribedVirtualServer): Map<string, readonly HealthCheck[]> {
  const hosts = [...Map.groupBy(realServers, ({ address }) => address)]
  return new Map(
    hosts.flatMap(([address, [only, ...others]]) =>
      only === undefined || others.length > 0 ? [] : [[address, only.checkers.map(describeCheck)]],
    ),
  )
}

function describeCheck(checker: DescribedChecker): HealthCheck {
  const { type, address, port, timeout, subject, virtualHost, pageCount, comparesPage } =
    hideInChecker(checker)
  const check = { type, address, port, timeout }
  if (subject === undefined || pageCount !== 1) return check
  // A trailing `?` marks a request of which a possibly secret part was cut off.
  const path: string = subject.replace(/\?$/, '')
  const page = { isTls: type === 'SSL_GET', path, host: findHostName(virtualHost) }
  return { ...check, page, comparesPage }
}

function describeQuestion({ mode, options }: CheckCall): VirtualService['question'] {
  if (mode === 'dns') return 'dns'
  return options['no-reply-needed'] === undefined ? 'datagram' : 'one-way'
}

/** Describes the HTTP request of a call, without the parts of its URL that may be secret. */
function describeCall({ mode, options: { url = '/', hostname, ssl } }: CheckCall): PageRequest | undefined {
  if (mode === 'tcp') return undefined
  const path = hideUrl(String(url))
  const host = typeof hostname === 'string' ? findHostName(hostname) : undefined
  return { isTls: ssl !== undefined, path, host }
}
