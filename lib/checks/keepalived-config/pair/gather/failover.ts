import { type Phrase, say } from '@lvs/plugin/text'
import { groupAlike } from '#core/group-alike.ts'
import { directors } from '../directors.ts'
import { type Difference, difference } from './difference.ts'
import { explainTrial, type Models, type Trial } from './trials.ts'

/** Clients give up before so many seconds have passed. */
const maxDelay = 30

interface FailoverFlaw {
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
  return groupAlike(flawed, ({ reason }) => reason).map(([{ failure, course, reason, result, hint }]) => {
    const own = models[failure?.side ?? 'own'].instances.find(({ name }) => name === course.instance)
    const mark = course.obstacles.find(({ place }) => place !== undefined)?.place?.mark ?? own?.mark
    const values = { reason, tracker: failure?.tracker?.name }
    return difference('pair-failover', say`${describeFailure(failure)}, ${result}`, hint, [mark], values)
  })
}

function describeFailure(failure: Trial['failure']): Phrase {
  if (failure === undefined) return 'after their start'
  const { side, tracker } = failure
  return tracker === undefined
    ? say`if ${directors[side]} dies`
    : say`if ${tracker.name} fails on ${directors[side]}`
}

function findFlaw(trial: Trial): FailoverFlaw | undefined {
  const { failure, course } = trial
  const { instance, after, isRestless, obstacles } = course
  const group = obstacles.find(each => each.kind === 'sync group')
  const delay = obstacles.find(each => each.kind === 'preempt delay')
  const [because = '', hint = 'Find the reason with lvs-checks what-if --files-only FILE1 FILE2'] = group
    ? explainTrial(group, trial)
    : []
  if (isRestless)
    return { reason: 'restless', result: `${instance} keeps moving between the directors`, hint }
  if (after.length > 1)
    return { reason: 'split', result: say`${directors.both} are MASTER of ${instance}`, hint }
  if (after.length === 0) return { reason: 'vacant', result: `no director is MASTER of ${instance}`, hint }
  if (failure?.tracker === undefined) return undefined
  if (group !== undefined && after[0] === failure.side)
    return { reason: 'sync group', result: say`${instance} stays there, because ${because}`, hint }
  if (delay === undefined || delay.seconds <= maxDelay) return undefined
  const [waits, fix = hint] = explainTrial(delay, trial)
  return { reason: 'preempt_delay', result: say`${instance} moves late, because ${waits}`, hint: fix }
}
