/**
 * Decides whether a real server can decapsulate the tunnel packets (IPIP, GRE, GUE) that the directors send.
 * The monitoring host runs this too, if only it knows both sides.
 */

import { familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import {
  type Action,
  elsewhere,
  fix,
  type Hint,
  type ProblemSubjects,
  repeatFor,
  runCommand,
  thisHost,
} from '@lvs/host/findings'
import type { Tunnel } from '@lvs/host/ipvs'
import { effectiveSetting, type FouPort, type Interface, type InterfaceSetting } from '@lvs/host/network'
import { joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { changing, linkRaising, looseRpFilter, quietArp } from '#advice/kernel.ts'
import { commandToSet, keepNetwork, keepSysctls, type SysctlSetting } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { report as reportPath } from '../path/rules.ts'
import { report } from './rules.ts'

/** The packets that the directors send to one address of a real server, in one kind of tunnel. */
export interface TunnelTraffic {
  /** The type of the tunnel; undefined if it is unknown. */
  readonly tunnel: Tunnel | undefined
  /** The address family of the VIPs. */
  readonly inner: 4 | 6
  readonly outer: 4 | 6
  readonly rip: string | undefined
  /** Empty for a firewall mark. */
  readonly vips: readonly string[]
  readonly about: ProblemSubjects
}

/** A tunnel interface of a real server. */
export interface TunnelDevice extends Pick<Interface, 'name' | 'flags' | 'mtu' | 'carries' | 'limits'> {
  readonly kind?: string
  readonly addresses: readonly string[]
  /** The rp_filter setting; undefined if it is unknown. */
  readonly rpFilter?: InterfaceSetting
}

/** The fallback interface that a tunnel module creates for all peers. */
interface Fallback {
  readonly kind: string
  readonly module: string
  readonly name: string
}

/** Returns the fallback interface for a type of tunnel. GUE ends in the same interface as IPIP. */
function findFallback(type: Tunnel['type'], { inner, outer }: TunnelTraffic): Fallback {
  if (type === 'gre' && outer === 6) return { kind: 'ip6gre', module: 'ip6_gre', name: 'ip6gre0' }
  if (type === 'gre') return { kind: 'gre', module: 'ip_gre', name: 'gre0' }
  if (outer === 6) return { kind: 'ip6tnl', module: 'ip6_tunnel', name: 'ip6tnl0' }
  if (inner === 6) return { kind: 'sit', module: 'sit', name: 'sit0' }
  return { kind: 'ipip', module: 'ipip', name: 'tunl0' }
}

function isUp({ flags }: TunnelDevice): boolean {
  return flags.includes('UP')
}

/** Returns the interfaces that are meant for these packets, whether they are up or not. IPVS never sends a GRE key. */
function selectFitting(sent: TunnelTraffic, devices: readonly TunnelDevice[]): TunnelDevice[] {
  const { tunnel, rip } = sent
  const types: readonly Tunnel['type'][] = tunnel === undefined ? ['ipip', 'gre'] : [tunnel.type]
  const kinds = new Set<string | undefined>(types.map(type => findFallback(type, sent).kind))
  return devices.filter(
    ({ kind, limits: { local = rip, needsKey } = {} }) =>
      kinds.has(kind) && !needsKey && (rip === undefined || local === rip),
  )
}

/**
 * Returns the interfaces that may receive these packets.
 * The kernel prefers one with the local address to one for all addresses.
 */
function selectReceivers(sent: TunnelTraffic, devices: readonly TunnelDevice[]): TunnelDevice[] {
  const up = selectFitting(sent, devices).filter(isUp)
  const isShadowed = ({ kind, limits }: TunnelDevice): boolean =>
    (limits?.local ?? limits?.remote) === undefined &&
    up.some(other => other.kind === kind && other.limits?.remote === undefined && other.limits?.local)
  return sent.rip === undefined ? up : up.filter(device => !isShadowed(device))
}

/**
 * Returns the interfaces that the directors most likely use. A host may have tunnels for other purposes.
 * One with a VIP is meant for the directors, and one with a fixed peer rarely is.
 */
export function selectUsedTunnels(sent: TunnelTraffic, devices: readonly TunnelDevice[]): TunnelDevice[] {
  const receivers = selectReceivers(sent, devices)
  const withVip = receivers.filter(({ addresses }) => sent.vips.some(vip => addresses.includes(vip)))
  const forAll = receivers.filter(({ limits }) => limits?.remote === undefined)
  return [withVip, forAll].find(({ length }) => length > 0) ?? receivers
}

/** The VIPs that a real server lacks. */
export interface AbsentServerVips {
  readonly vips: readonly string[]
  /** True if the host can get them without a change of its ARP settings. */
  readonly isArpQuiet: boolean
}

/** Reports why the host cannot decapsulate these packets. `ports` is undefined if the FOU ports are unknown. */
export function judgeUnpacking(
  sent: TunnelTraffic,
  devices: readonly TunnelDevice[],
  ports: readonly FouPort[] | undefined,
  absent?: AbsentServerVips,
): Finding[] {
  const port: number | undefined = sent.tunnel?.port
  const lacksPort: boolean =
    port !== undefined && selectReached(sent, ports)?.every(each => each.port !== port) === true
  const setUp = (device: TunnelDevice | undefined): Action[] => [adviseSetup(sent, device, lacksPort, absent)]
  const used: TunnelDevice[] = selectUsedTunnels(sent, devices)
  const actions: Action[] = setUp(used[0] ?? selectFitting(sent, devices)[0])
  const found: Finding[] = [
    judgeDevices(sent, devices, actions),
    judgePort(sent, ports, actions),
    ...used.map(tunnel => judgeRpFilter(tunnel, sent, setUp(tunnel))),
  ].flatMap(finding => finding ?? [])
  // What one command repairs is one fault.
  return groupAlike(found, ({ actions }) => actions?.[0]?.command ?? actions?.[0]?.text).map(
    ([first]) => first,
  )
}

/**
 * Returns one command with all that a tunnel lacks. The ARP settings come before the VIP, or the host would answer for it.
 * It only adds something: another service may use the tunnels and ports that the host has.
 * @param device undefined if the interface is missing
 */
function adviseSetup(
  sent: TunnelTraffic,
  device: TunnelDevice | undefined,
  lacksPort: boolean,
  absent: AbsentServerVips | undefined,
): Action {
  const { tunnel, inner, outer, vips } = sent
  const fallback: Fallback = findFallback(tunnel?.type ?? 'ipip', sent)
  const { name } = device ?? fallback
  const lacking: string[] = vips.filter(vip => absent?.vips.includes(vip))
  // A new interface gets the default of rp_filter, which most distributions set.
  const isFiltered: boolean = device === undefined ? inner === 4 && vips.length > 0 : isDropping(device, sent)
  const rpFilter: SysctlSetting[] = isFiltered ? [looseRpFilter(name)] : []
  const needsAddress: boolean = isFiltered && !(device !== undefined && hasIpv4Address(device))
  const added: readonly string[] = lacking.length > 0 || !needsAddress ? lacking : vips.slice(0, 1)
  const arp = inner === 4 && added.length > 0 && absent?.isArpQuiet === false ? quietArp : []
  // An interface that goes down loses its IPv6 addresses.
  const add = (vip: string): string =>
    inner === 4 ? `ip address add ${vip}/32 dev ${quoteWord(name)}` : `ip address add ${vip}/128 dev lo`
  // A new ip6tnl0 only carries IPv6.
  const carries = device === undefined && fallback.kind === 'ip6tnl' ? 6 : (device?.carries ?? inner)
  const network: string[] = [
    device === undefined && `modprobe ${fallback.module}`,
    lacksPort && `modprobe fou && ip ${outer === 6 ? '-6 ' : ''}fou add port ${tunnel?.port} gue`,
    carries !== inner && `ip -6 tunnel change ${quoteWord(name)} mode any`,
    (device === undefined || !isUp(device)) && linkRaising(name),
    added.length > 0 && repeatFor(added, add),
  ].flatMap(step => step || [])
  const set = (settings: readonly SysctlSetting[]): string[] =>
    settings.length === 0 ? [] : [commandToSet(settings)]
  const command: string = [...set(arp), ...network, ...set(rpFilter)].join(' && ')
  const action: Action = keepSysctls(changing(added, runCommand(command)), [...arp, ...rpFilter])
  return network.length === 0 ? action : keepNetwork(action)
}

function describeLoss({ vips }: TunnelTraffic, packets: string): Phrase {
  return say`${thisHost} drops all ${packets}${vips.length === 0 ? '' : ` for ${joinWords(vips)}`}`
}

/** Returns the FOU ports (`ip fou`) of the right family that listen on the address of the real server, or on all. */
function selectReached({ outer, rip }: TunnelTraffic, ports?: readonly FouPort[]): FouPort[] | undefined {
  return ports?.filter(({ family, local = rip }) => family === outer && local === rip)
}

function judgePort(
  sent: TunnelTraffic,
  ports: readonly FouPort[] | undefined,
  setup: Hint,
): Finding | undefined {
  const { tunnel, about } = sent
  const reached = selectReached(sent, ports)
  if (tunnel?.port === undefined || reached === undefined) return undefined
  const { port } = tunnel
  const own = reached.find(fouPort => fouPort.port === port)
  if (own?.isGue) return undefined
  const loss: Phrase = describeLoss(sent, 'packets')
  if (own !== undefined) {
    const text = say`the directors send GUE to UDP port ${port}, but this port expects packets without a GUE header: ${loss}`
    const actions = [
      fix('Open a free port with ip fou add, and write it into keepalived.conf of the directors'),
    ]
    return report('gue-port-missing', text, { about, values: { port }, actions })
  }
  const others: string[] = reached.flatMap(port => (port.isGue ? `${port.port}` : []))
  const found: string =
    others.length === 0
      ? 'no port for GUE is open'
      : `GUE is only open on ${plural(others.length, 'port', 'ports')} ${joinWords(others)}`
  const text = say`the directors send GUE to UDP port ${port}, but ${found}: ${loss}`
  return report('gue-port-missing', text, { about, values: { port }, actions: setup })
}

function judgeDevices(
  sent: TunnelTraffic,
  devices: readonly TunnelDevice[],
  setup: Hint,
): Finding | undefined {
  const { tunnel, inner, about } = sent
  const fallback: Fallback = findFallback(tunnel?.type ?? 'ipip', sent)
  const fitting = selectFitting(sent, devices)
  const receivers = selectReceivers(sent, devices)
  const { name } = receivers[0] ?? fitting[0] ?? fallback
  const reportDown = (text: Phrase, status: string, actions: Hint = setup): Finding =>
    report('tunnel-down', text, { about, values: { interface: name, status }, actions })
  const loss: Phrase = describeLoss(sent, 'packets')
  if (receivers.length === 0) {
    const contrast: string =
      tunnel === undefined ? '' : `the directors send ${tunnel.type.toUpperCase()}, but `
    return fitting.length > 0
      ? reportDown(say`${contrast}${name} is down: ${loss}`, 'down')
      : reportDown(say`${contrast}the ${fallback.kind} interface ${name} is missing: ${loss}`, 'missing')
  }
  if (receivers.every(({ carries = inner }) => carries !== inner)) {
    const text = say`the mode of ${name} does not allow IPv${inner}: ${describeLoss(sent, 'tunnel packets')}`
    return reportDown(text, 'wrong mode')
  }
  const hasChecksum: boolean = tunnel?.checksum !== undefined
  if (
    tunnel?.type !== 'gre' ||
    receivers.some(({ limits }) => (limits?.needsChecksum ?? false) === hasChecksum)
  )
    return undefined
  const [given, needed] = hasChecksum ? ['with', 'without'] : ['without', 'with']
  const text = say`the directors send GRE ${given} a checksum, but ${name} only accepts it ${needed} one: ${loss}`
  const change = `On the directors, write ${hasChecksum ? 'nocsum' : 'csum'} after "type gre" for this real server`
  return reportDown(text, 'wrong checksum', [elsewhere(fix(change))])
}

function hasIpv4Address({ addresses }: TunnelDevice): boolean {
  return addresses.some(address => familyOf(address) === 4)
}

/**
 * True if rp_filter drops the decapsulated packets.
 * They have the client as their source, and the route to the client uses another interface, so rp_filter 1 drops them.
 * On an interface without an address, 2 does too (fib_validate_source() in the kernel's net/ipv4/fib_frontend.c).
 * IPv6 has no rp_filter.
 */
function isDropping(device: TunnelDevice, { inner, vips }: TunnelTraffic): boolean {
  const value: number = device.rpFilter === undefined || inner === 6 ? 0 : effectiveSetting(device.rpFilter)
  return vips.length > 0 && (value === 1 || (value !== 0 && !hasIpv4Address(device)))
}

function judgeRpFilter(device: TunnelDevice, sent: TunnelTraffic, actions: Hint): Finding | undefined {
  const { name, rpFilter } = device
  if (!isDropping(device, sent) || rpFilter === undefined) return undefined
  const value: number = effectiveSetting(rpFilter)
  const expected: string = hasIpv4Address(device) ? '0 or 2' : `0 (2 only works if ${name} has an address)`
  const text = `${name} drops packets for ${joinWords(sent.vips)}: rp_filter is ${value} (all ${rpFilter.all}, ${name} ${rpFilter.own}), expected ${expected}`
  return reportPath('rp-filter', text, {
    about: sent.about,
    values: { interface: name, rpFilter: value },
    actions,
  })
}
