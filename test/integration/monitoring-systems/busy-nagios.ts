import { openSync, readSync } from 'node:fs'
import type { Host } from '../../support/hosts/host.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { type Nagios, startNagios } from './nagios.ts'

/** A result that Nagios has processed. */
export interface Processed {
  /** The index of the service. */
  readonly service: number
  /** The second in which the check began. */
  readonly began: number
  readonly state: number
  readonly output: string
}

export interface BusyOptions {
  /** A command line for each service. `$USER1$` is the folder of the built checks. */
  readonly commands: readonly string[]
  /** Seconds from one check of a service to the next. The first ones are spread over this time. */
  readonly interval: number
  readonly settings?: Readonly<Record<string, string>>
  readonly host?: Host
}

export interface BusyNagios extends Nagios {
  /** The results since the last call. */
  takeResults(): Processed[]
}

/** A Nagios with many services, which notes every result. The services are `h!0`, `h!1` and so on. */
export async function startBusyNagios({
  commands,
  interval,
  settings,
  host,
}: BusyOptions): Promise<BusyNagios> {
  const folder = makeDirectory()
  const file = folder.write('results', '')
  const usual =
    'max_check_attempts 1\n check_period 24x7\n notification_period 24x7\n contact_groups admins\n notifications_enabled 0'
  const objects = commands.map(
    (line, at) => `define command {\n command_name c${at}\n command_line ${line}\n}
define service {\n host_name h\n service_description ${at}\n check_command c${at}\n check_interval ${interval}\n ${usual}\n}\n`,
  )
  const nagios = await startNagios({
    files: { 'busy.cfg': `define host {\n host_name h\n ${usual}\n}\n${objects.join('')}` },
    host,
    settings: {
      service_inter_check_delay_method: 's',
      max_service_check_spread: '30',
      process_performance_data: '1',
      service_perfdata_file: file,
      service_perfdata_file_template: '$SERVICEDESC$ $LASTSERVICECHECK$ $SERVICESTATEID$ $SERVICEOUTPUT$',
      service_perfdata_process_empty_results: '1',
      ...settings,
    },
  })
  const descriptor = openSync(file, 'r')
  const buffer = Buffer.alloc(16_000_000)
  let rest = ''
  return {
    ...nagios,
    takeResults() {
      const lines = (rest + buffer.toString('latin1', 0, readSync(descriptor, buffer))).split('\n')
      rest = lines.pop() ?? ''
      return lines.map(line => {
        const [service, began, state, ...words] = line.split(' ')
        return {
          service: Number(service),
          began: Number(began),
          state: Number(state),
          output: words.join(' '),
        }
      })
    },
    [Symbol.asyncDispose]: async () => {
      await nagios[Symbol.asyncDispose]()
      folder[Symbol.dispose]()
    },
  }
}
