/** Decides whether a BACKUP takes the VIPs from a living MASTER, as vrrp_state_backup() of keepalived does. */
import type { Tracker } from '#keepalived-conf/election-settings.ts'
import type { TrackerRef } from '../cluster-state.ts'
import type { FailoverObstacle } from './failover-result.ts'

/** The priorities of one instance on the MASTER and on a BACKUP. */
export interface PriorityComparison {
  readonly instance: string
  /** The priorities with all weights. */
  readonly master: number
  readonly backup: number
  /** The setting of the BACKUP. On the MASTER it has no effect. */
  readonly nopreempt?: true | undefined
}

/** What keeps a BACKUP from taking over. */
interface PreemptionBlocker extends PriorityComparison {
  readonly kind: 'nopreempt' | 'weight'
}

/** True if the BACKUP wants to take over. Between a MASTER and a BACKUP, addresses do not decide a tie. */
export function preempts(backup: number, master: number, nopreempt: boolean): boolean {
  return !nopreempt && backup > master
}

/**
 * Returns what keeps a BACKUP from taking over, if anything.
 * `contests` has one entry for each member of a sync group: the group only moves if the BACKUP wins them all.
 */
export function findPreemptionBlocker<Own extends PriorityComparison>(
  contests: readonly Own[],
): (Own & PreemptionBlocker) | undefined {
  const lost = contests.filter(
    ({ master, backup, nopreempt }) => !preempts(backup, master, nopreempt === true),
  )
  const worst = lost.find(({ nopreempt }) => nopreempt) ?? lost[0]
  return worst && { ...worst, kind: worst.nopreempt ? 'nopreempt' : 'weight' }
}

/**
 * Converts a lost priority comparison into an obstacle.
 * `tracker` is the one that fails on the VIP owner, if the losing instance tracks it.
 * `failing` are the trackers that lower the priority of the BACKUP.
 */
export function toObstacle(
  defeat: PreemptionBlocker,
  directors: { readonly director: string; readonly holder: string },
  tracker?: Tracker,
  failing: readonly TrackerRef[] = [],
): FailoverObstacle {
  const { kind, instance, master: vipOwnerPriority, backup: priority } = defeat
  const [weight, neededWeight] = tracker ? [tracker.weight, suggestWeight(tracker, defeat)] : [0, 0]
  return {
    kind,
    ...directors,
    instance,
    holderPriority: vipOwnerPriority,
    priority,
    weight,
    neededWeight,
    failing,
  }
}

/** Returns a tracker weight, a multiple of 10, with which the BACKUP wins if all directors use it. 0 if none is enough. */
function suggestWeight(
  { kind, weight }: Tracker,
  { kind: reason, master, backup }: PreemptionBlocker,
): number {
  const needed = Math.ceil((Math.abs(weight) + master - backup + 1) / 10) * 10
  // Priorities end at 1 and 254.
  const isPossible = needed <= 253 && backup > 1 && master < 254
  return reason === 'weight' && kind !== 'file' && isPossible ? Math.sign(weight) * needed : 0
}
