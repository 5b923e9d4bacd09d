/** A scene of several runs with all that the page shows: logs, priorities and the result of each single failure. */

import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { openSnapshot, readTexts, writeTexts } from '../runner/snapshot-files.ts'

/** The runs in their order. */
export type WallScene = Readonly<
  Record<'healthy' | 'serverDown' | 'repaired' | 'failedOver' | 'back', Snapshot>
>

const file = new URL('../../fixtures/status/wall.txt.zst', import.meta.url)

export function readWallScene(): WallScene {
  return Object.fromEntries(
    [...readTexts(file)].map(([name, text]) => [name, openSnapshot(text)]),
  ) as WallScene
}

export function writeWallScene(scene: WallScene): void {
  writeTexts(
    file,
    Object.entries(scene).map(([name, snapshot]) => [name, writeSavedSnapshot({ snapshot })]),
  )
}
