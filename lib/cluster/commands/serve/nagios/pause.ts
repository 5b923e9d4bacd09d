/**
 * Pauses and resumes the checks of Nagios through its load control, so that `lvs-checks serve` can disconnect without losing
 * a job.
 */

import { once } from 'node:events'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Log } from '../log.ts'
import { shutdownGraceMs } from '../receiver.ts'
import { runAfterDeath, selfCommand } from '../self.ts'
import { type LoadControl, parseLoadControl, pausedLoad } from './load-control.ts'
import { busyNagiosTimeoutMs, nagiosQueryTimeoutMs, queryNagios } from './query-socket.ts'

/** Nagios must confirm all pauses of one disconnect within this time. */
export const confirmMs: number = shutdownGraceMs + busyNagiosTimeoutMs

/**
 * The maximum duration of a disconnect: the confirmation, the last jobs, and the end of the pause.
 * No process keeps the lock longer.
 */
export const maxDisconnectMs: number = confirmMs + shutdownGraceMs + 3 * nagiosQueryTimeoutMs

/**
 * Makes Nagios start no checks, by its load control. A pause that never ends would stop all monitoring. So if this process
 * dies, `serve --resume` ends it.
 * @param until ends the wait for the lock and for Nagios, on the clock of `performance.now()`
 * @returns ends the pause
 */
export async function pauseNagios(path: string, until: number): Promise<AsyncDisposable> {
  const pause = new AsyncDisposableStack()
  const lock = pause.use(await takeLock(until - nagiosQueryTimeoutMs))
  const load = await queryLoadControl(path, until - performance.now())
  // Only the process that has begun a pause knows the settings before it.
  if (load === undefined || (load.isPaused && lock === undefined)) return pause
  const cancel = runAfterDeath([...selfCommand, 'serve', '--resume', path, load.usual])
  pause.defer(async () => {
    if (await resumeNagios(path, load.usual)) cancel()
  })
  await queryNagios(path, `core loadctl ${pausedLoad}`, until - performance.now())
  return pause
}

/**
 * Restores the load control settings of Nagios, and returns true on success.
 * It retries for `ms`, because Nagios keeps its settings during a reload but cannot be queried then.
 */
export async function resumeNagios(
  path: string,
  settings: string,
  ms: number = nagiosQueryTimeoutMs,
): Promise<boolean> {
  const until: number = performance.now() + ms
  while (performance.now() < until) {
    if ((await queryNagios(path, `core loadctl ${settings}`))?.startsWith('200')) return true
    await sleep(500)
  }
  return false
}

/** Ends a pause whose process was killed together with the `serve --resume` that should have ended it. */
export async function endForgottenPause(path: string, log: Log): Promise<void> {
  if (!(await queryLoadControl(path))?.isPaused) return
  await using _ = await takeLock(performance.now() + maxDisconnectMs)
  const load = await queryLoadControl(path)
  if (load?.isPaused && (await resumeNagios(path, load.usual)))
    log.event('Nagios was still paused by a process that was killed: it starts checks again')
}

async function queryLoadControl(path: string, ms?: number): Promise<LoadControl | undefined> {
  return parseLoadControl((await queryNagios(path, 'core loadctl', ms)) ?? '')
}

/**
 * Takes the lock that keeps one process from ending the pause of another.
 * It is an abstract socket, which the kernel frees when its process dies. Any user can take it, so the wait ends at `until`.
 */
async function takeLock(until: number): Promise<AsyncDisposable | undefined> {
  while (performance.now() < until) {
    const lock = createServer(socket => socket.destroy()).listen('\0lvs-checks pauses Nagios')
    if (await once(lock, 'listening').catch(() => false)) return lock
    await sleep(20)
  }
  return undefined
}
