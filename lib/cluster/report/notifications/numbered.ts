/**
 * Computes the result of a numbered service (`--alarm`), which notifies about a further problem while the main service is
 * already in alarm.
 */

import { fix, inspect } from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import type { Finding } from '#rules/findings.ts'
import type { PreviousResults } from '#wire/alarm-state.ts'
import { sanitizeForNotification } from './format.ts'

/**
 * The output while a numbered service and its main service are OK.
 * It promises nothing, because a service is also OK before its first check.
 */
export const noFurtherAlarm: string = 'No further alarm: the main service has no alarm'
/** The output when the alarm has ended. A numbered service has no evidence of its own, so it claims nothing about clients. */
const recovery: string = 'This alarm has ended, and the main service has none'

/**
 * Returns the result that the main service has saved for the service with this number. It needs no model of the cluster.
 * The main service is number 1, so `states` begins with it, and `notices` with number 2.
 */
export function judgeNumbered(number: number, { states, isHard, memory, receipt }: PreviousResults): Finding {
  const notice = memory?.notices[number - 2]
  if (notice !== undefined)
    return state(notice.state, sanitizeForNotification(notice.text), {
      explanation: notice.lines?.map(sanitizeForNotification),
    })
  const isOk: boolean = states[number - 1] === 'OK'
  if (states[0] === 'OK') return state('OK', isOk ? noFurtherAlarm : recovery)
  // The last output refers to a state file that is missing. One notification is enough, so only number 2 changes its state.
  if (memory === undefined && receipt !== undefined && isHard)
    return state(
      number === 2 ? 'UNKNOWN' : (states[number - 1] ?? 'OK'),
      'The check cannot tell whether more has failed: the state directory lacks the result of the main service',
      {
        actions: [
          fix(
            'If nobody has deleted it, several hosts or users may run the checks. Then write notify: { memory: output } in the site file, and generate the objects again',
          ),
        ],
      },
    )
  if (memory !== undefined || isOk) return state('OK', 'No further alarm: the main service has the alarm')
  const text = 'The check cannot tell whether this problem has ended: the main service has no result'
  return state('UNKNOWN', text, { actions: [inspect('Read the output of the main service')] })
}
