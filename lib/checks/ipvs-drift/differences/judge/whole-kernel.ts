import { type RunningDaemon, timeoutNames } from '@lvs/host/ipvs'
import type { SyncDaemon } from '@lvs/host/keepalived-conf'
import { joinWords } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { ExpectedTableFacts, TableFacts } from '#shared/drift/facts.ts'
import { setTimeouts, startDaemon } from '#shared/ipvs-commands.ts'
import { report } from '../../rules.ts'
import { adviseUndo } from '../../undo.ts'

/**
 * Judges the global IPVS settings that keepalived sets: timeouts and sync daemon options. check_lvs_director judges the role
 * of the sync daemon.
 */
export function judgeGlobals(expected: ExpectedTableFacts, table: TableFacts): Finding[] {
  const { syncDaemon } = expected
  const daemons = syncDaemon && table.daemons?.flatMap(daemon => judgeDaemon(syncDaemon, daemon))
  return [...judgeTimeouts(expected, table), ...(daemons ?? [])]
}

function judgeTimeouts(
  { timeouts: expected }: ExpectedTableFacts,
  { timeouts: found }: TableFacts,
): Finding[] {
  if (expected === undefined || found === undefined) return []
  const names = timeoutNames.filter(name => (expected[name] ?? found[name]) !== found[name])
  if (names.length === 0) return []
  const parts = names.map(name => `${name} is ${found[name]} s, expected ${expected[name]} s`)
  const facts = { values: { setting: names.join() }, actions: adviseUndo(setTimeouts(expected)) }
  return [
    report('timeouts-differ', `the timeouts of IPVS differ from lvs_timeouts: ${parts.join('; ')}`, facts),
  ]
}

/** The kernel gives a backup daemon at least this maxlen (start_sync_thread in ip_vs_sync.c). */
const minBackupLength = 1024

function judgeDaemon(daemon: SyncDaemon, found: RunningDaemon): Finding[] {
  const { role } = found
  const min = role === 'backup' ? minBackupLength : 1
  const expected = {
    interface: daemon.interface,
    id: daemon.id,
    maxlen: daemon.maxlen && Math.max(daemon.maxlen, min),
    // These are the defaults of IPVS.
    group: daemon.group ?? '224.0.0.81',
    port: daemon.port ?? 8848,
    ttl: daemon.ttl ?? 1,
  }
  // Older kernels show only the interface and the ID.
  const names = (['interface', 'id', 'maxlen', 'group', 'port', 'ttl'] as const).filter(
    name => expected[name] !== undefined && found[name] !== undefined && found[name] !== expected[name],
  )
  if (names.length === 0) return []
  const list = (values: Partial<RunningDaemon>) =>
    joinWords(
      names.map(name => `${name} ${values[name]}`),
      6,
    )
  const text = `the ${role} sync daemon of IPVS has ${list(found)}, expected ${list(expected)}`
  const actions = adviseUndo(startDaemon(role, daemon, role))
  return [report('sync-daemon-differs', text, { values: { role, setting: names.join() }, actions })]
}
