/** More failures or longer waits never lower the state. Each trial makes the traffic of the previous one worse. */

import { slowMs, type TimeBucket, type Traffic } from '../../../lib/balancers/traffic/traffic.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import type { Law } from './support/law.ts'
import { Output } from './support/output.ts'

interface Step {
  readonly subject: string
  readonly worsen: (bucket: TimeBucket) => TimeBucket
}

const ladders: Readonly<Record<string, readonly Step[]>> = {
  'more failures': [0.03, 0.1, 0.3, 1].map(share => ({
    subject: `${100 * share} % of the good requests fail`,
    worsen: bucket => addFailures(bucket, share),
  })),
  'longer waits': [500, 5_000, 16_000, 120_000].map(ms => ({
    subject: `each answer takes ${ms} ms longer`,
    worsen: bucket => addWait(bucket, ms),
  })),
}

/** Seconds. A change begins before the oldest stretch, or it has just begun. */
const reaches = { always: Number.POSITIVE_INFINITY, lately: 20 }
/** UNKNOWN must not replace an alarm. */
const ranks: readonly State[] = ['OK', 'UNKNOWN', 'WARNING', 'CRITICAL']

export const worseTraffic: Law = {
  title: '6: worse traffic never lowers the state',
  needs: ['"failure":{"kind":"status"', '"late":'],
  minTrials: { 'more failures': [8, 800], 'longer waits': [4, 400] },
  *tryOn(recorded, { dice }) {
    for (const [kind, steps] of Object.entries(ladders))
      for (const [when, reach] of dice.choose(Object.entries(reaches), 1)) {
        let before: Output = recorded
        for (const { subject, worsen } of steps) {
          const snapshot = changeTraffic(recorded.snapshot, each => (each.age < reach ? worsen(each) : each))
          if (snapshot === undefined) continue
          // Without a previous result, no earlier alarm can hold the state.
          const after = new Output(snapshot)
          const holds = (view: 'status' | 'clients'): boolean =>
            ranks.indexOf(after[view].state) >= ranks.indexOf(before[view].state)
          yield {
            kind: `${kind}, ${when}`,
            subject,
            demands: { 'status is not lower': holds('status'), 'Clients is not lower': holds('clients') },
          }
          before = after
        }
      }
  },
}

function addFailures(bucket: TimeBucket, share: number): TimeBucket {
  const { requests, failed, failure = { kind: 'status', code: 500 } } = bucket
  const more: number = Math.round((requests - failed) * share)
  return more === 0 ? bucket : { ...bucket, failed: failed + more, failure }
}

function addWait(bucket: TimeBucket, more: number): TimeBucket {
  const { requests, ms, late } = bucket
  return ms === undefined ? bucket : { ...bucket, ms: ms + more, late: more >= slowMs ? requests : late }
}

/** undefined if nothing changes. Only logs and counters show answers: in other sources, scanners look like failures. */
function changeTraffic(snapshot: Snapshot, change: Step['worsen']): Snapshot | undefined {
  let hasChanged: boolean = false
  const text: string = JSON.stringify(snapshot, (_, value: Partial<Traffic> | undefined) => {
    if (!value?.buckets || (value.source !== 'log' && value.source !== 'counters')) return value
    const buckets: TimeBucket[] = value.buckets.map(change)
    hasChanged ||= buckets.some((each, at) => each !== value.buckets?.[at])
    return { ...value, buckets }
  })
  return hasChanged ? JSON.parse(text) : undefined
}
