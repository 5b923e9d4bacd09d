import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { type Story, tellStory } from '../../lib/cluster/tell/story.ts'
import type { Look } from '../../lib/cluster/wire/look.ts'

/** What `status` tells about a look. */
export function diagnose(look: Look): Story {
  return tellStory(makeCluster(look))
}
