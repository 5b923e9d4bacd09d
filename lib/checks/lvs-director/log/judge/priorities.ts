/** Reports VRRP instances whose priority a tracker has lowered, according to the log. */

import { describeAge } from '@lvs/host/data'
import { type Action, daemon, fix, inspect, joinAbout } from '@lvs/host/findings'
import type { Tracker } from '@lvs/host/keepalived-conf'
import { findPriority } from '@lvs/host/simulation'
import { count, quoteWord } from '@lvs/plugin/text'
import { adviseOnCause } from '#advice/role-changes.ts'
import { joinAlike } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView, type InstanceView } from '../../director-view.ts'
import type { TrackedFile } from '../facts.ts'
import { report } from '../rules.ts'

/** Seconds that the restart of a tracked program may take. */
const trackerSettleSeconds = 5

/**
 * Reports priorities that a tracked process, file, interface or BFD session with a weight has lowered.
 * Scripts have their own rule.
 */
export function judgePriorities(view: DirectorView): Finding[] {
  // The weights must be those that keepalived uses.
  if (view.keepalived === undefined || view.loaded !== 'yes') return []
  const found = view.instances.flatMap(instance => judgePriority(view, instance))
  const keyOf = ({ values }: Finding): string => `${values?.kind} ${values?.tracker}`
  return joinAlike(found, keyOf, number => `the same for ${count(number, 'more instance')}`)
}

/** Reports an instance whose logged priority is lower than its failed scripts explain, if one tracker can be blamed for it. */
function judgePriority({ facts, log }: DirectorView, instance: InstanceView): Finding[] {
  const { name, candidate } = instance.expected
  const { priority, files = [], last } = instance.log ?? {}
  if (candidate === undefined || priority === undefined || last?.to === 'FAULT') return []
  const seconds = (facts.now - priority.time) / 1000
  const hasFailed = ({ kind, name }: Tracker): boolean =>
    kind === 'script' && instance.failedScripts.some(({ subject }) => subject === name)
  const expected = findPriority(candidate, hasFailed)
  if (seconds < trackerSettleSeconds || priority.to >= expected) return []
  const weighted = candidate.trackers.filter(
    tracker => tracker.weight !== 0 && tracker.ignoredFor === undefined,
  )
  const file = files.find(({ offset }) => offset < 0)
  const isLogged = ({ kind, name }: Tracker): boolean =>
    kind === 'file'
      ? name === file?.name
      : (priority.to < priority.from && priority.cause.name === name) ||
        (kind === 'process' &&
          log?.lasting?.some(error => error.id === 'tracking-lost' && error.subject === name) === true)
  // At a start or reload, keepalived logs only the new priority. Then one weight alone must explain it.
  const fitting = weighted.filter(
    one =>
      !hasFailed(one) &&
      findPriority(candidate, tracker => tracker === one || hasFailed(tracker)) === priority.to,
  )
  const tracker =
    weighted.find(tracker => tracker.kind !== 'script' && isLogged(tracker)) ??
    (fitting.length === 1 ? fitting.find(({ kind }) => kind !== 'script' && kind !== 'file') : undefined)
  // With `reverse`, a low priority is the normal state of one director.
  if (tracker === undefined || (tracker.isReversed && tracker.kind !== 'file')) return []
  const [why, actions] = describeFailure(tracker, file)
  const subject = tracker.kind === 'interface' ? { interfaces: [tracker.name] } : { trackers: [tracker.name] }
  const text = `${why}, so ${name} has had priority ${priority.to} instead of ${expected} for ${describeAge(seconds)}`
  const values = {
    kind: tracker.kind,
    tracker: tracker.name,
    priority: priority.to,
    expected,
    seconds: Math.round(seconds),
  }
  const about = joinAbout([aboutInstances([instance]), subject])
  return [report('priority-lowered', text, { about, values, actions })]
}

function describeFailure({ kind, name }: Tracker, file?: TrackedFile): [text: string, actions: Action[]] {
  if (kind === 'file' && file !== undefined) {
    const path = quoteWord(file.path)
    const actions = [
      inspect('Find out who wrote it, and why', daemon.inFiles(`ls -l ${path}`)),
      fix('If that is over, write 0 into the file'),
    ]
    return [`the tracked file ${name} (${file.path}) contains ${file.value}`, actions]
  }
  if (kind === 'interface')
    return [`the tracked interface ${name} is down`, adviseOnCause({ kind: 'link', name })]
  if (kind === 'process')
    return [`the tracked process ${name} does not run as expected`, adviseOnCause({ kind, name })]
  return [`the tracked BFD session ${name} is down`, adviseOnCause({ kind: 'BFD', name })]
}
