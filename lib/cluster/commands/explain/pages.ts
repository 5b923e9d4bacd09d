import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { getRawAsset, isSea } from 'node:sea'
import { gunzipSync, gzipSync } from 'node:zlib'

/** The pages of docs/rules/, by their name without `.md`. */
export type Pages = ReadonlyMap<string, string>

/**
 * The name of the asset with the pages.
 * The binary contains all of them as one asset, because each asset costs time at every start.
 */
export const pagesAsset: string = 'rule-pages'

/** Reads the pages from the binary, or from the checkout if the program runs from source. */
export function readPages(): Pages {
  if (isSea()) return new Map(JSON.parse(gunzipSync(getRawAsset(pagesAsset)).toString()))
  const directory: string = join(import.meta.dirname, '../../../../docs/rules')
  const files: string[] = readdirSync(directory).filter(file => file.endsWith('.md'))
  return new Map(
    files.sort().map(file => [basename(file, '.md'), readFileSync(join(directory, file), 'utf8')]),
  )
}

/** Returns the content of the asset. */
export function packPages(pages: Pages): Buffer {
  return gzipSync(JSON.stringify([...pages]), { level: 9 })
}
