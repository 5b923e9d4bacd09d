import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { type Story, type ToldFault, tellStory } from '../../lib/cluster/tell/story.ts'
import type { Snapshot } from '../../lib/cluster/wire/look.ts'

/** What `status` tells about a look. */
export function diagnose(look: Snapshot): Story {
  return tellStory(makeCluster(look))
}

/** All that `status` tells about a cause, after the sentence about clients. */
export function describeWhole({ reason, explanation = [] }: ToldFault): string {
  return [reason[0], ...explanation].join('. ')
}

export function describeFirst(look: Snapshot): string {
  return diagnose(look).causes.slice(0, 1).map(describeWhole).join()
}
