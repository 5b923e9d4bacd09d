/** Converts between a call of a check, with its options by name, and the words of its command line. */

import type { AnyMode, Check } from '@lvs/checks/runtime'
import type { Option, OptionTable } from '@lvs/plugin'
import { commonOptions, textsOf } from '@lvs/plugin/runner'

export type CallOptionValue = true | string | readonly string[]

/** A call of a check: its options by their long names, with the texts of their values, or true for a flag. */
export interface CheckCall {
  readonly check: string
  /** The flag that selects the mode, without dashes. Default: the first mode. */
  readonly mode?: string
  readonly options: Readonly<Record<string, CallOptionValue>>
}

/** Removes the flags that a site file has switched off. */
export function dropSwitchedOff(
  options: Readonly<Record<string, CallOptionValue | false>> = {},
): CheckCall['options'] {
  return Object.fromEntries(
    Object.entries(options).flatMap(([name, value]) => (value === false ? [] : [[name, value]])),
  )
}

/** The values of a repeatable option. */
export function valuesOf(value: CallOptionValue = []): string[] {
  return [value].flat().map(String)
}

/** All checks by name. */
export type Checks = ReadonlyMap<string, Check>

/** The parts of a check that its calls depend on. */
export type CallableCheck = Pick<Check, 'name' | 'modes'>

/**
 * Returns the check of a call.
 * Like most functions here, it throws a RangeError for a check, a mode, an option or a value that does not exist.
 */
export function checkOf({ check: name }: CheckCall, checks: Checks): Check {
  const check = checks.get(name)
  if (check === undefined) throw new RangeError(`unknown check ${name}`)
  return check
}

/** The words of the command line after the name of the check. */
export function wordsOf(call: CheckCall, check: CallableCheck): string[] {
  return [...modeWordsOf(check, modeOf(check, call.mode)), ...optionWordsOf(call, check)]
}

/**
 * The name of the check, and its options.
 * @throws RangeError if the check does not exist, or does not take one of them
 */
export function writeCall(call: CheckCall, checks: Checks): string[] {
  return [call.check, ...wordsOf(call, checkOf(call, checks))]
}

/**
 * The whole command line for a run of the cluster. If the check does not have an option, it refuses this one call itself, and the
 * others still run.
 */
export function commandOf(call: CheckCall, checks: Checks): string[] {
  const check: Check = checkOf(call, checks)
  try {
    return [call.check, ...wordsOf(call, check)]
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    const words: string[] = Object.entries(call.options).flatMap(([name, value]) =>
      value === true ? `--${name}` : [value].flat().map(each => `--${name}=${each}`),
    )
    return [call.check, ...wordsOf({ ...call, options: {} }, check), ...words]
  }
}

/** The words of wordsOf() without the flag that selects the mode. */
export function optionWordsOf(call: CheckCall, check: CallableCheck): string[] {
  const mode = modeOf(check, call.mode)
  return Object.entries(call.options).flatMap(([name, value]) =>
    writeOption(name, optionOf(check, mode, name), value),
  )
}

/** Parses a command line of a check into a call. */
export function readCall(check: CallableCheck, argv: readonly string[]): CheckCall {
  const chosen = check.modes.find(({ flag }) => flag !== undefined && argv.includes(`--${flag}`))
  const mode = chosen ?? check.modes[0]
  const rest = argv.filter(word => mode.flag === undefined || word !== `--${mode.flag}`)
  const read = textsOf({ ...commonOptions, ...mode.options }, rest, mode.positional)
  if (!read.ok) throw new RangeError(read.problem)
  const options: Record<string, CallOptionValue> = {}
  for (const { name, value } of read.given) {
    const { type } = optionOf(check, mode, name)
    const before = options[name]
    if (type === 'many') options[name] = [...(Array.isArray(before) ? before : []), value ?? '']
    else if (type === 'count' && before !== undefined) options[name] = `${Number(before) + 1}`
    else options[name] = value ?? true
  }
  return { check: check.name, ...(mode === check.modes[0] ? {} : { mode: mode.flag }), options }
}

/** Returns the mode of a check that this flag selects, or its default mode. */
export function modeOf(check: CallableCheck, flag: string | undefined): AnyMode {
  const mode = flag === undefined ? check.modes[0] : check.modes.find(mode => mode.flag === flag)
  if (mode === undefined) throw new RangeError(`${check.name} has no mode --${flag}`)
  return mode
}

export function optionOf(check: CallableCheck, mode: AnyMode, name: string): Option {
  const tables: readonly OptionTable[] = [mode.options, commonOptions]
  const option = tables.find(table => Object.hasOwn(table, name))?.[name]
  if (option === undefined) throw new RangeError(`${check.name} has no option --${name}`)
  return option
}

/** Writes the options of a command as words. The table must have each of them. */
export function writeOptions(options: CheckCall['options'], table: OptionTable): string[] {
  return Object.entries(options).flatMap(([name, value]) => writeOption(name, table[name] as Option, value))
}

/**
 * Writes an option as command-line words, with its short form if it has one.
 * The type `count` is an option like -v, `many` is repeatable, and `maybe` only takes an attached value: `--ssl=1.2`.
 */
export function writeOption(name: string, option: Option, given: CallOptionValue): string[] {
  const bare = option.short === undefined ? `--${name}` : `-${option.short}`
  if (option.type === 'flag') {
    if (given !== true) throw new RangeError(`--${name} takes no value: use true`)
    return [bare]
  }
  if (option.type === 'count') {
    const times = Number(given)
    if (!Number.isInteger(times) || times < 0 || times > 9)
      throw new RangeError(`--${name} takes a number from 0 to 9`)
    return Array<string>(times).fill(bare)
  }
  if (given === true) {
    if (option.type !== 'maybe') throw new RangeError(`--${name} needs a value: ${option.kind.expected}`)
    return [bare]
  }
  if (option.type !== 'many' && typeof given !== 'string')
    throw new RangeError(`--${name} takes one value, not several`)
  return [given].flat().flatMap(value =>
    // Attached, a value that begins with a dash does not look like an option.
    option.type === 'maybe' || value.startsWith('-') ? [`--${name}=${value}`] : [bare, value],
  )
}

/** The flag that selects a mode. The first mode needs none. */
export function modeWordsOf(check: CallableCheck, mode: AnyMode): string[] {
  return mode === check.modes[0] ? [] : [`--${mode.flag}`]
}
