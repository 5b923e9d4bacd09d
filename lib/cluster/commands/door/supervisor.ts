/**
 * The supervisor is the only part of the privileged helper (`lvs-checks door`) that runs as root. It listens on a Unix socket for
 * one user, and reads nothing from a caller: it hands each connection to a new worker, which runs one check.
 * It is bundled as a script of its own, with only the files that it imports here.
 */
import { execFile, spawn, spawnSync } from 'node:child_process'
import { chownSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import {
  helperDirectory,
  helperRefusal,
  helperWorkerStateDirectory,
  locateHelper,
  progress,
} from '@lvs/host/system'
import { findChangeable } from './ownership.ts'
import { environment, listSetprivArguments, serveWorkerRequests } from './worker-requests.ts'

const maxWorkerProcesses: number = 16
const maxWaiting: number = 256
/** The maximum lifetime of a worker. It is longer than the longest -t. */
const workerTimeoutMs: number = 3_700_000
/** The interval at which an idle supervisor tests for an upgrade of its binary, and for the removal of its socket. */
const upgradeMs: number = 10_000
/** The interval of the watchdog messages. systemd restarts a supervisor that has sent none for twice as long. */
const watchdogMs: number = 30_000

/**
 * Runs the supervisor: `lvs-checks door --keep USER`. It exits with 3 if no restart would help.
 * Callers beyond `maxWorkerProcesses` wait in a queue. While no worker runs, it exits if its socket was removed, and restarts
 * itself if its binary was replaced.
 */
export function runSupervisor(user: string): void {
  const program: string = process.execPath
  const inode: number | undefined = inspectProgram(program)
  const uid: number = findUid(user) ?? exitWith(`This host has no user ${user}.`, 1)
  const socket: string = locateHelper(uid)
  const waiting: Socket[] = []
  let activeWorkers: number = 0
  const serve = async (caller: Socket): Promise<void> => {
    if (inspectProgram(program) === undefined) return void caller.destroy()
    // The socket belongs to a uid. If the user was deleted, another one may get that uid.
    if (findUid(user) === uid) return startWorker(program, user, caller)
    const close: string = `lvs-checks door --close --user ${user}`
    refuse(caller, `its user ${user} is gone, or has another number`, 'Disable the helper as root', close)
  }
  const serveAll = async (first: Socket): Promise<void> => {
    activeWorkers++
    for (let next: Socket | undefined = first; next; next = waiting.shift())
      await serve(next).catch(() => next?.destroy())
    activeWorkers--
  }
  const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, caller => {
    caller.on('error', () => undefined)
    if (activeWorkers < maxWorkerProcesses) return void serveAll(caller)
    if (waiting.length >= maxWaiting)
      return refuse(caller, `${maxWaiting} calls are waiting already`, 'Run fewer checks at the same time')
    waiting.push(caller)
    // This byte shows the caller that the helper is busy, and not frozen.
    caller.write(progress.queued)
  })
  // Leave room beyond the queue for the running calls, and for those that get a refusal.
  server.maxConnections = 2 * maxWaiting
  if (process.env.NOTIFY_SOCKET !== undefined) feedWatchdog()
  process.umask(0o022)
  mkdirSync(helperDirectory, { recursive: true })
  process.umask(0o077)
  // Listen under a temporary name, so that no caller finds a socket that still belongs to root.
  const draft: string = `${socket}.new`
  rmSync(draft, { force: true })
  server.listen(draft, () => {
    chownSync(draft, uid, 0)
    renameSync(draft, socket)
    setInterval(() => {
      if (activeWorkers > 0) return
      if (!existsSync(socket)) process.exit(0)
      const isReplaced: boolean = statSync(program, { throwIfNoEntry: false })?.ino !== inode
      if (isReplaced && inspectProgram(program) !== undefined)
        process.execve?.(program, [program, ...process.argv.slice(2)], process.env)
    }, upgradeMs)
  })
}

/**
 * Returns the inode of the binary, which an upgrade changes, or undefined if it is missing, as it may be during an upgrade.
 * Exits if another user than root may change the binary.
 */
function inspectProgram(program: string): number | undefined {
  if (!existsSync(program)) return undefined
  const changeable: string | undefined = findChangeable(program)
  if (changeable === undefined) return statSync(program).ino
  return exitWith(
    `The privileged helper does not start, because another user than root may change ${changeable}.`,
    3,
  )
}

function exitWith(reason: string, exitCode: number): never {
  console.error(reason)
  process.exit(exitCode)
}

function findUid(user: string): number | undefined {
  const { status, stdout } = spawnSync('id', ['-u', '--', user], { env: environment })
  return status === 0 ? Number(stdout) : undefined
}

/**
 * Sends a watchdog message to systemd at intervals.
 * The first one starts the watchdog: with WatchdogSec in the unit, systemd would kill a supervisor that cannot send one.
 */
function feedWatchdog(): void {
  const env = { ...environment, NOTIFY_SOCKET: process.env.NOTIFY_SOCKET }
  execFile(
    'systemd-notify',
    [`WATCHDOG_USEC=${2 * watchdogMs * 1000}`, 'WATCHDOG=1'],
    { env },
    () => undefined,
  )
  setTimeout(feedWatchdog, watchdogMs)
}

/**
 * Sends a refusal, then a zero byte and the exit code 3, and closes the connection. The caller gets a second to send its request.
 * Otherwise it would see a broken pipe instead of these lines.
 */
function refuse(caller: Socket, ...lines: readonly string[]): void {
  caller.end(`${helperRefusal}${lines.join('\n')}\n\x003`)
  setTimeout(() => caller.destroy(), 1_000)
}

/**
 * Starts a worker for one connection. It runs as an unprivileged user that may read all files (CAP_DAC_READ_SEARCH), and asks
 * for anything else on file descriptor 3. The worker prints its result to the caller. Its exit code follows, after a zero byte.
 */
async function startWorker(program: string, user: string, caller: Socket): Promise<void> {
  const rights: string[] = listSetprivArguments('dac_read_search', findProcessGroup())
  const worker = spawn('setpriv', [...rights, program, 'door', '--read', user], {
    cwd: '/',
    env: { ...environment, LVS_CHECKS_CACHE: helperWorkerStateDirectory },
    stdio: [caller, caller, 'inherit', 'pipe'],
    timeout: workerTimeoutMs,
    killSignal: 'SIGKILL',
  })
  const ended = new Promise(resolve => worker.once('exit', resolve).once('error', () => resolve(null)))
  serveWorkerRequests(worker.stdio[3] as Socket, () => worker.kill('SIGKILL'))
  caller.end(`\0${await ended}`, () => caller.destroy())
}

/**
 * Returns the group that sees all processes if /proc is mounted with hidepid.
 * It never returns the group root, which could also change files.
 */
function findProcessGroup(): string | undefined {
  return /^\S+ \/proc proc \S*\bgid=([1-9]\d*)/m.exec(readFileSync('/proc/mounts', 'latin1'))?.[1]
}
