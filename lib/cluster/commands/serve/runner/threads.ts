import type { Worker, WorkerOptions } from 'node:worker_threads'
import { Semaphore } from '@lvs/host/probes'
import { type Channel, openChannel } from './channel.ts'
import type { MainThreadFunctions, WorkerThreadFunctions } from './thread.ts'

/** Starts a thread that calls serveThread(). */
export type StartThread = (options: WorkerOptions) => Worker

interface Thread {
  readonly worker: Worker
  readonly channel: Channel<WorkerThreadFunctions>
  idleTimer?: NodeJS.Timeout
}

/** Enough for the largest keepalived.conf that the checks accept. */
export const threadMegabytes = 640
/**
 * How long the last idle thread stays.
 * It is longer than the usual check interval, because a thread caches the files that it has read.
 */
const idleMs = 360_000
/**
 * How long the other idle threads stay.
 * If they stayed longer, each rare burst of checks would add to the memory permanently.
 * But two checks often overlap in each minute, and the start of a thread costs more than both.
 */
const spareMs = 75_000

export class ThreadTimeoutError extends Error {}

/** A pool of worker threads, which start on demand. Each does one job at a time, so that terminating it affects nothing else. */
export class ThreadPool {
  /** One slot for each thread that may work at a time. */
  readonly turns: Semaphore
  readonly #start: StartThread
  /** The functions that a thread may call on the main thread. */
  readonly #offer: MainThreadFunctions
  readonly #idle = new Set<Thread>()

  constructor(max: number, start: StartThread, offer: MainThreadFunctions) {
    this.turns = new Semaphore(max)
    this.#start = start
    this.#offer = offer
  }

  get started(): number {
    return this.turns.running + this.#idle.size
  }

  /**
   * Runs work in a thread. The caller must first take a slot of `turns`, which this method releases.
   * Throws `ThreadTimeoutError` if the work takes longer than `ms`, or the error with which the thread has died.
   */
  async use<T>(ms: number, work: (channel: Channel<WorkerThreadFunctions>) => Promise<T>): Promise<T> {
    let thread: Thread | undefined
    const timer = setTimeout(() => thread?.channel.close(new ThreadTimeoutError()), ms)
    try {
      // Take the thread that has worked last, so that the others can expire.
      thread = [...this.#idle].at(-1) ?? this.#add()
      this.#idle.delete(thread)
      clearTimeout(thread.idleTimer)
      const result = await work(thread.channel)
      this.#rest(thread)
      this.turns.giveBack()
      return result
    } catch (error) {
      // A hanging file system can block a thread for ever. The thread keeps its slot then, so such threads do not pile up.
      void Promise.resolve(thread?.worker.terminate()).finally(() => this.turns.giveBack())
      throw error
    } finally {
      clearTimeout(timer)
    }
  }

  #add(): Thread {
    const worker = this.#start({
      resourceLimits: { maxOldGenerationSizeMb: threadMegabytes, maxYoungGenerationSizeMb: 6 },
    })
    const thread: Thread = { worker, channel: openChannel(worker, this.#offer) }
    const end = (error: unknown) => {
      this.#idle.delete(thread)
      thread.channel.close(error)
    }
    worker.on('error', end).once('exit', () => end(new Error('its thread has ended')))
    worker.unref()
    return thread
  }

  /** Makes a thread idle, and terminates it after `ms`. The last thread stays for `idleMs` more. */
  #rest(thread: Thread, ms = spareMs): void {
    this.#idle.add(thread)
    thread.idleTimer = setTimeout(() => {
      if (ms === spareMs && this.started === 1) return this.#rest(thread, idleMs)
      this.#idle.delete(thread)
      void thread.worker.terminate()
    }, ms).unref()
  }
}
