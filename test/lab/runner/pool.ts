import { availableParallelism } from 'node:os'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import { noteStall } from '../../../scripts/gate/stalls.ts'
import type { Topology } from './topology.ts'
import type { Shell } from './work.ts'

/** The number of clusters at the same time. LAB_GUESTS sets it. */
export function countLanes({ perProcessor }: Pick<Topology, 'perProcessor'>): number {
  return Number(process.env.LAB_GUESTS ?? Math.min(perProcessor * availableParallelism(), 8))
}

/** The result of some work on a cluster. */
export interface Done {
  /** All differences from the declaration. */
  readonly problems: readonly string[]
  /** The cluster is healthy again. */
  readonly isReusable?: boolean
}

interface Idle {
  readonly key: string
  readonly hosts: AsyncDisposable
}

/** If an empty command takes more seconds than this, the machine has stalled. */
const stall: number = 1

/** The clusters of many scenarios. Each topology has no more of them than it has lanes. */
export class Pool implements AsyncDisposable {
  private readonly idle: Idle[] = []
  private readonly turns = new Map<number, Semaphore>()
  /** A start keeps a processor busy. */
  private readonly starts = new Semaphore(availableParallelism())

  /**
   * Works on a healthy cluster. If there are problems and the machine has stalled, they prove nothing:
   * then the work begins again on a new cluster, once.
   * @param name for the line that reports a second try
   */
  use<Hosts extends Shell, Result extends Done>(
    topology: Topology<Hosts>,
    name: string,
    work: (hosts: Hosts) => Promise<Result>,
  ): Promise<Result> {
    const turns: Semaphore = this.turns.getOrInsertComputed(
      countLanes(topology),
      lanes => new Semaphore(lanes),
    )
    return turns.run(async () => {
      let { end, slowest } = await this.attempt(topology, work)
      const [problem] = end.status === 'rejected' ? [String(end.reason)] : end.value.problems
      if (problem !== undefined && slowest > stall) {
        noteStall(
          `an empty command took ${slowest.toFixed(1)} s in the guest, and ${name} has failed: it gets a second try`,
          problem,
        )
        ;({ end } = await this.attempt(topology, work))
      }
      if (end.status === 'rejected') throw end.reason
      return end.value
    })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.idle.splice(0).map(({ hosts }) => hosts[Symbol.asyncDispose]()))
  }

  private async attempt<Hosts extends Shell, Result extends Done>(
    topology: Topology<Hosts>,
    work: (hosts: Hosts) => Promise<Result>,
  ): Promise<{ end: PromiseSettledResult<Result>; slowest: number }> {
    const { key } = topology
    const hosts: Hosts & AsyncDisposable = await this.take(topology)
    const pulse = topology.takePulse?.(hosts)
    const [end] = await Promise.allSettled([work(hosts)])
    const slowest: number = (await pulse?.stop()) ?? 0
    const isFine: boolean = end.status === 'fulfilled' && end.value.problems.length === 0
    if (key !== undefined && isFine && end.status === 'fulfilled' && end.value.isReusable)
      this.idle.push({ key, hosts })
    else await hosts[Symbol.asyncDispose]()
    return { end, slowest }
  }

  /** An idle cluster of another topology makes room for a new one. */
  private async take<Hosts extends Shell>(topology: Topology<Hosts>): Promise<Hosts & AsyncDisposable> {
    const at: number = this.idle.findLastIndex(({ key }) => key === topology.key)
    const [taken] = this.idle.splice(Math.max(at, 0), 1)
    if (at >= 0) return taken?.hosts as Hosts & AsyncDisposable
    await taken?.hosts[Symbol.asyncDispose]()
    return this.starts.run(() => topology.start())
  }
}
