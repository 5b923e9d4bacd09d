/** For documents that one host writes and another reads. A schema gives the type, the keys that may be sent, and the limits. */

import * as z from 'zod'

// zod would write and compile a function for each schema, but most of them read only one value.
z.config({ jitless: true })

type Frozen<Value> = Value extends object ? { readonly [Key in keyof Value]: Frozen<Value[Key]> } : Value

/** The values of a schema, read-only at every depth. */
export type TypeOf<Schema extends z.ZodType> = Frozen<z.output<Schema>>

/** To compile a schema costs as much as reading about so many items. */
const manyItems = 200

/** The item schema of each list(), by the input of its pipe. A refined copy of the list has the same input. */
export const itemsOfLists = new WeakMap<z.core.$ZodType, z.ZodType>()

/** Stops at the first invalid item. z.array() would keep an error for each, and a short answer can unpack to millions. */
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
