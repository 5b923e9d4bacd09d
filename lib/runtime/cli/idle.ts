import { withVerb } from '../../core/text.ts'
import type { Option, Table } from './option.ts'

/**
 * Options that have no effect in some calls, although the result is right. The output then has a note. If the result would
 * mislead, `validate` refuses the call instead. test/checks/contract/pairs/ finds options that are in neither.
 */
export interface Idle<Values> {
  readonly options: readonly (keyof Values & string)[]
  /** Completes "--x has no effect …". */
  readonly when: string
  applies(values: Values): boolean
}

type AnyValues = Readonly<Record<string, unknown>>

/** True if the value of an option differs from its default. */
function isGiven(option: Option | undefined, value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0
  if (option?.type === 'single') return value !== option.fallback
  return value !== undefined && value !== false && value !== 0
}

/** The options of a call that have no effect. Each appears once, with its first reason. */
export function findIdle<Values extends AnyValues>(
  rules: readonly Idle<Values>[],
  table: Table,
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

/** `--no-verify has no effect without TLS` */
export function describeIdle<Values extends AnyValues>(
  rules: readonly Idle<Values>[],
  table: Table,
  values: Values,
): string[] {
  const write = (name: string) => (table[name]?.short === undefined ? `--${name}` : `-${table[name].short}`)
  return findIdle(rules, table, values).map(
    ({ names, when }) => `${withVerb(names.map(write), 'has', 'have')} no effect ${when}`,
  )
}
