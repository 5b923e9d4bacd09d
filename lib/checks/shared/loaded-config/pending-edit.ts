import type { ServiceId } from '@lvs/host/addresses'
import { daemon, fix, type Hint, inspect, splitWarning } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'

/** A change of keepalived.conf, or of an included file, that keepalived has not loaded. Plain JSON. */
export interface PendingEdit {
  readonly path: string
  /** The time since the change. */
  readonly seconds: number
  /** False if no log shows that keepalived has not been reloaded. */
  readonly isCertain: boolean
  /** The virtual servers that a reload would change. Absent if no earlier run has seen the loaded configuration. */
  readonly changes?: readonly ServiceId[]
}

/** The seconds that a change may wait for its reload by default. */
export const reloadSeconds: number = 300

export function adviseLoad(config: string): Hint {
  return [
    inspect('Check the change', `check_keepalived_config ${quoteWord(config)}`),
    fix(`${splitWarning} Otherwise load it`, {
      ...daemon.reload,
      cutsOff: ['anything that the change removes'],
    }),
  ]
}
