import { chmodSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Run, type RunOptions, runProgram } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { freePort, startDaemon } from './daemon.ts'

export interface NrpeOptions {
  /** Texts of command files by name, `*.cfg`. */
  readonly files: Readonly<Record<string, string>>
  readonly host?: Host
  /** Default: 127.0.0.1. */
  readonly address?: string
  /** Default: a free port. */
  readonly port?: number
  /** The value of allowed_hosts. */
  readonly allowed?: string
}

/** A real NRPE daemon. It and its commands run as the user nagios. */
export interface Nrpe extends AsyncDisposable {
  readonly address: string
  readonly port: number
  /** Calls a command with check_nrpe. `{ inside: host.enter }` calls it from the host of a test. */
  call(command: string, options?: RunOptions): Promise<Run>
  log(): string
}

/** @throws an error with the output if NRPE does not start. NRPE only logs a wrong line, and continues. */
export async function startNrpe(options: NrpeOptions): Promise<Nrpe> {
  const address = options.address ?? '127.0.0.1'
  const port = options.port ?? (await freePort())
  const folder = makeDirectory()
  const file = writeConfig(folder, address, port, options)
  const log = () => (existsSync(join(folder.path, 'nrpe.log')) ? readLog(folder) : '')
  try {
    const daemon = await startDaemon(['nrpe', '-c', file, '-f'], {
      folder: folder.path,
      host: options.host,
      ready: () => (log().includes('Listening for connections') ? true : undefined),
    })
    const ask = [checkNrpe, '-H', address, '-p', String(port), '-t', '20', '-c']
    return {
      address,
      port,
      call: (command, given = {}) => runProgram([...ask, command], given),
      log,
      [Symbol.asyncDispose]: async () => {
        await daemon[Symbol.asyncDispose]()
        folder[Symbol.dispose]()
      },
    }
  } catch (error) {
    const messages = log()
    folder[Symbol.dispose]()
    throw new Error(`${error}\n${messages}`)
  }
}

const checkNrpe = '/usr/lib/nagios/plugins/check_nrpe'

function readLog(folder: TemporaryDirectory): string {
  return readFileSync(join(folder.path, 'nrpe.log'), 'utf8')
}

function writeConfig(
  folder: TemporaryDirectory,
  address: string,
  port: number,
  options: NrpeOptions,
): string {
  // The user nagios writes the log.
  chmodSync(folder.path, 0o777)
  mkdirSync(join(folder.path, 'nrpe.d'))
  for (const [name, text] of Object.entries(options.files)) folder.write(join('nrpe.d', name), text)
  const lines = [
    `log_file=${folder.path}/nrpe.log`,
    `pid_file=${folder.path}/nrpe.pid`,
    `server_address=${address}`,
    `server_port=${port}`,
    'nrpe_user=nagios',
    'nrpe_group=nagios',
    `allowed_hosts=${options.allowed ?? '127.0.0.1'}`,
    'command_timeout=30',
    'connection_timeout=60',
    'disable_syslog=1',
    `include_dir=${folder.path}/nrpe.d`,
  ]
  return folder.write('nrpe.cfg', `${lines.join('\n')}\n`)
}
