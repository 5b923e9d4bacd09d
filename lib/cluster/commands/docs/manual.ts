import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { getRawAsset, isSea } from 'node:sea'
import { gunzipSync, gzipSync } from 'node:zlib'

/** The texts of the manual, by their path in docs/. */
export type Manual = ReadonlyMap<string, string>

/** The files of the manual in docs/. Of the pages for developers, it only has those that a release has listed. */
export const manualPatterns: readonly string[] = [
  '*.{md,json}',
  '{checks,reference,rules}/*.md',
  'dev/{lab.md,public-surface.txt,upgrade-node.md}',
]

/** The binary contains all pages as one asset, because each asset costs time at every start. */
export const manualAsset: string = 'manual'

/** Reads the manual from the binary, or from the checkout if the program runs from source. */
export function readManual(): Manual {
  if (isSea()) return new Map(JSON.parse(gunzipSync(getRawAsset(manualAsset)).toString()))
  const directory: string = join(import.meta.dirname, '../../../../docs')
  const paths: string[] = globSync(manualPatterns, { cwd: directory }).sort()
  return new Map(paths.map(path => [path, readFileSync(join(directory, path), 'utf8')]))
}

/** Returns the content of the asset. */
export function packManual(manual: Manual): Buffer {
  return gzipSync(JSON.stringify([...manual]), { level: 9 })
}
