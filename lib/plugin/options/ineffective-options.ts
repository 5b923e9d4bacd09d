/** Builds the notes about options that have no effect in a call, and about thresholds that can never trigger. */

import { quote, withVerb } from '../text/text.ts'
import type { GivenOption } from './assign.ts'
import { type AnyValues, type Option, type OptionTable, takesValue } from './option.ts'

/**
 * Declares options that have no effect in some calls, although the result is right. The output then has a note. If the
 * result would mislead, `validate` refuses the call instead. test/checks/contract/pairs/ finds options that are in neither.
 */
export interface IneffectiveOptions<Values> {
  readonly options: readonly (keyof Values & string)[]
  /** Completes "--x has no effect …". */
  readonly when: string
  applies(values: Values): boolean
}

/** True if the value of an option differs from its default. */
export function isGiven(option: Option | undefined, value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0
  if (option?.type === 'single') return value !== option.fallback
  return value !== undefined && value !== false && value !== 0
}

/** The options of a call that have no effect. Each appears once, with its first reason. */
export function findIneffectiveOptions<Values extends AnyValues>(
  rules: readonly IneffectiveOptions<Values>[],
  table: OptionTable,
  values: Values,
): { readonly names: readonly string[]; readonly when: string }[] {
  const found: string[] = []
  return rules.flatMap(rule => {
    const names = rule.options.filter(name => isGiven(table[name], values[name]) && !found.includes(name))
    if (names.length === 0 || !rule.applies(values)) return []
    found.push(...names)
    return { names, when: rule.when }
  })
}

/** Builds notes such as `--no-verify has no effect without TLS`. */
export function describeIneffectiveOptions<Values extends AnyValues>(
  rules: readonly IneffectiveOptions<Values>[],
  table: OptionTable,
  values: Values,
): string[] {
  const write = (name: string) => formatOption(table, name)
  return findIneffectiveOptions(rules, table, values).map(
    ({ names, when }) => `${withVerb(names.map(write), 'has', 'have')} no effect ${when}`,
  )
}

/** Formats an option as `-w`, or by its long name if it has no letter. */
export function formatOption(table: OptionTable, name: string): string {
  return table[name]?.short === undefined ? `--${name}` : `-${table[name].short}`
}

/**
 * Returns notes about the thresholds and patterns of a call that can never trigger.
 * `given` are the options as they were written. Only they show an empty value, because the parser drops it.
 */
export function describeNeverTriggering(
  table: OptionTable,
  values: AnyValues,
  given: readonly GivenOption[],
): string[] {
  const notes = given.flatMap(({ name, value }) => {
    const option = table[name]
    if (!takesValue(option) || !option.kind.whyNeverTriggers) return []
    const { kind, type } = option
    const all: unknown[] = type === 'many' ? [values[name]].flat() : [values[name]]
    const reason: string | undefined = isGiven(option, values[name])
      ? all.map(each => kind.whyNeverTriggers?.(each, values)).find(Boolean)
      : value === ''
        ? 'its value is empty'
        : undefined
    return reason === undefined ? [] : `${formatOption(table, name)} can never trigger: ${reason}`
  })
  return [...new Set(notes)]
}

/** Returns notes about the values of an option that match nothing. `what` names the thing to match, such as `tracked script`. */
export function describeUnmatched(option: string, unmatched: readonly string[], what: string): string[] {
  return unmatched.map(each => `--${option} ${quote(each)} matches no ${what}`)
}
