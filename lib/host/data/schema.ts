/**
 * Helpers for the zod schemas of documents that one host writes and another reads.
 * A schema gives the type, the keys that may be sent, and the limits.
 */

import * as z from 'zod'

// zod would write and compile a function for each schema, but most of them read only one value.
z.config({ jitless: true })

type Frozen<Value> = Value extends object ? { readonly [Key in keyof Value]: Frozen<Value[Key]> } : Value

/** The values of a schema, read-only at every depth. */
export type TypeOf<Schema extends z.ZodType> = Frozen<z.output<Schema>>

/** The number of items after which the item schema is compiled. Compiling costs about as much as parsing so many items. */
const manyItems = 200

/** Maps the input schema of each `list` to its item schema. A refined copy of the list has the same input. */
export const itemsOfLists = new WeakMap<z.core.$ZodType, z.ZodType>()

/**
 * Returns a schema for an array of at most `max` items that stops at the first invalid one. z.array() would keep an error
 * for each, and a short compressed response can expand to millions of items.
 */
export function list<Item extends z.ZodType>(item: Item, max: number) {
  let count = 0
  let reader: Item = item
  const schema = z.unknown().transform((items, context): z.output<Item>[] => {
    const refuse = (message: string, path: PropertyKey[] = []): never => {
      context.issues.push({ code: 'custom', input: undefined, message, path })
      return z.NEVER
    }
    if (!Array.isArray(items)) return refuse(`expected a list of at most ${max} items`)
    if (items.length > max) {
      context.issues.push({ code: 'too_big', origin: 'array', maximum: max, input: undefined })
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
  itemsOfLists.set(schema.in, item)
  return schema
}
