/** Explains why a standby does not take over, in the same words for --peer, status, what-if and check_lvs_failover. */

import { describeAge } from '@lvs/host/data'
import type { FailoverObstacle, TrackerRef } from '@lvs/host/simulation'
import { joinWords, type Phrase, plural, say } from '@lvs/plugin/text'

/** A failover that should happen when these trackers fail. */
export interface ExpectedFailover {
  readonly instance: string
  readonly vips: readonly string[]
  /** The trackers that fail on the VIP owner. */
  readonly trackers: readonly TrackerRef[]
  /** True if the trackers are not known to fail: the priorities are those that a failure would cause. */
  readonly isForeseen?: true | undefined
}

/** The reason and its fix. Without a fix, the standby has a fault of its own, whose cause is still to find. */
export type ObstacleExplanation = readonly [because: Phrase, fix?: Phrase]

/** The fix for VIPs that vanish together with the first address of their network. */
export const promoteSecondaries =
  'On all directors, add promote_secondaries to the instances of these VIPs, and reload keepalived'

/**
 * Says why a standby does not take over, and how to fix that. In `obstacle`, `director` is the standby, `holder` is the VIP
 * owner, and `failing` lists the trackers that fail on the standby. `deaf` (it accepts no adverts) is not handled here.
 */
export function explainObstacle(
  obstacle: Exclude<FailoverObstacle, { kind: 'deaf' }>,
  { instance, vips, trackers, isForeseen }: ExpectedFailover,
  nameOf: (director: string) => Phrase = director => director,
): ObstacleExplanation {
  const standby = nameOf(obstacle.director)
  const names = listTrackers(trackers) || 'its trackers'
  // The hint says "weight 0". Without any weight, a tracked file has weight 1, and a tracked script that of its vrrp_script.
  const useWeight = (weight: number, name = names) => `Use weight ${weight} for ${name} on all directors`
  const useSameOrder =
    'Use the same sync groups on all directors, and give their members the same order of priorities'
  switch (obstacle.kind) {
    case 'weight': {
      const { holderPriority, priority, weight, neededWeight, failing } = obstacle
      const [first, second] = trackers
      if (failing.length > 0) {
        const isSame = failing.every(({ name }) => trackers.some(tracker => tracker.name === name))
        const end = isSame ? ' too' : `, which lowers its priority to ${priority}`
        return [say`${nameTrackers(failing)} ${plural(failing.length, 'fails', 'fail')} on ${standby}${end}`]
      }
      const contest = say`priority ${holderPriority} on ${nameOf(obstacle.holder)} ${isForeseen ? 'would not be' : 'is not'} below ${priority} on ${standby}`
      if (first === undefined) return [say`in ${obstacle.instance}, ${contest}`, useSameOrder]
      // The weight is 0 if this member of the sync group does not track what has failed.
      if (weight === 0)
        return [
          `${obstacle.instance} is in the same sync group, but does not track ${names}`,
          `Track ${names} in the vrrp_sync_group on all directors`,
        ]
      const subject = second === undefined ? `weight ${weight} of ${names} is` : `weights of ${names} are`
      return [say`the ${subject} too small: ${contest}`, useWeight(neededWeight, first.name)]
    }
    case 'secondary':
      return [
        say`the kernel of ${standby} removes all addresses of a subnet together with the first one, ${obstacle.primary}`,
        promoteSecondaries,
      ]
    case 'nopreempt':
      return [say`${standby} has nopreempt, which ignores the weight of ${names}`, useWeight(0)]
    case 'preempt delay':
      return [
        say`${standby} waits ${describeAge(obstacle.seconds)} before it takes over (preempt_delay)`,
        say`${useWeight(0)}, or lower preempt_delay on ${standby}`,
      ]
    case 'tracker ignored': {
      const [where, alternative] =
        obstacle.reason === 'sync group'
          ? ['in a sync group', 'move it to the vrrp_sync_group']
          : ['with priority 255', 'a priority below 255']
      return [
        `keepalived ignores ${nameTrackers(trackers.slice(0, 1))}: a weight has no effect ${where}`,
        `${useWeight(0, trackers[0]?.name)}, or ${alternative}`,
      ]
    }
    case 'sync group':
      return [
        say`${obstacle.instance} is in the same sync group on ${standby}, and cannot become MASTER`,
        useSameOrder,
      ]
    case 'FAULT': {
      const describe = ({ kind, name }: TrackerRef) => `${name} ${kind === 'interface' ? 'is down' : 'fails'}`
      const failing = joinWords(obstacle.failing.map(describe), 3)
      return [say`${standby} is in FAULT state${failing && `: ${failing} there`}`]
    }
    case 'stopped':
      return [say`keepalived is not running on ${standby}`]
    case 'host down':
      return [say`${standby} is down`, say`Bring ${standby} back`]
    case 'no such instance':
      return [
        say`${standby} has no instance with ${vips[0] ?? `the virtual_router_id of ${instance}`}`,
        say`Give ${standby} the instance ${instance}, with the same VIPs`,
      ]
  }
}

function listTrackers(trackers: readonly TrackerRef[]): string {
  const names = trackers.map(({ name }) => name)
  return joinWords(names, 3)
}

/** Names trackers in a sentence: `the tracked script chk_haproxy`. */
export function nameTrackers(trackers: readonly TrackerRef[]): string {
  return `the ${trackers.length === 1 ? `tracked ${trackers[0]?.kind}` : 'trackers'} ${listTrackers(trackers)}`
}
