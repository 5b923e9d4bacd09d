import { availableParallelism } from 'node:os'
import { Turns } from '../../lib/probe/turns.ts'
import { noteStall } from '../../scripts/gate/stalls.ts'
import { type Cluster, startCluster } from './cluster.ts'
import { bootGuest } from './machine/guest.ts'
import { takePulse } from './machine/pulse.ts'

/** The number of clusters at the same time. Three keep a processor busy, because each of them often waits. LAB_GUESTS sets it. */
export const lanes = Number(process.env.LAB_GUESTS ?? Math.min(3 * availableParallelism(), 8))

/** A result of some work on a cluster. */
export interface Done {
  /** All differences from the declaration. */
  readonly problems: readonly string[]
}

/** Clusters for many faults. */
export interface Pool extends AsyncDisposable {
  /**
   * Works on a healthy cluster. If there are problems and the machine has stalled, they prove nothing: then the work
   * begins again on a new cluster, once.
   * @param name for the line that reports a second try
   * @param isKept the cluster is used again, unless there were problems
   */
  use<T extends Done>(name: string, work: (cluster: Cluster) => Promise<T>, isKept?: boolean): Promise<T>
}

/** If an empty command takes more seconds than this, the machine has stalled. */
const stall = 1

/** No more than `lanes` clusters exist at the same time. */
export function makePool({ repeatsAfterStall = false } = {}): Pool {
  const idle: Cluster[] = []
  const turns = new Turns(lanes)
  // A boot keeps a processor busy.
  const boot = new Turns(availableParallelism())
  const attempt = async <T extends Done>(work: (cluster: Cluster) => Promise<T>, isKept: boolean) => {
    const cluster = idle.pop() ?? (await boot.run(async () => startCluster(await bootGuest())))
    const pulse = takePulse(cluster.guest, slowness => {
      cluster.slowness = slowness
    })
    const [end] = await Promise.allSettled([work(cluster)])
    const slowest = await pulse.stop()
    const isFine = end.status === 'fulfilled' && end.value.problems.length === 0
    if (isFine && isKept) idle.push(cluster)
    else await cluster.guest[Symbol.asyncDispose]()
    return { end, isFine, slowest }
  }
  return {
    use: (name, work, isKept = true) =>
      turns.run(async () => {
        let { end, isFine, slowest } = await attempt(work, isKept)
        if (!isFine && slowest > stall) {
          const [problem] = end.status === 'rejected' ? [String(end.reason)] : end.value.problems
          const next = repeatsAfterStall ? 'has failed: it gets a second try' : 'has failed'
          noteStall(
            `an empty command took ${slowest.toFixed(1)} s in the guest, and ${name} ${next}`,
            problem,
          )
          if (repeatsAfterStall) ({ end } = await attempt(work, isKept))
        }
        if (end.status === 'rejected') throw end.reason
        return end.value
      }),
    [Symbol.asyncDispose]: async () => {
      await Promise.all(idle.splice(0).map(({ guest }) => guest[Symbol.asyncDispose]()))
    },
  }
}
