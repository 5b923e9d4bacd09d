import { readConfigFiles } from '../../../../lib/host/keepalived-conf/probe/config-files.ts'
import type { Deadline } from '../../../../lib/plugin/run/deadline.ts'

export function deadlineAt(elapsed = 0): Deadline {
  return { signal: new AbortController().signal, seconds: 10, elapsed: () => elapsed, today: () => 0 }
}

export function read(path: string, configId = 'lvs1') {
  return readConfigFiles(path, configId, deadlineAt(), '2.3.4')
}
