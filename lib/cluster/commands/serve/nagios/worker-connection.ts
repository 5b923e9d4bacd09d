import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { exitCodes, type Signal } from '@lvs/plugin'
import { AbortableSignal, renderLine } from '@lvs/plugin/runner'
import { formatAnswer, type Job, type JobResult, messageEnd, parseJob } from './job.ts'
import type { OpenJobs } from './open-jobs.ts'

/** Runs a job. Never throws. */
export type RunJob = (job: Job, signal: Signal) => Promise<JobResult>

/** The connection is dropped if an unfinished message is longer. Nagios itself reads messages of at most 1 MB. */
const maxMessageLength = 16_000_000

const interrupted: JobResult = {
  waitStatus: exitCodes.UNKNOWN << 8,
  stdout: renderLine('LVS', 'UNKNOWN', 'lvs-checks serve was stopped before this check finished'),
}

/**
 * One connection on which this process is registered as a worker of Nagios. Each job gets exactly one response:
 * Nagios would not check a service for eleven minutes if its job had none (docs/dev/adr/0015-one-process-for-all-checks.md).
 * A job goes into the journal before it starts, and leaves it after its response is written. After a crash, another process
 * builds a connection from the same socket and journal, and starts the open jobs again.
 */
export class WorkerConnection {
  /** The number of jobs that arrived after `close`. */
  crossed = 0
  readonly closed: Promise<void>
  readonly #socket: Socket
  readonly #journal: OpenJobs
  readonly #runJob: RunJob
  readonly #starts = new StartQueue()
  /**
   * The running jobs by id.
   * It is not a Map, whose old tables would keep finished jobs in memory until a full garbage collection.
   */
  readonly #running: Record<number, { readonly began: number; abandon(result: JobResult): void }> = {}
  /** The start of a message whose end has not arrived yet. */
  #rest = ''
  #answers = { ids: [] as number[], text: '' }

  constructor(socket: Socket, journal: OpenJobs, runJob: RunJob) {
    this.#socket = socket
    this.#journal = journal
    this.#runJob = runJob
    this.closed = new Promise<void>(resolve => socket.once('close', resolve)).then(() => this.interrupt())
    socket.on('error', () => undefined).setEncoding('utf8')
    socket.on('data', (text: string) => this.#receive(text)).resume()
    for (const job of [...journal.open.values()].map(parseJob)) if (job !== undefined) this.#start(job)
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed
  }

  /** How long the oldest job has been waiting for its result; 0 without jobs. */
  get waitingMs(): number {
    // An object lists numeric keys in ascending order, and Nagios numbers its jobs.
    const [oldest] = Object.values(this.#running)
    return oldest === undefined ? 0 : Math.max(1, performance.now() - oldest.began)
  }

  /** True if some job has been running for less than this time. */
  hasJobWithin(ms: number): boolean {
    return Object.values(this.#running).some(({ began }) => performance.now() - began < ms)
  }

  /** Ends all running jobs with UNKNOWN. */
  interrupt(): void {
    for (const { abandon } of Object.values(this.#running)) abandon(interrupted)
  }

  /**
   * Sends the pending responses and closes the connection.
   * Nagios loses the jobs that it sends in this instant: see `disconnectFromNagios`.
   */
  async close(): Promise<void> {
    this.#send()
    this.#socket.end()
    await Promise.race([this.closed, sleep(1_000)])
    this.#socket.destroy()
  }

  #receive(text: string): void {
    const messages = (this.#rest + text).split(messageEnd)
    this.#rest = messages.pop() ?? ''
    if (this.#rest.length > maxMessageLength) this.#socket.destroy()
    const jobs: Job[] = []
    for (const message of messages) {
      const job = parseJob(message)
      if (job === undefined) continue
      if (this.#socket.writableEnded) {
        this.crossed++
        continue
      }
      // The ids are consecutive. A gap means jobs that a crashed process has read, but not written to the journal.
      // They get UNKNOWN, at most 10,000 of them.
      for (let id = Math.max(this.#journal.nextId, job.id - 10_000); id < job.id; id++)
        this.#answer({ id, type: job.type }, interrupted, performance.now())
      this.#journal.add(job.id, message)
      jobs.push(job)
    }
    this.#journal.save()
    for (const job of jobs) this.#start(job)
  }

  /**
   * Queues a job. Its result, its timeout or an interruption answers it, whichever comes first. No `waitStatus` means a timeout.
   */
  #start(job: Job): void {
    const { id } = job
    let began = performance.now()
    const signal = new AbortableSignal()
    const finish = (result: JobResult) => {
      if (this.#running[id] === undefined) return
      delete this.#running[id]
      clearTimeout(timer)
      this.#answer(job, result, began)
    }
    const abandon = (result: JobResult) => {
      finish(result)
      signal.abort()
    }
    const timer = setTimeout(abandon, job.seconds * 1000, { waitStatus: undefined, stdout: '' })
    this.#running[id] = { began, abandon }
    this.#starts.add(() => {
      began = performance.now()
      if (!signal.aborted) void this.#runJob(job, signal).then(finish)
    })
  }

  /**
   * Queues the response to a job. `began` is on the clock of `performance.now()`.
   * Nagios plans the next check from the reported start, so that start must follow a wall clock that was set back meanwhile.
   */
  #answer(job: Pick<Job, 'id' | 'type'>, result: JobResult, began: number): void {
    if (this.#answers.ids.push(job.id) === 1) setTimeout(() => this.#send(), gatherMs)
    const stop: number = Date.now()
    this.#answers.text += formatAnswer(job, result, stop - Math.round(performance.now() - began), stop)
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

/** Jobs that arrive within this time start together, and responses are sent together. That saves wake-ups and writes. */
const gatherMs = 5
/**
 * The number of jobs that start before the running checks can read from their sockets again.
 * Without this limit, a server would seem slow.
 */
const maxStartsPerTick = 16

/** Starts jobs in small groups. */
class StartQueue {
  readonly #waiting: (() => void)[] = []

  add(start: () => void): void {
    if (this.#waiting.push(start) === 1) setTimeout(this.#startSome, gatherMs)
  }

  readonly #startSome = (): void => {
    const some = this.#waiting.splice(0, maxStartsPerTick)
    if (this.#waiting.length > 0) setImmediate(this.#startSome)
    for (const start of some) start()
  }
}
