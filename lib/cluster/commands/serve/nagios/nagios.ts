/**
 * Runs checks for Nagios or Naemon: registers at the query handler as a worker for the plugins of this project, and
 * disconnects without losing a job.
 */

import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { Socket } from 'node:net'
import { constants } from 'node:os'
import { basename, join } from 'node:path'
import { setImmediate as afterReading, setTimeout as sleep } from 'node:timers/promises'
import { FileChangeTracker, statOf } from '@lvs/host/files'
import { killGroup, startGuarded } from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import { type Signal, state } from '@lvs/plugin'
import { codeOf, count, quote } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { CommandLineCache } from '../command-line-cache.ts'
import type { Log } from '../log.ts'
import { parsePlainCall } from '../plain-call.ts'
import { type CheckReceiver, shutdownGraceMs } from '../receiver.ts'
import type { Runner } from '../runner/runner.ts'
import { runAfterDeath, selfCommand } from '../self.ts'
import { type Job, type JobResult, parseEnvironment } from './job.ts'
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

/**
 * The maximum number of bytes of stdout, and of stderr.
 * Nagios reads responses of at most 1 MB, and an invalid byte becomes three.
 */
const outputLimit = 150_000

interface CommandLine {
  /** Undefined if the line needs a shell. */
  readonly program: string | undefined
  readonly name: string
  readonly words: readonly string[]
}

/**
 * Runs the jobs from Nagios. Plain calls of our checks run in this process.
 * Nagios cannot take back the others, so they run in a shell, as in its own workers.
 */
class Jobs {
  readonly counts = { all: 0, inShell: 0 }
  readonly #runner: Runner
  readonly #log: Log
  readonly #commands = new CommandLineCache<CommandLine>()
  /** Caches the results of `#isOurs` for ten seconds. */
  readonly #programs = new Map<string, { readonly isOurs: boolean; readonly until: number }>()

  constructor(runner: Runner, log: Log) {
    this.#runner = runner
    this.#log = log
  }

  readonly run: RunJob = async (job, signal) => {
    this.counts.all++
    const variables = job.environment === '' ? undefined : parseEnvironment(job.environment)
    const { program, name, words } = this.#commands.get(job.command) ?? this.#read(job.command)
    if (program !== undefined && this.#isOurs(program)) {
      const { exitCode, stdout } = await this.#runner.run({
        name,
        words,
        variables,
        signal,
      })
      // Nagios expects the status of wait(2), which has the exit code in its second byte.
      return { waitStatus: exitCode << 8, stdout }
    }
    this.counts.inShell++
    const reason =
      program === undefined ? 'its command line needs a shell' : 'it is not the program that runs here'
    this.#log.seldom(`${quote(job.command.split(' ', 1)[0] ?? '', 200)} gets a process of its own: ${reason}`)
    return runInShell(job, { ...process.env, ...variables }, signal).catch(error => ({
      waitStatus: 3 << 8,
      stdout: `cannot run /bin/sh: ${error}`,
    }))
  }

  #read(slice: string): CommandLine {
    // A copy, because a slice keeps all the jobs that came with it in memory.
    const line = structuredClone(slice)
    const [program, ...words] = parsePlainCall(line) ?? []
    return this.#commands.keep(line, { program, name: basename(program ?? ''), words })
  }

  /**
   * True if the program is this executable, judged by its size.
   * Nagios only compares the name, but a script of the administrator may have the same one.
   */
  #isOurs(program: string): boolean {
    const known = this.#programs.get(program)
    if (known !== undefined && known.until > performance.now()) return known.isOurs
    const [theirs, ours] = [statOf(program), statOf('/proc/self/exe')]
    const isOurs = !(theirs instanceof Error || ours instanceof Error) && theirs.size === ours.size
    if (this.#programs.size > 1_000) this.#programs.clear()
    this.#programs.set(program, { isOurs, until: performance.now() + 10_000 })
    return isOurs
  }
}

function runInShell({ command }: Job, env: NodeJS.ProcessEnv, signal: Signal): Promise<JobResult> {
  return new Promise((resolve, reject) => {
    const start = () =>
      spawn('/bin/sh', ['-c', command], { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
    const child = startGuarded(start, 'SIGKILL')
    const [stdout, stderr] = [new BoundedBytes(outputLimit), new BoundedBytes(outputLimit)]
    child.stdout?.on('data', (part: Buffer) => stdout.add(part))
    child.stderr?.on('data', (part: Buffer) => stderr.add(part))
    const release = () => [child.stdout, child.stderr].map(pipe => pipe?.destroy())
    signal.addEventListener('abort', () => killGroup(child, 'sh'))
    // A program in the background may keep the pipes open. On a busy machine, the timer may fire before they were read.
    child.once('error', reject).once('exit', () => setTimeout(() => setImmediate(release), 200))
    child.once('close', (code, name) => {
      const waitStatus = name === null ? (code ?? 0) << 8 : constants.signals[name]
      resolve({ waitStatus, stdout: stdout.bytes.toString(), stderr: stderr.bytes.toString() })
    })
  })
}
