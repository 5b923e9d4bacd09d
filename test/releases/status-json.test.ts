/** The keys of `facts` that only appear in some states. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderStatusJson } from '../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { playRun } from '../cluster/next-run.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../support/probes.ts'
import { locateStored, stages } from './stored/scene.ts'

function printFacts(snapshot: Snapshot): Snapshot {
  return JSON.parse(renderStatusJson(makeStatus(snapshot))).facts
}

test('spells, outages and onsets follow an incident as in 0.12.0', async () => {
  const probes = { ...deafProbes, store: makeStateDirectory() }
  // 0.12.0 had more runs between these snapshots, so only the times of the onsets can be equal.
  const select = ({ spells, past }: Snapshot) => ({
    spells: spells?.map(({ kind, subject, after }) => [kind, subject, after === undefined]),
    onsets: past?.onsets.toSorted((one, other) => one.problem.localeCompare(other.problem)),
  })
  const outages: Snapshot['outages'][] = []
  for (const stage of Object.keys(stages)) {
    const released = openSnapshot(readFileSync(locateStored('0.12.0', 'looks', `${stage}.json`), 'utf8'))
    const taken = { ...released, spells: undefined, outages: undefined, past: undefined }
    const today = printFacts(await playRun(taken, probes))
    expect(select(today), stage).toEqual(select(released))
    outages.push(today.outages)
  }
  const outage = (port: number, seconds: number) => ({ service: `TCP 192.0.2.10:${port}`, seconds })
  expect(outages).toEqual([undefined, undefined, [outage(80, 12)], [outage(80, 10), outage(8080, 10)]])
})
