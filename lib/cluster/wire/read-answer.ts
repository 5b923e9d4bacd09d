import type { TypeOf } from '@lvs/checks/parsers'
import type { Failure } from '@lvs/checks/probe'
import { sentReport, sentView } from './answer.ts'
import { explainExcess, readEnvelope } from './envelope.ts'
import { arrayOf } from './fields.ts'
import { filterOlderQuotations, isOlder } from './older-text.ts'
import { snapshotSchema } from './snapshot.ts'

export const answerSchema = snapshotSchema.pick({ problem: true, began: true, ended: true }).extend({
  reports: arrayOf(sentReport, 2_000),
  view: sentView.optional(),
})
type AgentAnswer = TypeOf<typeof answerSchema>

/** Reads what writeAnswer() has written on another host. Returns undefined for anything else. */
export function readAnswer(output: string): AgentAnswer | undefined {
  const sent = readEnvelope(output)
  if (!sent?.ok) return undefined
  const { data } = answerSchema.safeParse(sent.value)
  return isOlder(Object(sent.value).version) ? filterOlderQuotations(data) : data
}

/** True if the outputs of the checks come from an older agent and may quote another program. They must not be saved then. */
export function hasRawOutputs(output: string, { reports }: AgentAnswer): boolean {
  if (!reports.some(({ problems }) => problems.some(({ values }) => values?.error !== undefined)))
    return false
  const sent = readEnvelope(output)
  return isOlder(sent?.ok && Object(sent.value).version)
}

/** Why readAnswer() has refused an output, if a limit is the reason. */
export function findExceededLimit(output: string): Failure | undefined {
  const sent = readEnvelope(output)
  return sent?.ok ? explainExcess(answerSchema.safeParse(sent.value).error) : sent
}
