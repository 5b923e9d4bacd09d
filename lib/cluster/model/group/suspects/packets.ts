/** Decides whether a firewall rule, a route or an address applies to the packets that fail. */
import { unique } from '@lvs/checks/core'
import { contains, readAddressRange } from '@lvs/checks/parsers'
import type { SectionDifference } from '#wire/settings/pack.ts'
import type { OnHosts } from '../../settings/changes.ts'
import { findSettingArea } from '../../settings/effect.ts'
import type { FaultContext } from '../context.ts'
import type { FaultPath } from './fault-path.ts'

/** Which packets a setting applies to. undefined if the setting names no packets, or if the failing packets are unknown. */
type PacketMatch = 'failing' | 'unlikely' | 'others' | undefined

const loopback: RegExp = /^(?:127\.|::1$|localhost$)/

export function matchPackets(
  difference: OnHosts<SectionDifference>,
  path: FaultPath,
  context: FaultContext,
): PacketMatch {
  const { kind, name, within, before = '', after = before, hosts } = difference
  const setting: string = `${name} ${after}`
  const { services, endpoints } = path
  const isOnDirector: boolean = hosts.every(host => context.findDirector(host))
  // Any service may need DNS.
  if (findSettingArea(difference) !== 'packets' || services.length === 0 || /!|port 53\b/.test(setting))
    return undefined
  if (/(?<!,)\budp[ _]/.test(setting) && services.every(({ key }) => key.startsWith('TCP'))) return 'others'
  const targets: string[] = endpoints.map(({ host = '' }) => host)
  if (path.defect !== undefined && isOnDirector && isRouteBypassed(difference, targets, context))
    return 'others'
  const usesNat: boolean = services.some(({ servers }) => servers.some(({ method }) => method === 'NAT'))
  // A real server may forward to its containers, and so may a director.
  if (/ forward /i.test(name) && !(usesNat && isOnDirector)) return 'unlikely'
  const isLoopback: boolean =
    (kind === 'link' && within[0] === 'lo') || /^address (?:127\.|::1)/.test(setting)
  if (isLoopback && isOnDirector)
    return endpoints.some(({ host = '' }) => loopback.test(host)) ? 'failing' : 'unlikely'
  const matches: PacketMatch[] = [
    matchPorts(setting, isOnDirector, path, context),
    matchAddress(name.startsWith('route ') ? name : setting, isOnDirector, path, context),
  ]
  return (['others', 'unlikely', 'failing'] as const).find(each => matches.includes(each))
}

/**
 * True if a route does not carry the packets to these addresses: it leads to a wider network, and the directors reach the
 * addresses in their own subnets.
 */
export function isRouteBypassed(
  { name, before, after, hosts }: OnHosts<SectionDifference>,
  addresses: readonly string[],
  { settings }: FaultContext,
): boolean {
  const [route, length = 0] = /^route (?:default|\S+\/(\d+))$/.exec(name) ?? []
  const isNearer = (address: string): boolean =>
    hosts.every(host => Number(settings.findOwnSubnet(host, address)?.prefix) > Number(length))
  // A routing rule may prefer another table.
  const isMain: boolean = !/\btable\b/.test(`${before} ${after}`)
  return route !== undefined && isMain && addresses.length > 0 && unique(addresses).every(isNearer)
}

function matchPorts(
  rule: string,
  isOnDirector: boolean,
  { services, endpoints, defect, isOfElection }: FaultPath,
  { directors }: FaultContext,
): PacketMatch {
  const [, side, list] = /\b([ds])ports? ([\d,:-]+)(?: |$)/.exec(rule) ?? []
  if (list === undefined) return undefined
  const isOutgoing: boolean = (side === 'd' ? / (?:output|postrouting) /i : / (?:input|prerouting) /i).test(
    rule,
  )
  // Nobody knows which ports the application of a real server needs.
  if (isOutgoing && !isOnDirector) return undefined
  // A proxy only accepts connections on the ports of its services.
  const isIncoming: boolean = !isOutgoing && / (?:input|output|prerouting|postrouting) /i.test(rule)
  const hasLocalTarget: boolean = endpoints.some(
    ({ host = '' }) =>
      loopback.test(host) ||
      directors.some(({ name, addresses }) => name === host || addresses.includes(host)),
  )
  // A range may contain the ports at which the responses of the backends arrive.
  if (isIncoming && isOnDirector && defect === 'way' && !hasLocalTarget)
    return /[:-]/.test(list) ? undefined : 'others'
  const targets = isOutgoing || defect !== undefined ? endpoints : [...services, ...endpoints]
  const isHit: boolean = list
    .split(',')
    .some(range => targets.some(({ port }) => !port || isInRange(port, range)))
  if (isHit) return 'failing'
  // A health check or a tracked script may probe another port.
  return !isOnDirector ? undefined : isOutgoing || isOfElection ? 'unlikely' : 'others'
}

function matchAddress(
  setting: string,
  isOnDirector: boolean,
  path: FaultPath,
  { directors, realServers }: FaultContext,
): PacketMatch {
  const named: string[] = setting.match(/\b\d{1,3}(?:\.\d{1,3}){3}(?:\/\d+)?/g) ?? []
  if (named.length === 0) return undefined
  const spans = named.map(readAddressRange)
  const isNamed = (address: string = ''): boolean =>
    /^[\d.]+$/.test(address) && spans.some(span => contains(span, readAddressRange(address)))
  const { endpoints, defect, services, isOfElection } = path
  if (endpoints.some(({ host }) => isNamed(host)))
    return isOnDirector || !/^(?:permanent neighbour|route [\d.]+$)/.test(setting) ? 'failing' : 'unlikely'
  if (services.some(({ vip }) => isNamed(vip)) && defect === undefined) return 'failing'
  const hosts = [...directors, ...realServers].filter(({ addresses }) => addresses.some(isNamed))
  // The destination of an incoming packet is an address of this host, or that of VRRP.
  const isForStranger: boolean = hosts.length === 0 && / input rule .*(?:-d|daddr) (?!224\.)/i.test(setting)
  if (isForStranger && isOnDirector) return 'others'
  if (endpoints.length === 0 || isOfElection) return undefined
  if (hosts.length > 0) return hosts.some(({ name }) => path.hosts.has(name)) ? undefined : 'unlikely'
  // Any other address may be that of a client, or of a back end with a name.
  return services.some(({ vip }) => isNamed(vip)) ? 'unlikely' : undefined
}

/** True if a port is in a range of a firewall rule: `80`, `8000:8080` or `8000-8080`. */
export function isInRange(port: number, range: string): boolean {
  const [from = 0, to = from] = range.split(/[:-]/).map(Number)
  return from <= port && port <= to
}
