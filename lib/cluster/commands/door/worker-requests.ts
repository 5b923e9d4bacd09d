/**
 * The requests (orders) that the supervisor of the privileged helper, which is root, carries out for a worker.
 * It trusts no worker, because a worker parses untrusted text. An order is one line: an id, and then one of these:
 * - `run COMMAND` runs a command of the allowlist. `thrice COMMAND` runs a short one three times at once.
 * - `statistics SOCKET` reads the statistics of HAProxy. `mode PID` returns the file mode of the binary of a process.
 * - `end` aborts the order with this id. `limit SECONDS` sets the time after which the supervisor kills the worker.
 */
import { execFile } from 'node:child_process'
import { closeSync, constants, existsSync, fstatSync, openSync, readlinkSync, statSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { helperWorkerUser } from '@lvs/host/system'
import { findRights, shortCommandPattern } from './fixed-commands.ts'
import { findChangeable } from './ownership.ts'

/** The reply to an order, as one line of JSON. `end` and `limit` get none. */
export interface SupervisorReply {
  readonly id: string
  /** The exit code, or the code of an error, such as `ENOENT`. */
  readonly code: number | string | null
  readonly signal?: string | undefined
  readonly stdout?: string
  readonly stderr?: string
}

type Answer = Omit<SupervisorReply, 'id'>

/** A worker must send its `limit` within this time. */
const startMs: number = 60_000
const maxOrderLength: number = 1_000_000
/** The maximum output of a command in bytes. It is larger than each limit of a worker. */
const maxOutputLength: number = 33_000_000
/** O_PATH, which Node does not name. */
const onlyPath: number = 0o10000000
/**
 * A shell script that runs a command three times at once, and ends each output with a zero byte.
 * Starting a process costs the supervisor more than arping needs.
 */
const threeTimes: string = 'for _ in 1 2 3; do (output=$("$@"); printf "%s\\n\\0" "$output") & done; wait'
const refused: Answer = { code: 'EPERM' }

const directories: readonly string[] = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
]

function belongsToRoot(path: string): boolean {
  return existsSync(path) && findChangeable(path) === undefined
}

export const environment = { PATH: directories.filter(belongsToRoot).join(':'), LC_ALL: 'C' } as const

/**
 * Returns the arguments of setpriv that switch to the user of the worker, with one capability.
 * No program that it starts can gain another one.
 */
export function listSetprivArguments(capability: 'dac_read_search' | 'net_raw', group?: string): string[] {
  return [
    `--reuid=${helperWorkerUser}`,
    `--regid=${helperWorkerUser}`,
    group === undefined ? '--clear-groups' : `--groups=${group}`,
    `--inh-caps=+${capability}`,
    `--ambient-caps=+${capability}`,
    // Otherwise access(2) would ignore the capability.
    '--securebits=+no_setuid_fixup',
    '--no-new-privs',
    '--',
  ]
}

/**
 * Carries out the orders that a worker sends on the channel. All that is still running ends with the channel.
 * @param kill ends the worker, when the time of its first `limit` is over
 */
export function serveWorkerRequests(channel: Socket, kill?: () => void): void {
  const running = new Map<string, AbortController>()
  const startTimer: NodeJS.Timeout = setTimeout(() => kill?.(), startMs)
  let limitTimer: NodeJS.Timeout | undefined
  const obey = async (line: string): Promise<void> => {
    const [, id = '', verb = '', subject = ''] = /^(\d{1,9}) (\w+) ?(.*)$/.exec(line) ?? []
    if (verb === 'limit') {
      clearTimeout(startTimer)
      // Only the first limit counts, so a worker cannot extend its life.
      limitTimer ??= setTimeout(() => kill?.(), Number(subject) * 1000)
      return
    }
    // A repeated id aborts the running order too.
    if (verb === 'end' || running.has(id)) return running.get(id)?.abort()
    const controller = new AbortController()
    running.set(id, controller)
    const answer: Answer = await carryOut(verb, subject, controller.signal).catch(({ code }) => ({ code }))
    running.delete(id)
    channel.write(`${JSON.stringify({ id, ...answer })}\n`)
  }
  let rest: string = ''
  channel.setEncoding('utf8').on('data', (part: string) => {
    const lines: string[] = (rest + part).split('\n')
    rest = lines.pop() ?? ''
    if (rest.length > maxOrderLength) channel.destroy()
    else for (const line of lines) void obey(line)
  })
  channel.on('error', () => undefined)
  channel.once('close', () => {
    clearTimeout(startTimer)
    clearTimeout(limitTimer)
    for (const controller of running.values()) controller.abort()
  })
}

async function carryOut(verb: string, subject: string, signal: AbortSignal): Promise<Answer> {
  if (verb === 'run') return runFixed(subject, signal)
  if (verb === 'thrice' && shortCommandPattern.test(subject))
    return runFixed(subject, signal, ['sh', '-c', threeTimes, 'sh'])
  if (verb === 'statistics') return askHaproxy(subject, signal)
  if (verb !== 'mode' || !/^\d+$/.test(subject)) return refused
  return { code: 0, stdout: `${statSync(`/proc/${subject}/exe`).mode}` }
}

/**
 * Runs a command if it is in the allowlist, and only root can change its program. `findRights` says whether it runs as root, or
 * as the user of the workers with a raw socket. `starter` wraps a command of the second kind.
 */
async function runFixed(command: string, signal: AbortSignal, starter: string[] = []): Promise<Answer> {
  const rights = findRights(command)
  const [name = '', ...argv] = command.split(' ')
  const path: string | undefined = environment.PATH.split(':')
    .map(directory => (name.startsWith('/') ? name : `${directory}/${name}`))
    .find(belongsToRoot)
  if (rights === undefined || path === undefined) return refused
  const words: string[] =
    rights === 'root' ? argv : [...listSetprivArguments('net_raw'), ...starter, path, ...argv]
  // Before version 251, systemctl prints times only with the abbreviation of a time zone.
  const options = { env: { ...environment, TZ: 'UTC' }, cwd: '/', maxBuffer: maxOutputLength, signal }
  return new Promise(resolve =>
    execFile(rights === 'root' ? path : 'setpriv', words, options, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (error.code ?? null), signal: error?.signal, stdout, stderr }),
    ),
  )
}

/**
 * Reads the statistics of HAProxy from its socket.
 * The path must not contain a link, because the directory of the socket often belongs to HAProxy.
 * It connects through the open descriptor, so that nobody can replace the file after the test.
 */
async function askHaproxy(path: string, signal: AbortSignal): Promise<Answer> {
  const descriptor: number = openSync(path, onlyPath | constants.O_NOFOLLOW)
  const pinned: string = `/proc/self/fd/${descriptor}`
  try {
    if (readlinkSync(pinned) !== path || !fstatSync(descriptor).isSocket()) return refused
    const socket: Socket = connect({ path: pinned, signal }).setEncoding('latin1')
    socket.write('show info;show servers state;show stat\n')
    let stdout: string = ''
    for await (const part of socket) {
      stdout += part
      if (stdout.length > maxOutputLength) break
    }
    return { code: 0, stdout }
  } finally {
    closeSync(descriptor)
  }
}
