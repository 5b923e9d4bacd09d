/**
 * Keeps an alarm open after the monitoring host has lost its saved state, or while it cannot save it.
 * Only that state knows which sources and which failures an alarm is based on. Without it, a blind run looks like a repair.
 */

import type { NonEmpty } from '@lvs/host/data'
import { elsewhere, fix } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import type { ClusterOptions } from '#load/options/options.ts'
import type { Cluster } from '#model/cluster.ts'
import { findClaim } from '#model/weigh/claim.ts'
import type { PreviousResults, StateTracking } from '#wire/alarm-state.ts'
import { type AlarmLevels, toLevels } from '#wire/levels.ts'
import type { ClientSentence } from '../sentences/clients.ts'
import type { Cause } from './causes.ts'
import type { AlarmReport } from './client-alarms.ts'

/** The alarm key of the lost state. The part of a key before the tab is its host, and this one has none. */
const lossKey: string = '\tstate lost'
const loss: AlarmLevels = toLevels([lossKey], 'UNKNOWN')

/** True if the last output refers (by its `receipt`) to a file with the alarm state that the state directory lacks. */
function lacksMemory({ receipt, memory }: PreviousResults): boolean {
  return receipt !== undefined && memory === undefined
}

/**
 * Notices whether the open alarm of a service has lost its saved state. `lostAt` is set from then until --confirm-repair.
 * `savedState` describes the state file: when it began (`since`), the last --confirm-repair (`confirmed`), and why this run could
 * not write it (`refusal`). It is absent if the state directory is switched off.
 * `trustedUntil` is not before the beginning of the file that the last run has used, so a later `since` means a replaced file.
 * With --handover, the output carries the state, so nothing is tracked.
 */
export function trackState(
  { savedState, ended }: Cluster,
  { previous, about, handover }: ClusterOptions,
): StateTracking {
  if (previous === undefined || handover) return {}
  const { trustedUntil, lostAt } = previous.memory?.tracking ?? {}
  const { since = 0, confirmed = 0, refusal } = savedState ?? {}
  // A refused write only counts for Clients. Redundancy has an alarm of its own for it.
  const isLostNow: boolean = refusal ? about === 'clients' : since > (trustedUntil ?? since)
  // The clock may have been set back since the loss.
  const openLoss: number | undefined = lostAt && lostAt > confirmed ? Math.min(lostAt, ended) : undefined
  const isInAlarm: boolean = previous.isHard && previous.states[0] !== 'OK'
  return {
    trustedUntil: savedState ? (refusal ? undefined : Math.max(trustedUntil ?? ended, since)) : trustedUntil,
    lostAt: !isInAlarm ? undefined : isLostNow || lacksMemory(previous) ? ended : openLoss,
  }
}

/**
 * True if this run shows by itself that no alarm remains, whatever the lost state had contained.
 * Clients needs responses to the real clients of all services (`served`). Redundancy needs all sources, and no waiting fault.
 */
export function provesRecovery(answer: AlarmReport, cluster: Cluster, { about }: ClusterOptions): boolean {
  if (answer.alarms.size > 0 || cluster.savedState?.refusal) return false
  if (about === 'clients') return findClaim(cluster).strength === 'served'
  return !answer.held?.length && cluster.evidence.sources.every(({ isReadable }) => isReadable)
}

/**
 * Adds the loss to the alarms, and keeps all others from ending. Beside another alarm, it sends no notification.
 * `status` is the command that shows the cluster.
 * `alarms` are the causes for the text. Only `levels` notify, and `isHidden` keeps an alarm from ending.
 */
export function addStateLoss(answer: AlarmReport, { savedState }: Cluster, status: string): AlarmReport {
  const { reason, actions = [] } = savedState?.refusal ?? {}
  const confirm = elsewhere(
    fix('If all works again, run on the monitoring host', `${status} --confirm-repair`),
  )
  const cause: Cause = {
    rule: 'cannot-store',
    state: 'UNKNOWN',
    about: {},
    text:
      reason === undefined
        ? 'the state directory of the monitoring host was deleted, damaged or not writable during the alarm'
        : `the monitoring host cannot write to its state directory: ${reason}`,
    actions: [...actions.slice(0, 1), confirm],
  }
  const doubt: NonEmpty<ClientSentence> = [
    { state: 'UNKNOWN', text: 'The check cannot tell whether all problems have ended' },
  ]
  return {
    ...answer,
    alarms: new Map([...answer.alarms, [cause, loss]]),
    levels: answer.alarms.size === 0 ? loss : answer.levels,
    isHidden: () => true,
    isUnrelated: other => other !== cause && answer.isUnrelated?.(other) === true,
    describeWho: (some, notified) => (some.has(cause) ? doubt : answer.describeWho(some, notified)),
  }
}

/**
 * Replaces a lost record of the notifications.
 * The main service keeps the present alarms, the second one reports the loss, and the third one keeps its state.
 * So none of them recovers, and none repeats an alarm. `told` lists the alarms that each of the three has notified about.
 */
export function replaceLostMemory(previous: PreviousResults, { levels }: AlarmReport): PreviousResults {
  if (!lacksMemory(previous)) return previous
  const [state = 'OK', second = 'OK', third = 'OK'] = previous.states
  const keep = (level: State): AlarmLevels => toLevels(level === 'OK' ? [] : [lossKey], level)
  // Without another alarm, the main service reports the loss.
  const told: AlarmLevels[] = levels.has(lossKey)
    ? [new Map(), keep(second), keep(third)]
    : [levels, loss, keep(third)]
  return {
    ...previous,
    memory: { stamp: previous.stamp, seen: new Map(), seenState: state, state, told, ended: [], notices: [] },
  }
}
