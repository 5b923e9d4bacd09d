import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { OccurrenceOptions } from '../../../lib/cluster/collect/occurrences.ts'
import { handoverLine } from '../../../lib/cluster/wire/handover.ts'
import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { playRun } from '../../cluster/next-run.ts'
import { ask } from '../../cluster/pager/support.ts'
import { askWhatIf } from '../../lab/runner/answers.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { listReleasesSince } from '../fixtures.ts'
import { type EventName, locateEvent, type RecordedEvent } from './scene.ts'

function playNext({ files, next }: RecordedEvent, options?: Partial<OccurrenceOptions>): Promise<Snapshot> {
  return playRun(
    openSnapshot(next),
    { ...deafProbes, store: makeStateDirectory(new Map(Object.entries(files))) },
    options,
  )
}

describe.each(listReleasesSince('0.13.0'))('after an upgrade from %s', release => {
  const read = (name: EventName): RecordedEvent =>
    JSON.parse(readFileSync(locateEvent(release, name), 'utf8'))
  const judge = (snapshot: Snapshot): string => ask(snapshot, '--about', 'clients').state

  test('an alarm about real clients stays open', async () => {
    const alarm = read('alarm')
    expect(judge(await playNext(alarm))).toBe('CRITICAL')
    expect(judge(await playNext({ ...alarm, files: {} }))).toBe('OK')
  })

  test('the other node of a zone continues that alarm', async () => {
    const alarm = read('alarm')
    const options = { about: 'clients', handover: handoverLine.parse(alarm.handover) } as const
    expect(judge(await playNext({ ...alarm, files: {} }, options))).toBe('CRITICAL')
  })

  test('an earlier failover still proves that the standby works', async () => {
    const failover = read('failover')
    const predict = async (event: RecordedEvent): Promise<string> =>
      askWhatIf(writeSavedSnapshot({ snapshot: await playNext(event) }), ['--stop', 'lvs1'])
    expect(await predict(failover)).toMatch(/^safe: .*\nbecause: lvs2 served/)
    expect(await predict({ ...failover, files: {} })).toMatch(/^cannot tell/)
  })
})
