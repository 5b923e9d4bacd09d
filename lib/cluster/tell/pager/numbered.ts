import { look } from '../../../core/action.ts'
import { type Finding, state } from '../../../core/finding.ts'
import type { ClusterOptions } from '../../site/options.ts'
import type { Previous } from '../../wire/memory.ts'
import { makeRobust } from './mail.ts'

/** The sentence of a numbered service while its main service is OK. */
export function describeCalm(about: unknown): string {
  return about === 'clients' ? 'Clients are served' : 'Nothing is broken that clients do not feel yet'
}

/** The verdict for `--alarm`: what the main service has left for the one with this number. It needs no model of the cluster. */
export function judgeNumbered(
  number: number,
  { states, memory }: Previous,
  { about }: ClusterOptions,
): Finding {
  const notice = memory?.notices[number - 2]
  if (notice !== undefined) return state(notice.state, makeRobust(notice.text))
  if (states[0] === 'OK') return state('OK', describeCalm(about))
  if (memory !== undefined || states[number - 1] === 'OK')
    return state('OK', 'No news: the main service has the alarm')
  return state(
    'UNKNOWN',
    'The check cannot tell whether this problem has ended: the main service has no result',
    {
      actions: [look('Read the output of the main service')],
    },
  )
}
