import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { renderLine } from '../../core/render.ts'
import { exitCodes } from '../../core/state.ts'
import {
  formatAnswer,
  type Job,
  type JobResult,
  messageEnd,
  parseJob,
} from '../../parsers/monitoring/nagios-job.ts'
import { patienceMs } from '../front.ts'
import type { Journal } from './journal.ts'

/** Runs a job. Never throws. */
export type RunJob = (job: Job, signal: AbortSignal) => Promise<JobResult>

/** Nagios sends its jobs in bursts. After so long without one, the next is unlikely to cross our goodbye. */
const quietMs = 50
/** Nagios itself reads messages of at most 1 MB. */
const longestMessage = 16_000_000

const interrupted: JobResult = {
  waitStatus: exitCodes.UNKNOWN << 8,
  stdout: renderLine('LVS', 'UNKNOWN', 'lvs-checks serve was stopped before this check finished'),
}

/**
 * One connection to Nagios, which has registered a worker. Each job gets exactly one answer: Nagios would forget a service for
 * eleven minutes if its job had none (docs/adr/0015-one-process-for-all-checks.md).
 */
export class Link {
  readonly #closed: Promise<void>
  readonly #socket: Socket
  readonly #journal: Journal
  readonly #runJob: RunJob
  /** For each job that runs: answers it, and ends it. */
  readonly #running = new Set<(result: JobResult) => void>()
  #rest = ''
  #answers = { ids: [] as number[], text: '' }
  #lastJob = 0

  constructor(socket: Socket, journal: Journal, runJob: RunJob) {
    this.#socket = socket
    this.#journal = journal
    this.#runJob = runJob
    this.#closed = new Promise<void>(resolve => socket.once('close', resolve)).then(() => this.#interrupt())
    socket.on('error', () => undefined).setEncoding('utf8')
    socket.on('data', (text: string) => this.#receive(text)).resume()
    for (const job of [...journal.open.values()].map(parseJob)) if (job !== undefined) this.#start(job)
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed
  }

  /** Closes the connection as soon as no job runs. If that moment does not come, the last jobs are UNKNOWN. */
  async leave(): Promise<void> {
    const end = performance.now() + patienceMs
    const isQuiet = () => this.#journal.open.size === 0 && performance.now() - this.#lastJob > quietMs
    do {
      await sleep(10)
      // Jobs that have come meanwhile are read after the timers.
      await new Promise(setImmediate)
    } while (this.isOpen && !isQuiet() && performance.now() < end)
    this.#interrupt()
    this.#send()
    this.#socket.end()
    await Promise.race([this.#closed, sleep(1_000)])
    this.#socket.destroy()
  }

  #receive(text: string): void {
    const messages = (this.#rest + text).split(messageEnd)
    this.#rest = messages.pop() ?? ''
    if (this.#rest.length > longestMessage) this.#socket.destroy()
    const jobs: Job[] = []
    for (const message of messages) {
      const job = parseJob(message)
      if (job === undefined) continue
      // A process that crashed has read these jobs, but not noted them.
      for (let id = Math.max(this.#journal.nextId, job.id - 10_000); id < job.id; id++)
        this.#answer({ id, type: job.type }, interrupted, Date.now())
      this.#journal.add(job.id, message)
      jobs.push(job)
    }
    this.#journal.save()
    this.#lastJob = performance.now()
    for (const job of jobs) this.#start(job)
  }

  #start(job: Job): void {
    const began = Date.now()
    const controller = new AbortController()
    const finish = (result: JobResult) => {
      if (!this.#running.delete(abandon)) return
      clearTimeout(timer)
      this.#answer(job, result, began)
    }
    const abandon = (result: JobResult) => {
      finish(result)
      controller.abort()
    }
    const timer = setTimeout(abandon, job.seconds * 1000, { waitStatus: undefined, stdout: '' })
    this.#running.add(abandon)
    void this.#runJob(job, controller.signal).then(finish)
  }

  #interrupt(): void {
    for (const abandon of this.#running) abandon(interrupted)
  }

  /** Answers that are ready at the same time share one write. */
  #answer(job: Pick<Job, 'id' | 'type'>, result: JobResult, began: number): void {
    if (this.#answers.ids.push(job.id) === 1) setImmediate(() => this.#send())
    this.#answers.text += formatAnswer(job, result, began, Math.max(began, Date.now()))
  }

  #send(): void {
    const { ids, text } = this.#answers
    this.#answers = { ids: [], text: '' }
    if (ids.length === 0 || !this.#socket.writable) return
    this.#socket.write(text, () => {
      if (this.#socket.destroyed) return
      this.#journal.remove(ids)
      this.#journal.save()
    })
  }
}
