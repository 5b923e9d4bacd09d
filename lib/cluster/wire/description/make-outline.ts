import { checksumOfSecret } from '@lvs/host/data'
import type { ParsedSyntax } from '@lvs/host/keepalived-conf'
import type { Outline, OutlineEntry } from './outline-entries.ts'
import { listPublicLines, type PublicLine } from './public-lines.ts'

/**
 * Builds the outline of a parsed file, without its secrets.
 * `digest` hashes the secrets: an outline that stays on this host can use an exact one.
 */
export function makeOutline(
  trees: ParsedSyntax['trees'],
  digest: (secret: string) => string = checksumOfSecret,
): Outline {
  const toEntry = ({ keyword, whole, shown, block }: PublicLine): OutlineEntry => {
    const checksum: string = whole === shown ? '' : digest(whole)
    return block === undefined ? [keyword, shown, checksum] : [keyword, shown, checksum, block.map(toEntry)]
  }
  return listPublicLines(trees).map(toEntry)
}
