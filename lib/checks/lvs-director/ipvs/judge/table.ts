import { fix, look, runCommand } from '../../../../core/action.ts'
import { type Finding, state } from '../../../../core/finding.ts'
import type { Metric } from '../../../../core/metric.ts'
import { hostAt, listPhrases, placeholder, say } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { clean, count, plural } from '../../../../core/text.ts'
import type { SyncRole } from '../../../../parsers/host/sync-sockets.ts'
import { allowForChange, type DirectorView, type InstanceView } from '../../director-view.ts'
import { ifServing } from '../../impact.ts'
import { restartKeepalived } from '../../words.ts'
import { report } from '../rules.ts'

/** The IPVS table of the kernel, its sync daemon, and the way to the real servers. */
export function judgeIpvs(view: DirectorView): Finding[] {
  return [...judgeTable(view), ...judgeOffLink(view), ...judgeSyncDaemon(view), ...judgeSyncSettings(view)]
}

function judgeTable(view: DirectorView): Finding[] {
  const { facts, expected, keepalived, absent } = view
  const { ipvs } = facts
  const configured = expected?.virtualServers ?? 0
  if (ipvs === undefined || configured === 0) return []
  if (!ipvs.ok)
    return [
      report('table-unreadable', `the IPVS table is unknown: ${ipvs.text}`, {
        values: { reason: ipvs.kind },
        actions: ipvs.hint,
      }),
    ]
  const { noModule, services, destinations, from } = ipvs.value
  const outage = { clients: ifServing(view, 'all fail'), values: { configured } }
  if (noModule) {
    const text = `the kernel module ip_vs is not loaded, so ${plural(configured, 'the virtual server does not work', `none of the ${configured} virtual servers works`)}`
    const actions = [
      runCommand(`modprobe ip_vs; systemctl ${absent ? 'start' : 'restart'} keepalived`),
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
      fix('Remove the option from its service', 'systemctl cat keepalived'),
      fix('Then restart it'),
    ]
    const values = { configured, option: '--vrrp' }
    return [report('table-empty', ...allowForChange(view, text, { ...outage, values, actions }))]
  }
  const text = `the IPVS table is empty, expected ${count(configured, 'virtual server')}`
  const empty = {
    ...outage,
    actions: [runCommand(restartKeepalived), fix('A reload does not restore the table')],
  }
  // keepalived has a checkers process only if it had virtual servers before the last change too.
  const hasCheckers = keepalived?.children.some(({ role }) => role === 'checkers') === true
  if (hasCheckers && (view.age ?? 60) >= 10) return [report('table-empty', text, empty)]
  return [report('table-empty', ...allowForChange(view, text, empty))]
}

/** Real servers with DR behind a router. Health checks are routed there, but what clients send is not. */
function judgeOffLink(view: DirectorView): Finding[] {
  const all = view.network?.offLink ?? []
  const [first, ...others] = all
  if (first === undefined) return []
  const more =
    others.length === 0 ? '' : say` (also ${listPhrases(others.map(({ address }) => hostAt(address)))})`
  const [verb, effect] = first.seen ? ['is', 'get'] : ['seems to be', 'may get']
  const forecast = placeholder('forecast', `: clients ${effect} no answer, although health checks succeed`)
  const text = say`real server ${hostAt(first.address)} of ${clean(first.of)}${more} uses DR but ${verb} behind the router ${first.gateway}${forecast}`
  const facts = {
    about: { realServers: all.flatMap(({ address, alike = [] }) => [address, ...alike]) },
    case: first.seen ? undefined : 'if the router has not answered',
    clients: first.seen ? ifServing(view, 'some fail') : 'nothing yet',
    values: { gateway: first.gateway, isRouter: first.seen },
    actions: [
      look('Check the route', `ip route get ${first.address}`),
      fix('Move the real server to a network of both directors, or use lb_kind TUN for it'),
    ],
  } as const
  return [report('real-server-off-link', ...allowForChange(view, text, facts))]
}

/** The daemon changes its role shortly after the addresses have changed. */
const settling = 10_000

function judgeSyncDaemon(view: DirectorView): Finding[] {
  const { facts, expected, instances } = view
  const daemon = expected?.syncDaemon
  const { syncDaemons } = facts
  if (daemon === undefined || syncDaemons === undefined || facts.ipvs?.ok !== true) return []
  if (facts.ipvs.value.noModule || instances.some(({ log }) => facts.now - (log?.last?.time ?? 0) < settling))
    return []
  if (!syncDaemons.ok) {
    const text = `the state of the IPVS sync daemon is unknown: ${syncDaemons.text}`
    return [report('sync-daemon-missing', text, { case: 'if it is unreadable', actions: syncDaemons.hint })]
  }
  const running = syncDaemons.value
  const leading = instances.find(each => each.expected.name === daemon.instance)
  // Without an instance both daemons run all the time.
  const needed = daemon.instance === undefined ? (['master', 'backup'] as const) : daemonsOf(leading)
  return needed
    .filter(role => !running.includes(role))
    .map(role => {
      const other = leading === undefined ? undefined : running.find(each => each !== role)
      const problem = other === undefined ? `is not running as ${role}` : `runs as ${other}, expected ${role}`
      const reason = leading === undefined ? '' : ` (${leading.expected.name} is ${leading.role})`
      const text = `the IPVS sync daemon ${problem}${reason}: a failover will break open connections`
      const stop = other === undefined ? '' : `ipvsadm --stop-daemon ${other}; `
      const start = `${stop}ipvsadm --start-daemon ${role} --mcast-interface ${quoteWord(daemon.interface)} --syncid ${daemon.id ?? 'ID'}`
      const about = { instances: leading && [leading.expected.name] }
      const facts = { about, values: { expected: role, running: other }, actions: [runCommand(start)] }
      return report('sync-daemon-missing', ...allowForChange(view, text, facts))
    })
}

/** keepalived leaves a daemon alone that somebody has started by hand. A backup with ID 0 accepts all. */
function judgeSyncSettings(view: DirectorView): Finding[] {
  const { interface: link, id } = view.expected?.syncDaemon ?? {}
  const isKnown = id !== undefined && view.expected?.syncDaemon?.instance !== undefined
  return (isKnown ? (view.facts.path?.limits?.daemons ?? []) : []).flatMap(({ role, ...found }) => {
    if (found.interface === link && (found.id === id || found.id === 0)) return []
    const text = `the IPVS sync daemon uses sync ID ${found.id} on ${found.interface}, expected ${id} on ${link}: a failover will break open connections`
    const restart = `ipvsadm --stop-daemon ${role}; ipvsadm --start-daemon ${role} --mcast-interface ${quoteWord(link)} --syncid ${id}`
    const values = { syncId: found.id, interface: found.interface, expectedId: id, expectedInterface: link }
    return report(
      'sync-daemon-missing',
      ...allowForChange(view, text, { values, actions: [runCommand(restart)] }),
    )
  })
}

/** In FAULT state any daemon may run. */
function daemonsOf(leading: InstanceView | undefined): readonly SyncRole[] {
  if (leading?.role === 'MASTER') return ['master']
  return leading?.role === 'BACKUP' && leading.log?.last?.to !== 'FAULT' ? ['backup'] : []
}

/** Counters of IPVS since they were last set to zero. */
export function trafficMetrics({ facts }: DirectorView): Metric[] {
  const traffic = facts.ipvs?.ok === true ? facts.ipvs.value.traffic : undefined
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
