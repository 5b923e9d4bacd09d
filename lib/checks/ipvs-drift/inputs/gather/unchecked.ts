import { daemon, fix, inspect, orElse } from '@lvs/host/findings'
import { type Failure, failure, type GapRecorder, noteGap } from '@lvs/host/probes'
import { joinWords } from '@lvs/plugin/text'
import type { ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import { compareFacts } from '../../compare-facts.ts'
import { type DriftFacts, syncDaemonGap } from '../../facts.ts'
import { nameService } from '../../names.ts'
import { type DriftOptions, isSelected, isWholeTable } from '../../options.ts'

export const hiddenSettings = 'the settings that only ipvsadm shows'

/**
 * Notes as "not checked" the settings of keepalived.conf that the source of the table does not show.
 * `unread` of the table is why ipvsadm has not shown them. `saved` means that the table comes from the file of --table.
 */
export function noteUnchecked(facts: DriftFacts, options: DriftOptions, probes: GapRecorder): void {
  if (!facts.expected.ok || !facts.table.ok || facts.table.value.services.length === 0) return
  const expected = facts.expected.value
  const table = facts.table.value
  const services = compareFacts(facts).filter(drift => isSelected(drift.expected.service, options))
  const isWhole = isWholeTable(options) && !table.saved
  const settings = new Set(services.flatMap(listUnseen))
  if (isWhole && expected.timeouts && !table.timeouts) settings.add('lvs_timeouts')
  const hasFailed = table.unread !== undefined && !['missing', 'denied'].includes(table.unread.kind)
  if (hasFailed && settings.size === 0) settings.add(hiddenSettings)
  if (settings.size > 0) noteGap(joinWords([...settings]), explainUnread(table), probes)
  if (isWhole && expected.syncDaemon && !table.daemons?.length) {
    const isNeeded = inspect('Check whether one should run', 'check_lvs_director')
    const problem = table.daemons
      ? failure('missing', 'no sync daemon runs', [isNeeded])
      : explainUnread(table)
    noteGap(syncDaemonGap, problem, probes)
  }
  // `either`: a real server is also the sorry server, and it is unknown whose entry the table has.
  const doubtful = services.find(({ twin }) => twin === 'either')
  if (doubtful !== undefined) {
    const text = 'the sorry server is also a real server, whose health checks were not all repeated'
    const hint = [inspect('Check on the director whether the quorum is lost', daemon.log('-n 5', 'quorum'))]
    const hasScript = doubtful.pairs.some(({ expected }) =>
      expected.real.checkers.some(({ type }) => type === 'MISC_CHECK'),
    )
    if (hasScript && !options['run-scripts']) hint.push(orElse(fix('Use --run-scripts')))
    const subject = `whether ${nameService(doubtful.expected.service)} uses its sorry server`
    noteGap(subject, failure('missing', text, hint), probes)
  }
}

function listUnseen({ expected: { block, sorry: standby }, found, pairs, sorry }: ServiceDrift): string[] {
  if (found === undefined) return []
  const servers = [...pairs, { expected: standby, found: sorry }].flatMap(({ expected, found }) =>
    expected && found ? { real: expected.real, found } : [],
  )
  return [
    servers.some(({ real, found }) => real.tunnel && !found.tunnel && found.forward === 'TUN') &&
      'tunnel types',
    servers.some(({ real, found }) => real.upper > 0 && found.upper === undefined) && 'thresholds',
    block.flags.length > 0 && found.flags === undefined && 'scheduler flags',
    block.persistence?.engine !== undefined && found.flags === undefined && 'persistence engines',
    block.onePacket && found.onePacket === undefined && 'one-packet scheduling',
  ].filter(each => each !== false)
}

function explainUnread({ unread, saved, from }: TableFacts): Failure {
  if (unread !== undefined) return unread
  const text = `${from} does not show that`
  const where = saved ? ' on the director, without --table' : ', or use --ipvsadm'
  return failure('missing', text, [fix(`Run check_ipvs_drift as root${where}`)])
}
