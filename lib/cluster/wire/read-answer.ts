import * as z from 'zod'
import { problemSchema, sentReport, sentView } from './answer.ts'
import { readEnvelope } from './envelope.ts'
import { type TypeOf, time } from './fields.ts'

export const answerSchema = z.object({
  /** Nothing was checked. */
  problem: problemSchema.pick({ text: true, hint: true, actions: true }).optional(),
  /** When the checks began and ended. */
  began: time,
  ended: time,
  reports: z.array(sentReport).max(2_000),
  view: sentView.optional(),
})
export type Answer = TypeOf<typeof answerSchema>

/** Reads what writeAnswer() has written on another host. Returns undefined for anything else. */
export function readAnswer(output: string): Answer | undefined {
  const sent = readEnvelope(output)
  return sent?.ok ? answerSchema.safeParse(sent.value).data : undefined
}
