/** A scene of several runs with all that the page shows: logs, priorities and the result of each single failure. */

import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { writeSavedLook } from '../../../lib/cluster/wire/saved-look.ts'
import { openLook, readTexts, writeTexts } from '../runner/look-files.ts'

/** The runs in their order. */
export type WallScene = Readonly<
  Record<'healthy' | 'serverDown' | 'repaired' | 'failedOver' | 'back', Snapshot>
>

const file = new URL('../../fixtures/status/wall.txt.zst', import.meta.url)

export function readWallScene(): WallScene {
  return Object.fromEntries([...readTexts(file)].map(([name, text]) => [name, openLook(text)])) as WallScene
}

export function writeWallScene(scene: WallScene): void {
  writeTexts(
    file,
    Object.entries(scene).map(([name, look]) => [name, writeSavedLook({ look })]),
  )
}
