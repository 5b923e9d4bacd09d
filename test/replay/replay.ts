/** Plays requests under a simulated clock: from the lines of a log, through agent, model and pager, to the mails of Clients. */
import { readFileSync } from 'node:fs'
import type { Snapshot } from '../../lib/cluster/wire/look.ts'
import { playRun } from '../cluster/next-run.ts'
import { Monitor } from '../cluster/pager/monitor.ts'
import { openLook } from '../lab/status/look-files.ts'
import { deafProbes, makeStore } from '../support/probes.ts'
import { minute, type Request } from './generate.ts'
import { Director, type ProxyOptions } from './proxy.ts'

export interface Mail {
  /** Milliseconds since the replay began. */
  readonly time: number
  readonly state: 'OK' | 'WARNING' | 'CRITICAL' | 'UNKNOWN'
  readonly text: string
}

const recorded: Snapshot = openLook(
  readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'),
)

/** The certificate of the recording must not expire during a replay. */
const pair: Snapshot = {
  ...recorded,
  reports: recorded.reports.map(({ certificateEnd: _, ...report }) => report),
}

/** As in the generated objects. */
const schedule = { interval: minute, retry: 20_000, attempts: 3 }

export class Replay {
  readonly mails: Mail[] = []
  /** The active one. */
  director: Director
  readonly #options: ProxyOptions
  readonly #requests: readonly Request[]
  readonly #monitor = new Monitor('clients', schedule.attempts)
  readonly #probes = { ...deafProbes, store: makeStore() }

  /** @param begin the time of the first run. The log already has the earlier requests. */
  constructor(requests: readonly Request[], options: ProxyOptions, begin: number = 30_300) {
    this.#requests = requests
    this.#options = options
    this.director = new Director(requests, options, pair.ended)
    this.director.advance(begin)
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
    const program = await this.director.observe()
    const time: number = pair.ended + this.director.now
    const views = pair.views.map((view, at) => ({ ...view, time, programs: at === 0 ? [program] : [] }))
    const reports = pair.reports.map(report => ({ ...report, time }))
    return playRun({ ...pair, views, reports, began: time - 500, ended: time }, this.#probes, options)
  }
}
