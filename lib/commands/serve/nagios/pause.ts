import { once } from 'node:events'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type LoadControl, parseLoadControl, pausedLoad } from '../../../parsers/monitoring/load-control.ts'
import type { Log } from '../log.ts'
import { patienceMs } from '../receiver.ts'
import { ownWords, runAfterDeath } from '../self.ts'
import { askNagios, busyMs } from './query-socket.ts'

/**
 * Makes Nagios start no checks, by its load control. A pause that never ends would stop all monitoring. So if this process
 * dies, `serve --resume` ends it.
 * @returns ends the pause
 */
export async function pauseNagios(path: string): Promise<AsyncDisposable> {
  const pause = new AsyncDisposableStack()
  pause.use(await takeLock())
  const load = await askLoadControl(path, busyMs)
  if (load === undefined) return pause
  const cancel = runAfterDeath([...ownWords, 'serve', '--resume', path, load.usual])
  pause.defer(async () => {
    if (await resumeNagios(path, load.usual)) cancel()
  })
  await askNagios(path, `core loadctl ${pausedLoad}`, busyMs)
  return pause
}

/** Nagios keeps its settings during a reload, but cannot be asked then. */
export async function resumeNagios(path: string, settings: string, tries = 10): Promise<boolean> {
  if ((await askNagios(path, `core loadctl ${settings}`))?.startsWith('200')) return true
  return tries > 1 && sleep(500).then(() => resumeNagios(path, settings, tries - 1))
}

/** Ends a pause whose process was killed together with its guard. */
export async function endForgottenPause(path: string, log: Log): Promise<void> {
  if (!(await askLoadControl(path))?.isPaused) return
  await using _ = await takeLock()
  const load = await askLoadControl(path)
  if (load?.isPaused && (await resumeNagios(path, load.usual)))
    log.event('Nagios was still paused by a process that was killed: it starts checks again')
}

async function askLoadControl(path: string, ms?: number): Promise<LoadControl | undefined> {
  return parseLoadControl((await askNagios(path, 'core loadctl', ms)) ?? '')
}

/** Anybody can take the lock, so we only wait a little longer than a pause can last. */
const lockMs: number = patienceMs + 3_000

/** One process must not end the pause of another. The kernel frees this name at its death. */
async function takeLock(): Promise<AsyncDisposable | undefined> {
  for (let waited = 0; waited < lockMs; waited += 20) {
    const lock = createServer(socket => socket.destroy()).listen('\0lvs-checks pauses Nagios')
    if (await once(lock, 'listening').catch(() => false)) return lock
    await sleep(20)
  }
  return undefined
}
