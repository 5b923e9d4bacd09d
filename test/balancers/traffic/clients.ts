/** Random clients of one pool with two servers, under a fake clock. A look reads them as counters or as a log. */

import { vi } from 'vitest'
import type { Pool } from '../../../lib/balancers/pools/tree.ts'
import {
  type CounterReading,
  followCounters,
  type RequestCounts,
} from '../../../lib/balancers/traffic/counters.ts'
import { defaultLimits, judgePool } from '../../../lib/balancers/traffic/judge.ts'
import { keyOfServer } from '../../../lib/balancers/traffic/keys.ts'
import type { LoggedRequest } from '../../../lib/balancers/traffic/logged-request.ts'
import { followRequests } from '../../../lib/balancers/traffic/requests.ts'
import type { Traffic } from '../../../lib/balancers/traffic/traffic.ts'
import type { TrafficVerdict } from '../../../lib/balancers/traffic/verdict.ts'
import { loadVisits } from '../../../lib/balancers/traffic/visitors/visits.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { AbortableSignal } from '../../../lib/plugin/run/signal.ts'
import { makeRandom } from '../../oracle/predictions/random.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { makePool } from '../trees.ts'

export type Source = 'counters' | 'log' | 'logs of real servers'

/** What differs from a quick page. */
export type Behaviour = (request: {
  readonly server: string
  readonly second: number
  readonly chance: (share: number) => boolean
}) => Partial<LoggedRequest> | false

export const error = { status: 500, failure: { kind: 'status', code: 500 } } as const
const servers = ['app1', 'app2']
const keys = ['app', ...servers.map(each => keyOfServer('app', each))]

export function judgeBoth(pool: Pool, limits = defaultLimits): TrafficVerdict | undefined {
  return judgePool(pool, { kind: 'failed', limits }) ?? judgePool(pool, { kind: 'slow', limits })
}

export class Clients {
  /** Requests a second. */
  rate: number
  behave: Behaviour = () => false
  readonly files = new Map<string, string>()
  readonly #source: Source
  readonly #random: ReturnType<typeof makeRandom>
  readonly #began = Date.now()
  #loaded = Date.now()
  #next = Date.now()
  #log: LoggedRequest[] = []
  #counts = new Map<string, RequestCounts>()

  constructor(source: Source, rate: number, seed = 1) {
    this.#source = source
    this.rate = rate
    this.#random = makeRandom(seed)
  }

  wait(seconds: number): void {
    vi.setSystemTime(Date.now() + seconds * 1000)
    this.#catchUp()
  }

  /** The counters begin again, and so does the log. */
  reload(): void {
    this.#loaded = Date.now()
    this.#log = []
    this.#counts = new Map()
  }

  async look(): Promise<TrafficVerdict | undefined> {
    const reading = this.#read()
    await vi.runAllTimersAsync()
    const traffic = await reading
    const of = (key: string) => ({ traffic: [traffic.get(key) ?? []].flat() })
    const own = servers.map(each => of(keyOfServer('app', each)))
    return judgeBoth(makePool('app', [], own, traffic.has('app') ? of('app') : {}))
  }

  /** One after each pause. */
  async looks(count: number, seconds: number): Promise<(TrafficVerdict | undefined)[]> {
    const all = []
    for (let number = 0; number < count; number++) {
      this.wait(seconds)
      all.push(await this.look())
    }
    return all
  }

  async #read(): Promise<Map<string, Traffic>> {
    const describeFile = async () => success({ inode: 1 }) as never
    const probes = { ...deafProbes, store: makeStateDirectory(this.files), describeFile }
    const deadline = {
      signal: new AbortableSignal(),
      seconds: 30,
      elapsed: () => 0,
      today: () => Date.now(),
    } as never
    if (this.#source === 'counters') {
      const readAgain = async () => this.#count()
      return followCounters(
        { name: 'app', source: 'counters', first: this.#count(), readAgain },
        probes,
        deadline,
      )
    }
    const since = this.#log.length < 2_000 ? this.#loaded : (this.#log[0]?.time ?? 0)
    if (this.#source !== 'log') {
      const logs = keys.slice(1).map(async key => {
        const earlier = await loadVisits({ name: key }, probes, deadline)
        const requests = this.#log.filter(each => each.keys.includes(key))
        return followRequests(
          { name: key, earlier, requests, since: new Map([[key, since]]), isOfRealServer: true },
          probes,
          deadline,
        )
      })
      return new Map((await Promise.all(logs)).flatMap(each => [...each]))
    }
    const log = { name: 'app', requests: this.#log, since: new Map(keys.map(key => [key, since])) }
    return followRequests({ ...log, earlier: await loadVisits(log, probes, deadline) }, probes, deadline)
  }

  #count(): CounterReading {
    this.#catchUp()
    const counts = new Map(keys.map(key => [key, this.#counts.get(key) ?? { requests: 0, failures: {} }]))
    return { run: `${this.#loaded}`, seconds: (Date.now() - this.#loaded) / 1000, counts }
  }

  #catchUp(): void {
    const draw = () => (1 + this.#random.below(1_000_000)) / 1_000_001
    for (; this.#next < Date.now(); this.#next -= (1000 * Math.log(draw())) / this.rate) {
      const server = servers[Number(draw() < 0.5)] ?? ''
      const request: LoggedRequest = {
        time: this.#next,
        keys: ['app', keyOfServer('app', server)],
        status: 200,
        ms: 4,
        client: `client${Math.floor(draw() * 20)}`,
        path: `/page${Math.floor(draw() * 10)}`,
        ...this.behave({
          server,
          second: (this.#next - this.#began) / 1000,
          chance: share => draw() < share,
        }),
      }
      this.#log.push(request)
      for (const key of request.keys) {
        const { requests = 0, failures = {} } = this.#counts.get(key) ?? {}
        const status =
          ((failures as RequestCounts['failures']).status ?? 0) + Number(request.failure !== undefined)
        this.#counts.set(key, { requests: requests + 1, failures: { status } })
      }
    }
    this.#log = this.#log.slice(-2_000)
  }
}
