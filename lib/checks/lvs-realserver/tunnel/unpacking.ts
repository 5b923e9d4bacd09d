/**
 * Decides whether a real server can decapsulate the tunnel packets (IPIP, GRE, GUE) that the directors send.
 * The monitoring host runs this too, if only it knows both sides.
 */

import { joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { linkRaising, looseRpFilter } from '#advice/kernel.ts'
import { commandToSet, keepNetwork, keepSysctls, type SysctlSetting } from '#advice/persistent-fixes.ts'
import { type Action, elsewhere, fix, runCommand } from '#core/action.ts'
import { familyOf } from '#core/address.ts'
import type { ProblemSubjects } from '#core/finding.ts'
import { thisHost } from '#core/phrase.ts'
import type { Tunnel } from '#core/tunnel.ts'
import type { Finding } from '#findings.ts'
import { effectiveSetting, type InterfaceSetting } from '#parsers/host/arp-settings.ts'
import type { FouPort } from '#parsers/host/fou-port.ts'
import type { Interface } from '#parsers/host/interface.ts'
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

/** Returns the interfaces that are meant for these packets, whether they are up or not. */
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

/**
 * Reports why the host cannot decapsulate these packets. `ports` is undefined if the FOU ports are unknown.
 * Each fix only adds something: another service may use the tunnels and ports that the host has.
 */
export function judgeUnpacking(
  sent: TunnelTraffic,
  devices: readonly TunnelDevice[],
  ports: readonly FouPort[] | undefined,
): Finding[] {
  const filtered = selectUsedTunnels(sent, devices).map(tunnel => judgeRpFilter(tunnel, sent))
  return [judgePort(sent, ports), judgeDevices(sent, devices), ...filtered].flatMap(finding => finding ?? [])
}

function describeLoss({ vips }: TunnelTraffic, packets: string): Phrase {
  return say`${thisHost} drops all ${packets}${vips.length === 0 ? '' : ` for ${joinWords(vips)}`}`
}

function judgePort(sent: TunnelTraffic, ports: readonly FouPort[] | undefined): Finding | undefined {
  const { tunnel, outer, rip, about } = sent
  if (tunnel?.port === undefined || ports === undefined) return undefined
  const { port } = tunnel
  const reached = ports.filter(({ family, local = rip }) => family === outer && local === rip)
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
  const command = `modprobe fou && ip ${outer === 6 ? '-6 ' : ''}fou add port ${port} gue`
  const actions = [keepNetwork(runCommand(command))]
  return report('gue-port-missing', text, { about, values: { port }, actions })
}

function judgeDevices(sent: TunnelTraffic, devices: readonly TunnelDevice[]): Finding | undefined {
  const { tunnel, inner, about } = sent
  const fallback: Fallback = findFallback(tunnel?.type ?? 'ipip', sent)
  const fitting = selectFitting(sent, devices)
  const receivers = selectReceivers(sent, devices)
  const { name } = receivers[0] ?? fitting[0] ?? fallback
  const reportDown = (text: Phrase, status: string, action: Action): Finding =>
    report('tunnel-down', text, { about, values: { interface: name, status }, actions: [action] })
  const run = (command: string): Action => keepNetwork(runCommand(command))
  const loss: Phrase = describeLoss(sent, 'packets')
  if (receivers.length === 0) {
    const start = linkRaising(name)
    const contrast: string =
      tunnel === undefined ? '' : `the directors send ${tunnel.type.toUpperCase()}, but `
    const [down] = fitting
    if (down !== undefined) {
      const { command, settings = [] } = findRpFilterFix(down, sent) ?? {}
      const both: Action = runCommand(command === undefined ? start : `${start} && ${command}`)
      const text = say`${contrast}${name} is down: ${loss}`
      return reportDown(text, 'down', keepNetwork(keepSysctls(both, settings)))
    }
    const text = say`${contrast}the ${fallback.kind} interface ${name} is missing: ${loss}`
    return reportDown(text, 'missing', run(`modprobe ${fallback.module} && ${start}`))
  }
  if (receivers.every(({ carries = inner }) => carries !== inner)) {
    const text = say`the mode of ${name} does not allow IPv${inner}: ${describeLoss(sent, 'tunnel packets')}`
    return reportDown(text, 'wrong mode', run(`ip -6 tunnel change ${quoteWord(name)} mode any`))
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
  return reportDown(text, 'wrong checksum', elsewhere(fix(change)))
}

interface RpFilterFix {
  readonly command: string
  readonly settings: readonly SysctlSetting[]
  readonly hasAddress: boolean
}

/**
 * Returns the fix if rp_filter drops the decapsulated packets; undefined if they pass.
 * They have the client as their source, and the route to the client uses another interface, so rp_filter 1 drops them.
 * On an interface without an address, 2 does too (fib_validate_source() in the kernel's net/ipv4/fib_frontend.c).
 * IPv6 has no rp_filter.
 */
function findRpFilterFix(
  { name, addresses, rpFilter }: TunnelDevice,
  { inner, vips }: TunnelTraffic,
): RpFilterFix | undefined {
  const value: number = rpFilter === undefined || inner === 6 ? 0 : effectiveSetting(rpFilter)
  const hasAddress: boolean = addresses.some(address => familyOf(address) === 4)
  if (value === 0 || (value !== 1 && hasAddress) || vips.length === 0) return undefined
  const settings: SysctlSetting[] = [looseRpFilter(name)]
  const add: string = hasAddress ? '' : `ip address add ${vips[0]}/32 dev ${quoteWord(name)} && `
  return { command: add + commandToSet(settings), settings, hasAddress }
}

function judgeRpFilter(device: TunnelDevice, sent: TunnelTraffic): Finding | undefined {
  const { name, rpFilter } = device
  const found = findRpFilterFix(device, sent)
  if (found === undefined || rpFilter === undefined) return undefined
  const value: number = effectiveSetting(rpFilter)
  const expected: string = found.hasAddress ? '0 or 2' : `0 (2 only works if ${name} has an address)`
  const text = `${name} drops packets for ${joinWords(sent.vips)}: rp_filter is ${value} (all ${rpFilter.all}, ${name} ${rpFilter.own}), expected ${expected}`
  const action: Action = keepSysctls(runCommand(found.command), found.settings)
  return reportPath('rp-filter', text, {
    about: sent.about,
    values: { interface: name, rpFilter: value },
    actions: [found.hasAddress ? action : keepNetwork(action)],
  })
}
