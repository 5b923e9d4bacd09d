import { daemon as keepalived, runCommand, type Values } from '@lvs/host/findings'
import type { SyncRole } from '@lvs/host/ipvs'
import type { Finding } from '#findings.ts'
import { startDaemon } from '#shared/ipvs-commands.ts'
import { allowForChange, type DirectorView, type InstanceView } from '../../director-view.ts'
import { ifValueUnknown, report } from '../rules.ts'

/** Judges the IPVS sync daemon, which copies the connections to the other director. */
export function judgeSyncDaemon(view: DirectorView): Finding[] {
  return [...judgeRoles(view), ...judgeSettings(view)]
}

/** The milliseconds after a change of role in which the daemon is not judged: it follows shortly after the VIPs have moved. */
const roleSettleMs = 10_000

function judgeRoles(view: DirectorView): Finding[] {
  const { facts, expected, instances } = view
  const daemon = expected?.syncDaemon
  const { syncDaemons } = facts
  if (daemon === undefined || syncDaemons === undefined || facts.ipvs?.ok !== true) return []
  if (
    facts.ipvs.value.noModule ||
    instances.some(({ log }) => facts.now - (log?.last?.time ?? 0) < roleSettleMs)
  )
    return []
  if (!syncDaemons.ok) {
    const text = `the state of the IPVS sync daemon is unknown: ${syncDaemons.text}`
    return [
      report('sync-daemon-missing', text, {
        case: ifValueUnknown,
        actions: syncDaemons.hint,
      }),
    ]
  }
  const running = syncDaemons.value
  const leading = instances.find(instance => instance.expected.name === daemon.instance)
  // Without an instance both daemons run all the time.
  const needed = daemon.instance === undefined ? (['master', 'backup'] as const) : daemonsOf(leading)
  return needed
    .filter(role => !running.includes(role))
    .map(role => {
      const other = leading === undefined ? undefined : running.find(syncRole => syncRole !== role)
      const problem = other === undefined ? `is not running as ${role}` : `runs as ${other}, expected ${role}`
      const reason = leading === undefined ? '' : ` (${leading.expected.name} is ${leading.role})`
      const text = `the IPVS sync daemon ${problem}${reason}: a failover will break open connections`
      const about = { instances: leading && [leading.expected.name] }
      const actions = [
        runCommand(daemon.id === undefined ? keepalived.restart : startDaemon(role, daemon, other)),
      ]
      return reportMissing(view, text, { about, values: { expected: role, running: other }, actions })
    })
}

/**
 * Reports a sync daemon with another interface or ID. keepalived leaves a daemon alone that somebody has started by hand.
 * A backup with ID 0 accepts all.
 */
function judgeSettings(view: DirectorView): Finding[] {
  const daemon = view.expected?.syncDaemon
  if (daemon?.id === undefined || daemon.instance === undefined) return []
  const { interface: link, id } = daemon
  return (view.facts.path?.limits?.daemons ?? []).flatMap(({ role, ...found }) => {
    if (found.interface === link && (found.id === id || (role === 'backup' && found.id === 0))) return []
    const text = `the IPVS sync daemon uses sync ID ${found.id} on ${found.interface}, expected ${id} on ${link}: a failover will break open connections`
    const values = { syncId: found.id, interface: found.interface, expectedId: id, expectedInterface: link }
    const actions = [runCommand(startDaemon(role, daemon, role))]
    return reportMissing(view, text, { values, actions })
  })
}

/** Reports a missing sync daemon. That is OK while keepalived starts. */
function reportMissing(
  view: DirectorView,
  text: string,
  facts: Pick<Finding, 'about' | 'actions'> & { readonly values: Values },
): Finding {
  const finding: Finding = report('sync-daemon-missing', ...allowForChange(view, text, facts))
  return { ...finding, observed: { lacksSyncDaemon: finding.state !== 'OK' } }
}

/** Returns the sync daemons that the role of an instance needs. In FAULT state, any daemon may run. */
function daemonsOf(leading: InstanceView | undefined): readonly SyncRole[] {
  if (leading?.role === 'MASTER') return ['master']
  return leading?.role === 'BACKUP' && leading.log?.last?.to !== 'FAULT' ? ['backup'] : []
}
