/** The option `--shared`, with which the generated services of a cluster share one snapshot. */

import { describeAge } from '@lvs/host/data'
import { type OptionValueType, type State, single } from '@lvs/plugin'
import { parseState } from '@lvs/plugin/runner'
import { usedByServices } from './directors-options.ts'

/** How a service uses the snapshot that the services of its cluster share. */
export interface Sharing {
  /** The maximum age of a snapshot. */
  readonly seconds: number
  /** True if this run needs a new snapshot. */
  readonly isNew: boolean
}

/** Parses the value of `--shared`. In `70,HARD,OK`, the macros of the monitoring system add the last result of the service. */
const sharing: OptionValueType<Sharing> = {
  placeholder: 'SECONDS[,WHEN]',
  expected: 'whole seconds, and perhaps new or the last result, such as 70,new or 70,HARD,OK',
  example: '70,HARD,OK',
  parse(text) {
    const [, seconds, always, type, word = 'OK'] =
      /^(\d{1,7})(?:,(new)|,(HARD|SOFT),(\w+))?$/.exec(text) ?? []
    const state = parseState(word)
    if (seconds === undefined || state === undefined) return undefined
    // A SOFT problem means that this run is a retry. It must confirm the problem with a new snapshot.
    return { seconds: Number(seconds), isNew: always !== undefined || (type === 'SOFT' && state !== 'OK') }
  },
}

export const sharedOption = single(sharing, {
  help: `Use the results of another service if they are at most so old. Ask again with new, or after a soft problem such as SOFT,WARNING. ${usedByServices}`,
  section: 'Alarms',
})

/**
 * Returns a note about the age of a shared snapshot. Only a problem gets it, because somebody may have fixed it since.
 * `seconds` is undefined if the run took its own snapshot.
 */
export function noteAge(seconds: number | undefined, state: State): string[] {
  if (seconds === undefined || state === 'OK') return []
  return [
    `this result is ${describeAge(Math.ceil(seconds))} old, because the services of a cluster share one snapshot`,
  ]
}

/**
 * Writes the value of `--shared`.
 * `lastResult` holds the macros for the state type and the state of the service, with a comma between them.
 */
export function writeSharing({ seconds, isNew }: Sharing, lastResult: string): string {
  return `${seconds},${isNew ? 'new' : lastResult}`
}
