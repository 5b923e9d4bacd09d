import type { Cluster } from '../model/cluster.ts'
import { listGeneralDoubts } from './doubts.ts'
import { listGeneralGaps } from './gaps.ts'
import { judgeVips } from './judge-vips.ts'
import { makeIdleEvent, playAll } from './moves.ts'
import { type Prediction, sortConcerns } from './prediction.ts'
import { judgePresent } from './present.ts'

/** A real server moves no VIP. But its clients are only served if one director has each VIP. */
export function addDirectors(predictions: readonly Prediction[], cluster: Cluster): Prediction[] {
  const { vips } = playAll(cluster, [makeIdleEvent(cluster)])
  const doubts = listGeneralDoubts(cluster)
  const present = judgeVips(vips, cluster)
  const gaps = listGeneralGaps(cluster)
  return predictions.map(each => ({
    ...each,
    vips,
    concerns:
      doubts.length > 0
        ? doubts
        : sortConcerns([...present, ...each.concerns, ...judgePresent(vips, cluster, each.question.host)]),
    unseen: [...each.unseen, ...gaps],
  }))
}
