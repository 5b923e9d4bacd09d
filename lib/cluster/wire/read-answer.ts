import type { TypeOf } from '@lvs/host/data'
import type { Failure } from '@lvs/host/probes'
import * as z from 'zod'
import { migrateAnswer } from '#migrate/answer.ts'
import { sentView } from './answer.ts'
import { explainExcess, readEnvelope, refuseFormat } from './envelope.ts'
import { arrayOf } from './fields.ts'
import { sentReport } from './report.ts'
import { snapshotSchema } from './snapshot.ts'
import { answerFormat } from './write-answer.ts'

export const answerSchema = snapshotSchema.pick({ problem: true, began: true, ended: true }).extend({
  format: z.literal(answerFormat),
  results: arrayOf(sentReport, 2_000),
  view: sentView.optional(),
})
type SentAnswer = TypeOf<typeof answerSchema>
type AgentAnswer = Omit<SentAnswer, 'results'> & { readonly reports: SentAnswer['results'] }

/** Reads what writeAnswer() has written on another host. Returns undefined for anything else. */
export function readAnswer(output: string): AgentAnswer | undefined {
  const sent = readEnvelope(output)
  const data = sent?.ok ? answerSchema.safeParse(migrateAnswer(sent.value)).data : undefined
  if (data === undefined) return undefined
  const { results, ...rest } = data
  return { ...rest, reports: results }
}

/** Why readAnswer() has refused an output, if a limit or a later format is the reason. */
export function explainRefusal(output: string): Failure | undefined {
  const sent = readEnvelope(output)
  if (!sent?.ok) return sent
  const { format } = Object(sent.value)
  if (Number.isInteger(format) && format > answerFormat) return refuseFormat('answer', format)
  return explainExcess(answerSchema.safeParse(migrateAnswer(sent.value)).error)
}
