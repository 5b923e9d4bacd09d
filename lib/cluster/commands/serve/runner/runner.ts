import type { Call } from '@lvs/checks/runtime'
import { fix } from '@lvs/host/findings'
import { failure, type Probes, realProbes, Semaphore } from '@lvs/host/probes'
import { matchWithin } from '@lvs/host/requests'
import type { Signal } from '@lvs/plugin'
import {
  AbortableSignal,
  graceMs,
  loadCall,
  type Result,
  readLostTime,
  reportBug,
  reportOverload,
  reportUnfinished,
  runCall,
  starvedMs,
  watchLostTime,
} from '@lvs/plugin/runner'
import { codeOf } from '@lvs/plugin/text'
import type { CheckLoaders } from '#agent/run-check.ts'
import { unknownCheck } from '#load/options/command.ts'
import { CommandLineCache } from '../command-line-cache.ts'
import type { Log } from '../log.ts'
import { type CheckRequest, withVariables } from './check-request.ts'
import { SshConnections } from './ssh-connections.ts'
import { StallDetector } from './stall-detector.ts'
import { makeMainThreadFunctions } from './thread.ts'
import { type StartThread, ThreadPool, ThreadTimeoutError, threadMegabytes } from './threads.ts'
import { cacheFiles } from './unchanged-files.ts'

interface Limits {
  readonly checks: number
  readonly threads: number
}

/** The maximum time for which a regular expression may block the main thread, and so all other checks. */
const matchMs = 10
/** On a busy machine, a thread needs seconds to start. */
const threadStartMs = 30_000
/**
 * The share of its timeout for which a check waits for a thread.
 * With less time left, it would time out and its thread would be terminated.
 * The next check in the queue would then lose its time to the start of a new thread, and so on.
 */
const shareForThread = 2 / 3

/**
 * Runs the checks that `lvs-checks serve` receives. Light ones, which mostly wait for the network, share the main thread and
 * the slots of `turns`. Each other one gets a thread.
 */
export class Runner {
  readonly turns: Semaphore
  readonly threads: ThreadPool
  readonly connections: SshConnections
  /**
   * The number of checks that have ended; of those, the ones that waited too long in the queue, and the ones whose thread
   * was terminated.
   */
  readonly counts = { done: 0, crowdedOut: 0, broken: 0 }
  readonly #registry: CheckLoaders
  readonly #log: Log
  readonly #calls = new CommandLineCache<Call>()
  readonly #stalls = new StallDetector()
  readonly #probes = cacheFiles({ ...realProbes, match: (...asked) => this.#match(...asked) })

  constructor(registry: CheckLoaders, limits: Limits, startThread: StartThread, log: Log) {
    this.#registry = registry
    this.#log = log
    this.turns = new Semaphore(limits.checks)
    this.connections = new SshConnections(log)
    this.threads = new ThreadPool(limits.threads, startThread, makeMainThreadFunctions(this.connections))
  }

  get names(): string[] {
    return Object.keys(this.#registry)
  }

  /** Returns what the executable would print. Never throws. */
  async run(request: CheckRequest): Promise<Result> {
    const key = `${request.name}\0${request.words.join('\0')}`
    const call = this.#calls.get(key) ?? (await this.#read(request, key))
    const result = 'exitCode' in call ? call : await this.#runFairly(call, request)
    this.counts.done++
    return result
  }

  /** Parses a request into a call, which it caches, or returns the result that refuses it. */
  async #read({ name, words, variables }: CheckRequest, key: string): Promise<Call | Result> {
    const load = Object.hasOwn(this.#registry, name) ? this.#registry[name] : undefined
    if (load === undefined) return unknownCheck(name, this.names)
    const call = await loadCall(await load(), words, withVariables(this.#probes, variables))
    // A file of --extra-opts may change at any time.
    return 'check' in call && call.values['extra-opts'].length === 0 ? this.#calls.keep(key, call) : call
  }

  /**
   * Runs a check, and repeats it once if it has failed while this process stalled.
   * The check may have blamed the service for the lost time.
   */
  async #runFairly(call: Call, request: CheckRequest): Promise<Result> {
    const [result, hasStalled] = await this.#stalls.watch(() => this.#runInTurn(call, request))
    if (result.exitCode === 0 || request.signal.aborted || !hasStalled) return result
    this.#log.seldom('this process has stood still for seconds: checks that failed meanwhile run again')
    return this.#runInTurn(call, request)
  }

  /**
   * Waits for a free slot of its semaphore, then runs the check, which gives the slot back. An urgent check goes first.
   * The time in the queue counts for -t, unless it is shorter than `graceMs` (half a second).
   * If the check runs out of time because of that, the service is not to blame: the result is UNKNOWN.
   * Lost time is time in which this thread wanted to run, but could not. From `starvedMs` on, the host counts as overloaded.
   */
  async #runInTurn(call: Call, request: CheckRequest): Promise<Result> {
    const isLight = call.mode.isLight?.(call.values) === true
    const turns = isLight ? this.turns : this.threads.turns
    const option = isLight ? '--max-checks' : '--max-threads'
    const ms = call.values.timeout * 1000
    const start = (signal: Signal, left: number) =>
      isLight ? this.#runHere(call, request, signal) : this.#runInThread(call, request, signal, left)
    if (turns.take()) return start(request.signal, ms)

    const began = performance.now()
    const stopWatching: () => void = watchLostTime()
    const lostBefore: number = readLostTime()
    const hasTurn = await turns.wait(isLight ? ms : ms * shareForThread, call.mode.isUrgent?.(call.values))
    const isStarved: boolean = readLostTime() - lostBefore >= starvedMs
    stopWatching()
    const waited = performance.now() - began
    if (hasTurn && waited < graceMs) return start(request.signal, ms)
    if (hasTurn) {
      const left = Math.max(0, Math.round(ms - waited))
      const shortened = AbortableSignal.within(left, request.signal)
      const result = await start(shortened, left)
      // The queue is only to blame if the shortened time has ended the check, and not the caller with its own signal.
      if (!shortened.aborted || request.signal.aborted) return result
    }
    this.counts.crowdedOut++
    const end: string = hasTurn ? `did not finish within ${call.values.timeout} s` : 'did not start'
    const reason = `${end}: it waited ${(waited / 1000).toFixed(1)} s for other checks`
    // A higher limit would only add to the load.
    if (isStarved) return reportOverload(call, reason)
    this.#log.seldom(`checks wait too long for their turn: raise ${option}, which is ${turns.most}`)
    return reportUnfinished(call, reason, [fix(`Raise ${option} of lvs-checks serve on this host`)])
  }

  async #runHere(call: Call, { variables }: CheckRequest, signal: Signal): Promise<Result> {
    const result = await runCall(call, signal, {
      probes: withVariables(this.#probes, variables),
      colour: false,
    })
    this.turns.giveBack()
    return result
  }

  /**
   * Runs a check in a thread. It should end by itself after `ms`; shortly after that, its thread is terminated.
   * A timeout or a lack of memory makes the result UNKNOWN. Any other error is reported as a bug.
   */
  async #runInThread(
    call: Call,
    { name, words, variables }: CheckRequest,
    signal: Signal,
    ms: number,
  ): Promise<Result> {
    const stopWatching: () => void = watchLostTime()
    const lostBefore: number = readLostTime()
    try {
      return await this.threads.use(ms + 3 * graceMs, thread =>
        thread.call('check', signal, name, words, variables),
      )
    } catch (error) {
      const reason = explainEnd(error, call)
      this.counts.broken++
      this.#log.event(`${name} ${reason ?? `has crashed (${error})`}: its thread was ended`)
      if (reason === undefined) return reportBug(call.check, error)
      return (readLostTime() - lostBefore < starvedMs ? reportUnfinished : reportOverload)(call, reason)
    } finally {
      stopWatching()
    }
  }

  /** Matches a pattern in the main thread, where most need microseconds. A slow one starts again in a worker thread. */
  async #match(pattern: RegExp, text: string, ms: number): ReturnType<Probes['match']> {
    const quick = matchWithin(pattern, text, matchMs)
    if (quick.ok || quick.kind !== 'timeout' || ms <= matchMs) return quick
    if (!(await this.threads.turns.wait(ms)))
      return failure('timeout', 'the pattern is slow, and all threads were busy')
    const signal = new AbortableSignal()
    return this.threads
      .use(threadStartMs + ms, thread => thread.call('match', signal, pattern, text, ms))
      .catch(error => {
        this.#log.seldom(`the thread of a slow pattern has failed: ${error}`)
        return failure('timeout', 'the pattern is slow, and its thread has failed')
      })
  }
}

function explainEnd(error: unknown, { values }: Call): string | undefined {
  if (error instanceof ThreadTimeoutError) return `did not finish within ${values.timeout} s`
  return codeOf(error) === 'ERR_WORKER_OUT_OF_MEMORY'
    ? `needed more than ${threadMegabytes} MB of memory`
    : undefined
}
