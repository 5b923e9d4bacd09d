import { type Phrase, say } from '../../../../core/phrase.ts'
import { findPriority } from '../../../../simulation/vrrp/priority.ts'
import { directors } from '../directors.ts'
import { type Difference, difference } from './difference.ts'
import { type Models, opposite, type Side, type Trial } from './trials.ts'

/** Trackers whose failure on the MASTER cannot move the VIPs to the other director, each once. */
export function compareWeights(trials: readonly Trial[], models: Models): Difference[] {
  const byTracker = Map.groupBy(trials, ({ failure }) => failure?.tracker?.name)
  return [...byTracker.values()].flatMap(
    same =>
      same
        .values()
        .map(each => report(each, models))
        .find(Boolean) ?? [],
  )
}

function report({ failure, course }: Trial, models: Models): Difference | undefined {
  const obstacle = course.obstacles.find(each => each.kind === 'weight' || each.kind === 'nopreempt')
  const name = failure?.tracker?.name
  if (failure === undefined || name === undefined || obstacle === undefined) return undefined
  const { side } = failure
  if (`${course.after}` !== side) return undefined
  const there = directors[opposite(side)]
  const make = (
    reason: Phrase,
    hints: readonly Phrase[],
    [master, backup]: readonly (number | undefined)[],
  ): Difference => {
    const text = say`a failure of ${name} on ${directors[side]} cannot move ${course.instance}: ${reason}`
    const mark =
      obstacle.place?.mark ?? models[side].instances.find(each => each.name === course.instance)?.mark
    return {
      ...difference('pair-weight', text, hints, [mark], { reason: obstacle.kind, master, backup }),
      about: { instances: [course.instance], vips: course.vips, trackers: [name] },
    }
  }
  if (obstacle.kind === 'nopreempt') {
    const priorityOn = (director: Side, instance: string) => {
      const { candidate } = models[director].instances.find(each => each.name === instance) ?? {}
      return candidate && findPriority(candidate, each => director === side && each.name === name)
    }
    return make(
      say`${there} has nopreempt, which ignores weights`,
      [say`Use weight 0 for ${name} on ${directors.both}`],
      [priorityOn(side, course.instance), priorityOn(opposite(side), obstacle.instance)],
    )
  }
  const { instance, holderPriority, priority, weight, neededWeight } = obstacle
  if (weight === 0)
    return make(
      `${instance} is in the same sync group, but does not track it`,
      [say`Track ${name} in the vrrp_sync_group on ${directors.both}`],
      [holderPriority, priority],
    )
  return make(
    say`with its weight, priority ${holderPriority} is not below the ${priority} of ${there}`,
    [
      say`Use weight ${neededWeight} for ${name} on ${directors.both}`,
      'If its weight is only a preference, name it with --preference',
    ],
    [holderPriority, priority],
  )
}
