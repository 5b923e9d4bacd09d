import { severity } from '../../core/state.ts'
import { joinWords, withVerb } from '../../core/text.ts'
import type { ServiceCourse } from '../../simulation/ipvs/course.ts'
import { moveServices } from '../../simulation/ipvs/move.ts'
import type { Event, Situation } from '../../simulation/situation.ts'
import type { VipCourse } from '../../simulation/vrrp/course.ts'
import type { Cluster } from './cluster.ts'
import { listGeneralDoubts } from './doubts.ts'
import { listGeneralGaps } from './gaps.ts'
import { judgeHolders, listPrograms, listUntested } from './judge-holders.ts'
import { judgeVips } from './judge-vips.ts'
import { findGap, hasMoved, listNames, playAll } from './moves.ts'
import type { Concern, Prediction } from './prediction.ts'
import { judgeServices } from './services/judge.ts'
import { judgeUnmanaged } from './unmanaged.ts'
import { formatSeconds } from './words.ts'

export interface Happening extends Pick<Prediction, 'question' | 'condition'> {
  readonly events: readonly Event[]
  readonly isPlanned: boolean
}

/** Plays some events through VRRP and IPVS, and judges what clients get afterwards. */
export function assess(
  cluster: Cluster,
  { question, condition, events, isPlanned }: Happening,
): Prediction & { readonly after: Situation } {
  const course = playAll(cluster, events)
  const moves = course.vips
  const services = moveServices(cluster.situation, course)
  const general = listGeneralDoubts(cluster)
  const unmanaged = judgeUnmanaged(events, moves, cluster)
  const own = [
    ...judgeVips(moves, cluster),
    ...judgeHolders(moves, cluster),
    ...unmanaged.concerns,
    ...judgeServices(cluster, services, { isPlanned }),
  ]
  const hasPrograms =
    listPrograms(cluster, new Set(moves.filter(hasMoved).flatMap(({ vips }) => vips))).length > 0
  return {
    question,
    condition,
    outcome: describeMoves(moves),
    // A wrong start would lead to false statements.
    concerns: general.length > 0 ? general : sortConcerns(own),
    vips: moves.map(({ failed: _, ...each }) => each),
    services,
    broken: hasPrograms || cluster.isFilesOnly ? undefined : countBroken(services),
    notes: hasPrograms
      ? ['open connections to a program on the director break when its VIP moves']
      : undefined,
    unseen: [...unmanaged.unseen, ...listUntested(moves, cluster), ...listGeneralGaps(cluster)],
    after: course.after,
  }
}

export function sortConcerns(concerns: readonly Concern[]): Concern[] {
  return concerns.toSorted((one, other) => severity(one.state) - severity(other.state))
}

function countBroken(services: readonly ServiceCourse[]): number | undefined {
  if (services.some(({ broken }) => broken === undefined)) return undefined
  return services.reduce((sum, { broken = 0 }) => sum + broken, 0)
}

/** `192.0.2.10 moves to lvs2, and nobody answers for up to 3.6 s` */
function describeMoves(courses: readonly VipCourse[]): string {
  const moved = courses.filter(each => hasMoved(each) && each.after.length > 0)
  const parts = [...Map.groupBy(moved, ({ after }) => joinWords(after))].map(
    ([holder, own]) => `${withVerb(own.flatMap(listNames), 'moves', 'move', 3)} to ${holder}`,
  )
  const gap = Math.max(0, ...courses.map(each => findGap(each)?.most ?? 0))
  const start = parts.length === 0 ? 'no VIP moves' : parts.join(', ')
  return gap < 0.05 ? start : `${start}, and clients get no answer for up to ${formatSeconds(gap)}`
}
