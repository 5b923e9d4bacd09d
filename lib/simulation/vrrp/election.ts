/** Whether a BACKUP takes the VIPs from a living MASTER, as in vrrp_state_backup() of keepalived. */
import type { Candidate, Tracker } from '../../parsers/keepalived/candidate.ts'
import { findPriority } from './priority.ts'

/** One instance on the MASTER and on a BACKUP. */
export interface Contest {
  readonly instance: string
  /** The priorities with all weights. */
  readonly master: number
  readonly backup: number
  /** That of the BACKUP. On the MASTER it has no effect. */
  readonly nopreempt?: true | undefined
}

/** What keeps a BACKUP from taking over. */
export interface Defeat extends Contest {
  readonly kind: 'nopreempt' | 'weight'
}

/** The BACKUP wants to take over. Between a MASTER and a BACKUP, addresses do not decide a tie. */
export function preempts(backup: number, master: number, nopreempt: boolean): boolean {
  return !nopreempt && backup > master
}

/** @param contests one for each member of a sync group: the group only moves if the BACKUP wins them all */
export function findDefeat<Own extends Contest>(contests: readonly Own[]): (Own & Defeat) | undefined {
  const lost = contests.filter(
    ({ master, backup, nopreempt }) => !preempts(backup, master, nopreempt === true),
  )
  const worst = lost.find(({ nopreempt }) => nopreempt) ?? lost[0]
  return worst && { ...worst, kind: worst.nopreempt ? 'nopreempt' : 'weight' }
}

/** It may test a service. */
export function isWatching({ kind, ignoredFor }: Tracker): boolean {
  return (kind === 'script' || kind === 'process' || kind === 'file') && ignoredFor === undefined
}

/** An instance, or a member of a sync group, on two directors. */
export interface Rivals<Tracked extends Tracker = Tracker> {
  readonly instance: string
  readonly master: { readonly priority: number; readonly trackers: readonly Tracked[] }
  readonly backup: Candidate
}

/**
 * The scripts and processes that cannot move the VIPs even if they all fail at once. If another one can, a small weight is only
 * a preference.
 */
export function findPowerless<Tracked extends Tracker>(
  members: readonly Rivals<Tracked>[],
): { readonly trackers: readonly Tracked[]; readonly obstacle: Defeat } | undefined {
  const watching = members.flatMap(({ master }) => master.trackers.filter(isWatching))
  const trackers = [...new Map(watching.map(each => [each.name, each])).values()]
  // The content of a file can cause the FAULT state.
  if (trackers.length === 0 || watching.some(({ kind, weight }) => weight === 0 || kind === 'file'))
    return undefined
  const obstacle = findDefeat(
    members.map(({ instance, master, backup }) => ({
      instance,
      master: findPriority(master, isWatching),
      backup: findPriority(backup),
      nopreempt: backup.nopreempt,
    })),
  )
  return obstacle && { trackers, obstacle }
}

/** A round weight with which the BACKUP wins, if all directors use it. 0 if none is enough. */
export function suggestWeight({ kind, weight }: Tracker, { kind: reason, master, backup }: Defeat): number {
  const needed = Math.ceil((Math.abs(weight) + master - backup + 1) / 10) * 10
  // Priorities end at 1 and 254.
  const isPossible = needed <= 253 && backup > 1 && master < 254
  return reason === 'weight' && kind !== 'file' && isPossible ? Math.sign(weight) * needed : 0
}
