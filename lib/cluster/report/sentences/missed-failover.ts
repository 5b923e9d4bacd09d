/**
 * Explains why a VIP stays on a director whose service fails (a "stay"), and what to do about it.
 * `notify` is the notify script that should have started the service or moved its address.
 * `refusal` says why keepalived has not run it, and `starts` names the unit that it starts.
 */

import { describeAge } from '@lvs/host/data'
import { type Action, fix, inspect } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import type { MissedFailover } from '#diagnose/details.ts'
import type { NoFailoverReason } from '#diagnose/missed-failover/reason.ts'
import { explainRefusal, explainStay } from '#predict/no-failover.ts'
import { makeStep, type NextStep } from './steps.ts'

/** Returns the words for a reason, and its action. */
function explain(
  reason: NoFailoverReason,
  { instance, vip }: MissedFailover,
): ReturnType<typeof explainStay> {
  return explainStay(reason, { instance, vips: [vip], trackers: [], ...reason })
}

/** Describes the notify script and why the VIP has not moved. These sentences follow the cause. */
export function describeStay(stay: MissedFailover | undefined): string[] {
  if (stay === undefined) return []
  const { holder, reason } = stay
  const why: string | undefined = reason && `The VIP stays on ${holder}, because ${explain(reason, stay)[0]}`
  return [describeNotify(stay), why].filter(each => each !== undefined)
}

/** Says whether the notify script has run. keepalived neither waits for it nor logs its exit code. */
function describeNotify({ holder, notify }: MissedFailover): string | undefined {
  if (notify === undefined) return undefined
  const { keyword, program, seconds = 0, starts, refusal, task } = notify
  const result = task === 'service' ? ', but the service does not run' : ''
  const script = starts === undefined ? `${keyword} ${program}${result}` : `${keyword} to start ${starts}`
  return refusal === undefined
    ? `${holder} became MASTER ${describeAge(seconds)} ago and ran ${script}`
    : `keepalived on ${holder} did not run ${keyword}: ${explainRefusal(program, refusal)[0]}`
}

/** Returns the steps for the notify script and the next failover. They come after those that bring the service back. */
export function adviseStay(stay: MissedFailover | undefined): NextStep[] {
  if (stay === undefined) return []
  const { holder, notify, reason } = stay
  const forReason = reason && adviseReason(reason, stay)
  return [
    ...(notify ? [makeStep(`also on ${holder}`, adviseNotify(notify), true)] : []),
    ...(forReason ? [makeStep('for the next failover', forReason, true)] : []),
  ]
}

function adviseNotify({ program, starts, refusal }: NonNullable<MissedFailover['notify']>): Action {
  if (refusal !== undefined) return explainRefusal(program, refusal)[1]
  return inspect(
    `Find out whether ${starts === undefined ? program : `the start of ${starts}`} has failed, because keepalived does not log the exit code`,
    starts === undefined ? undefined : `journalctl -n 30 -u ${quoteWord(starts)}`,
  )
}

/** The reasons that mean that no tracked script tests the service. Their usual advice is to add one. */
const withoutTest: readonly NoFailoverReason['kind'][] = [
  'untracked',
  'script-unused',
  'succeeds',
  'no-failure',
]

/** Returns the fix for the next failover. `caveat` says why a usual tracked script would not help. */
function adviseReason(reason: NoFailoverReason, stay: MissedFailover): Action | undefined {
  const { caveat } = stay
  if (caveat !== undefined && withoutTest.includes(reason.kind))
    return caveat === 'started by notify'
      ? fix('Track a vrrp_script that tests the service only on the MASTER. On a standby, it must succeed')
      : undefined
  const [, action] = explain(reason, stay)
  // Omit a mere inspection, because a standby with a fault has a finding of its own, which shows the cause.
  return action.kind !== 'fix' && reason.kind !== 'not-run' ? undefined : action
}
