/** A scene of several runs with all that the page shows: logs, priorities and the result of each single failure. */

import { readFileSync, writeFileSync } from 'node:fs'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Look } from '../../../lib/cluster/wire/look.ts'

/** The runs in their order. */
export type WallScene = Readonly<Record<'healthy' | 'serverDown' | 'repaired' | 'failedOver' | 'back', Look>>

const file = new URL('../../fixtures/status/wall.json.zst', import.meta.url)

export function readWallScene(): WallScene {
  return JSON.parse(zstdDecompressSync(readFileSync(file)).toString())
}

export function writeWallScene(scene: WallScene): void {
  const params = { [constants.ZSTD_c_compressionLevel]: 19 }
  writeFileSync(file, zstdCompressSync(JSON.stringify(scene), { params }))
}
