/** Migrates the files of `status --save` and of the history. They contain the responses of agents, which may be older. */

import { type Json, toFormat2 } from '@lvs/host/state'
import { addOccurrences } from './occurrences.ts'
import { removeQuotations } from './quotations.ts'
import { addActions, indexAddresses, migrateReport } from './report.ts'
import { migrateView } from './trees.ts'

export function migrateSavedSnapshot(file: Json): unknown {
  return toFormat2(file, () => {
    removeQuotations(file, file.version)
    for (const snapshot of [file.snapshot, ...(file.others ?? [])]) migrateSnapshot(snapshot)
  })
}

function migrateSnapshot(snapshot: Json): void {
  const { layout, reports, views } = snapshot
  const known = indexAddresses(layout)
  const byHost = Map.groupBy<string, Json>(reports, ({ host }) => host)
  for (const report of reports) migrateReport(report, known)
  for (const view of views) migrateView(view, byHost.get(view.host) ?? [])
  addActions(snapshot.problem)
  addOccurrences(snapshot)
  // A director before 0.10.0 has described a health check without its query.
  for (const service of layout.services)
    if (service.unasked === 'older agent') service.unasked = 'no question'
}
