import * as z from 'zod'
import { limits } from '../../core/limits.ts'
import { name, type TypeOf, time } from './fields.ts'

const spellSchema = z.object({
  /** `absence` and `downtime` are those of a director. */
  kind: z.enum(['lost server', 'absence', 'downtime', 'fault']),
  /** A host. For a fault, its rule too. */
  subject: name,
  /** The look before it, its first and its last look, and the look after it. */
  before: time,
  first: time,
  last: time,
  after: time.optional(),
})
/** Looks in a row that have seen the same trouble. */
export type Spell = TypeOf<typeof spellSchema>

export const spellsSchema = z.array(spellSchema).max(limits.spells)
