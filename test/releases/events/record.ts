/** Records the state directory after events that the recorded hosts have not had: an alarm about real clients, and a failover. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { version } from '../../../lib/checks/version.ts'
import { handoverLine } from '../../../lib/cluster/wire/handover.ts'
import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { playRun } from '../../cluster/next-run.ts'
import { Monitor } from '../../cluster/pager/monitor.ts'
import { findHandover } from '../../cluster/pager/support.ts'
import { afterStop, healthy, start } from '../../cluster/predict/failover-snapshots.ts'
import { log, statistics, withSources } from '../../cluster/with-sources.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { type EventName, locateEvent, type RecordedEvent } from './scene.ts'

export async function recordEvents(): Promise<void> {
  const failing = withSources([log, statistics], 150, true)
  await record('alarm', [failing, failing, failing], withSources([log, statistics]))
  await record('failover', [healthy, afterStop, healthy], healthy)
}

/** Plays one run of the service `Clients` in each minute, as a node in a zone of Icinga 2 does. */
async function record(name: EventName, runs: readonly Snapshot[], next: Snapshot): Promise<void> {
  const files = new Map<string, string>()
  const probes = { ...deafProbes, store: makeStateDirectory(files) }
  const monitor = new Monitor('clients')
  const inMinute = (snapshot: Snapshot, minute: number): Snapshot => ({
    ...snapshot,
    began: start + minute * 60_000,
    ended: start + minute * 60_000 + 500,
  })
  let handover = 'none'
  for (const [minute, snapshot] of runs.entries()) {
    const options = { about: 'clients', handover: handoverLine.parse(handover) } as const
    monitor.words = ['--handover', handover]
    monitor.run(await playRun(inMinute(snapshot, minute), probes, options))
    handover = findHandover(monitor.services[0]?.output ?? '')
  }
  const event: RecordedEvent = {
    files: Object.fromEntries(files),
    handover,
    next: writeSavedSnapshot({ snapshot: inMinute(next, runs.length) }),
  }
  const path = locateEvent(version, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, `${JSON.stringify(event)}\n`)
}

if (import.meta.main) await recordEvents()
