/** No decision reads a sentence of an agent, so a later version can change each one. */

import { readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { compareDecisions } from './support/decisions.ts'
import type { Law } from './support/law.ts'
import { Output } from './support/output.ts'

export const wording: Law = {
  title: '7: other sentences change no state and no cause',
  needs: ['shapes/dr-redirect-on-standby/healthy/looks/nrpe'],
  minTrials: { sentences: [10, 2_000], upgrade: [3, 1_000] },
  *tryOn(before) {
    const scrambled = scramble(before.snapshot, '') as Snapshot
    yield compareDecisions('sentences scrambled', before, new Output(scrambled))
    if (before.status.state === 'OK') return
    const [same, other] = [before.snapshot, scrambled].map(each => listNotified(new Output(each, before)))
    yield {
      kind: 'upgrade during an alarm',
      subject: `${same} → ${other}`,
      demands: { 'nobody is notified again': same === other },
    }
  },
}

/** The ends of the paths at which a snapshot has sentences. */
const sentences = new RegExp(
  `\\.(?:${[
    '(?:problems?|shares|stoppers)\\.(?:text|hint|symptom)',
    'phrase\\.parts(?:\\.text)?',
    '(?:actions|hint|silence|mistakes|error)\\.text',
    'values\\.(?:symptom|summary|comparison|error|logged)',
    'unchecked\\.subject',
    '(?:unchecked|collectionErrors|servers|sources|unreached)\\.reason',
    '(?:idle\\.last|upsets|defect)\\.(?:text|detail)',
    'origins\\.silence|settings\\.gap|whyNoServices|answer\\.failure|certificate\\.problem|history\\.problem',
  ].join('|')})$`,
)

/** Replaces the letters of each sentence. Equal sentences stay equal. */
function scramble(value: unknown, path: string): unknown {
  if (typeof value === 'string') return sentences.test(path) ? value.replace(/[a-z]/gi, rotate) : value
  if (Array.isArray(value)) return value.map(each => scramble(each, path))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, scramble(each, `${path}.${key}`)]),
  )
}

function rotate(letter: string): string {
  return String.fromCharCode(letter.charCodeAt(0) + (letter.toLowerCase() < 'n' ? 13 : -13))
}

/** What decides about the next notification: the states, and the faults that each service has reported. */
function listNotified({ clients, redundancy }: Output): string {
  return JSON.stringify(
    [clients, redundancy].map(({ state, memory = '' }) => {
      const { seen, told: notified, ended, isChanging, notices = [] } = readMemory(memory) ?? {}
      return [state, seen, notified, ended, isChanging, notices.map(each => each?.state)]
    }),
    (_, each) => (each instanceof Map ? [...each] : each),
  )
}
