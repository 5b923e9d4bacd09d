import { adaptOption } from './site-option-values.ts'
import { type Shape, shapeBelow } from './site-shape.ts'
import {
  type Path,
  type Reading,
  readSeconds,
  readYesOrNo,
  resolveLocal,
  typedText,
  Unquoted,
} from './site-typing.ts'
import { doubtText } from './site-values.ts'

/**
 * Reads a value as it was meant: an item as a list, `"5666"` and `30s` as numbers, `01` as a text, `no` as false, and an
 * empty line as the default. The schema refuses what remains wrong.
 * @throws Refusal
 */
export function adapt(value: unknown, shape: Shape | undefined, path: Path, reading: Reading): unknown {
  // With an alias, a value can contain itself.
  if (shape === undefined) return value
  if (shape.anyOf !== undefined) return adaptOption(value, path, reading)
  const text: string | undefined = typedText(value)
  if (shape.type === 'array' && (text !== undefined || Array.isArray(value)))
    return [value]
      .flat()
      .flatMap(each => splitItems(each, shape.items))
      .map((each, at) => adapt(each, shape.items, [...path, at], reading))
  if (text !== undefined) return adaptText(text, value, shape, path, reading)
  if (shape.type !== 'object' || Array.isArray(value)) return value ?? undefined
  return Object.fromEntries(
    Object.entries(value ?? {})
      .map(([key, each]) => [key, adapt(each, shapeBelow(shape, key), [...path, key], reading)])
      .filter(([, each]) => each !== undefined),
  )
}

/** `admins, ops` is two items, unless an item may contain a comma. */
function splitItems(item: unknown, { pattern, allOf = [] }: Shape = {}): unknown[] {
  if (typeof item !== 'string' || !item.includes(',')) return [item]
  const patterns: string[] = [pattern, ...allOf.map(each => each.pattern)].flatMap(each => each ?? [])
  if (patterns.every(each => new RegExp(each).test('a=b,c'))) return [item]
  return item.split(',').map(each => each.trim())
}

function adaptText(text: string, value: unknown, shape: Shape, path: Path, reading: Reading): unknown {
  switch (shape.type) {
    case 'number':
    case 'integer':
      if (value instanceof Unquoted) return value.value
      if (/^\d+(?:\.\d+)?$/.test(text)) return Number(text)
      return (shape.format === 'seconds' ? readSeconds(text) : undefined) ?? text
    case 'boolean':
      return readYesOrNo(text) ?? text
    default: {
      if (shape.format === 'path') return resolveLocal(text, path, reading)
      const problem: string | undefined = doubtText(shape.format, text)
      if (problem !== undefined) reading.doubt(path, problem)
      return shape.enum?.find(word => word === text.toLowerCase()) ?? text
    }
  }
}
