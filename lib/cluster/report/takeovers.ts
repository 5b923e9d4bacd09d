/** Derives the failovers of a cluster and their durations, for metrics and pictures. */

import type { Cluster } from '#model/cluster.ts'
import { failoverMs } from './measurements.ts'

/** How an instance got its present MASTER. */
interface Takeover {
  readonly instance: string
  readonly host: string
  /** Milliseconds since the epoch, on the clock of this host. */
  readonly time: number
  /**
   * `failover`: the MASTER took over from another director.
   * `start`: it became MASTER at its start, and no log shows an earlier one.
   * `return`: it became MASTER later, but the other logs show no predecessor at that time.
   * `before the log`: it was already MASTER at this time, where its log begins.
   */
  readonly kind: 'failover' | 'start' | 'return' | 'before the log'
  /** True if the time is an estimate, which differs by some seconds from run to run. */
  readonly isEstimate?: true
}

/** The milliseconds that a MASTER may take to yield. Logs and ages are only exact to a second. */
const yieldMs: number = 3_000

/** The milliseconds that a database may need to choose its next leader. */
const vacancyMs = 120_000

/**
 * Returns the last takeover of each instance with exactly one MASTER, if a log shows its time. The newest comes first.
 * `past` is what the log of a director shows: when and how it became MASTER (`master`), or for how long it has not been (`idle`).
 * Without `isExact`, that is only a minimum. `clock` has the offset of its clock, and the possible error of that offset.
 * The log of the MASTER gives the time, and the other logs show whether it had a predecessor.
 */
export function listTakeovers({ directors, began, ended, isOneHost }: Cluster): Takeover[] {
  const all = directors.flatMap(director =>
    director.instances.or([]).map(instance => ({ director, ...instance })),
  )
  const takeovers = [...Map.groupBy(all, ({ name }) => name)].flatMap(([instance, copies]): Takeover[] => {
    const [master, secondMaster] = copies.filter(({ role }) => role === 'MASTER')
    if (master === undefined || secondMaster !== undefined) return []
    const { name: host, clock } = master.director
    // An agent counts back from its own check, at an unknown moment of this run.
    const [middle, margin] = [Math.round((began + ended) / 2), (ended - began) / 2 + failoverMs]
    // When each other director has left the role MASTER. The last of these times is `handedOver`.
    const ends = copies.flatMap(({ past }) => (past?.idle?.isExact ? middle - past.idle.seconds * 1000 : []))
    const handedOver = ends.length === 0 ? undefined : Math.max(...ends)
    const { since, kind = 'before the log' } = master.past?.master ?? {}
    const time = since && Math.round(since - clock.ahead)
    if (time !== undefined && kind !== 'before the log') {
      // A MASTER yields at the first advert of its successor. A later end is that of a split brain.
      const latestYield: number = time + (ended - began) / 2 + clock.error + yieldMs
      if (handedOver !== undefined && handedOver > time - margin && handedOver < latestYield)
        return [{ instance, host, time, kind: 'failover' }]
      // The directors that had not been MASTER for a while. If these are all others, nobody has handed the role over.
      const idle = copies.filter(
        ({ past }) =>
          past?.idle && middle - past.idle.seconds * 1000 <= time - (past.idle.isExact ? vacancyMs : 0),
      )
      const hadNoPredecessor = !isOneHost && idle.length === directors.length - 1
      return [{ instance, host, time, kind: hadNoPredecessor && kind === 'failover' ? 'return' : kind }]
    }
    // The log of the MASTER begins in that role. If the other director has left the role later, a split brain has ended then.
    if (time !== undefined && (handedOver === undefined || handedOver > time))
      return [{ instance, host, time, kind }]
    // Only the log of the director that has lost the role shows a time.
    return handedOver === undefined
      ? []
      : [{ instance, host, time: handedOver, kind: 'failover', isEstimate: true }]
  })
  return takeovers.toSorted((one, other) => other.time - one.time)
}
