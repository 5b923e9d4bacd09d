import { isWatching } from '../../../simulation/vrrp/election.ts'
import type { Cluster } from '../../model/cluster.ts'
import { findConfigRule } from '../../rules/rule-index.ts'
import type { TrackerState } from '../../wire/answer.ts'
import type { Holder } from './holder.ts'
import { elect, foresee, listStandbys, some, type Trackers, type Verdict } from './standbys.ts'

export type Reason =
  | { readonly kind: 'untracked' | 'track-unknown' }
  | { readonly kind: 'script-unused'; readonly script: string }
  | { readonly kind: 'no-sync-group'; readonly other: string; readonly director: string }
  | {
      readonly kind: 'ignored' | 'not-run' | 'not-yet' | 'hangs' | 'succeeds' | 'no-failure'
      readonly trackers: Trackers
    }
  | Verdict

/** Follows a failure from the trackers of the holder to the election. */
export function findReason(holder: Holder, cluster: Cluster): Reason | undefined {
  const listed = holder.members.flatMap(({ standing }) => standing.trackers)
  const all = keepFirst(listed, ({ kind, name }) => `${kind} ${name}`).map(each => addMistake(each, holder))
  const watching = all.filter(isWatching)
  const having = (state: TrackerState['state']) => some(watching.filter(each => each.state === state))
  const failing = having('fails')
  // Without a weight, the instance is just entering the FAULT state.
  if (failing?.some(({ weight }) => weight === 0)) return undefined
  const standbys = listStandbys(holder, cluster)
  if (failing !== undefined) return askAll(standbys.map(each => elect(holder, each, failing, cluster)))
  const foreseen = askAll(standbys.map(each => foresee(holder, each, cluster)))
  const beginning = having('begins to fail')
  if (beginning !== undefined) return foreseen ?? { kind: 'not-yet', trackers: beginning }
  const hanging = having('hangs')
  if (hanging !== undefined) return foreseen ?? { kind: 'hangs', trackers: hanging }
  const notRun = having('not run')
  if (notRun !== undefined) return { kind: 'not-run', trackers: notRun }
  const ignored = some(all.filter(({ ignoredFor }) => ignoredFor !== undefined))
  if (ignored !== undefined) return { kind: 'ignored', trackers: ignored }
  const left = findLeft(holder, cluster)
  if (left !== undefined) return left
  if (watching.length === 0) return explainUntracked(holder)
  const trackers = some(watching.filter(({ isReversed }) => !isReversed))
  if (trackers === undefined) return undefined
  if (trackers.every(({ state }) => state === 'succeeds')) return { kind: 'succeeds', trackers }
  // After a failure without weight, the instance would not be MASTER.
  return trackers.every(({ state, weight }) => state === 'succeeds' || weight === 0)
    ? { kind: 'no-failure', trackers }
    : foreseen
}

/** Without a log, check_keepalived_config shows which scripts cannot run. */
function addMistake(tracker: TrackerState, { mistakes }: Holder): TrackerState {
  if (tracker.state !== 'unknown' || tracker.program === undefined) return tracker
  const [refusal] = mistakes.flatMap(({ rule, values }) =>
    values.script === tracker.program ? (findConfigRule(rule)?.refusal ?? []) : [],
  )
  return refusal === undefined ? tracker : { ...tracker, state: 'not run', refusal }
}

function explainUntracked({ instance, mistakes }: Holder): Reason {
  if (
    mistakes.some(({ rule, about }) => rule === 'track-unknown' && about?.instances?.includes(instance.name))
  )
    return { kind: 'track-unknown' }
  const [script] = mistakes.find(({ rule }) => rule === 'script-unused')?.about?.trackers ?? []
  return script === undefined ? { kind: 'untracked' } : { kind: 'script-unused', script }
}

/** One standby that takes over is enough. Otherwise the reason of one that runs says most. */
function askAll(reasons: readonly (Reason | undefined)[]): Reason | undefined {
  if (reasons.includes(undefined)) return undefined
  return reasons.find(each => each?.kind !== 'standby-unable') ?? reasons[0]
}

/** Another instance has left the holder because of a failure there. */
function findLeft({ name, members, instances }: Holder, { findVip }: Cluster): Reason | undefined {
  for (const other of instances) {
    const hasFailed =
      other.role === 'FAULT' || other.standing?.trackers.some(({ state }) => state === 'fails')
    const [director] = findVip(other.notHeld[0]).holders
    if (hasFailed && director !== undefined && director !== name && !members.some(each => each === other))
      return { kind: 'no-sync-group', other: other.name, director }
  }
  return undefined
}

function keepFirst<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap(same => same.slice(0, 1))
}
