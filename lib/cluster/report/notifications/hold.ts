/**
 * Builds the results that must not change the state of a service.
 * A monitoring host that can check nothing reports that once, through the service Clients.
 */

import { type Action, inspect } from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import { formatPhrase, type Phrase } from '@lvs/plugin/text'
import type { ClusterOptions } from '#load/options/options.ts'
import type { Cluster } from '#model/cluster.ts'
import { adviseConfirmation } from '#model/evaluate/traffic/actions.ts'
import { describeSilences } from '#model/evaluate/traffic/silence.ts'
import type { Finding } from '#rules/findings.ts'
import { type PreviousResults, writeMemory } from '#wire/alarm-state.ts'
import { addHandover } from '#wire/handover.ts'
import { beginSentence } from '../sentences/first-line.ts'
import { sanitizeForNotification } from './format.ts'

/** Returns the saved alarm state of the last output, or the `receipt` that refers to its file, so that the next run gets it. */
function repeatMemory({ receipt, memory }: PreviousResults): string | undefined {
  return receipt ?? (memory && writeMemory(memory))
}

/** Returns a result with which the main service keeps the state about which it has notified. Only a HARD state has notified. */
export function holdState(previous: PreviousResults, reason: string): Finding {
  const [last = 'OK'] = previous.isHard ? previous.states : []
  const finding: Finding = state(
    last,
    `Not checked, so the last state stays: ${reason}. See the service Clients`,
  )
  return last === 'OK' ? finding : { ...finding, memory: repeatMemory(previous) }
}

/**
 * Returns a result that prevents a RECOVERY, or undefined if the service may recover. The alarm stays while clients have failures
 * that are too new for a PROBLEM (`brief`). It also stays while the regular clients of a service have not been seen since its
 * outage, or since the pause of an UNKNOWN. `status` is the command that shows the cluster.
 */
export function holdAlarm(
  previous: PreviousResults,
  { brief = [], evidence, ended, naming }: Cluster,
  status: string,
): Finding | undefined {
  const [last = 'OK'] = previous.states
  const impact = brief.find(({ place }) => place === 'service')
  const awaited = evidence.silences.filter(
    ({ outageEnd, isAfterPause }) => outageEnd !== undefined || (isAfterPause && last === 'UNKNOWN'),
  )
  const reason: Phrase | undefined =
    impact?.text ?? (awaited.length > 0 ? describeSilences(awaited, ended) : undefined)
  if (reason === undefined || !previous.isHard || last === 'OK') return undefined
  const text: string = `${beginSentence(formatPhrase(reason))}, so the alarm stays`
  const actions: Action[] = [
    inspect('Next step on the monitoring host', status),
    ...(impact ? [] : [adviseConfirmation('the service works for your clients', { naming })]),
  ]
  return { ...state(last, sanitizeForNotification(text), { actions }), memory: repeatMemory(previous) }
}

/**
 * Returns the result for an overloaded monitoring host. Only Clients reports the overload (`finding`).
 * Redundancy and the numbered services (`alarm`) keep their states.
 */
export function judgeOverload(
  finding: Finding,
  { previous, about, alarm, handover }: ClusterOptions,
): Finding {
  if (previous === undefined) return finding
  const reason: string = formatPhrase(finding.text)
  if (alarm !== undefined)
    return state(previous.states[alarm - 1] ?? 'OK', `Not checked, so the last state stays: ${reason}`)
  const held: Finding =
    about === 'clients' ? { ...finding, memory: repeatMemory(previous) } : holdState(previous, reason)
  return addHandover(held, handover)
}
