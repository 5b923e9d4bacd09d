import { say } from '@lvs/plugin/text'
import { groupAlike } from '#core/group-alike.ts'
import { directors } from '../directors.ts'
import { type Difference, difference } from './difference.ts'
import { explainTrial, type Models, type Trial } from './trials.ts'

/** Trackers whose failure on the MASTER cannot move the VIPs to the other director, each once. */
export function compareWeights(trials: readonly Trial[], models: Models): Difference[] {
  return groupAlike(trials, ({ failure }) => failure?.tracker?.name).flatMap(same => {
    const differences = same.values().map(each => report(each, models))
    return differences.find(Boolean) ?? []
  })
}

function report(trial: Trial, models: Models): Difference | undefined {
  const { failure, course } = trial
  const obstacle = course.obstacles.find(each => 'holder' in each)
  const name = failure?.tracker?.name
  if (failure === undefined || name === undefined || obstacle === undefined) return undefined
  const { side } = failure
  if (`${course.after}` !== side) return undefined
  const { kind: reason, holderPriority: master, priority: backup, weight, place } = obstacle
  const [because, fix = []] = explainTrial(obstacle, trial)
  const text = say`a failure of ${name} on ${directors[side]} cannot move ${course.instance}, because ${because}`
  const mayBeMeant = reason === 'weight' && weight !== 0
  const hints = [
    fix,
    mayBeMeant ? 'If its weight is only a preference, name it with --preference' : [],
  ].flat()
  const mark = place?.mark ?? models[side].instances.find(each => each.name === course.instance)?.mark
  return {
    ...difference('pair-weight', text, hints, [mark], { reason, master, backup }),
    about: { instances: [course.instance], vips: course.vips, trackers: [name] },
  }
}
