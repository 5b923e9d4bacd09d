import {
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
  writeSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Run, runProgram } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { type Alarm, openAlarmBook } from './alarms.ts'
import { startDaemon } from './daemon.ts'
import { baseObjects, mainConfig } from './nagios-config.ts'
import { type Checked, parseStatus } from './status.ts'

export interface NagiosOptions {
  /** Texts of object files by path, `*.cfg`. */
  readonly files: Readonly<Record<string, string>>
  /** `$USER1$`. Default: the built checks. */
  readonly plugins?: string
  /** The user of the daemon. Default: root. */
  readonly user?: 'nagios'
  readonly host?: Host
  /** Directives for nagios.cfg. */
  readonly settings?: Readonly<Record<string, string>>
}

/** A real Nagios in its own folder, with the time period 24x7 and the contact group admins. */
export interface Nagios extends AsyncDisposable {
  readonly folder: string
  pid(): number
  /** The output of `nagios4 -v` before the start. */
  readonly complaints: readonly string[]
  /** Hosts and services in status.dat, at most a second old. */
  status(): { hosts: Checked[]; services: Checked[] }
  /** A service, or a host without one. @throws if it does not exist */
  find(host: string, service?: string): Checked
  /** Runs a check now and returns its result. */
  force(host: string, service?: string): Promise<Checked>
  /** Sends an external command such as `DISABLE_NOTIFICATIONS`. */
  command(line: string): void
  /** Writes an object file, and returns the output of `nagios4 -v`. */
  write(file: string, text: string): Promise<Verified>
  /** Reloads the configuration. */
  reload(): Promise<void>
  log(): string
  alarms(): Alarm[]
}

/** The output of `nagios4 -v`. */
export interface Verified {
  readonly isGood: boolean
  /** Lines that begin with Warning or Error. Nagios does not count duplicates itself. */
  readonly complaints: readonly string[]
  readonly run: Run
}

export const builtChecks = fileURLToPath(new URL('../../../dist', import.meta.url))

/** Verifies object files without starting Nagios. */
export async function verifyNagios(options: NagiosOptions): Promise<Verified> {
  using folder = writeConfig(options)
  return await verify(folder.path, options)
}

/** @throws an error with the output if Nagios rejects the configuration or does not start */
export async function startNagios(options: NagiosOptions): Promise<Nagios> {
  const folder = writeConfig(options)
  const at = (name: string) => join(folder.path, name)
  try {
    const { isGood, complaints, run } = await verify(folder.path, options)
    if (!isGood) throw new Error(`nagios4 -v: ${run.stdout}${run.stderr}`)
    const isReady = () => (existsSync(at('rw/nagios.qh')) && existsSync(at('status.dat')) ? true : undefined)
    const words = ['nagios4', at('nagios.cfg')]
    const daemon = await startDaemon(words, { folder: folder.path, host: options.host, ready: isReady })
    const status = rememberStatus(at('status.dat'))
    const command = (line: string) => writeLine(at('rw/nagios.cmd'), line)
    const log = () => readFileSync(at('nagios.log'), 'utf8')
    return {
      folder: folder.path,
      pid: daemon.pid,
      complaints,
      status,
      find: (host, service = '') => pick(status(), host, service),
      force: (host, service = '') => force({ status, command }, host, service),
      command,
      write: (file, text) => {
        writeObjects(folder, file, text)
        return verify(folder.path, options)
      },
      reload: async () => {
        const before = countStarts(log())
        daemon.signal('SIGHUP')
        await until('Nagios to start again', () => (countStarts(log()) > before ? true : undefined))
        const now = Date.now()
        const isFresh = () => (statSync(at('status.dat')).mtimeMs > now ? true : undefined)
        await until('Nagios to tell of what it has read', isFresh)
      },
      log,
      alarms: openAlarmBook(folder).read,
      [Symbol.asyncDispose]: async () => {
        await daemon[Symbol.asyncDispose]()
        folder[Symbol.dispose]()
      },
    }
  } catch (error) {
    folder[Symbol.dispose]()
    throw error
  }
}

function countStarts(log: string): number {
  return log.split(' starting... (PID=').length
}

function writeConfig(options: NagiosOptions): TemporaryDirectory {
  const folder = makeDirectory()
  const user = options.user ?? 'root'
  for (const name of ['rw', 'checkresults', 'archives', 'tmp', 'objects']) mkdirSync(join(folder.path, name))
  folder.write('nagios.cfg', mainConfig(folder.path, user, options.settings))
  folder.write('resource.cfg', `$USER1$=${options.plugins ?? builtChecks}\n`)
  folder.write('objects/base.cfg', baseObjects(openAlarmBook(folder).program))
  for (const [file, text] of Object.entries(options.files)) writeObjects(folder, file, text)
  return folder
}

function writeObjects(folder: TemporaryDirectory, file: string, text: string): void {
  const name = join('objects', file)
  mkdirSync(join(folder.path, dirname(name)), { recursive: true })
  folder.write(name, text)
}

async function verify(folder: string, { user, host }: NagiosOptions): Promise<Verified> {
  if (user !== undefined) await runProgram(['chown', '-R', user, folder])
  const run = await runProgram(['nagios4', '-v', join(folder, 'nagios.cfg')], { inside: host?.enter ?? [] })
  const complaints = run.stdout.split('\n').filter(line => /^(Warning|Error):/.test(line))
  return { isGood: run.exitCode === 0, complaints, run }
}

/** Nagios replaces this file every second. It is only read again if it has changed. */
function rememberStatus(file: string): Nagios['status'] {
  let version = 0n
  let last: ReturnType<Nagios['status']> = { hosts: [], services: [] }
  return () => {
    const { ino, mtimeNs } = statSync(file, { bigint: true })
    if (version !== ino + mtimeNs) last = parseStatus(readFileSync(file, 'utf8'))
    version = ino + mtimeNs
    return last
  }
}

function pick({ hosts, services }: ReturnType<Nagios['status']>, host: string, service: string): Checked {
  const found = (service === '' ? hosts : services).find(
    each => each.host === host && each.service === service,
  )
  if (found === undefined) throw new Error(`Nagios has no ${host} ${service}`)
  return found
}

/** Nagios reports the start of a check in whole seconds, so this waits for the next second. */
async function force(
  { status, command }: Pick<Nagios, 'status' | 'command'>,
  host: string,
  service: string,
): Promise<Checked> {
  pick(status(), host, service)
  const start = Math.floor(Date.now() / 1000) + 1
  await until('the next second', () => (Date.now() >= start * 1000 ? true : undefined))
  const ask = () => {
    command(
      service === ''
        ? `SCHEDULE_FORCED_HOST_CHECK;${host};${start}`
        : `SCHEDULE_FORCED_SVC_CHECK;${host};${service};${start}`,
    )
    const findResult = () => {
      const found = pick(status(), host, service)
      return found.lastCheck >= start ? found : undefined
    }
    return until(`a result of ${host} ${service}`, findResult, 12)
  }
  // On a busy machine, one of hundreds of forced checks has stayed without a result.
  return await ask().catch(ask)
}

function writeLine(fifo: string, line: string): void {
  // This fails at once if Nagios does not read, instead of waiting forever.
  const opened = openSync(fifo, constants.O_WRONLY | constants.O_NONBLOCK)
  try {
    writeSync(opened, `[${Math.floor(Date.now() / 1000)}] ${line}\n`)
  } finally {
    closeSync(opened)
  }
}
