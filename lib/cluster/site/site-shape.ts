import type * as z from 'zod'
import { fix, type Hint } from '../../core/action.ts'
import { advise, nearest } from '../../core/nearest.ts'
import { count, quote } from '../../core/text.ts'

/** A part of the JSON Schema of the site file. */
export interface Shape {
  readonly type?: string
  readonly properties?: Readonly<Record<string, Shape>>
  readonly required?: readonly string[]
  readonly additionalProperties?: Shape | false
  readonly items?: Shape
  readonly anyOf?: readonly Shape[]
  readonly allOf?: readonly Shape[]
  readonly enum?: readonly string[]
  readonly pattern?: string
  readonly format?: string
}

export function shapeBelow(
  { properties, additionalProperties, items }: Shape,
  key: PropertyKey,
): Shape | undefined {
  if (typeof key === 'number') return items
  return properties?.[String(key)] ?? (additionalProperties || undefined)
}

/** What is wrong with a value, without its name, and what helps. */
export interface Mistake {
  readonly problem: string
  readonly hint?: Hint
}

/** Explains a setting that does not exist. */
export function explainUnknown(key: string, path: readonly PropertyKey[], whole: Shape): Mistake {
  const { properties = {} } = shapeAt(path, whole)
  const names = Object.keys(properties)
  if (names.some(name => key.startsWith(`${name}:`))) return { problem: 'write a space after the colon' }
  const near = nearest(key, names)
  const above = names.filter(name => Object.hasOwn(properties[name]?.properties ?? {}, key))
  if (near === undefined && above.length > 0)
    return { problem: `did you mean ${above.map(name => `${name}.${key}`).join(' or ')}?` }
  return near === undefined && names.includes('options')
    ? {
        problem: advise(key, names),
        hint: [fix(`If it is an option of the check, write options: { ${key}: … }`)],
      }
    : { problem: advise(key, names) }
}

const kinds: Readonly<Record<string, string>> = {
  string: 'a text: write it in quotes',
  number: 'a number',
  integer: 'a whole number',
  boolean: 'true or false',
  array: 'a list, such as [a, b]',
}

const counted: Readonly<Record<string, string>> = { string: 'character', array: 'item' }

/** Explains a value that the schema refuses. */
export function explainValue(issue: z.core.$ZodIssue, value: unknown, whole: Shape): string {
  if (issue.code === 'invalid_value')
    return `${quote(String(value))} is unknown, ${advise(String(value), issue.values.map(String))}`
  if (issue.code === 'invalid_union') return 'expected a text, a number, a list of texts, yes or no'
  if (issue.code === 'invalid_key') return issue.issues[0]?.message ?? issue.message
  const { type = '', format, properties, required } = shapeAt(issue.path, whole)
  const unit: string = format === 'seconds' ? 'second' : (counted[type] ?? '')
  const write = (amount: number | bigint): string => (unit === '' ? `${amount}` : count(Number(amount), unit))
  if (issue.code === 'too_big') return `expected at most ${write(issue.maximum)}`
  if (issue.code === 'too_small') return `expected at least ${write(issue.minimum)}`
  if (issue.code !== 'invalid_type') return issue.message
  if (format === 'seconds')
    return `expected ${type === 'integer' ? 'whole seconds' : 'a time'}, such as 30, 30s or 5m`
  const [first = 'name'] = required ?? Object.keys(properties ?? {})
  return `expected ${kinds[type] ?? `settings, such as ${first}: ${typeof value === 'string' && value.length <= 40 ? value : '…'}`}`
}

export function shapeAt(path: readonly PropertyKey[], whole: Shape): Shape {
  return path.reduce<Shape>((shape, key) => shapeBelow(shape, key) ?? {}, whole)
}
