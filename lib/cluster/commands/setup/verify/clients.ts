/** Reads results from the running Nagios or Icinga 2, and sends them commands. */

import { closeSync, constants, openSync, writeSync } from 'node:fs'
import { connect } from 'node:net'
import { dirname, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { readFile } from '@lvs/host/files'
import { readVariable } from '../../objects/publish/nagios-main.ts'
import { readText } from '../../objects/publish/read-output.ts'

/** The last result of a check in Nagios or Icinga 2. */
export interface LastResult {
  readonly host: string
  /** Empty for the check of the host. */
  readonly service: string
  readonly state: number
  /** Seconds since 1970. */
  readonly time: number
  readonly output: string
}

/** Access to the running Nagios or Icinga 2. Both methods may fail while it reloads. */
export interface MonitoringClient {
  /** Reads the last results of our check commands. */
  read(): Promise<LastResult[]>
  /** Sends an external command. */
  send(command: string): Promise<void>
}

const statusLimit: number = 500_000_000

/** Connects to Nagios through its status file and its command file. `main` is the path of nagios.cfg. */
export function openNagios(main: string): MonitoringClient {
  const locate = (name: string): string => resolve(dirname(main), readVariable(readText(main), name) ?? name)
  return {
    async read() {
      const status = readFile(locate('status_file'), statusLimit)
      if (!status.ok) throw new Error(status.text)
      const blocks: string[] = status.value.toString().split('\n\t}\n')
      return blocks.filter(block => block.includes('\tcheck_command=lvs-')).map(parseBlock)
    },
    async send(command) {
      // The command file is a named pipe. Without O_NONBLOCK, the call would hang while Nagios does not read it.
      const pipe: number = openSync(locate('command_file'), constants.O_WRONLY | constants.O_NONBLOCK)
      try {
        writeSync(pipe, `${command}\n`)
      } finally {
        closeSync(pipe)
      }
    },
  }
}

function parseBlock(block: string): LastResult {
  const read = (name: string): string => readVariable(block, name) ?? ''
  return {
    host: read('host_name'),
    service: read('service_description'),
    state: Number(read('current_state')),
    time: Number(read('last_check')),
    output: read('plugin_output'),
  }
}

type Row = [state: number, time: number, output: string, host: string, service?: string]

/** Connects to Icinga 2 through the Livestatus socket at `path`. */
export function openIcinga(path: string): MonitoringClient {
  const ask = (request: string): Promise<string> =>
    text(connect({ path, signal: AbortSignal.timeout(10_000) }).end(`${request}\n\n`))
  const readTable = async (table: string, names: string): Promise<Row[]> =>
    JSON.parse(
      await ask(`GET ${table}
Columns: state last_check plugin_output ${names}
Filter: check_command ~ ^(check_)?(lvs|vip_|nrpe)
OutputFormat: json`),
    )
  return {
    async read() {
      const rows: Row[] = [
        ...(await readTable('hosts', 'name')),
        ...(await readTable('services', 'host_name description')),
      ]
      return rows.map(([state, time, output, host, service = '']) => ({
        host,
        service,
        state,
        time,
        output: output ?? '',
      }))
    },
    send: async command => void (await ask(`COMMAND ${command}`)),
  }
}
