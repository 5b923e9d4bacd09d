import { runCommand } from '../../../core/action.ts'
import { familyOf } from '../../../core/address.ts'
import type { About, Finding } from '../../../core/finding.ts'
import { type Phrase, say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords } from '../../../core/text.ts'
import { effective } from '../../../parsers/host/arp-settings.ts'
import type { Interface } from '../../../parsers/host/interface.ts'
import { looseRpFilter } from '../../kernel/commands.ts'
import { commandToSet, keepNetwork, keepSysctls, setSysctls } from '../../lasting.ts'
import { aboutTargets } from '../about.ts'
import { interfacesOf, type LocalFacts, type Target } from '../facts.ts'
import { report as reportPath } from '../path/rules.ts'
import { reportUnreadableSetting } from '../settings/judge.ts'
import { report } from './rules.ts'

/** The interface that unpacks packets of one family from packets of another, as the kernel makes it for all peers. */
interface Tunnel {
  readonly kind: 'ipip' | 'sit' | 'ip6tnl'
  readonly module: string
  readonly name: string
  /** Bytes of the outer header. */
  readonly header: number
}

function tunnelFor(inner: 4 | 6, outer: 4 | 6): Tunnel {
  if (outer === 6) return { kind: 'ip6tnl', module: 'ip6_tunnel', name: 'ip6tnl0', header: 40 }
  if (inner === 6) return { kind: 'sit', module: 'sit', name: 'sit0', header: 20 }
  return { kind: 'ipip', module: 'ipip', name: 'tunl0', header: 20 }
}

/** TUN needs an interface that unpacks, and no setting that drops the unpacked packets. */
export function judgeTunnels(targets: readonly Target[], facts: LocalFacts): Finding[] {
  const tunnelled = targets.flatMap(target => {
    const { method, vip, rip } = target
    if (method !== 'TUN' || vip === undefined) return []
    const inner = familyOf(vip)
    return { target, vip, inner, tunnel: tunnelFor(inner, familyOf(rip ?? vip)) }
  })
  const groups = Map.groupBy(tunnelled, ({ inner, tunnel }) => `${tunnel.kind} ${inner}`)
  return [...groups.values()].flatMap(same => {
    const vips = [...new Set(same.map(({ vip }) => vip))]
    const about = aboutTargets(same.map(({ target }) => target))
    return same.slice(0, 1).flatMap(({ tunnel }) => judgeTunnel(tunnel, { vips, about }, facts))
  })
}

/** The VIPs that one tunnel serves. */
interface Tunnelled {
  readonly vips: readonly string[]
  readonly about: About
}

function judgeTunnel(tunnel: Tunnel, tunnelled: Tunnelled, facts: LocalFacts): Finding[] {
  const { vips, about } = tunnelled
  if (!facts.interfaces.ok) return []
  // A director may also use GRE, or UDP packets that end in the same interface.
  const kinds: readonly (string | undefined)[] = [tunnel.kind, 'gre', 'ip6gre']
  const all = facts.interfaces.value.filter(({ kind }) => kinds.includes(kind))
  const up = all.filter(({ flags }) => flags.includes('UP'))
  const name = (up[0] ?? all[0] ?? tunnel).name
  const reportDown = (text: Phrase, status: string, command: string) => [
    report('tunnel-down', text, {
      about,
      values: { interface: name, status },
      actions: [keepNetwork(runCommand(command))],
    }),
  ]
  const start = `ip link set ${quoteWord(name)} up`
  const drops = say`${thisHost} drops all packets for ${joinWords(vips)}`
  if (all.length === 0) {
    const text = say`the ${tunnel.kind} interface ${name} is missing: ${drops}`
    return reportDown(text, 'missing', `modprobe ${tunnel.module} && ${start}`)
  }
  if (up.length === 0) return reportDown(say`${name} is down: ${drops}`, 'down', start)
  const family = familyOf(vips[0] ?? '')
  if (up.every(({ carries = family }) => carries !== family)) {
    const text = say`the mode of ${name} does not allow IPv${family}: ${thisHost} drops all tunnel packets for ${joinWords(vips)}`
    return reportDown(text, 'wrong mode', `ip -6 tunnel change ${quoteWord(name)} mode any`)
  }
  return up.flatMap(each => [
    ...judgeRpFilter(each, tunnelled, facts),
    ...judgeMtu(each, tunnel, tunnelled, facts),
  ])
}

/**
 * Unpacked packets have the client as their source, and the route to the client uses another interface: rp_filter 1 drops
 * them. On an interface without an address, 2 does too (fib_validate_source() in the kernel's net/ipv4/fib_frontend.c).
 */
function judgeRpFilter(
  { name, addresses }: Interface,
  { vips, about }: Tunnelled,
  facts: LocalFacts,
): Finding[] {
  const setting = facts.rpFilter?.[name]
  // IPv6 has no rp_filter.
  if (setting === undefined || familyOf(vips[0] ?? '') === 6) return []
  if (!setting.ok) return [reportUnreadableSetting(`rp_filter of ${name} is unknown`, setting)]
  const value = effective(setting.value)
  const hasAddress = addresses.some(({ family }) => family === 4)
  if (value === 0 || (value !== 1 && hasAddress)) return []
  const expected = hasAddress ? '0 or 2' : `0, or 2 and an address on ${name}`
  const text = `${name} drops packets for ${joinWords(vips)}: rp_filter is ${value} (all ${setting.value.all}, ${name} ${setting.value.own}), expected ${expected}`
  const settings = [looseRpFilter(name)]
  const withAddress = runCommand(
    `ip address add ${vips[0]}/32 dev ${quoteWord(name)} && ${commandToSet(settings)}`,
  )
  const actions = [hasAddress ? setSysctls(settings) : keepNetwork(keepSysctls(withAddress, settings))]
  return [reportPath('rp-filter', text, { about, values: { interface: name, rpFilter: value }, actions })]
}

function judgeMtu(
  { name, mtu }: Interface,
  { header }: Tunnel,
  { vips, about }: Tunnelled,
  facts: LocalFacts,
): Finding[] {
  const names = vips.flatMap(vip => facts.facing[vip] ?? [])
  const outer = interfacesOf(facts).filter(each => names.includes(each.name) && each.mtu > 0)
  const [narrowest] = outer.toSorted((one, other) => one.mtu - other.mtu)
  // If the outer interface is too narrow even for IPv6, this is the problem.
  const isNarrow = Object.keys(facts.path?.ipv6?.narrow ?? {}).includes(narrowest?.name ?? '')
  if (narrowest === undefined || isNarrow || mtu <= narrowest.mtu - header) return []
  const expected = narrowest.mtu - header
  const text = `${name} has an MTU of ${mtu}, expected at most ${expected}: ${narrowest.name} has ${narrowest.mtu}, and the tunnel header needs ${header} bytes`
  const actions = [keepNetwork(runCommand(`ip link set ${quoteWord(name)} mtu ${expected}`))]
  return [report('mtu', text, { about, values: { interface: name, mtu, expected }, actions })]
}

/** This host cannot see whether packets from clients become too large for the tunnel. */
export function adviseOnTunnels(targets: readonly Target[]): string[] {
  if (!targets.some(({ method }) => method === 'TUN')) return []
  return [
    'TUN adds a header to each packet from clients. To avoid fragments, announce a smaller segment size: add advmss 1440 to the default route',
  ]
}
