import { buildAndCacheCluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import type { FaultExplanation } from '../../lib/cluster/report/explanation.ts'
import { type Summary, summarizeCluster } from '../../lib/cluster/report/summary.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'

/** Returns a copy whose model is built only once, as in a real run. Use it to ask many questions about one snapshot. */
export function withModel(snapshot: Snapshot): Snapshot {
  // The product finds the model by this list, and other tests may have the same recording.
  const copy: Snapshot = { ...snapshot, views: [...snapshot.views] }
  buildAndCacheCluster(copy)
  return copy
}

/** What `status` tells about a look. */
export function diagnose(snapshot: Snapshot): Summary {
  return summarizeCluster(makeCluster(snapshot))
}

/** The same without the predictions, which cost more than the rest. */
export function diagnoseFaults(snapshot: Snapshot): Summary {
  return summarizeCluster(makeCluster(snapshot), false)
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
