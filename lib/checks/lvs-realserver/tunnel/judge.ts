import { changedAddresses, mergeHints, runCommand } from '@lvs/host/findings'
import { valueIfOk } from '@lvs/host/probes'
import { quoteWord } from '@lvs/plugin/text'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type ForwardedService, interfacesOf, type LocalServerFacts } from '../facts.ts'
import { reconcileWithConnections } from '../running/judge.ts'
import { reportUnreadableSetting } from '../settings/rules.ts'
import { findAbsentVips, groupByTunnel, listTunnelDevices } from './devices.ts'
import { report } from './rules.ts'
import { judgeUnpacking, selectUsedTunnels, type TunnelDevice, type TunnelTraffic } from './unpacking.ts'

/** Reports problems of TUN. It needs an interface that decapsulates the packets, and no setting that drops them afterwards. */
export function judgeTunnels(targets: readonly ForwardedService[], facts: LocalServerFacts): Finding[] {
  const { interfaces, fouPorts } = facts
  if (!interfaces.ok) return []
  const devices: TunnelDevice[] = listTunnelDevices(facts)
  const absent = findAbsentVips(facts)
  return groupByTunnel(targets).flatMap(sent => [
    ...reconcileWithConnections(judgeUnpacking(sent, devices, valueIfOk(fouPorts), absent), facts),
    ...selectUsedTunnels(sent, devices).flatMap(tunnel => [
      ...judgeUnreadable(tunnel, sent, facts),
      ...judgeMtu(tunnel, sent, facts),
    ]),
  ])
}

/** Gives the finding about missing VIPs the fix of their tunnels, which adds them. On lo, they would not help. */
export function addTunnelFix(missing: Finding, ofTunnels: readonly Finding[]): Finding {
  const { rule, state, about: { vips = [] } = {}, actions = [] } = missing
  const addsVip = (finding: Finding, vip: string): boolean =>
    finding.actions?.[0]?.[changedAddresses]?.includes(vip) === true
  const own: Finding[] = ofTunnels.filter(each => vips.some(vip => addsVip(each, vip)))
  if (rule !== 'vip-not-bound' || state === 'UNKNOWN' || own.length === 0) return missing
  const hasOthers: boolean = vips.some(vip => !own.some(each => addsVip(each, vip)))
  return {
    ...missing,
    actions: mergeHints([...own.map(each => each.actions ?? []), ...(hasOthers ? [actions] : [])]),
  }
}

function judgeUnreadable(
  { name }: TunnelDevice,
  { inner }: TunnelTraffic,
  { rpFilter }: LocalServerFacts,
): Finding[] {
  const setting = inner === 4 ? rpFilter?.[name] : undefined
  return setting?.ok === false ? [reportUnreadableSetting(`rp_filter of ${name} is unknown`, setting)] : []
}

/** Reports a tunnel whose MTU leaves no room for the outer IP header on the interfaces to the directors. */
function judgeMtu(
  { name, mtu }: TunnelDevice,
  { vips, about, outer: family }: TunnelTraffic,
  facts: LocalServerFacts,
): Finding[] {
  const header: number = family === 6 ? 40 : 20
  const names = vips.flatMap(vip => facts.facing[vip] ?? [])
  const outer = interfacesOf(facts).filter(link => names.includes(link.name) && link.mtu > 0)
  const [narrowest] = outer.toSorted((one, other) => one.mtu - other.mtu)
  // An outer interface whose MTU is too small even for IPv6 has its own finding.
  const isNarrow = Object.keys(facts.path?.ipv6?.narrow ?? {}).includes(narrowest?.name ?? '')
  if (narrowest === undefined || isNarrow || mtu <= narrowest.mtu - header) return []
  const expected = narrowest.mtu - header
  const text = `${name} has an MTU of ${mtu}, expected at most ${expected}: ${narrowest.name} has ${narrowest.mtu}, and the tunnel header needs ${header} bytes`
  const actions = [keepNetwork(runCommand(`ip link set ${quoteWord(name)} mtu ${expected}`))]
  return [report('mtu', text, { about, values: { interface: name, mtu, expected }, actions })]
}

/**
 * Returns general advice about TUN for the details.
 * This host cannot see whether packets from clients become too large for the tunnel.
 */
export function adviseOnTunnels(targets: readonly ForwardedService[]): string[] {
  const tunnelled = targets.filter(({ method }) => method === 'TUN')
  if (tunnelled.length === 0) return []
  return [
    ...(tunnelled.some(({ rip, tunnel }) => (rip ?? tunnel) === undefined)
      ? ['the type of the tunnel was not checked: use --tunnel or --config']
      : []),
    'TUN adds a header to each packet from clients. To avoid fragments, announce a smaller segment size: add advmss 1440 to the default route',
  ]
}
