/** The outline of a parsed file, without its secrets. */

import { makeChecksum } from '@lvs/checks/core'
import type { Parsed } from '@lvs/checks/parsers'
import { listPublicLines, type PublicLine } from '#parsers/keepalived/public-lines.ts'
import type { Entry, Outline } from './outline.ts'

/** @param digest an outline that stays on this host can have an exact one */
export function makeOutline(
  trees: Parsed['trees'],
  digest: (secret: string) => string = makeChecksum,
): Outline {
  const toEntry = ({ keyword, whole, shown, block }: PublicLine): Entry => {
    const checksum: string = whole === shown ? '' : digest(whole)
    return block === undefined ? [keyword, shown, checksum] : [keyword, shown, checksum, block.map(toEntry)]
  }
  return listPublicLines(trees).map(toEntry)
}
