/** The values of --backup and --backup-age. */

import { file, type OptionValueType, parseRange, type Range, single } from '@lvs/plugin'
import { whyRangeNeverTriggers } from '@lvs/plugin/runner'

export const backupPath: OptionValueType<string> = {
  ...file,
  placeholder: 'FILE|DIR',
  expected: 'a file name or a directory',
  example: '/var/backups/keepalived.conf',
}

/** A range of ages, in the unit that it was given in. */
export interface AgeRange {
  readonly range: Range
  readonly unit: 'days' | 'hours'
}

const secondsOf = { days: 86_400, hours: 3600 } as const

/** `7`, `7d`, `12h`, `1:7d`: a range, followed by its unit. */
const ageRange: OptionValueType<AgeRange> = {
  placeholder: 'RANGE',
  expected: 'a range of days or hours, such as 7, 7d, 12h or 1:26h',
  example: '26h',
  parse: value => {
    const [, body = '', letter = 'd'] = /^([^dh]{1,40})([dh])?$/.exec(value) ?? []
    const found = parseRange(body)
    if (found === undefined) return undefined
    return { range: found, unit: letter === 'h' ? 'hours' : 'days' }
  },
  whyNeverTriggers: ({ range }) => whyRangeNeverTriggers(range),
}

/** The range in seconds, for the performance data. */
export function toSeconds({ range, unit }: AgeRange): Range {
  return { ...range, start: range.start * secondsOf[unit], end: range.end * secondsOf[unit] }
}

export const backupAgeOption = single(ageRange, {
  help: 'WARNING if the backup is older: 7 means 7 days, 26h means 26 hours.',
})
