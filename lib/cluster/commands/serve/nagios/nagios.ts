/**
 * Runs checks for Nagios or Naemon: registers at the query handler as a worker for the plugins of this project, and
 * disconnects without losing a job.
 */

import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { setImmediate as afterReading, setTimeout as sleep } from 'node:timers/promises'
import { FileChangeTracker } from '@lvs/host/files'
import { state } from '@lvs/plugin'
import { codeOf, count, quote } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Log } from '../log.ts'
import { type CheckReceiver, shutdownGraceMs } from '../receiver.ts'
import type { Runner } from '../runner/runner.ts'
import { runAfterDeath, selfCommand } from '../self.ts'
import { Jobs } from './jobs.ts'
import { OpenJobs } from './open-jobs.ts'
import { confirmMs, endForgottenPause, pauseNagios } from './pause.ts'
import { busyNagiosTimeoutMs, connectToNagios, findQuerySocket, queryNagios } from './query-socket.ts'
import { type RunJob, WorkerConnection } from './worker-connection.ts'

/**
 * The request that registers a worker. Nagios sends SIGKILL to the pid of a worker at each reload, and Naemon hangs without
 * a pid, so it is one that no process can have.
 * Naemon drops checks beyond max_jobs, so that is high and our own queue sets the limit.
 */
const registration = '@wproc register name=lvs-checks;pid=2147483647;max_jobs=20000'

const hasClosed = 'Nagios has closed the connection'
const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'Nagios is not running',
  ECONNREFUSED: 'Nagios is not running',
  ECONNRESET: hasClosed,
  EPIPE: hasClosed,
  ABORT_ERR: 'Nagios does not answer',
  EACCES: 'permission denied: run lvs-checks serve as the user of Nagios',
}

/**
 * Starts the receiver for Nagios or Naemon, which connects whenever one of them runs.
 * `given` is the socket of the query handler; by default it is searched for.
 * Each connection gets a journal of its open jobs in `directory`. If this process dies, `serve --heir` finishes them.
 */
export function serveNagios(
  given: string | undefined,
  directory: string,
  runner: Runner,
  log: Log,
): CheckReceiver {
  const jobs = new Jobs(runner, log)
  const stopping = new AbortController()
  const wait = (ms: number, signal = stopping.signal) => sleep(ms, 0, { signal }).catch(() => undefined)
  let path: string | undefined
  /** Why no checks arrive; undefined while the workers are registered. */
  let problem: string | undefined = 'not connected yet'

  /**
   * Connects, registers and runs jobs, until a connection ends, the socket is replaced, or serve stops.
   * Each plugin gets its own connection, because Nagios would later use freed memory of a worker with several plugins.
   */
  const work = async (querySocket: string) => {
    const { signal } = stopping
    const socketFile = new FileChangeTracker()
    socketFile.stat(querySocket)
    using cleanUp = new DisposableStack()
    const connections: NewConnection[] = []
    for (const plugin of runner.names) {
      const socket = cleanUp.adopt(await connectToNagios(querySocket, signal), socket => socket.destroy())
      connections.push({
        plugin,
        socket,
        journal: cleanUp.use(OpenJobs.create(join(directory, randomUUID()))),
      })
    }
    const inherited = connections.flatMap(({ socket, journal }) => [socket, journal.descriptor])
    cleanUp.defer(
      runAfterDeath([...selfCommand, 'serve', '--heir', querySocket, `${connections.length}`], ...inherited),
    )
    const workers: WorkerConnection[] = []
    try {
      const add = async (connection: NewConnection) => workers.push(await register(connection, jobs.run))
      for (const each of await Promise.allSettled(connections.map(add)))
        if (each.status === 'rejected') throw each.reason
      problem = undefined
      log.event(`working for Nagios at ${querySocket}`)
      void endForgottenPause(querySocket, log)
      const lost = new AbortController()
      for (const worker of workers) void worker.closed.then(() => lost.abort())
      const over: AbortSignal = AbortSignal.any([signal, lost.signal])
      // A child of Naemon may keep our connections open after a reload, but the socket is a new file then.
      while (socketFile.areUnchanged() && !over.aborted) await wait(5_000, over)
      problem = hasClosed
    } finally {
      await disconnectFromNagios(workers, querySocket, log)
    }
  }
  const keepWorking = async () => {
    while (!stopping.signal.aborted) {
      path = given ?? findQuerySocket()
      const before = problem
      if (path !== undefined) {
        await work(path).catch(error => {
          problem = reasons[codeOf(error)] ?? String(Object(error).message)
        })
      }
      if (problem !== before && !stopping.signal.aborted) log.event(`waiting for ${path}: ${problem}`)
      // Without a path, neither Nagios nor Naemon is installed.
      await wait(path === undefined ? 10_000 : 500)
    }
  }
  const ended = keepWorking()
  return {
    describe: () => {
      if (path === undefined) return undefined
      const { all, inShell } = jobs.counts
      const sent = `has sent ${count(all, 'check')}${inShell === 0 ? '' : `, and ${inShell} of them needed a process`}`
      if (problem === undefined) return state('OK', `Nagios at ${path} ${sent}`)
      return state('WARNING', `no checks come from ${path}: ${problem}`)
    },
    stop: () => {
      stopping.abort()
      return ended
    },
  }
}

/** A connection before its registration. */
interface NewConnection {
  readonly plugin: string
  readonly socket: Socket
  readonly journal: OpenJobs
}

/**
 * Registers a connection as the worker for one plugin.
 * It waits for the response even if the process is stopping, because jobs may follow at once.
 */
async function register(
  { plugin, socket, journal }: NewConnection,
  runJob: RunJob,
): Promise<WorkerConnection> {
  socket.write(`${registration};plugin=${plugin}\0`)
  await once(socket, 'readable', { signal: AbortSignal.timeout(busyNagiosTimeoutMs) })
  const answer = String(socket.read(3) ?? '')
  if (answer === '') throw new Error(hasClosed)
  if (answer !== 'OK\0')
    throw new Error(`Nagios has refused the worker: ${quote(answer + (socket.read() ?? ''))}`)
  return new WorkerConnection(socket, journal, runJob)
}

/**
 * Finishes the jobs of a process that has died. From 3 on, each pair of file descriptors is a connection and its journal.
 * @param words the socket of the query handler, and the number of pairs
 */
export async function inheritJobs(
  [path = '', pairs]: readonly string[],
  runner: Runner,
  log: Log,
): Promise<void> {
  const journals = Array.from({ length: Number(pairs) }, (_, at) => new OpenJobs(4 + 2 * at))
  const begun = sumBy(journals, ({ open }) => open.size)
  if (begun > 0) log.event(`lvs-checks serve has died: finishing ${count(begun, 'check')} that it had begun`)
  const { run } = new Jobs(runner, log)
  const workers = journals.map(
    journal => new WorkerConnection(new Socket({ fd: journal.descriptor - 1 }), journal, run),
  )
  // Wait for new jobs: only a gap before the next id reveals a job that the dead process has read, but not put in its journal.
  await sleep(1_100)
  await disconnectFromNagios(workers, path, log)
}

/** A job that has run for so long is slow, so Nagios does not have to pause for it. */
const quickMs = 300

/**
 * Closes the connections without losing a job. `path` is the socket of the query handler.
 * Nagios would lose a job that it sends while a connection closes, so it is paused for a moment.
 * The pause begins when no slow job runs. If the jobs then do not end within `quickMs`, the pause ends, and the loop tries again.
 * After `shutdownGraceMs`, it begins anyway, and jobs that run longer than that are interrupted.
 * Of a connection, `waitingMs` is the age of its oldest job, and `hasJobWithin` tests for a job that is younger than a time.
 */
async function disconnectFromNagios(
  workers: readonly WorkerConnection[],
  path: string,
  log: Log,
): Promise<void> {
  const began: number = performance.now()
  const close = () => Promise.all(workers.map(worker => worker.close()))
  // No pause is needed if Nagios has closed all connections, or for Naemon, which gives the open jobs to its own workers.
  if (
    !workers.some(worker => worker.isOpen) ||
    (await queryNagios(path, 'command help'))?.includes('naemon')
  ) {
    await close()
    return
  }
  const hasNoJobFor = (ms: number) => () => workers.every(worker => worker.waitingMs <= ms)
  const allHadGraceTime = (): boolean => !workers.some(worker => worker.hasJobWithin(shutdownGraceMs))
  for (;;) {
    const hasOnlyQuickJobs = await waitUntil(hasNoJobFor(quickMs), began + shutdownGraceMs)
    await using _ = await pauseNagios(path, began + confirmMs)
    // Slow checks may always overlap, as in an outage. To interrupt one during an alarm would send two notifications.
    if (!hasOnlyQuickJobs) await waitUntil(allHadGraceTime, performance.now() + shutdownGraceMs)
    else if (!(await waitUntil(hasNoJobFor(0), performance.now() + quickMs))) continue
    for (const worker of workers) worker.interrupt()
    await close()
    break
  }
  // `crossed` counts the jobs that have arrived after the close.
  const lost = sumBy(workers, worker => worker.crossed)
  if (lost > 0)
    log.event(
      `Nagios has sent ${count(lost, 'check')} just as we left, and waits eleven minutes for the result`,
    )
}

/** Polls a condition, each time after the sockets were read. Returns false at `end`, on the clock of `performance.now()`. */
async function waitUntil(isTrue: () => boolean, end: number): Promise<boolean> {
  while (performance.now() < end) {
    await sleep(5)
    await afterReading()
    if (isTrue()) return true
  }
  return false
}
