import { closeSync, openSync, readFileSync } from 'node:fs'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { graceMs, isStarved } from '@lvs/plugin/runner'

/** Stops a check that computes past its deadline. Only for a check that has its own process. */
export interface Watchdog {
  readonly probes: Probes
  /** The code after `await resume()` is watched, until it waits for I/O again. */
  resume(): Promise<void>
}

/** A check that has read fewer bytes is not watched. Even a quadratic algorithm finishes so few bytes at once. */
const harmlessBytes = 16_384
/**
 * The same limit in the privileged helper. There, the caller has its own time limit, and the supervisor kills the check.
 * So a usual snapshot needs no watchdog thread.
 */
const harmlessBehindHelper = 262_144
/**
 * After this many connections, the code that follows a further one is not watched.
 * Each watch costs a thread, and a whole cluster has thousands of connections. Their responses have their own limits.
 */
const watchedConnections = 200
/**
 * A check ends at its deadline if an overloaded host has cost it more than `ms`, and more than this `share` of its run time.
 * Evaluating what it has collected would take many seconds.
 */
const hopeless = { ms: 20_000, share: 0.9 }
const connectingProbes: readonly string[] = ['tcp', 'udp', 'udpExchange', 'http']

/**
 * Ends a check that computes beyond its deadline.
 * No timer fires while JavaScript runs, but node:vm can stop a script from another thread.
 * So all code that follows the result of a probe runs inside such a script. The thread exists only during that time, and
 * only after the check has read keepalived.conf or many bytes, or on an overloaded host.
 * `isSlow` means that the process has started slowly. `giveUp` must end the process, because all its promises are lost.
 */
export function watchComputing(
  probes: Probes,
  deadline: Deadline,
  isSlow: boolean,
  giveUp: () => never,
): Watchdog {
  const harmless: number = probes.helper === undefined ? harmlessBytes : harmlessBehindHelper
  probes.helper?.killAfter(deadline.seconds)
  let bytes = 0
  let connections = 0
  let isWatched = false
  let isFarFromLimit: boolean | undefined
  const endIfHopeless = (): void => {
    if (remaining(deadline) > 0) return
    if ((deadline.lost?.() ?? 0) > Math.max(hopeless.ms, hopeless.share * deadline.elapsed())) giveUp()
  }
  deadline.signal.addEventListener('abort', endIfHopeless)
  const resume = async () => {
    if (isWatched || (bytes < harmless && !isSlow && !isStarved(deadline))) return
    await new Promise<void>(resolve =>
      setImmediate(() => {
        // The timer of the deadline has to wait for all work of this turn.
        endIfHopeless()
        resolve()
        isFarFromLimit ??= readFileLimit() >= ampleFiles
        if (!isFarFromLimit && !hasSpareFiles()) return
        isWatched = true
        // After the deadline, the check still has to evaluate what it has collected.
        if (!runPromises(Math.max(remaining(deadline), graceMs) + graceMs)) giveUp()
        isWatched = false
      }),
    )
  }
  const {
    environment,
    store,
    helper,
    whyNoHelper,
    noteFirewall,
    noteGap: _,
    noteDistrust: _d,
    ...others
  } = probes
  const watched = Object.entries<(...asked: never[]) => Promise<unknown>>(others).map(([name, ask]) => [
    name,
    async (...asked: never[]) => {
      // A few bytes of keepalived.conf can stand for millions, and this probe expands them.
      if (name === 'configFiles') {
        bytes += harmlessBytes
        await resume()
      }
      const answer = await ask(...asked)
      if (connectingProbes.includes(name) && ++connections > watchedConnections) return answer
      if (bytes < harmless) bytes += countBytes(answer)
      await resume()
      return answer
    },
  ])
  return {
    probes: { environment, store, helper, whyNoHelper, noteFirewall, ...Object.fromEntries(watched) },
    resume,
  }
}

/** Runs all code that waits for fulfilled promises. Returns false if it had to be stopped after `ms`. */
function runPromises(ms: number): boolean {
  try {
    // Node has no public name for this function. The binary contains its version of Node, and a test relies on it.
    process
      .getBuiltinModule('node:vm')
      .runInThisContext('process._tickCallback()', { timeout: Math.ceil(ms) })
    return true
  } catch (error) {
    if (Object(error).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false
    throw error
  }
}

/** With a limit on open files of at least this value, free descriptors need not be tested. No check opens so many files at once. */
const ampleFiles = 16_384

function readFileLimit(): number {
  try {
    return Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1])
  } catch {
    return 0
  }
}

/**
 * True if 16 more files can be opened. The watchdog thread needs some file descriptors, and Node aborts without them.
 * The check must keep some too.
 */
function hasSpareFiles(): boolean {
  const opened: number[] = []
  try {
    while (opened.length < 16) opened.push(openSync('/dev/null', 'r'))
    return true
  } catch {
    return false
  } finally {
    for (const each of opened) closeSync(each)
  }
}

function countBytes(value: unknown): number {
  if (typeof value === 'string' || value instanceof Buffer) return value.length
  if (typeof value !== 'object' || value === null) return 0
  return Object.values(value).reduce<number>((sum, each) => sum + countBytes(each), 0)
}
