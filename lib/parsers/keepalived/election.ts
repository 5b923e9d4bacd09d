/** Whether a BACKUP takes the VIPs from a living MASTER, as in vrrp_track.c and vrrp_state_backup() of keepalived. */
import type { Candidate, Tracker } from './candidate.ts'

export { mostTrackers, plainProgram } from './candidate.ts'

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
export interface Obstacle extends Contest {
  readonly kind: 'nopreempt' | 'weight'
}

/** The priority with all weights. A tracker without weight does not change it. */
export function findPriority<Tracked extends Tracker>(
  { priority, trackers }: { readonly priority: number; readonly trackers: readonly Tracked[] },
  isFailing: (tracker: Tracked) => boolean = () => false,
): number {
  if (priority === 255) return priority
  const counted = trackers.filter(
    each => each.ignoredFor === undefined && each.weight < 0 === isFailing(each),
  )
  // A file multiplies its weight by its content, which is usually 0.
  const weights = counted.map(({ kind, weight }) => (kind === 'file' && weight > 0 ? 0 : weight))
  return Math.max(1, Math.min(254, priority + weights.reduce((sum, each) => sum + each, 0)))
}

/** @param contests one for each member of a sync group: the group only moves if the BACKUP wins them all */
export function findObstacle(contests: readonly Contest[]): Obstacle | undefined {
  const patient = contests.find(({ nopreempt }) => nopreempt)
  if (patient !== undefined) return { ...patient, kind: 'nopreempt' }
  const lost = contests.find(({ master, backup }) => backup <= master)
  return lost && { ...lost, kind: 'weight' }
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
): { readonly trackers: readonly Tracked[]; readonly obstacle: Obstacle } | undefined {
  const watching = members.flatMap(({ master }) => master.trackers.filter(isWatching))
  const trackers = [...new Map(watching.map(each => [each.name, each])).values()]
  // The content of a file can cause the FAULT state.
  if (trackers.length === 0 || watching.some(({ kind, weight }) => weight === 0 || kind === 'file'))
    return undefined
  const obstacle = findObstacle(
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
export function suggestWeight({ kind, weight }: Tracker, { kind: reason, master, backup }: Obstacle): number {
  const needed = Math.ceil((Math.abs(weight) + master - backup + 1) / 10) * 10
  // Priorities end at 1 and 254.
  const isPossible = needed <= 253 && backup > 1 && master < 254
  return reason === 'weight' && kind !== 'file' && isPossible ? Math.sign(weight) * needed : 0
}
