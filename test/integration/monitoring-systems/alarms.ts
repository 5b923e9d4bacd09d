import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TemporaryDirectory } from '../../support/temporary.ts'

/** A notification that a daemon has sent. */
export interface Alarm {
  /** `PROBLEM`, `RECOVERY`, `ACKNOWLEDGEMENT`, … */
  readonly type: string
  readonly host: string
  /** Empty for an alarm of the host. */
  readonly service: string
  /** `DOWN`, `UP`, `CRITICAL`, … */
  readonly state: string
}

export interface AlarmBook {
  /** The program of a notification command. Its four arguments are the properties of an alarm, in this order. */
  readonly program: string
  /** All alarms so far, oldest first. */
  read(): Alarm[]
}

/** Writes notifications to a file. */
export function openAlarmBook(folder: TemporaryDirectory): AlarmBook {
  const file = join(folder.path, 'alarms.txt')
  const program = join(folder.path, 'alarm')
  // A daemon may be running the program, and the kernel then refuses to write it.
  if (!existsSync(program))
    folder.write('alarm', `#!/bin/sh\nprintf '%s\\t%s\\t%s\\t%s\\n' "$@" >> '${file}'\n`, 0o755)
  const read = () => {
    if (!existsSync(file)) return []
    const lines = readFileSync(file, 'utf8').split('\n')
    return lines.slice(0, -1).map(line => {
      const [type = '', host = '', service = '', state = ''] = line.split('\t')
      return { type, host, service, state }
    })
  }
  return { program, read }
}
