/**
 * The saved state that an open alarm may depend on, which one monitoring node hands over to the next.
 * Without it, the other node would report a false recovery.
 */

import { inflateSync } from 'node:zlib'
import type { TypeOf } from '@lvs/host/data'
import { toFormat2 } from '@lvs/host/state'
import * as z from 'zod'
import { maxMemoryBytes } from './alarm-state.ts'
import { names } from './fields.ts'
import { occurrencesSchema } from './occurrences.ts'
import { storedAnswersSchema } from './websites.ts'

const contentSchema = z.object({
  /** When each problem was first and last seen. */
  occurrences: occurrencesSchema.shape.list,
  /** The last responses of the websites that fail. */
  answers: storedAnswersSchema,
  usedPools: names,
})
export type HandoverContent = TypeOf<typeof contentSchema>

/** Unpacks the content of a handover line. A missing or damaged line hands nothing over. */
export function unpackHandover(packed: string | undefined): HandoverContent {
  const nothing: HandoverContent = { occurrences: [], answers: [], usedPools: [] }
  if (packed === undefined) return nothing
  try {
    const json = inflateSync(Buffer.from(packed, 'base64url'), { maxOutputLength: maxMemoryBytes })
    return contentSchema.parse(toFormat2(JSON.parse(json.toString())))
  } catch {
    return nothing
  }
}
