import { itemsOfLists, type TypeOf } from '@lvs/host/data'
import * as z from 'zod'

/** Returns a copy with only the keys that the schema declares, at every depth. Unlike parse(), it rejects no value. */
export function keepDeclared<Schema extends z.ZodType>(
  schema: Schema,
  value: TypeOf<Schema>,
): TypeOf<Schema> {
  return keepKeys(schema, value) as TypeOf<Schema>
}

type UnionByKind = z.ZodDiscriminatedUnion<z.ZodType<{ kind: string }>[], 'kind'>
type KeyFilter = (value: object) => unknown

/** Caches the filter of each schema. A large cluster has thousands of equal blocks. */
const keyFilters = new WeakMap<z.core.$ZodType, KeyFilter>()

function keepKeys(schema: z.core.$ZodType, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  return keyFilters.getOrInsertComputed(schema, makeKeyFilter)(value)
}

/**
 * Builds the function that keeps the declared keys of a schema. It drops an object where the schema has none.
 * A union must be discriminated by `kind`.
 */
function makeKeyFilter(schema: z.core.$ZodType): KeyFilter {
  const { def } = schema as z.ZodArray | z.ZodOptional | z.ZodCatch | z.ZodPipe | z.ZodUnion | z.ZodObject
  const item = def.type === 'array' ? def.element : itemsOfLists.get(schema)
  if (item !== undefined)
    return value => (Array.isArray(value) ? value.map(each => keepKeys(item, each)) : undefined)
  if (def.type === 'optional' || def.type === 'catch') return makeKeyFilter(def.innerType)
  if (def.type === 'pipe') return makeKeyFilter(def.in)
  if (def.type === 'union')
    return value => {
      const option = z.getDiscriminatedOption(schema as UnionByKind, Reflect.get(value, 'kind'))
      return option && keepKeys(option, value)
    }
  if (def.type !== 'object') return () => undefined
  const fields = Object.entries(def.shape).map(([key, inner]) => ({ key, inner }))
  return (value: Partial<Record<string, unknown>>) => {
    const kept: Record<string, unknown> = {}
    for (const { key, inner } of fields) {
      const found = keepKeys(inner, value[key])
      if (found !== undefined) kept[key] = found
    }
    return kept
  }
}
