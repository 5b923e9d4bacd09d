import * as z from 'zod'
import type { Failure } from '../../probe/outcome.ts'
import { sentReport, sentView } from './answer.ts'
import { explainExcess, readEnvelope } from './envelope.ts'
import type { TypeOf } from './fields.ts'
import { lookSchema } from './look.ts'

export const answerSchema = lookSchema.pick({ problem: true, began: true, ended: true }).extend({
  reports: z.array(sentReport).max(2_000),
  view: sentView.optional(),
})
export type Answer = TypeOf<typeof answerSchema>

/** Reads what writeAnswer() has written on another host. Returns undefined for anything else. */
export function readAnswer(output: string): Answer | undefined {
  const sent = readEnvelope(output)
  return sent?.ok ? answerSchema.safeParse(sent.value).data : undefined
}

/** Why readAnswer() has refused an output, if a limit is the reason. */
export function findExceededLimit(output: string): Failure | undefined {
  const sent = readEnvelope(output)
  return sent?.ok ? explainExcess(answerSchema.safeParse(sent.value).error) : sent
}
