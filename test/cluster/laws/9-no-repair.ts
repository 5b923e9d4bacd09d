/** Without a repair, no RECOVERY follows an alarm: not after a long time, a moved clock or a pause of the runs. */

import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { makeFailedSnapshot } from '../../../lib/cluster/model/normalize/layout.ts'
import { listNextOccurrences } from '../../../lib/cluster/run/evaluate-run.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { models } from '../diagnose.ts'
import { Monitor } from '../pager/monitor.ts'
import type { Law } from './support/law.ts'
import { isAlarm } from './support/output.ts'
import { replaceKey } from './support/snapshots.ts'

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]

/** The milliseconds from one run to the next, by the clock of the monitoring host. `cut off` is a run without results. */
type Step = number | 'cut off'

const ordeals: Readonly<Record<string, readonly Step[]>> = {
  'time passes': [minute, minute, 10 * minute, 10 * minute, hour, 25 * hour, 8 * day, 29 * day],
  'the clock is set back': [-2 * hour, minute, minute, 10 * minute, 3 * hour],
  'the runs are interrupted': [
    'cut off',
    'cut off',
    12 * minute,
    minute,
    'cut off',
    'cut off',
    2 * day,
    minute,
  ],
}

const services = ['clients', 'redundancy'] as const

export const noRepair: Law = {
  title: '9: no RECOVERY without a repair',
  needs: ['"source":"handshakes"', '"isForeign":true', '"failure":{"kind":"status"'],
  minTrials: { '': [3, 3_000] },
  *tryOn(output) {
    // The snapshot of one host has no saved state.
    if (output.snapshot.layout.isOneHost) return
    for (const about of services.filter(each => isAlarm(output[each])))
      for (const [kind, steps] of Object.entries(ordeals)) {
        const mails: string[] = play(output.snapshot, about, steps)
        // Failures that are too brief for a notification have no RECOVERY either.
        if (mails.length === 0) continue
        const recovery: string | undefined = mails.find(mail => mail.startsWith('RECOVERY 1'))
        const subject: string = `${mails[0]?.slice(0, 200)} -> ${recovery?.slice(0, 100)}`
        yield { kind, subject, demands: { [`${about} sends no RECOVERY`]: recovery === undefined } }
      }
  },
}

/** Returns the mails of the recorded run, and of the runs after each step. */
function play(recorded: Snapshot, about: string, steps: readonly Step[]): string[] {
  const monitor = new Monitor(about, 1)
  let occurrences: Snapshot['occurrences'] = { list: [], ...recorded.occurrences, hasThisRun: undefined }
  const run = (taken: Snapshot): void => {
    const snapshot: Snapshot = { ...taken, occurrences, observer: recorded.observer ?? `service ${about}` }
    const cluster = models.getOrInsertComputed(snapshot, makeCluster)
    if (cluster.failure === undefined) occurrences = listNextOccurrences(snapshot, cluster)
    monitor.run(snapshot, [2, 3])
  }
  run(recorded)
  if (monitor.mails.length === 0) return []
  let shift: number = 0
  for (const step of steps) {
    shift += step === 'cut off' ? minute : step
    const problem = { text: 'the monitoring host is cut off', isCutOff: true } as const
    const failed: Snapshot = makeFailedSnapshot(recorded.layout.name, problem, recorded.ended + shift)
    run(step === 'cut off' ? failed : moveClock(giveUp(recorded), shift))
  }
  return monitor.mails
}

/** The clients have given up, so no source shows a request. The traces of their failures have left the lists of IPVS. */
function giveUp(snapshot: Snapshot): Snapshot {
  const empty = (all: unknown): unknown =>
    Array.isArray(all)
      ? all.flatMap(each => {
          if (each.source === undefined) return each
          const buckets = [{ age: 0, seconds: 60, requests: 0, failed: 0 }]
          return ['log', 'counters'].includes(each.source) ? { source: each.source, buckets, past: [] } : []
        })
      : all
  return { ...snapshot, views: replaceKey(snapshot.views, 'traffic', empty) }
}

/** The test requests are sent again, with the same results. The hosts keep their clocks. */
function moveClock(snapshot: Snapshot, ms: number): Snapshot {
  const move = <Part>(part: Part): Part => part && replaceKey(part, 'time', (time: number) => time + ms)
  const { began, ended, reports, websites } = snapshot
  return {
    ...snapshot,
    began: began + ms,
    ended: ended + ms,
    reports: move(reports),
    websites: move(websites),
  }
}
