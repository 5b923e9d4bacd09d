/** Turns the simulated failures of a pair of directors into the differences that --peer reports. */

import { groupAlike } from '@lvs/host/data'
import { type Phrase, say } from '@lvs/plugin/text'
import { directors } from '../directors.ts'
import { difference, type PeerDifference } from './difference.ts'
import { explainTrial, type Models, type SimulatedFailure } from './simulate-failures.ts'

/** The longest acceptable delay of a failover, in seconds. Clients give up before that. */
const maxDelay = 30

interface FailoverFlaw {
  readonly reason: string
  readonly result: Phrase
  readonly hint: Phrase
}

/**
 * Reports failures that leave the VIPs with both directors, with none, or too long with the wrong one.
 * Each kind is reported once.
 */
export function compareFailovers(trials: readonly SimulatedFailure[], models: Models): PeerDifference[] {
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

function describeFailure(failure: SimulatedFailure['failure']): Phrase {
  if (failure === undefined) return 'after their start'
  const { side, tracker } = failure
  return tracker === undefined
    ? say`if ${directors[side]} dies`
    : say`if ${tracker.name} fails on ${directors[side]}`
}

function findFlaw(trial: SimulatedFailure): FailoverFlaw | undefined {
  const { failure, course } = trial
  const { instance, after, isRestless, obstacles } = course
  const group = obstacles.find(obstacle => obstacle.kind === 'sync group')
  const delay = obstacles.find(obstacle => obstacle.kind === 'preempt delay')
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

/** Reports the trackers whose failure on the MASTER cannot move the VIPs to the other director, each once. */
export function compareWeights(trials: readonly SimulatedFailure[], models: Models): PeerDifference[] {
  return groupAlike(trials, ({ failure }) => failure?.tracker?.name).flatMap(same => {
    const differences = same.values().map(each => reportWeight(each, models))
    return differences.find(Boolean) ?? []
  })
}

/** Reports a failure after which the same director keeps the VIPs. An obstacle with `holder` is a weight, or nopreempt. */
function reportWeight(trial: SimulatedFailure, models: Models): PeerDifference | undefined {
  const { failure, course } = trial
  const obstacle = course.obstacles.find(obstacle => 'holder' in obstacle)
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
  const mark = place?.mark ?? models[side].instances.find(instance => instance.name === course.instance)?.mark
  return {
    ...difference('pair-weight', text, hints, [mark], { reason, master, backup }),
    about: { instances: [course.instance], vips: course.vips, trackers: [name] },
  }
}
