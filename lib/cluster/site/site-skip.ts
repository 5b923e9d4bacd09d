/** A mistake in a setting that no verdict needs must not end the monitoring. The checks skip that setting. */

import type * as z from 'zod'
import { nearest } from '../../core/nearest.ts'
import { type Shape, shapeAt } from './site-shape.ts'
import type { Path } from './site-typing.ts'

/** These settings only name things, or shape the generated files. `*` stands for each entry. */
const withoutVerdict: readonly (readonly string[])[] = [
  ...['cluster', 'real-servers.*', 'vips.*.name', 'directors.*.copy', 'system', 'systems'],
  ...[
    'existing-hosts',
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

/** The settings to skip because of an issue. undefined if a verdict may depend on one of them. */
export function findSkippable(issue: z.core.$ZodIssue, whole: Shape): Path[] | undefined {
  const found: (Path | undefined)[] =
    issue.code === 'unrecognized_keys'
      ? issue.keys.map(key => (isHarmless(key, issue.path, whole) ? [...issue.path, key] : undefined))
      : [findSetting(issue.path)]
  return found.every(each => each !== undefined) ? found : undefined
}

function findSetting(path: Path): Path | undefined {
  const setting = withoutVerdict.find(
    keys => keys.length <= path.length && keys.every((key, at) => key === '*' || key === path[at]),
  )
  return setting && path.slice(0, setting.length)
}

/** Any other unknown key may be a setting with a wrong name or a wrong indentation. */
const remark = /^(?:comments?|desc|description|notes?|owner|version|x-.*)$/i

function isHarmless(key: string, path: Path, whole: Shape): boolean {
  if (findSetting(path) !== undefined || remark.test(key)) return true
  const near: string | undefined = nearest(key, Object.keys(shapeAt(path, whole).properties ?? {}))
  return near !== undefined && findSetting([...path, near]) !== undefined
}

/** False if the value does not have this setting. */
export function removeSetting(value: unknown, path: Path): boolean {
  const parent: object = path.slice(0, -1).reduce((inner, key) => Object(inner[key]), Object(value))
  const key: PropertyKey = path.at(-1) ?? ''
  return Object.hasOwn(parent, key) && Reflect.deleteProperty(parent, key)
}
