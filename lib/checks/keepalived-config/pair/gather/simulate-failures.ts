/** Simulates each single failure of two directors, from their configuration files alone. */

import type { DescribedModel } from '@lvs/host/keepalived-conf'
import {
  type Event,
  type FailoverObstacle,
  listTracked,
  type SimulatedCluster,
  simulateEvent,
  simulateHealthyStart,
  type TrackerRef,
  type VipFailoverResult,
} from '@lvs/host/simulation'
import type { Phrase } from '@lvs/plugin/text'
import { explainObstacle, type ObstacleExplanation } from '#advice/explain-obstacle.ts'
import { directors, opposite, type Side } from '../directors.ts'

export type Models = Readonly<Record<Side, DescribedModel>>

/** One simulated failure, and what happens to the VIPs of one instance. */
export interface SimulatedFailure {
  /** Absent: both directors have started, and nothing has failed. Without a tracker, the director dies. */
  readonly failure?: { readonly side: Side; readonly tracker?: TrackerRef }
  /** The outcome. `before` and `after` list the VIP owners, and `doubt` is set if the outcome is only a guess. */
  readonly course: VipFailoverResult
}

const sides = ['own', 'peer'] as const
/**
 * The maximum number of combinations of instances and trackers.
 * Each tracker may concern each instance, and more would take seconds.
 */
export const maxWork = 20_000

export function explainTrial(
  obstacle: Exclude<FailoverObstacle, { kind: 'deaf' }>,
  { failure, course }: SimulatedFailure,
): ObstacleExplanation {
  const nameOf = (side: string): Phrase => (side === 'own' ? directors.own : directors.peer)
  return explainObstacle(obstacle, { ...course, trackers: failure?.tracker ? [failure.tracker] : [] }, nameOf)
}

/**
 * Simulates the start and each single failure, and returns only the certain results. undefined if the files are too large
 * for this.
 */
export function simulateSingleFailures(models: Models): SimulatedFailure[] | undefined {
  const isTooLarge = (model: DescribedModel) =>
    model.instances.length * (listTracked({ model }).length + 4) > maxWork
  if (sides.some(side => isTooLarge(models[side]))) return undefined
  const start = simulateHealthyStart(sides.map(name => ({ name, model: models[name], addresses: [] })))
  const trials = sides.flatMap(side => {
    const situation = favour(side, start.after)
    return [undefined, ...listTracked({ model: models[side] })].flatMap((tracker): SimulatedFailure[] => {
      const event: Event =
        tracker === undefined ? { kind: 'dies', director: side } : { kind: 'fails', director: side, tracker }
      const { vips } = simulateEvent(situation, event)
      return (
        vips
          // Keep the instances of which this side was the only MASTER, and which track what has failed.
          .filter(({ before, isTracked }) => `${before}` === side && (tracker === undefined || isTracked))
          .map(course => ({ failure: { side, tracker }, course }))
      )
    })
  })
  return [...start.vips.map(course => ({ course })), ...trials].filter(
    ({ course }) => course.doubt === undefined,
  )
}

/**
 * Simulates a restart of the other director, so that `side` gets the VIPs.
 * With nopreempt or equal priorities, it then keeps them.
 */
function favour(side: Side, situation: SimulatedCluster): SimulatedCluster {
  const director = opposite(side)
  return simulateEvent(simulateEvent(situation, { kind: 'stops', director }).after, {
    kind: 'starts',
    director,
  }).after
}
