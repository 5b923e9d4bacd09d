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
import type { Log } from '../log.ts'
import type { Journal } from './journal.ts'

/** Runs a job. Never throws. */
export type RunJob = (job: Job, signal: AbortSignal) => Promise<JobResult>

/** After so long without a job or an answer, Nagios has nothing more to send. */
const quietMs = 150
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
  readonly #log: Log
  /** For each job that runs: answers it, and ends it. */
  readonly #running = new Set<(result: JobResult) => void>()
  #rest = ''
  #answers = { ids: [] as number[], text: '' }
  #lastMessage = 0

  constructor(socket: Socket, journal: Journal, runJob: RunJob, log: Log) {
    this.#socket = socket
    this.#journal = journal
    this.#runJob = runJob
    this.#log = log
    this.#closed = new Promise<void>(resolve => socket.once('close', resolve)).then(() => this.#interrupt())
    socket.on('error', () => undefined).setEncoding('utf8')
    socket.on('data', (text: string) => this.#receive(text)).resume()
    for (const job of [...journal.open.values()].map(parseJob)) if (job !== undefined) this.#start(job)
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed
  }

  /** Closes the connection in a moment without jobs. If it does not come, the jobs that prevent it are UNKNOWN. */
  async leave(): Promise<void> {
    for (const ms of [patienceMs, 1_000]) {
      if (await this.#waitForQuiet(ms)) break
      this.#interrupt()
    }
    this.#send()
    this.#socket.end()
    await Promise.race([this.#closed, sleep(1_000)])
    this.#socket.destroy()
  }

  /** A job that crosses our goodbye is lost. Nagios starts jobs at the beginning of each second, and at once after a late result. */
  async #waitForQuiet(ms: number): Promise<boolean> {
    const end = performance.now() + ms
    while (this.isOpen && performance.now() < end) {
      await sleep(10)
      // Jobs that have come meanwhile are read after the timers.
      await new Promise(setImmediate)
      const isMidSecond = Math.abs((Date.now() % 1000) - 650) < 250
      const isIdle = this.#journal.open.size === 0 && performance.now() - this.#lastMessage > quietMs
      if (isMidSecond && isIdle) return true
    }
    return !this.isOpen
  }

  #receive(text: string): void {
    const messages = (this.#rest + text).split(messageEnd)
    this.#rest = messages.pop() ?? ''
    if (this.#rest.length > longestMessage) this.#socket.destroy()
    const jobs: Job[] = []
    for (const message of messages) {
      const job = parseJob(message)
      if (job === undefined) continue
      if (this.#socket.writableEnded) {
        this.#log.event(
          'Nagios has sent a check just as we left: it may repeat that check only after eleven minutes',
        )
        continue
      }
      // A process that crashed has read these jobs, but not noted them.
      for (let id = Math.max(this.#journal.nextId, job.id - 10_000); id < job.id; id++)
        this.#answer({ id, type: job.type }, interrupted, Date.now())
      this.#journal.add(job.id, message)
      jobs.push(job)
    }
    this.#journal.save()
    this.#lastMessage = performance.now()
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
    this.#lastMessage = performance.now()
    this.#socket.write(text, () => {
      if (this.#socket.destroyed) return
      this.#journal.remove(ids)
      this.#journal.save()
    })
  }
}
