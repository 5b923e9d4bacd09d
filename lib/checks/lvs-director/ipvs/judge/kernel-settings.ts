import { type Finding, measure, reportUnknown, state } from '../../../../core/finding.ts'
import type { Metric } from '../../../../core/metric.ts'
import { clean, count } from '../../../../core/text.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import { type DirectorView, hintToEnter } from '../../director-view.ts'
import { judgeRestless } from '../../log/judge/flapping-real-servers.ts'
import { limitsOf } from '../../options.ts'

/** Settings of the kernel that a director needs, and its connection tracking. */
export function judgeKernelSettings(view: DirectorView): Finding[] {
  return [...judgeForwarding(view), ...judgeRestless(view), ...judgeLingering(view), ...judgeConntrack(view)]
}

function judgeForwarding(view: DirectorView): Finding[] {
  const { settings } = view.facts
  return [
    ...judgeFamily(view, 4, 'net.ipv4.ip_forward', settings.forward4),
    ...judgeFamily(view, 6, 'net.ipv6.conf.all.forwarding', settings.forward6),
  ]
}

function judgeFamily(
  view: DirectorView,
  family: 4 | 6,
  name: string,
  setting: Outcome<number> | undefined,
): Finding[] {
  const rule = 'ip-forward-off'
  const servers = view.expected?.natServers[family] ?? 0
  if (servers === 0) return []
  if (view.facts.settings.elsewhere === true) {
    const text = `${name} is unknown: IPVS is in another network namespace`
    return [state('UNKNOWN', text, { rule, hint: hintToEnter(view) })]
  }
  if (setting === undefined) return []
  if (!setting.ok) return [reportUnknown(rule, setting, `${name} is unknown`)]
  if (setting.value !== 0) return []
  const text = `${name} is 0, expected 1: the kernel drops packets of ${count(servers, 'real server')} behind NAT`
  const hint = `Run: sysctl -w ${name}=1. Add ${name}=1 to /etc/sysctl.d/lvs.conf`
  return [state('CRITICAL', text, { rule, hint })]
}

/** If expire_quiescent_template is 0, the kernel sends persistent clients to their real server even at weight 0. */
function judgeLingering({ facts, expected }: DirectorView): Finding[] {
  const setting = facts.settings.expireQuiescent
  const lingering = expected?.lingering ?? []
  const [first, ...others] = lingering
  if (first === undefined || setting?.ok !== true || setting.value !== 0) return []
  const more = others.length === 0 ? '' : ` (and ${count(others.length, 'other virtual server')})`
  const text = `persistent clients of ${clean(first.name)}${more} stay on a failed real server, because net.ipv4.vs.expire_quiescent_template is 0`
  const hint =
    'Run on both directors: sysctl -w net.ipv4.vs.expire_quiescent_template=1. Or remove inhibit_on_failure from keepalived.conf'
  const details = lingering.map(
    ({ name, seconds }) => `clients of ${clean(name)} stay until they have sent nothing for ${seconds} s`,
  )
  return [state('WARNING', text, { rule: 'quiescent-template', hint, details })]
}

function judgeConntrack({ facts, options }: DirectorView): Finding[] {
  const { conntrackCount: used, conntrackMax: most } = facts.settings
  if (used === undefined || most === undefined) return []
  const rule = 'conntrack-full'
  const failed = used.ok ? most : used
  if (!failed.ok) return [reportUnknown(rule, failed, 'the use of connection tracking is unknown')]
  if (!used.ok || !most.ok || most.value <= 0) return []
  const share = (used.value / most.value) * 100
  const metric: Metric = {
    label: 'conntrack',
    value: Math.round(share * 100) / 100,
    unit: '%',
    ...limitsOf('conntrack', options),
    min: 0,
    max: 100,
  }
  const text = `the connection tracking table contains ${used.value} of ${most.value} entries, ${share.toFixed(share < 1 ? 2 : 0)} %`
  const hint = `Run: sysctl -w net.netfilter.nf_conntrack_max=${most.value * 2}. Find out what fills it: conntrack -L`
  return [measure(text, metric, { rule, hint })]
}
