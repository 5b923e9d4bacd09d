/**
 * Judges whether the network of a director provides what its new file (`next`) needs.
 * A service of the `plan` without `before` is new. `isActive` is true if this director has the clients of a service.
 */

import { addressesOf, familyOf, isLoopbackAddress } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { elsewhere, fix } from '@lvs/host/findings'
import { contains, readAddressRange } from '@lvs/host/firewall'
import { findScript } from '@lvs/host/keepalived-conf'
import type { VipFailoverResult } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { aboutServices, makeGap, nameServices, serviceFails, setOnDirectors } from '../sentences.ts'
import type { ReloadContext } from './judge-services.ts'
import type { NewServer } from './new-servers.ts'
import type { Readiness } from './readiness.ts'

/** Reports a new virtual server whose VIP the director lacks. IPVS only gets the packets for an address of its host. */
export function judgeNewAddresses(
  { host, plan, next, isActive }: ReloadContext,
  { settings, vips }: Cluster,
): Concern[] {
  const { instances } = next.model
  const ownAddresses: string[] = addressesOf(settings.listOwnSubnets(host))
  // Skip a director whose addresses are unknown. Without instances, or with a notify script, something else may add the address.
  if (ownAddresses.length === 0 || instances.length === 0 || findScript(instances) !== undefined) return []
  if (next.outline?.entries.some(([keyword]) => keyword === 'static_ipaddress')) return []
  const allVips = addressesOf([...vips, ...instances.flatMap(instance => instance.vips)])
  // `undefined` is the VIP of a firewall mark, which is skipped.
  const availableAddresses = new Set<string | undefined>([undefined, ...ownAddresses, ...allVips])
  const services = plan.services.filter(
    service => !service.before && !availableAddresses.has(service.vip) && isActive(service),
  )
  if (services.length === 0) return []
  const about = aboutServices(services, host)
  const names: string = joinWords(about.vips ?? [], 3)
  return [
    {
      ...serviceFails,
      text: `clients of ${nameServices(services)} get no answer`,
      because: `neither an interface nor a vrrp_instance of ${host} has ${names}`,
      actions: [elsewhere(fix(`Write ${names} in virtual_ipaddress_excluded of a vrrp_instance`))],
      about,
      values: { reason: 'vip-in-no-instance' },
    },
  ]
}

/**
 * Reports new servers to which the director cannot forward: NAT without IP forwarding, or DR through a router.
 * Their health checks pass all the same. A server on the director, or one that already gets such clients, is skipped.
 */
export function judgeNewMethods(
  all: readonly Readiness[],
  { host, isActive }: Pick<ReloadContext, 'host' | 'isActive'>,
  cluster: Cluster,
): Concern[] {
  const found = all.flatMap(({ server }) => {
    const obstacle = server.isLocal || server.servesAlready ? undefined : findObstacle(server, host, cluster)
    return obstacle ? { ...server, obstacle, isFelt: isActive(server.service) } : []
  })
  return groupAlike(
    found,
    ({ obstacle, isFelt: hasClientsNow }) => `${obstacle.because} ${hasClientsNow}`,
  ).map(same => {
    const [{ obstacle, isFelt: hasClientsNow }] = same
    const services = same.map(({ service }) => service)
    const servers: string[] = uniq(addressesOf(same))
    return {
      rule: 'service-would-fail',
      state: hasClientsNow ? 'CRITICAL' : 'WARNING',
      text: `${hasClientsNow ? '' : `after a failover to ${host}, `}clients of ${nameServices(services)} get no answer from ${joinWords(servers, 3)}`,
      about: aboutServices(services, host, servers),
      ...obstacle,
    }
  })
}

/** Returns why the director cannot forward to a server. Returns undefined if it can, or if its settings are unknown. */
function findObstacle(
  { address, method }: NewServer,
  host: string,
  { settings }: Cluster,
): Pick<Concern, 'because' | 'actions'> | undefined {
  const forwarding: string = familyOf(address) === 4 ? 'net.ipv4.ip_forward' : 'net.ipv6.conf.all.forwarding'
  // One interface may forward although the switch for all is off.
  const switches = settings
    .list(host, 'sysctl')
    .filter(
      ({ name }) =>
        name.startsWith(`net.ipv${familyOf(address)}.`) && /\.(?:ip_forward|forwarding)$/.test(name),
    )
  if (method === 'NAT' && switches.length > 0 && switches.every(({ value }) => value === '0'))
    return {
      because: `NAT needs ${forwarding}, but that is 0 on ${host}`,
      actions: setOnDirectors([[forwarding, 1]]),
    }
  if (method !== 'DR' || isLoopbackAddress(address) || settings.findOwnSubnet(host, address)) return undefined
  // With DR, the server is outside the own subnets. It is behind a router if each route that leads to it has a next hop (`via`).
  const routes = settings
    .list(host, 'route')
    .filter(
      ({ name }) =>
        name === 'route default' ||
        contains(readAddressRange(name.slice('route '.length)), readAddressRange(address)),
    )
  if (routes.length === 0 || !routes.every(({ value }) => value.includes('via '))) return undefined
  return {
    because: `DR cannot pass the router between ${host} and the real server`,
    actions: [elsewhere(fix('Use TUN, or connect the real server to a network of the directors'))],
  }
}

const igmpReports: string = 'net.ipv4.igmp_link_local_mcast_reports'

/**
 * Warns if a reload makes a standby send IGMP with the virtual MAC. `igmpSenders` are the instances whose reports would pass
 * its firewall. A switch sends the frames for that MAC to the port that has used it last, until the next advert of the VIP owner.
 */
export function judgeVirtualMacs(
  host: string,
  moves: readonly VipFailoverResult[],
  cluster: Cluster,
): Concern[] {
  const { igmpSenders = [] } = cluster.findDirector(host) ?? {}
  const vips: string[] = listDivertedVips(igmpSenders, host, moves, cluster)
  if (vips.length === 0) return []
  return [
    {
      rule: 'vmac-would-move',
      state: 'WARNING',
      text: `clients of ${joinWords(vips, 3)} lose packets until the next advert`,
      because: `${host} then sends IGMP with the virtual MAC, so switches send their packets there. Its firewall lacks keepalived's rule against that`,
      actions: setOnDirectors([[igmpReports, 0]]),
      about: { host, vips },
    },
  ]
}

/** Returns a gap if it is unknown whether the firewall lets IGMP with the virtual MAC out. See judgeVirtualMacs(). */
export function listUntriedVirtualMacs(
  host: string,
  moves: readonly VipFailoverResult[],
  cluster: Cluster,
): Gap[] {
  const director = cluster.findDirector(host)
  if (director === undefined || director.igmpSenders !== undefined || cluster.isFilesOnly) return []
  const instances: string[] = director.model.instances.flatMap(({ name, useVmac }) => (useVmac ? name : []))
  const vips: string[] = listDivertedVips(instances, host, moves, cluster).filter(vip => familyOf(vip) === 4)
  if (vips.length === 0) return []
  const subject: string = `whether ${host} diverts packets for ${joinWords(vips, 3)} by IGMP with the virtual MAC`
  return [makeGap(subject, 'its agent has not read the whole firewall')]
}

/** Returns the VIPs of these instances that another director holds. Empty if the sysctl turns the reports of `host` off. */
function listDivertedVips(
  instances: readonly string[],
  host: string,
  moves: readonly VipFailoverResult[],
  { settings }: Cluster,
): string[] {
  if (instances.length === 0) return []
  if (settings.list(host, 'sysctl').some(({ name, value }) => name === igmpReports && value === '0'))
    return []
  return moves.flatMap(({ instance, vips, after }) =>
    instances.includes(instance) && after.length > 0 && !after.includes(host) ? vips : [],
  )
}

/** Returns a gap if the firewall may drop the packets of new services. The agent only traces those of the loaded services. */
export function listUntriedPorts(
  { host, plan }: Pick<ReloadContext, 'host' | 'plan'>,
  { settings }: Cluster,
): Gap[] {
  const added = plan.services.filter(({ before }) => before === undefined)
  const drops: boolean = settings.list(host, 'filter').some(({ value }) => /\b(?:drop|reject)\b/i.test(value))
  if (added.length === 0 || !drops) return []
  const subject: string = `whether the firewall of ${host} lets clients of ${nameServices(added)} in`
  return [makeGap(subject, 'the checks only test that after the reload')]
}
