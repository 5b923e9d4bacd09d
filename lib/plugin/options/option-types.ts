import { canAlert, parseDecimal, parseRange, type Range } from '../result/range.ts'
import { parseState, type State } from '../result/state.ts'
import type { OptionValueType } from './option.ts'

/** A whole number from `min` to `max`. */
export function integer(
  min: number,
  max: number,
  placeholder = 'N',
  what = 'a whole number',
): OptionValueType<number> {
  return {
    placeholder,
    expected: `${what} from ${min} to ${max}`,
    example: String(min),
    parse: text => (/^\d{1,15}$/.test(text) ? within(Number(text), min, max) : undefined),
  }
}

/** A time in seconds, with decimals. */
export function seconds(min: number, max: number): OptionValueType<number> {
  return {
    placeholder: 'SECONDS',
    expected: `a time in seconds from ${min} to ${max}`,
    example: '5',
    parse: text => within(parseDecimal(text), min, max),
  }
}

function within(value: number | undefined, min: number, max: number): number | undefined {
  return value !== undefined && value >= min && value <= max ? value : undefined
}

/** A threshold range of the Monitoring Plugins guidelines, for values from 0 to `max`. */
export function range(unit: string, example: string, max?: number): OptionValueType<Range> {
  return {
    placeholder: 'RANGE',
    expected: `a range${unit === '' ? '' : ` in ${unit}`} such as ${example}, 10:20, ~:10 or @10:20`,
    example,
    parse: parseRange,
    whyNeverTriggers: value => whyRangeNeverTriggers(value, max),
  }
}

/** A threshold range for a percentage. */
export function percentRange(example: string): OptionValueType<Range> {
  return range('percent', example, 100)
}

/** Why no value from 0 to `max` can alert with this range; undefined if one can. */
export function whyRangeNeverTriggers(value: Range, max?: number): string | undefined {
  if (!canAlert(value)) return 'it accepts every value'
  return canAlert(value, max) ? undefined : `the value is at most ${max}`
}

/** One of these words. */
export function choice<T extends string>(...words: readonly T[]): OptionValueType<T> {
  return {
    placeholder: words.join('|'),
    expected: `one of ${words.join(', ')}`,
    example: words[0] ?? '',
    parse: text => words.find(word => word === text),
  }
}

/** Any text that is not empty. NUL is not allowed: neither arguments of programs nor headers can contain it. */
export function text(placeholder: string, example: string): OptionValueType<string> {
  return {
    placeholder,
    expected: 'a non-empty text',
    example,
    parse: value => (value === '' || value.includes('\0') ? undefined : value),
  }
}

/** A TCP or UDP port. */
export const port: OptionValueType<number> = {
  ...integer(1, 65_535, 'PORT', 'a port'),
  advise: text => (/^\d+[,:-]/.test(text) ? 'use one check for each port' : undefined),
}

/** The path of a file. */
export const file: OptionValueType<string> = {
  ...text('FILE', '/etc/ssl/certs/ca-certificates.crt'),
  expected: 'a file name',
}

/** A section of an INI file, and the file. Both have defaults. */
export interface IniSectionLocator {
  readonly section: string | undefined
  readonly file: string | undefined
}

export const locator: OptionValueType<IniSectionLocator> = {
  placeholder: '[SECTION][@FILE]',
  expected: 'a section of an INI file such as shop@/etc/nagios/plugins.ini',
  example: 'shop@/etc/nagios/plugins.ini',
  parse: value => {
    const [section = ''] = value.split('@', 1)
    const path = value.slice(section.length + 1)
    const isValid =
      !section.includes('\0') && (path === '' || (path !== '-' && file.parse(path) !== undefined))
    // People forget the @.
    if (!isValid || (section === value && /^\.{0,2}\/|\.ini$/.test(value))) return undefined
    return { section: section || undefined, file: path || undefined }
  },
  advise: value => {
    if (!value.includes('@')) return 'write @ before the file'
    return value.endsWith('@-') ? 'use a regular file' : undefined
  },
}

/** `--state RULE=STATE`. The check itself knows whether the rule exists. */
export const ruleState: OptionValueType<{ readonly rule: string; readonly state: State }> = {
  placeholder: 'RULE=STATE',
  expected: 'RULE=STATE with the state ok, warning, critical or unknown',
  example: 'no-reply=warning',
  parse: value => {
    const at = value.indexOf('=')
    const state = parseState(value.slice(at + 1))
    return at < 1 || state === undefined ? undefined : { rule: value.slice(0, at), state }
  },
}

const units: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 }
const maxSeconds = 7 * 86_400

/** A time in seconds from `90`, `90s`, `15m`, `1h` or `1d`; at most a week. */
export const duration: OptionValueType<number> = {
  placeholder: 'TIME',
  expected: 'a time such as 15m, 1h or 900s, at most 7d',
  example: '1h',
  parse: words => {
    const [, digits, unit = ''] = /^(\d{1,9})([smhd]?)$/.exec(words) ?? []
    const seconds = Number(digits) * (units[unit] ?? Number.NaN)
    return seconds >= 1 && seconds <= maxSeconds ? seconds : undefined
  },
}
