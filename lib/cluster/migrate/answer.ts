/** Migrates the responses of agents. The documented upgrade begins with the monitoring host, so it reads older ones. */

import { type Json, moveKey, toFormat2 } from '@lvs/host/state'
import { removeQuotations } from './quotations.ts'
import { addActions, migrateReport } from './report.ts'
import { migrateView } from './trees.ts'

/** Converts the unpacked results of an agent. */
export function migrateAnswer(answer: Json): unknown {
  return toFormat2(answer, () => {
    // The key has a new name, so that an older monitoring host refuses the whole response instead of misreading its parts.
    moveKey(answer, 'reports', 'results')
    removeQuotations(answer, answer.version)
    addActions(answer.problem)
    for (const report of answer.results) migrateReport(report)
    migrateView(answer.view, answer.results)
  })
}

/** Converts the response about the next boot. Up to 0.14.0, it has a second list of facts. */
export function migrateBootAnswer(answer: Json): unknown {
  if (!Array.isArray(answer?.filter) || !Array.isArray(answer.facts)) return answer
  return { ...answer, facts: [...answer.facts, ...answer.filter] }
}
