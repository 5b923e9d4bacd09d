/**
 * Finds the effective VRRP priority of each instance of this director and the state of its trackers, from the configuration
 * and the log of keepalived.
 */

import { findLoaded, findStartTime, type LocalDirectorFacts, type LogFacts } from '@lvs/checks/facts'
import { findNamed } from '@lvs/host/data'
import type { ElectionSettings, Tracker } from '@lvs/host/keepalived-conf'
import type { ScriptRefusal, TrackingLog } from '@lvs/host/log'
import { valueIfOk } from '@lvs/host/probes'
import { findPriority } from '@lvs/host/simulation'
import type { InstanceElectionState, TrackerState } from '#wire/answer.ts'

/** With more instances, no election state is sent, because the response of an agent must stay short. */
const maxInstances = 50

/** What the log of a director shows. */
interface TrackerLogEvidence extends TrackingLog {
  readonly now: number
  /** True if the log has each change of priority since the start of keepalived. */
  readonly isComplete: boolean
  readonly instances: LogFacts['instances']
}

/**
 * Returns the election state (priority and trackers) of each instance of this director, by instance name.
 * The map is empty unless keepalived is known to have loaded its present files.
 */
export function findElectionStates(facts: LocalDirectorFacts): Map<string, InstanceElectionState> {
  const instances = facts.expected.ok ? facts.expected.value.instances : []
  // With 0, an edit counts at once: it gets no time to wait for its reload.
  if (instances.length > maxInstances || findLoaded(facts, 0) !== 'yes') return new Map()
  const logged = readLogged(facts)
  return new Map(
    instances.flatMap(({ name, candidate }) =>
      // `candidate` has the settings for the election. An instance with too many trackers lacks it.
      candidate === undefined ? [] : [[name, findElectionState(name, candidate, logged)] as const],
    ),
  )
}

function readLogged(facts: LocalDirectorFacts): TrackerLogEvidence {
  const log = valueIfOk(facts.log)
  const { tracking = { scripts: [], processes: [], priorities: [], refused: [] }, instances = [] } = log ?? {}
  // `knowsKeepalived`: the log has lines of keepalived. `completeSince`: it has all of them from this time on.
  const since = log?.knowsKeepalived === true && log.tracking !== undefined ? log.completeSince : undefined
  // The log is complete if it reaches back to the start of keepalived. Its times are only exact to a second, so 2 s are allowed.
  const isComplete =
    since !== undefined && (log?.hasStart === true || since <= (findStartTime(facts) ?? 0) + 2_000)
  return { ...tracking, instances, isComplete, now: facts.now }
}

function findElectionState(
  name: string,
  { notify, conduct, ...candidate }: ElectionSettings,
  logged: TrackerLogEvidence,
): InstanceElectionState {
  const change = logged.priorities.find(({ instance }) => instance === name)
  // keepalived logs each priority that differs from the configured one. So without a change, a complete log proves the latter.
  const effectivePriority = change?.to ?? (logged.isComplete ? candidate.priority : undefined)
  const trackers = candidate.trackers.map(tracker => ({ ...tracker, ...findState(tracker, logged) }))
  const hasFallen = change !== undefined && change.to < change.from
  const last = logged.instances.find(({ instance }) => instance === name)?.last
  const masterSince = last?.to === 'MASTER' ? last.time : undefined
  return {
    ...candidate,
    effectivePriority,
    trackers: inferUnloggedTracker({ ...candidate, trackers, effectivePriority }, hasFallen),
    notify: notify && {
      ...notify,
      seconds: masterSince && Math.max(0, Math.round((logged.now - masterSince) / 1000)),
      refusal: findRefusal(notify.program, masterSince ?? logged.now, logged),
    },
  }
}

/** Returns the state of a tracker from the log, which only shows that of scripts and processes. */
function findState(
  { kind, name, program, interval = 1, isReversed, ignoredFor }: Tracker,
  logged: TrackerLogEvidence,
): Pick<TrackerState, 'state' | 'refusal'> {
  // The state of a tracker with `reverse`, or of one that keepalived ignores, is not taken from the log.
  if (isReversed || ignoredFor) return { state: 'unknown' }
  if (kind === 'process') {
    const fails = findNamed(logged.processes, name)?.fails
    return { state: fails === undefined ? 'unknown' : fails ? 'fails' : 'succeeds' }
  }
  if (kind !== 'script') return { state: 'unknown' }
  // A logged event still applies for two intervals of the script, plus 5 s.
  const lately = logged.now - (2 * interval + 5) * 1000
  const refusal = findRefusal(program, lately, logged)
  if (refusal !== undefined) return { state: 'not run', refusal }
  // `skipped` is when keepalived last skipped a run, because the one before had not ended.
  const { fails, exitCode, skipped = 0 } = findNamed(logged.scripts, name) ?? {}
  if (fails) return { state: 'fails' }
  // The last run has failed, but fewer than `fall` have.
  if (exitCode) return { state: 'begins to fail' }
  if (skipped > lately) return { state: 'hangs' }
  return { state: fails === undefined && exitCode === undefined ? 'unknown' : 'succeeds' }
}

/**
 * Returns why keepalived does not run a script, if the log shows a reason.
 * @param since keepalived keeps trying a program that it `cannot start`, so such an error over 2 s before this time has ended
 */
function findRefusal(
  program: string | undefined,
  since: number,
  { refused }: TrackerLogEvidence,
): ScriptRefusal | undefined {
  // keepalived adds the folder to a bare name.
  const found = refused.find(each => each.program === program || each.program.endsWith(`/${program}`))
  const isOver = found?.refusal === 'cannot start' && (found.time ?? 0) < since - 2_000
  return isOver ? undefined : found?.refusal
}

/**
 * Infers the state of the only unknown tracker with a weight: it fails if the other trackers do not explain a low priority.
 * keepalived logs neither the content of a tracked file, nor a process that is missing from the start.
 * Scripts, which it does log, and trackers with `reverse` stay unknown.
 * @param hasFallen the last change has lowered the priority
 */
function inferUnloggedTracker(election: InstanceElectionState, hasFallen: boolean): readonly TrackerState[] {
  const { trackers, effectivePriority } = election
  const unknown = trackers.filter(
    ({ state, weight, ignoredFor }) => state === 'unknown' && weight !== 0 && !ignoredFor,
  )
  const [only] = unknown
  if (only === undefined || unknown.length > 1 || effectivePriority === undefined) return trackers
  if (only.kind === 'script' || only.isReversed) return trackers
  const expected = findPriority(election, ({ state }) => state === 'fails')
  // A file with a positive weight may report a failure by returning to 0.
  const isDoubtful = only.kind === 'file' && hasFallen
  const state = effectivePriority < expected ? 'fails' : isDoubtful ? 'unknown' : 'succeeds'
  return trackers.map(tracker => (tracker === only ? { ...tracker, state } : tracker))
}
