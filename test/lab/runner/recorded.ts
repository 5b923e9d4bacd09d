/** The recorded looks, for tests that need a real cluster. */
import { globSync } from 'node:fs'
import { posix } from 'node:path'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { listRecordings, readRecording, recordingsFile, scenarioRoot } from './recordings.ts'
import { openSnapshot } from './snapshot-files.ts'

/** The whole names of the recordings below a folder of test/scenarios/, or of all. */
export function findRecordings(folder: string = '.'): string[] {
  const files: string[] = globSync(`${folder}/**/${recordingsFile}`, { cwd: scenarioRoot })
  return files.toSorted().flatMap(file => listRecordings(posix.dirname(file)))
}

/** The text of the last look after the cause. */
export function readSnapshot(name: string): string {
  return Object.values(readRecording(name).looks).at(-1) ?? ''
}

/** The looks below one folder, by the last part of their names. */
class RecordedSnapshots {
  private readonly folder: string
  private loaded: Map<string, string> | undefined
  private readonly opened = new Map<string, Snapshot>()

  constructor(folder: string) {
    this.folder = folder
  }

  /** Many tests import this file, but open no recording. */
  private get wholeNames(): Map<string, string> {
    this.loaded ??= new Map(findRecordings(this.folder).map(name => [posix.basename(name), name]))
    return this.loaded
  }

  list(): string[] {
    return [...this.wholeNames.keys()].toSorted()
  }

  open(name: string): Snapshot {
    return this.opened.getOrInsertComputed(name, () =>
      openSnapshot(readSnapshot(this.wholeNames.get(name) ?? `${this.folder}/${name}`)),
    )
  }
}

export const labRecordings: RecordedSnapshots = new RecordedSnapshots('lvs')
export const pairRecordings: RecordedSnapshots = new RecordedSnapshots('pairs')

export function listRecorded(): string[] {
  return labRecordings.list()
}

/** The look of a scenario in test/scenarios/lvs/. */
export function recorded(name: string): Snapshot {
  return labRecordings.open(name)
}
