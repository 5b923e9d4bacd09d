/** The parts of the store on which an open alarm may rest. Without them, another node would report a false recovery. */

import { inflateSync } from 'node:zlib'
import type { TypeOf } from '@lvs/checks/parsers'
import * as z from 'zod'
import { names } from './fields.ts'
import { maxMemoryBytes } from './memory.ts'
import { occurrencesSchema } from './occurrences.ts'
import { storedAnswersSchema } from './websites.ts'

const contentSchema = z.object({
  sightings: occurrencesSchema.shape.list,
  /** Of the websites that fail. */
  answers: storedAnswersSchema,
  usedPools: names,
})
export type HandoverContent = TypeOf<typeof contentSchema>

/** A missing or damaged line hands nothing over. */
export function unpackHandover(packed: string | undefined): HandoverContent {
  const nothing: HandoverContent = { sightings: [], answers: [], usedPools: [] }
  if (packed === undefined) return nothing
  try {
    const json = inflateSync(Buffer.from(packed, 'base64url'), { maxOutputLength: maxMemoryBytes })
    return contentSchema.parse(JSON.parse(json.toString()))
  } catch {
    return nothing
  }
}
