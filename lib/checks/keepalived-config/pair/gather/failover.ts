import { describeAge } from '../../../../core/days.ts'
import { type Phrase, say } from '../../../../core/phrase.ts'
import { directors } from '../directors.ts'
import { type Difference, difference } from './difference.ts'
import { type Models, opposite, type Trial } from './trials.ts'

/** Clients give up before so many seconds have passed. */
const longestDelay = 30

interface Flaw {
  readonly reason: string
  readonly result: Phrase
  readonly hint: Phrase
}

/** Failures that leave the VIPs with both directors, with none, or too long with the wrong one. Each kind is reported once. */
export function compareFailovers(trials: readonly Trial[], models: Models): Difference[] {
  const flawed = trials.flatMap(trial => {
    const flaw = findFlaw(trial)
    return flaw === undefined ? [] : { ...trial, ...flaw }
  })
  return [...Map.groupBy(flawed, ({ reason }) => reason).values()].flatMap(same =>
    same.slice(0, 1).map(({ failure, course, reason, result, hint }) => {
      const own = models[failure?.side ?? 'own'].instances.find(({ name }) => name === course.instance)
      const mark = course.obstacles.find(({ place }) => place !== undefined)?.place?.mark ?? own?.mark
      const values = { reason, tracker: failure?.tracker?.name }
      return difference('pair-failover', say`${describeFailure(failure)}, ${result}`, hint, [mark], values)
    }),
  )
}

function describeFailure(failure: Trial['failure']): Phrase {
  if (failure === undefined) return 'after their start'
  const { side, tracker } = failure
  return tracker === undefined
    ? say`if ${directors[side]} dies`
    : say`if ${tracker.name} fails on ${directors[side]}`
}

function findFlaw({ failure, course: { instance, after, isRestless, obstacles } }: Trial): Flaw | undefined {
  const isOfGroup = obstacles.some(({ kind }) => kind === 'sync group')
  const hint = isOfGroup
    ? 'Give the members of a sync group the same order of priorities'
    : 'Find the reason with lvs-checks what-if --files-only FILE1 FILE2'
  if (isRestless)
    return { reason: 'restless', result: `${instance} keeps moving between the directors`, hint }
  if (after.length > 1)
    return { reason: 'split', result: say`${directors.both} are MASTER of ${instance}`, hint }
  if (after.length === 0) return { reason: 'vacant', result: `no director is MASTER of ${instance}`, hint }
  if (failure?.tracker === undefined) return undefined
  if (isOfGroup && after[0] === failure.side)
    return { reason: 'sync group', result: `${instance} stays there`, hint }
  const delay = obstacles.find(each => each.kind === 'preempt delay')
  if (delay === undefined || delay.seconds <= longestDelay) return undefined
  return {
    reason: 'preempt_delay',
    result: say`${directors[opposite(failure.side)]} waits ${describeAge(delay.seconds)} before it takes over ${instance}`,
    hint: say`Use weight 0 for ${failure.tracker.name} on ${directors.both}, or lower preempt_delay`,
  }
}
