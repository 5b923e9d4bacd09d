import { familyOf } from '@lvs/host/addresses'
import { elsewhere, fix, type Hint, joinAbout, orElse, placeholder } from '@lvs/host/findings'
import { sysctlName } from '@lvs/host/network'
import type { Metric } from '@lvs/plugin'
import { clean, count, say, withVerb } from '@lvs/plugin/text'
import { largerConntrack, listConntrack } from '#advice/kernel.ts'
import { setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { judgeLosses } from '#shared/kernel/judge.ts'
import { type DirectorView, hintToEnter, ifServing, listVips } from '../../director-view.ts'
import { judgeFlappingServers } from '../../log/judge/flapping-real-servers.ts'
import { limitsOf } from '../../options.ts'
import { ifValueUnknown, report } from '../rules.ts'

/** Reports forwarding that is off for NAT, clients that stay on failed or flapping real servers, and a full conntrack table. */
export function judgeKernelSettings(view: DirectorView): Finding[] {
  const forwarding = [judgeForwarding(view, 4), judgeForwarding(view, 6), judgeInterfaces(view)]
  const others = [judgeFlappingServers(view), judgeLingering(view), judgeConntrack(view)]
  const found = [...forwarding, ...others].flatMap(each => each ?? [])
  return [...found, ...judgeLosses(view.facts.losses, found)]
}

function judgeForwarding(view: DirectorView, family: 4 | 6): Finding | undefined {
  const realServers = listBehindNat(view, family)
  const servers = realServers?.length ?? view.expected?.natServers[family] ?? 0
  if (servers === 0) return undefined
  const name = family === 4 ? 'net.ipv4.ip_forward' : 'net.ipv6.conf.all.forwarding'
  const setting = view.facts.settings[`forward${family}`]
  const values = { setting: name }
  const reportUnknown = (reason: string, actions: Hint | undefined) =>
    report('ip-forward-off', `${name} is unknown: ${reason}`, { case: ifValueUnknown, values, actions })
  if (view.facts.settings.elsewhere === true)
    return reportUnknown('IPVS is in another network namespace', hintToEnter(view))
  if (setting?.ok === false) return reportUnknown(setting.text, setting.hint)
  if (setting?.value !== 0) return undefined
  // For IPv4, only the setting of the interface on which the answers arrive counts.
  const { forwarding = [], notForwarding = [] } = view.facts.path?.settings ?? {}
  if (family === 4 && forwarding.length > 0 && notForwarding.length === 0) return undefined
  const forecast = `: the kernel drops packets of ${count(servers, 'real server')} behind NAT`
  return report('ip-forward-off', say`${name} is 0, expected 1${placeholder('forecast', forecast)}`, {
    about: joinAbout([{ realServers }]),
    clients: ifServing(view, 'all fail'),
    values,
    actions: [setSysctls([[name, 1]])],
  })
}

/** Lists the real servers behind NAT, except those on this host, whose responses need no forwarding. */
function listBehindNat({ expected, network }: DirectorView, family: 4 | 6): string[] | undefined {
  if (!expected?.natServers[family]) return []
  return expected.realServers?.flatMap(({ address, method, isSorry }) => {
    const isElsewhere = !isSorry && network?.localServers?.includes(address) !== true
    return method === 'NAT' && familyOf(address) === family && isElsewhere ? address : []
  })
}

/** Reports interfaces that do not forward, although net.ipv4.ip_forward is 1. */
function judgeInterfaces(view: DirectorView): Finding | undefined {
  const { facts } = view
  const names = facts.path?.settings?.notForwarding ?? []
  const { forward4 } = facts.settings
  if (names.length === 0 || forward4?.ok !== true || forward4.value === 0) return undefined
  const text = `${withVerb(names, 'does', 'do')} not forward packets: answers of real servers behind NAT do not reach clients`
  return report('ip-forward-off', text, {
    about: { vips: listVips(view, 4), interfaces: names },
    clients: ifServing(view, 'all fail'),
    actions: [setSysctls(names.map(name => [sysctlName(4, name, 'forwarding'), 1]))],
  })
}

/**
 * Reports persistent clients that would stay on a failed real server.
 * If expire_quiescent_template is 0, the kernel sends them to their real server even at weight 0.
 */
function judgeLingering({ facts, expected }: DirectorView): Finding | undefined {
  const setting = facts.settings.expireQuiescent
  const lingering = expected?.lingering ?? []
  const [first, ...others] = lingering
  if (first === undefined || setting?.ok !== true || setting.value !== 0) return undefined
  const more = others.length === 0 ? '' : ` (and ${count(others.length, 'other virtual server')})`
  const text = `persistent clients of ${clean(first.name)}${more} stay on a failed real server, because net.ipv4.vs.expire_quiescent_template is 0`
  const actions = [
    elsewhere(setSysctls([['net.ipv4.vs.expire_quiescent_template', 1]], 'Run on both directors')),
    orElse(fix('Remove inhibit_on_failure from keepalived.conf')),
  ]
  const details = lingering.map(
    ({ name, seconds }) => `clients of ${clean(name)} stay until they have sent nothing for ${seconds} s`,
  )
  const about = lingering.every(({ services }) => services !== undefined) ? joinAbout(lingering) : {}
  const values = { virtualServers: lingering.length }
  return report('quiescent-template', text, { about, values, actions, details })
}

function judgeConntrack(view: DirectorView): Finding | undefined {
  const { facts, options } = view
  const { conntrackCount: used, conntrackMax: max } = facts.settings
  if (used === undefined || max === undefined) return undefined
  const failed = used.ok ? max : used
  if (!failed.ok) {
    const text = `the use of connection tracking is unknown: ${failed.text}`
    return report('conntrack-full', text, { case: ifValueUnknown, actions: failed.hint })
  }
  if (!used.ok || !max.ok || max.value <= 0) return undefined
  const share = (used.value / max.value) * 100
  const limits = { ...limitsOf('conntrack', options), min: 0, max: 100 }
  const metric: Metric = { label: 'conntrack', value: Math.round(share * 100) / 100, unit: '%', ...limits }
  const text = `the connection tracking table contains ${used.value} of ${max.value} entries, ${share.toFixed(share < 1 ? 2 : 0)} %`
  return report('conntrack-full', text, {
    metric,
    clients: used.value < max.value ? 'nothing yet' : ifServing(view, 'some fail'),
    values: { used: used.value, limit: max.value },
    actions: [setSysctls([largerConntrack(max.value)]), listConntrack],
  })
}
