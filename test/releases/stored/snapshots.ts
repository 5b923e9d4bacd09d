/** The snapshots that the releases have saved. Each is also the value of `facts` in the JSON of `status`. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { playRun } from '../../cluster/next-run.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { fixtures, releases } from '../fixtures.ts'

/** Returns the snapshots of a release, oldest first. */
function readSnapshots(release: string): Snapshot[] {
  return globSync(join(fixtures, release, '**/{look.json,looks/*.json}'))
    .map(path => openSnapshot(readFileSync(path, 'utf8')))
    .sort((one, other) => one.ended - other.ended)
}

/**
 * Returns the snapshots of the newest release: as they were saved, and as consecutive runs of today's code.
 * Some keys only appear after an earlier run, so a single recording cannot show them.
 */
export async function playStoredSnapshots(): Promise<Snapshot[]> {
  const probes = { ...deafProbes, store: makeStateDirectory() }
  const saved = readSnapshots(releases.at(-1) ?? '')
  const played: Snapshot[] = []
  for (const snapshot of saved) played.push(await playRun(snapshot, probes))
  return [...saved, ...played]
}
