/** Plays requests under a simulated clock: from the lines of a log, through agent, model and pager, to the mails of Clients. */
import { readFileSync } from 'node:fs'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { type Served, trafficSchema } from '../../../lib/cluster/wire/traffic.ts'
import { playRun } from '../../cluster/next-run.ts'
import { Monitor } from '../../cluster/pager/monitor.ts'
import { healthy } from '../../cluster/support.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { minute, type Request } from './generate.ts'
import { Director, type ProxyOptions } from './proxy.ts'

export interface Mail {
  /** Milliseconds since the replay began. */
  readonly time: number
  readonly state: 'OK' | 'WARNING' | 'CRITICAL' | 'UNKNOWN'
  readonly text: string
}

const pair: Snapshot = openSnapshot(
  readFileSync(`${import.meta.dirname}/../../fixtures/proxy/look-both-up.json`, 'utf8'),
)

/** As in the generated objects. */
const schedule = { interval: minute, retry: 20_000, attempts: 3 }

export interface ReplayOptions extends ProxyOptions {
  /** The directors have IPVS, and each of four real servers has a log of its own. */
  readonly isBehindIpvs?: boolean
  /** The traffic passes the schema of an agent's answer. That costs time. */
  readonly isValidated?: boolean
}

export class Replay {
  /** Changes each snapshot, for example to add a downtime. */
  edit = (snapshot: Snapshot): Snapshot => snapshot
  readonly mails: Mail[] = []
  /** The active one. */
  director: Director
  readonly #options: ReplayOptions
  readonly #realServers: readonly Director[]
  readonly #requests: readonly Request[]
  readonly #monitor = new Monitor('clients', schedule.attempts)
  readonly #probes = { ...deafProbes, store: makeStateDirectory() }

  /** @param begin the time of the first run. The log already has the earlier requests. */
  constructor(requests: readonly Request[], options: ReplayOptions, begin: number = 30_300) {
    this.#requests = requests
    this.#options = options
    this.director = new Director(requests, options, pair.ended)
    this.director.advance(begin)
    const length: number = options.isBehindIpvs ? 4 : 0
    // The last one gets all requests for server 1.
    const findServer = ({ server, time }: Request): number =>
      server === 1 ? length - 1 : time % (length - 1)
    this.#realServers = Array.from({ length }, (_, at) => {
      const own: Request[] = requests.filter(each => findServer(each) === at)
      return new Director(own, options, pair.ended)
    })
  }

  /** Returns all mails so far. */
  async playUntil(end: number): Promise<Mail[]> {
    while (this.director.now < end) {
      const began: number = this.director.now
      const [main] = this.#monitor.services
      const isCalm: boolean = this.#monitor.services.every(({ state }) => state === 'OK')
      const snapshot: Snapshot = await this.takeSnapshot({ shared: { seconds: 70, isNew: true } })
      this.#monitor.run(snapshot, isCalm ? [2, 3] : [])
      for (const text of this.#monitor.mails.splice(0)) {
        const state = (/^PROBLEM \d (\w+)/.exec(text)?.[1] ?? 'OK') as Mail['state']
        this.mails.push({ time: this.director.now, state, text })
      }
      this.director.advance(began + (main?.isHard ? schedule.interval : schedule.retry))
    }
    return this.mails
  }

  /** The next director has no past, and only logs the requests from now on. */
  failOver(): void {
    const { now } = this.director
    const later: Request[] = this.#requests.filter(({ time }) => time > now)
    this.director = new Director(later, this.#options, pair.ended)
    this.director.advance(now)
  }

  async takeSnapshot(options?: Parameters<typeof playRun>[2]): Promise<Snapshot> {
    const taken: Snapshot = await (this.#options.isBehindIpvs ? this.#askRealServers() : this.#askDirector())
    const time: number = pair.ended + this.director.now
    const views = taken.views.map(view => ({ ...view, time }))
    // A recorded certificate would expire during a long replay.
    const reports = taken.reports.map(({ certificateEnd: _, ...report }) => ({ ...report, time }))
    return playRun(
      this.edit({ ...taken, views, reports, began: time - 500, ended: time }),
      this.#probes,
      options,
    )
  }

  async #askDirector(): Promise<Snapshot> {
    const program = await this.director.observe()
    const traffic = program.pools[0]?.traffic
    if (this.#options.isValidated && traffic && !trafficSchema.parse(JSON.parse(JSON.stringify(traffic))))
      throw new Error(`the schema refuses ${JSON.stringify(traffic)}`)
    return {
      ...pair,
      views: pair.views.map((view, at) => ({ ...view, programs: at === 0 ? [program] : [] })),
    }
  }

  async #askRealServers(): Promise<Snapshot> {
    const served = new Map<string, Served[] | undefined>()
    for (const [at, server] of this.#realServers.entries()) {
      server.advance(this.director.now)
      const { traffic } = await server.observe()
      served.set(`r${at + 1}`, traffic && [{ keys: ['192.0.2.10:80'], traffic }])
    }
    return { ...healthy, views: healthy.views.map(view => ({ ...view, served: served.get(view.host) })) }
  }
}
