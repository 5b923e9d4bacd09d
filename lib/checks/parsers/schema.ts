/** For documents that one host writes and another reads. A schema gives the type, the keys that may be sent, and the limits. */

import { formatCount } from '@lvs/plugin/text'
import * as z from 'zod'

// zod would write and compile a function for each schema, but most of them read only one value.
z.config({ jitless: true })

type Frozen<Value> = Value extends object ? { readonly [Key in keyof Value]: Frozen<Value[Key]> } : Value

/** The values of a schema, read-only at every depth. */
export type TypeOf<Schema extends z.ZodType> = Frozen<z.output<Schema>>

/** To compile a schema costs as much as reading about so many items. */
const manyItems = 200

const itemsOfLists = new WeakMap<z.core.$ZodType, z.ZodType>()

/** Stops at the first invalid item. z.array() would keep an error for each, and a short answer can unpack to millions. */
export function list<Item extends z.ZodType>(item: Item, most: number) {
  let count = 0
  let reader: Item = item
  const schema = z.unknown().transform((items, context): z.output<Item>[] => {
    const refuse = (message: string, path: PropertyKey[] = []): never => {
      context.issues.push({ code: 'custom', input: undefined, message, path })
      return z.NEVER
    }
    if (!Array.isArray(items)) return refuse(`expected a list of at most ${most} items`)
    if (items.length > most) {
      context.issues.push({ code: 'too_big', origin: 'array', maximum: most, input: undefined })
      return z.NEVER
    }
    const valid: z.output<Item>[] = []
    for (const each of items) {
      if (++count === manyItems) reader = z.compile(item)
      const read = reader.safeParse(each)
      if (!read.success) {
        const [issue] = read.error.issues
        const path: PropertyKey[] = [valid.length, ...(issue?.path ?? [])]
        if (issue?.code !== 'too_big') return refuse(issue?.message ?? '', path)
        context.issues.push({ ...issue, input: undefined, path })
        return z.NEVER
      }
      valid.push(read.data)
    }
    return valid
  })
  itemsOfLists.set(schema, item)
  return schema
}

/** `reports is above the limit of 2,000 items`. undefined if a value is refused for another reason than its length. */
export function describeExcess(error: unknown): string | undefined {
  const issue = error instanceof z.ZodError ? error.issues[0] : undefined
  if (issue?.code !== 'too_big' || !['array', 'string'].includes(issue.origin)) return undefined
  const name: string = issue.path.findLast(key => typeof key === 'string') ?? 'a value'
  return `${name} is above the limit of ${formatCount(Number(issue.maximum))} ${issue.origin === 'array' ? 'items' : 'characters'}`
}

/** A copy with only the keys that the schema declares, at every depth. Unlike parse(), it refuses no value. */
export function keepDeclared<Schema extends z.ZodType>(
  schema: Schema,
  value: TypeOf<Schema>,
): TypeOf<Schema> {
  return keepKeys(schema, value) as TypeOf<Schema>
}

type Keeper = (value: object) => unknown
/** A large cluster has thousands of equal blocks, so each schema is only inspected once. */
const keepers = new WeakMap<z.core.$ZodType, Keeper>()

function keepKeys(schema: z.core.$ZodType, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  return keepers.getOrInsertComputed(schema, makeKeeper)(value)
}

/** An object in a place where the schema has none is dropped. The options of a union must differ in `kind`. */
function makeKeeper(schema: z.core.$ZodType): Keeper {
  const { def, parent } = (schema as z.core.$ZodTypes)._zod
  const item = def.type === 'array' ? def.element : itemsOfLists.get(parent ?? schema)
  if (item !== undefined)
    return value => (Array.isArray(value) ? value.map(each => keepKeys(item, each)) : undefined)
  if (def.type === 'optional' || def.type === 'catch') return makeKeeper(def.innerType)
  if (def.type === 'pipe') return makeKeeper(def.in)
  if (def.type === 'union')
    return value => {
      const option = def.options.find(each => each._zod.propValues?.kind?.has(Reflect.get(value, 'kind')))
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
