/** Uses the JSON Schema of the site file to explain a mistake in it, and to decide whether the checks may skip that setting. */

import { fix, type Hint } from '@lvs/host/findings'
import { advise, count, nearest, quote } from '@lvs/plugin/text'
import type * as z from 'zod'

export type Path = readonly PropertyKey[]

/** A part of the JSON Schema of the site file. */
export interface SiteSchemaNode {
  readonly type?: string
  readonly properties?: Readonly<Record<string, SiteSchemaNode>>
  readonly required?: readonly string[]
  readonly additionalProperties?: SiteSchemaNode | false
  readonly items?: SiteSchemaNode
  readonly anyOf?: readonly SiteSchemaNode[]
  readonly allOf?: readonly SiteSchemaNode[]
  readonly enum?: readonly string[]
  readonly pattern?: string
  readonly format?: string
}

export function shapeBelow(
  { properties, additionalProperties, items }: SiteSchemaNode,
  key: PropertyKey,
): SiteSchemaNode | undefined {
  if (typeof key === 'number') return items
  return properties?.[String(key)] ?? (additionalProperties || undefined)
}

/** What is wrong with a value, without its name, and what helps. */
export interface SiteMistake {
  readonly problem: string
  readonly hint?: Hint
}

export function explainUnknown(key: string, path: Path, whole: SiteSchemaNode): SiteMistake {
  const { properties = {} } = shapeAt(path, whole)
  const names = Object.keys(properties)
  if (names.some(name => key.startsWith(`${name}:`))) return { problem: 'write a space after the colon' }
  const near = nearest(key, names)
  const above = names.filter(name => Object.hasOwn(properties[name]?.properties ?? {}, key))
  if (near === undefined && above.length > 0)
    return { problem: `did you mean ${above.map(name => `${name}.${key}`).join(' or ')}?` }
  const problem: string = advise(key, names)
  if (near !== undefined || !names.includes('options')) return { problem }
  return { problem, hint: [fix(`If it is an option of the check, write options: { ${key}: … }`)] }
}

const kinds: Readonly<Record<string, string>> = {
  string: 'a text: write it in quotes',
  number: 'a number',
  integer: 'a whole number',
  boolean: 'true or false',
  array: 'a list, such as [a, b]',
}

const counted: Readonly<Record<string, string>> = { string: 'character', array: 'item' }

export function explainValue(issue: z.core.$ZodIssue, value: unknown, whole: SiteSchemaNode): string {
  if (issue.code === 'invalid_value')
    return `${quote(String(value))} is unknown, ${advise(String(value), issue.values.map(String))}`
  if (issue.code === 'invalid_union') return 'expected a text, a number, a list of texts, yes or no'
  if (issue.code === 'invalid_key') return issue.issues[0]?.message ?? issue.message
  const { type = '', format, properties, required } = shapeAt(issue.path, whole)
  const unit: string = format === 'seconds' ? 'second' : (counted[type] ?? '')
  const sign: string = format === 'percent' ? ' %' : ''
  const write = (amount: number | bigint): string =>
    unit === '' ? amount + sign : count(Number(amount), unit)
  if (issue.code === 'too_big') return `expected at most ${write(issue.maximum)}`
  if (issue.code === 'too_small') return `expected at least ${write(issue.minimum)}`
  if (issue.code !== 'invalid_type') return issue.message
  if (format === 'percent') return 'expected a percentage, such as 5 or 5%'
  if (format === 'limits')
    return 'expected off, on, or thresholds such as { warning: 5%, critical: 20%, slow: 2s }'
  if (format === 'seconds')
    return `expected ${type === 'integer' ? 'whole seconds' : 'a time'}, such as 30, 30s or 5m`
  const [first = 'name'] = required ?? Object.keys(properties ?? {})
  return `expected ${kinds[type] ?? `settings, such as ${first}: ${typeof value === 'string' && value.length <= 40 ? value : '…'}`}`
}

function shapeAt(path: Path, whole: SiteSchemaNode): SiteSchemaNode {
  return path.reduce<SiteSchemaNode>((shape, key) => shapeBelow(shape, key) ?? {}, whole)
}

/**
 * The settings that only name things, or shape the generated files.
 * A mistake in one of them must not end the monitoring, so the checks skip it. `*` stands for each entry.
 */
const skippableSettings: readonly (readonly string[])[] = [
  ...['cluster', 'real-servers.*', 'vips.*.name', 'directors.*.copy', 'system', 'systems'],
  ...[
    'existing-hosts',
    'existing-services',
    'templates',
    'contacts',
    'alarms',
    'share',
    'notify',
    'period',
    'check',
    'notes-url',
    'icinga2',
  ],
  ...['monitoring', 'nrpe.user', 'nrpe.plugins', 'nrpe.timeout', 'ssh.timeout'],
].map(each => each.split('.'))

/** Returns the settings to skip because of an issue, or undefined if a check result may depend on one of them. */
export function findSkippable(issue: z.core.$ZodIssue, whole: SiteSchemaNode): Path[] | undefined {
  const found: (Path | undefined)[] =
    issue.code === 'unrecognized_keys'
      ? issue.keys.map(key => (isHarmless(key, issue.path, whole) ? [...issue.path, key] : undefined))
      : [findSetting(issue.path)]
  return found.every(path => path !== undefined) ? found : undefined
}

function findSetting(path: Path): Path | undefined {
  const setting = skippableSettings.find(
    keys => keys.length <= path.length && keys.every((key, at) => key === '*' || key === path[at]),
  )
  return setting && path.slice(0, setting.length)
}

/** Unknown keys that are only remarks. Any other unknown key may be a setting with a wrong name or a wrong indentation. */
const remark = /^(?:comments?|desc|description|notes?|owner|version|x-.*)$/i

function isHarmless(key: string, path: Path, whole: SiteSchemaNode): boolean {
  if (findSetting(path) !== undefined || remark.test(key)) return true
  const near: string | undefined = nearest(key, Object.keys(shapeAt(path, whole).properties ?? {}))
  return near !== undefined && findSetting([...path, near]) !== undefined
}

/** Removes a setting from the value. Returns false if the value does not have it. */
export function removeSetting(value: unknown, path: Path): boolean {
  const parent: object = path.slice(0, -1).reduce((inner, key) => Object(inner[key]), Object(value))
  const key: PropertyKey = path.at(-1) ?? ''
  return Object.hasOwn(parent, key) && Reflect.deleteProperty(parent, key)
}
