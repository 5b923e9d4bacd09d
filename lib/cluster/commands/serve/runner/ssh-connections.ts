/**
 * Keeps ssh connections open for `lvs-checks serve`, with the multiplexing of OpenSSH (ADR 0021).
 * A login costs both hosts more than the query after it.
 */

import { randomBytes } from 'node:crypto'
import { mkdirSync, readdirSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { type CommandOutcome, explainSystemError, locateProgram, runCommand } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { AbortableSignal, startDeadline } from '@lvs/plugin/runner'
import type { Log } from '../log.ts'
import { SshSession } from './ssh-session.ts'

/** One persistent ssh connection. */
interface Connection {
  /** The name of its control socket. It is never used again, so a master process that hangs cannot block a later call. */
  readonly socket: string
  /** True while a call uses it. sshd may allow only one session, and would log each further one as an error. */
  isBusy: boolean
  readonly expiry: NodeJS.Timeout
  /** undefined before the first call. False if the ssh configuration rules out keeping it, or if the login is too slow. */
  mayKeep?: boolean
  /** The remote command that stays for further calls. */
  session?: SshSession
}

/** The maximum lifetime of a connection. It is limited because sshd only checks a key at the login. */
const lifeMs: number = 15 * 60_000
/** Each connection is a process of about 1 MB. */
const maxConnections: number = 256
const closingSeconds: number = 3
/** The errors with which ssh reports that it cannot create its control socket. */
const socketFailure: RegExp = /^(?:unix_listener:|muxserver_listen:|ControlPath too long)/m
/** The error of a login that ssh has aborted. OpenSSH 9.2 prints nothing with LogLevel ERROR. */
const loginTimeout: RegExp = /^(?:$|Connection to \S+ port \d+ timed out)/
const settings: readonly string[] = [
  'ControlMaster=auto',
  // Longer than the usual intervals of checks. It also ends the connections of a serve that was killed.
  'ControlPersist=360',
  // The connection to a dead host ends within ten seconds. ssh also limits each step of the login to the product of both.
  // sshd pads the time of a step: with a key lookup of 2.5 s, one step took up to 7 s.
  'ServerAliveInterval=2',
  'ServerAliveCountMax=4',
]

/** Runs ssh for the checks, with at most one master connection for each login. */
export class SshConnections {
  readonly #log: Log
  readonly #lifeMs: number
  /** The connections, by the arguments of their login. */
  readonly #kept = new Map<string, Connection>()
  #folder: string = ''
  #isOpen: boolean = false

  constructor(log: Log, life: number = lifeMs) {
    this.#log = log
    this.#lifeMs = life
  }

  get count(): number {
    return [...this.#kept.values()].filter(connection => connection.mayKeep).length
  }

  /**
   * Starts to keep connections; until then, each call logs in. The given directory is for the control sockets.
   * It may contain those of a `serve` that was killed.
   */
  async open(directory: string): Promise<void> {
    this.#folder = directory
    mkdirSync(directory, { recursive: true, mode: 0o700 })
    await Promise.all(readdirSync(directory).map(socket => this.#stopMaster(socket)))
    this.#isOpen = true
  }

  async close(): Promise<void> {
    this.#isOpen = false
    await Promise.all([...this.#kept.keys()].map(login => this.#end(login)))
  }

  /**
   * Runs ssh. Calls whose arguments differ only in the last one, the remote command, share a connection.
   * With `mayStay`, the remote command may keep running for the next call too. A call logs in by itself if it gets no connection,
   * or if that is busy. If ssh cannot create its socket, all connections end for good, and the call is repeated without one.
   */
  async run(argv: readonly string[], mayStay: boolean, deadline: Deadline): Promise<CommandOutcome> {
    const login: string = argv.slice(0, -1).join('\0')
    const connection: Connection | undefined = this.#kept.get(login) ?? this.#add(login)
    if (connection === undefined || connection.isBusy) return runCommand('ssh', argv, deadline)
    connection.isBusy = true
    const isFirstCall: boolean = connection.mayKeep === undefined
    connection.mayKeep ??= await allowsPersistentConnection(argv, deadline)
    // This connection stays marked as busy, so each call logs in by itself until it expires.
    if (!connection.mayKeep) return runCommand('ssh', argv, deadline)
    const options: string[] = settings.flatMap(setting => ['-o', setting])
    const words: string[] = [...this.#locate(connection.socket), ...options, ...argv]
    const outcome: CommandOutcome = await (mayStay
      ? runInSession(connection, words, deadline)
      : runCommand('ssh', words, deadline))
    connection.isBusy = false
    // `ok` is false if ssh has not started or has timed out. It exits with 255 after an error of its own.
    const hasFailed: boolean = !outcome.ok || outcome.value.exitCode === 255
    // The connection may have expired during its login.
    if (this.#kept.get(login) !== connection) void this.#stopMaster(connection.socket)
    // ServerAlive* has aborted a slow login, and sshd may block a client for that. So log in without them until the expiry.
    else if (hasFailed && isFirstCall && outcome.ok && loginTimeout.test(outcome.value.stderr))
      connection.mayKeep = false
    // A connection may hang although its host responds.
    else if (hasFailed) void this.#end(login)
    if (!hasFailed || !outcome.ok || !socketFailure.test(outcome.value.stderr)) return outcome
    this.#log.event(`ssh cannot use a socket in ${this.#folder}: each check logs in`)
    void this.close()
    return runCommand('ssh', argv, deadline)
  }

  #add(login: string): Connection | undefined {
    if (!this.#isOpen || this.#kept.size >= maxConnections) return undefined
    const expiry: NodeJS.Timeout = setTimeout(() => this.#end(login), this.#lifeMs).unref()
    return this.#kept.getOrInsert(login, { socket: randomBytes(8).toString('hex'), isBusy: false, expiry })
  }

  /** Closes a connection. ssh finishes the running call first. */
  async #end(login: string): Promise<void> {
    const { socket, expiry, session } = this.#kept.get(login) ?? {}
    clearTimeout(expiry)
    session?.end()
    this.#kept.delete(login)
    if (socket !== undefined) await this.#stopMaster(socket)
  }

  /** Tells the master process of a connection to exit, and removes its socket even if it hangs or has died. */
  async #stopMaster(socket: string): Promise<void> {
    using deadline = startDeadline(closingSeconds, new AbortableSignal())
    await runCommand('ssh', ['-F', '/dev/null', ...this.#locate(socket), '-O', 'stop', 'any'], deadline)
    await rm(join(this.#folder, socket)).catch(() => undefined)
  }

  #locate(socket: string): string[] {
    return ['-S', join(this.#folder, socket).replaceAll('%', '%%')]
  }
}

/**
 * True if the ssh configuration has no ControlPath, ProxyCommand or ProxyJump for this host.
 * A persistent connection would hide the messages of a proxy.
 * And a login may only work on the administrator's own shared connection.
 */
async function allowsPersistentConnection(argv: readonly string[], deadline: Deadline): Promise<boolean> {
  const run: CommandOutcome = await runCommand('ssh', ['-G', ...argv], deadline)
  return (
    run.ok && run.value.exitCode === 0 && !/^(?:controlpath|proxycommand|proxyjump) /m.test(run.value.stdout)
  )
}

async function runInSession(
  connection: Connection,
  argv: readonly string[],
  deadline: Deadline,
): Promise<CommandOutcome> {
  // Start a session if there is none, or if it has ended.
  if (connection.session?.hasEnded !== false) {
    const program = locateProgram('ssh')
    if (!program.ok) return program
    try {
      connection.session = new SshSession(program.value, argv)
    } catch (error) {
      return explainSystemError('cannot run ssh', error)
    }
  }
  return connection.session.ask(argv.at(-1) ?? '', deadline)
}
