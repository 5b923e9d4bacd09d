/**
 * Builds the calls of check_lvs_realserver for one real server, from the virtual servers that forward to it.
 * A "target" is one service as it arrives there: its forwarding method, its VIP, and the address of the server (`rip`).
 */
import { type ForwardedService, targetsOfModel } from '@lvs/checks/facts'
import { addressesOf, familyOf, formatService, isInSubnet } from '@lvs/host/addresses'
import {
  type DescribedModel,
  type DescribedVirtualServer,
  findPrefix,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import { listAllServers } from '#config/all-servers.ts'
import { toSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import type { CheckCall } from './call.ts'
import { serversOf } from './configured-services.ts'
import type { NamedDirector } from './directors.ts'
import { usesUdp } from './dns-udp-calls.ts'
import { findServedPort } from './offer.ts'

/** A call of check_lvs_realserver on a real server: for one VIP, or for everything that comes by NAT. */
interface RealServerCall {
  /** `DR 192.0.2.10`, `NAT`: part of the name of the service. */
  readonly subject: string
  readonly vips: readonly string[]
  readonly call: CheckCall
  /** What the directors expect beyond the call: the ports of the health checks, and the types of the tunnels. */
  readonly expectations: CheckCall['options']
}

/** The maximum number of values that a call lists one by one. */
const maxListed: number = 16

/** Returns a function that selects the virtual servers of a real server. A large cluster has thousands of both. */
export function indexModels(
  directors: readonly NamedDirector[],
): (addresses: readonly string[]) => DescribedModel[] {
  const indexes = directors.map(({ model }) => {
    const blocks = listAllServers(model)
    const places = blocks.flatMap((block, at) => serversOf(block).map(({ address }) => ({ address, at })))
    return { model, blocks, places: Map.groupBy(places, ({ address }) => address) }
  })
  return addresses =>
    indexes.map(({ model, blocks, places }) => {
      const own = new Set(addresses.flatMap(address => places.get(address) ?? []).map(({ at }) => at))
      const sorted = [...own].toSorted((one, other) => one - other)
      return { ...model, virtualServers: sorted.flatMap(at => blocks[at] ?? []) }
    })
}

/**
 * What to check on a real server. Each VIP has a call of its own, because it may serve other ports than the next one.
 */
export function callsOf(
  addresses: readonly string[],
  models: readonly DescribedModel[],
  site: Site,
): RealServerCall[] {
  const check = 'check_lvs_realserver'
  const expected = models.flatMap(model =>
    model.virtualServers.flatMap(block =>
      listDeclared(block, addresses, site).map(named =>
        targetsOfModel({ ...model, instances: [], virtualServers: [block] }, new Set(addresses), named),
      ),
    ),
  )
  const targets = expected.flatMap(each => each.targets).filter(({ rip }) => rip !== undefined)
  const vipPorts = new Map(expected.flatMap(each => Object.entries(each.vipPorts ?? {})))
  const bySubject = Map.groupBy(targets, ({ method, vip }) => (method === 'NAT' ? 'NAT' : `${method} ${vip}`))
  return [...bySubject].flatMap(([subject, own]) => {
    const method = own[0]?.method ?? 'DR'
    const port = uniq(own.flatMap(({ service }) => (service === undefined ? [] : formatPort(service))))
    const vips = uniq(own.flatMap(({ vip }) => vip ?? []))
    const healthPorts =
      method === 'NAT' || port.length === 0 ? [] : own.flatMap(each => each.healthPorts ?? [])
    const tunnels = method === 'TUN' ? own.map(formatTunnel) : []
    const plan = (options: CheckCall['options']): RealServerCall[] =>
      splitPorts(port).map((ports, at) => ({
        subject: at === 0 ? subject : `${subject} part ${at + 1}`,
        vips,
        call: { check, options: { ...options, port: ports } },
        expectations: {
          tunnel: uniq(tunnels),
          'health-port': uniq(healthPorts).slice(0, maxListed).map(String),
        },
      }))
    if (method !== 'NAT') return plan({ method, vip: vips })
    // With NAT, the VIPs are not on the real server.
    if (port.length === 0) return []
    const gateways = gatewaysOf(uniq(own.flatMap(({ rip }) => rip ?? [])), models)
    // A nearby VIP need not be the gateway, if the directors use SNAT. The check tests that with a connection to the VIP, but
    // it only knows its own port. So it gets no --gateway if all these VIPs serve clients on another port.
    const tcpPort = port.find(each => !each.includes('/'))
    const isUnprovable = (vip: string) => vipPorts.has(vip) && `${vipPorts.get(vip)}` !== tcpPort
    const gateway = gateways.every(isUnprovable) ? [] : gateways
    return plan({ method, vip: firstOfEachFamily(vips), port, gateway })
  })
}

/** Lists what the site file says about the firewall marks of a block, and about its addresses with port 0. */
function listDeclared(
  block: DescribedVirtualServer,
  addresses: readonly string[],
  { services }: Site,
): Parameters<typeof targetsOfModel>[2][] {
  const isWide: boolean = block.targets.some(target => target.kind === 'fwmark' || target.port === 0)
  const own = serversOf(block).filter(({ address }) => addresses.includes(address))
  const declared = servicesOf(block)
    .take(isWide ? maxListed : 0)
    .flatMap(service => {
      const given = services[toSiteKey(formatService(service))]
      if (given === undefined) return []
      const protocol = service.kind === 'address' ? service.protocol : usesUdp(given) ? 'UDP' : 'TCP'
      const { address, port } = given
      // NAT may lead to another port.
      const served: number[] = port ? uniq(own.map(each => findServedPort(each, port))) : []
      return [
        {
          vips: address ? [address] : [],
          ports: served.map(port => ({ protocol, port }) as const),
          method: 'DR',
        } as const,
      ]
    })
    .toArray()
  return declared.length > 0 ? declared : [{ vips: [], ports: [], method: 'DR' }]
}

/** Splits the ports into the values of -p for calls that each fit into a line of NRPE. */
function splitPorts(ports: readonly string[]): (readonly string[])[] {
  if (ports.length <= maxListed) return [ports]
  return (`${ports.join()},`.match(/.{1,1400},/g) ?? []).map(list => [list.slice(0, -1)])
}

/** Returns the first IPv4 and the first IPv6 VIP. They stand for the clients, whose responses need a return path. */
function firstOfEachFamily(vips: readonly string[]): string[] {
  return [4, 6].flatMap(family => vips.find(vip => familyOf(vip) === family) ?? [])
}

/** The VIPs in the network of a real server behind NAT: its default route must lead to one of them. */
function gatewaysOf(rips: readonly string[], models: readonly DescribedModel[]): string[] {
  const vips = models.flatMap(({ instances }) => instances.flatMap(instance => instance.vips))
  const near = vips.filter(vip => rips.some(rip => isInSubnet(rip, vip.address, findPrefix(vip))))
  return uniq(addressesOf(near))
}

function formatTunnel({ tunnel }: ForwardedService): string {
  const { type = 'ipip', port, checksum } = tunnel ?? {}
  if (type === 'gue') return `gue:${port}`
  return type === 'gre' && checksum !== undefined ? 'gre:csum' : type
}

function formatPort({ protocol, port }: NonNullable<ForwardedService['service']>): string {
  return protocol === 'TCP' ? `${port}` : `${port}/${protocol.toLowerCase()}`
}
