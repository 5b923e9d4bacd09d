/** Turns the response of another host into the result of `check_lvs_cluster --relay`. */

import type { Failure } from '@lvs/host/probes'
import { type State, state } from '@lvs/plugin'
import { report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import type { RelayOptions } from './options.ts'

export function judgeRelay(facts: RelayFacts, { on, nrpe }: RelayOptions): Finding {
  if (facts.kind === 'result') return state(facts.state, facts.output.split(/ \||\n/, 1)[0] ?? '')
  if (facts.kind === 'version')
    return state('OK', `ssh reaches the agent of ${on?.host}, version ${facts.version}`)
  const { kind, text: reason, hint: actions } = facts
  const text: string =
    kind === 'agent-silent'
      ? `${nrpe === undefined ? 'ssh' : 'NRPE'} gets no results from ${on?.host}: ${reason}`
      : reason
  return report(kind, text, { values: { reason }, actions })
}

/** Returns the output of the other host unchanged, with its perfdata. */
export function passOutput(facts: RelayFacts, { output }: RelayOptions): string | undefined {
  return facts.kind === 'result' && output === 'text' ? facts.output : undefined
}

/** The result of one call on another host, as plain JSON. */
export type RelayFacts =
  | { readonly kind: 'result'; readonly state: State; readonly output: string }
  | { readonly kind: 'version'; readonly version: string }
  | ({ readonly kind: 'agent-silent' | 'cluster-unreadable' | 'not-checked' } & Pick<
      Failure,
      'text' | 'hint'
    >)
