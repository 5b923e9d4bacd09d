import { daemon, fix, runCommand } from '@lvs/host/findings'
import { valueIfOk } from '@lvs/host/probes'
import { type Metric, state } from '@lvs/plugin'
import { count, plural } from '@lvs/plugin/text'
import { checkTableOwner, restoreTable } from '#advice/kernel.ts'
import { keepModules } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { mayBeSetUp, reportAwaited } from '#shared/takeover/judge.ts'
import { report as reportDaemon } from '../../daemon/rules.ts'
import { allowForChange, type DirectorView, ifServing } from '../../director-view.ts'
import { countServers } from '../../sentences.ts'
import { report } from '../rules.ts'

/**
 * Reports an IPVS table that is unreadable, missing or empty although virtual servers are configured.
 * On a standby, a notify script may only fill it at a failover (`mayBeSetUp`). Then `reportAwaited` makes a milder finding.
 */
export function judgeTable(view: DirectorView): Finding[] {
  const { facts, expected, keepalived, absent } = view
  const { ipvs } = facts
  const configured: number = countServers(expected)
  const evidence = facts.takeover?.table
  // The standby includes /dev/null in place of its virtual servers.
  if (configured === 0 && mayBeSetUp(evidence))
    return [reportAwaited('keepalived.conf has no virtual server', evidence, {})]
  if (ipvs === undefined || (configured === 0 && !facts.needsNoKeepalived)) return []
  if (!ipvs.ok) {
    const text = `the IPVS table is unknown: ${ipvs.text}`
    return [report('table-unreadable', text, { values: { reason: ipvs.kind }, actions: ipvs.hint })]
  }
  const { noModule, services, destinations, from } = ipvs.value
  if (services === 0 && expected?.virtualServers === 0) return [judgeWithoutKeepalived(view, configured)]
  const outage = { clients: ifServing(view, 'all fail'), values: { configured } }
  if (noModule) {
    const text = `the kernel module ip_vs is not loaded, so ${plural(configured, 'the virtual server does not work', `none of the ${configured} virtual servers works`)}`
    const actions = [
      keepModules(runCommand(['modprobe ip_vs', absent ? daemon.start : daemon.restart]), ['ip_vs']),
      fix('If modprobe does not find the module after a kernel update, reboot this host'),
    ]
    return [report('ip-vs-missing', text, { ...outage, actions })]
  }
  if (services > 0) {
    const text = `the IPVS table contains ${count(services, 'virtual server')} with ${count(destinations, 'real server')}`
    return [state('OK', text, { details: [`the table was read from ${from}`] })]
  }
  // When keepalived stops, it empties the table.
  if (absent) return []
  if (keepalived?.arguments.only === 'vrrp') {
    // Another keepalived may run the checkers, but then the table is not empty.
    const text = `keepalived runs without its checkers (option --vrrp), so the IPVS table is empty, expected ${count(configured, 'virtual server')}`
    const actions = [
      fix('Remove the option from its service', daemon.cat),
      fix('Then restart it', daemon.restart),
    ]
    const values = { configured, option: '--vrrp' }
    return [report('table-empty', ...allowForChange(view, text, { ...outage, values, actions }))]
  }
  const text = `the IPVS table is empty, expected ${count(configured, 'virtual server')}`
  const actions = [restoreTable]
  if (mayBeSetUp(evidence)) return [reportAwaited('the IPVS table is empty', evidence, { actions })]
  // A checkers process shows that the loaded file has virtual servers too, so a pending change cannot explain the empty table.
  // Only the first 10 seconds after the start can. An unknown age counts as older.
  const hasCheckers = keepalived?.children.some(({ role }) => role === 'checkers') === true
  if (hasCheckers && (view.age ?? 60) >= 10) return [report('table-empty', text, { ...outage, actions })]
  return [report('table-empty', ...allowForChange(view, text, { ...outage, actions }))]
}

/**
 * Judges an empty table that keepalived does not fill.
 * @param configured the number of virtual servers in the rules file
 */
function judgeWithoutKeepalived(view: DirectorView, configured: number): Finding {
  const actions = [fix(`Load ${view.expected?.rulesFile} with ipvsadm-restore`)]
  if (configured === 0)
    return reportDaemon('nothing-configured', 'the IPVS table is empty, and the boot loads no rules file', {
      actions: [checkTableOwner],
    })
  const evidence = view.facts.takeover?.table
  if (mayBeSetUp(evidence)) return reportAwaited('the IPVS table is empty', evidence, { actions })
  const text = `the IPVS table is empty, expected ${count(configured, 'virtual server')}`
  return report('table-empty', text, {
    clients: ifServing(view, 'all fail'),
    values: { configured },
    actions,
  })
}

/** Counters of IPVS since they were last set to zero. */
export function trafficMetrics({ facts }: DirectorView): Metric[] {
  const traffic = valueIfOk(facts.ipvs)?.traffic
  if (traffic?.ok !== true) return []
  const { connections, packetsIn, packetsOut, bytesIn, bytesOut } = traffic.value
  const counters = {
    conns: connections,
    inpkts: packetsIn,
    outpkts: packetsOut,
    inbytes: bytesIn,
    outbytes: bytesOut,
  }
  return Object.entries(counters).map(([label, value]) => ({ label, value, unit: 'c' as const }))
}
