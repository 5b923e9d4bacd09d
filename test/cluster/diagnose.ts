import { type Cluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import type { FaultExplanation } from '../../lib/cluster/report/explanation.ts'
import { type Summary, summarizeCluster } from '../../lib/cluster/report/summary.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'

/** The models of the snapshots about which a test asks many questions. */
export const models = new WeakMap<Snapshot, Cluster>()

/** Builds the model of a snapshot only once, as a real run does. */
export function withModel(snapshot: Snapshot): Snapshot {
  models.getOrInsertComputed(snapshot, makeCluster)
  return snapshot
}

/** What `status` tells about a look. */
export function diagnose(snapshot: Snapshot): Summary {
  return summarizeCluster(models.get(snapshot) ?? makeCluster(snapshot))
}

/** The same without the predictions, which cost more than the rest. */
export function diagnoseFaults(snapshot: Snapshot): Summary {
  return summarizeCluster(models.get(snapshot) ?? makeCluster(snapshot), false)
}

/** The words for each fault that is not planned. */
export function explainAll(snapshot: Snapshot): FaultExplanation[] {
  const { causes, explain } = diagnoseFaults(snapshot)
  return causes.map(explain)
}

/** All that `status` tells about a cause, after the sentence about clients. */
export function describeWhole({ reason, background }: FaultExplanation): string {
  return [reason[0], ...background.map(({ text }) => text)].join('. ')
}

export function describeFirst(snapshot: Snapshot): string {
  return explainAll(snapshot).slice(0, 1).map(describeWhole).join()
}
