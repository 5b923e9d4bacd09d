/** Explains why the check cannot use an `access_log`, and how to fix that. */

import { fix } from '@lvs/host/findings'
import { type Failure, failure } from '@lvs/host/probes'
import { formatCount, joinWords, shorten } from '@lvs/plugin/text'
import { compileFormat, maxFormat } from './compile.ts'
import type { LogFormat } from './layout.ts'

export type AccessLogObstacle = keyof typeof obstacles

const obstacles = {
  off: ['access_log is off', 'Log all requests to a file'],
  syslog: ['access_log writes to syslog', 'Add a second access_log with a file'],
  device: ['access_log writes to a device', 'Add a second access_log with a file'],
  variable: ['the path of access_log contains a variable', 'Add a second access_log with a fixed path'],
  gzip: ['access_log compresses its lines', 'Log all requests to a file, without gzip'],
  condition: ['the if= of access_log may skip any request', 'Add a second access_log without if='],
  unknown: ['access_log has an unknown format or option', 'Add a second access_log with the format combined'],
  overlap: ['its logs overlap with those of other websites', 'Give it one access_log of its own'],
} as const

function describe(reason: string, remedy: string): Failure {
  return failure('malformed', reason, [fix(`${remedy}. See`, 'lvs-checks docs traffic')])
}

const nameFormat = ({ name }: LogFormat): string => `log_format ${shorten(name, 60)}`

export function explainObstacle(obstacle: AccessLogObstacle): Failure {
  const [reason, remedy] = obstacles[obstacle]
  return describe(reason, remedy)
}

/** Explains why the check cannot read a format. Returns undefined if it can. */
export function explainFormat(format: LogFormat): Failure | undefined {
  const problem = compileFormat(format)
  if (!('cause' in problem)) return undefined
  const name: string = nameFormat(format)
  const variable: string = shorten(problem.variable ?? '', 60)
  switch (problem.cause) {
    case 'missing':
      return describe(
        `${name} lacks ${variable === 'status' ? '$status' : '$time_local, $time_iso8601 or $msec'}`,
        `Add "$${variable}" to it`,
      )
    case 'ambiguous':
      return explainAmbiguous(format, [variable])
    case 'unescaped':
      return describe(
        `${name} has escape=none, so a client may forge whole lines in $${variable}`,
        'Use escape=json instead',
      )
    case 'too long':
      return describe(
        `${name} exceeds ${formatCount(maxFormat.characters)} characters, ${maxFormat.variables} variables or ${maxFormat.lines} lines`,
        'Add a second access_log with a shorter format',
      )
  }
}

export function explainAmbiguous(format: LogFormat, variables: readonly string[]): Failure {
  const names: string = joinWords(variables.map(variable => `$${variable}`))
  return describe(
    `${nameFormat(format)} does not separate ${names} from the other values`,
    `Put ${names} in double quotes${format.escaping === 'none' ? ', and remove escape=none' : ''}`,
  )
}
