/** Builds the list of services that the directors forward to this real server, from the options or from keepalived.conf. */

import {
  familyOf,
  isLoopbackAddress,
  parseAddress,
  type ServiceId,
  type ServicePort,
  vipsOf,
} from '@lvs/host/addresses'
import type { Tunnel } from '@lvs/host/ipvs'
import {
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVirtualServer,
  type Method,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import type { ForwardedService, RealServerExpectations } from '../facts.ts'

/** Maximum number of services that the check examines. A short line of keepalived.conf may contain a range of addresses. */
export const targetLimit = 2_000
/** Maximum number of services to read from the file, including those of other hosts or of the other family. */
export const serviceLimit = 20_000

/** The services that options name. */
export interface ServicesFromOptions {
  readonly vips: readonly string[]
  readonly ports: readonly ServicePort[]
  readonly method: Method
  readonly tunnels?: readonly Tunnel[]
  readonly healthPorts?: readonly number[]
  /** If set, the other address family is skipped. */
  readonly family?: 4 | 6
}

/** Combines each VIP with each port and tunnel. A missing VIP or port stays undefined: behind NAT, a port is enough. */
export function targetsOfOptions({
  vips,
  ports,
  method,
  tunnels = [],
  healthPorts = [],
}: ServicesFromOptions): ForwardedService[] {
  const addresses = vips.length === 0 ? [undefined] : vips
  const services = ports.length === 0 ? [undefined] : ports
  const known = healthPorts.length > 0 && { healthPorts }
  const targets: ForwardedService[] = addresses.flatMap(vip =>
    services.map(service => ({ method, vip, rip: undefined, service, ...known })),
  )
  return tunnels.length === 0
    ? targets
    : tunnels.flatMap(tunnel => targets.map(each => ({ ...each, tunnel })))
}

/**
 * Returns the services that keepalived.conf forwards to one of the addresses in `own`.
 * `named` has the VIPs and ports of firewall marks, which the file does not contain.
 */
export function targetsOfModel(
  model: DescribedModel,
  own: ReadonlySet<string>,
  named: ServicesFromOptions,
): RealServerExpectations {
  const targets = new Map<string, ForwardedService>()
  const marks = new Set<number>()
  const uses: OwnEntry[] = []
  const vipPorts = new Map<string, number>()
  let [excess, hasNamedMark] = [false, false]
  let seen = 0
  const add = (target: ForwardedService) => {
    if (targets.size >= targetLimit) excess = true
    else targets.set(JSON.stringify({ ...target, checkPort: undefined, healthPorts: undefined }), target)
  }
  for (const block of model.virtualServers) {
    const servers = serversHere(block, own)
    if (servers.length === 0) continue
    for (const service of servicesOf(block)) {
      excess ||= ++seen > serviceLimit
      if (excess) break
      if (named.family !== undefined && named.family !== service.family) continue
      const isMark = service.kind === 'fwmark'
      const vips = isMark
        ? named.vips.filter(vip => parseAddress(vip)?.family === service.family)
        : [service.address]
      uses.push({ block, vips })
      hasNamedMark ||= isMark && vips.length > 0
      for (const { address: rip, method, ...server } of servers) {
        if (isMark && vips.length === 0 && method !== 'NAT') marks.add(service.mark)
        if (!isMark && method === 'NAT' && block.protocol === 'TCP' && service.port > 0)
          vipPorts.getOrInsert(service.address, service.port)
        const direct =
          server.checkers?.filter(checker => isTcpChecker(checker) && checker.address === rip) ?? []
        const healthPorts: number[] = uniq(direct.flatMap(({ port }) => port || []))
        const places = vips.length === 0 && method === 'NAT' ? [undefined] : vips
        for (const port of portsOf(block, { method, ...server }, service, named.ports))
          for (const vip of places)
            add({
              method,
              vip,
              rip,
              service: port,
              ...(server.tunnel && { tunnel: server.tunnel }),
              ...(!isMark && findCheckPort(server, port)),
              ...(healthPorts.length > 0 && { healthPorts }),
            })
      }
    }
  }
  // If no firewall mark uses the VIPs of --vip, they are services of their own.
  if (named.vips.length > 0 && !hasNamedMark) for (const service of targetsOfOptions(named)) add(service)
  // A VIP of this host itself cannot be its gateway.
  const here = new Set([...targets.values()].flatMap(({ method, vip }) => (method === 'NAT' ? [] : vip)))
  const vips = vipsOf(model.instances)
  const gateways = uniq(vips.filter(vip => !here.has(vip)))
  const directors = new Set(
    model.instances
      .flatMap(({ unicastSource, unicastPeers }) => [unicastSource, ...unicastPeers])
      .flatMap(each => each?.value ?? [])
      .filter(address => !own.has(address)),
  )
  return {
    targets: [...targets.values()],
    gateways,
    marks: [...marks],
    excess,
    ...(vipPorts.size > 0 && { vipPorts: Object.fromEntries(vipPorts) }),
    ...listUnsharedVips(uses, own),
    ...(directors.size > 0 && { directors: [...directors] }),
  }
}

/**
 * Returns the IPv6 VIPs that this host probably serves, although none of their real servers has an address of this host: the
 * same service for IPv4 has this host, and as many real servers.
 */
export function listLikelyIpv6Vips(
  model: DescribedModel,
  own: ReadonlySet<string>,
  named: readonly string[],
): string[] {
  const all = model.virtualServers
    .values()
    .flatMap(block => {
      const isHere = serversHere(block, own).some(({ method }) => method !== 'NAT')
      return servicesOf(block).map(service => {
        const port = service.kind === 'address' ? service.port : 'mark'
        return { service, isHere, key: `${port} ${block.protocol} ${block.realServers.length}` }
      })
    })
    .take(serviceLimit)
    .toArray()
  const here = new Set(all.flatMap(({ service, isHere, key }) => (isHere && service.family === 4 ? key : [])))
  const lost = all.filter(({ service, isHere, key }) => service.family === 6 && !isHere && here.has(key))
  const vips = lost.flatMap(({ service }) =>
    service.kind === 'address' ? service.address : named.filter(each => familyOf(each) === 6),
  )
  return uniq(vips)
}

type ExpectedServer = Pick<DescribedRealServer, 'address' | 'port' | 'method'> &
  Partial<Pick<DescribedRealServer, 'checkers'>> &
  Pick<ForwardedService, 'tunnel'>

/**
 * Returns the servers of a virtual server that have an address of this host.
 * That includes the sorry server, which must serve too.
 */
function serversHere(
  { realServers, sorryServer }: DescribedVirtualServer,
  own: ReadonlySet<string>,
): ExpectedServer[] {
  const all: readonly ExpectedServer[] =
    sorryServer === undefined ? realServers : [...realServers, sorryServer]
  return all.filter(({ address }) => own.has(address))
}

const protocolOfChecker: Readonly<Record<string, ServicePort['protocol']>> = {
  TCP_CHECK: 'TCP',
  HTTP_GET: 'TCP',
  SSL_GET: 'TCP',
  SMTP_CHECK: 'TCP',
  UDP_CHECK: 'UDP',
  DNS_CHECK: 'UDP',
}

/** True if a health check of this type connects by TCP. */
export function isTcpChecker({ type }: { readonly type: string }): boolean {
  return protocolOfChecker[type] === 'TCP'
}

/** Returns the port of the health checks, if they all use one TCP port that differs from that of the service. */
function findCheckPort(
  { checkers = [] }: Pick<ExpectedServer, 'checkers'>,
  service: ServicePort | undefined,
): Pick<ForwardedService, 'checkPort'> {
  const [port, ...others] = new Set(checkers.map(checker => (isTcpChecker(checker) ? checker.port : 0)))
  return !port || others.length > 0 || service === undefined || port === service.port
    ? {}
    : { checkPort: port }
}

/**
 * Returns the ports that must be open.
 * If the kernel balances every port, they are those of the options or of the health checks.
 */
export function portsOf(
  { protocol }: DescribedVirtualServer,
  { method, port: own, checkers = [] }: Omit<ExpectedServer, 'address'>,
  service: ServiceId,
  named: readonly ServicePort[],
): readonly (ServicePort | undefined)[] {
  if (service.kind === 'address') {
    const port = method === 'NAT' ? (own ?? service.port) : service.port
    if (port > 0) return [{ protocol, port }]
  }
  if (named.length > 0) return named
  const checked = checkers.flatMap(({ type, port = 0 }) => {
    const checkedProtocol = protocolOfChecker[type]
    return checkedProtocol === undefined || port === 0 ? [] : { protocol: checkedProtocol, port }
  })
  return checked.length === 0 ? [undefined] : checked
}

/** A virtual server with an entry for this host. */
interface OwnEntry {
  readonly block: DescribedVirtualServer
  readonly vips: readonly string[]
}

/**
 * Returns the VIPs that no other director forwards to this host (`unshared`): it is their only real server, their sorry server,
 * or listed by a loopback address. `ofDirector` are those where it has a loopback address or notify_down, as a director has.
 * `own` has the addresses of this host.
 */
export function listUnsharedVips(
  uses: readonly OwnEntry[],
  own: ReadonlySet<string>,
): Pick<RealServerExpectations, 'unshared' | 'ofDirector'> {
  const isShared = ({ block: { realServers } }: OwnEntry): boolean =>
    realServers.length > 1 &&
    realServers.some(({ address }) => own.has(address) && !isLoopbackAddress(address))
  const isForDirector = ({ block: { realServers } }: OwnEntry): boolean =>
    realServers.some(
      ({ address, notifiesDown }) => own.has(address) && (notifiesDown || isLoopbackAddress(address)),
    )
  const shared = new Set(uses.filter(isShared).flatMap(({ vips }) => vips))
  const select = (some: readonly OwnEntry[]): string[] => [
    ...new Set(some.flatMap(({ vips }) => vips)).difference(shared),
  ]
  const unshared = select(uses)
  const ofDirector = select(uses.filter(isForDirector))
  return { ...(unshared.length > 0 && { unshared }), ...(ofDirector.length > 0 && { ofDirector }) }
}
