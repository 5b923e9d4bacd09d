import { createHash } from 'node:crypto'
import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { manualPatterns } from '../../lib/cluster/commands/docs/manual.ts'

/** The files that the binary is made of, and the scripts that make it. The lock file stands for Node and all libraries. */
const patterns: readonly string[] = [
  '{lib,plugins,scripts/build}/**',
  ...manualPatterns.map(pattern => `docs/${pattern}`),
  'scripts/build.ts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
]

/** One hash of the names and contents of all sources in the folder of a project. */
export function hashSources(project: string): string {
  const hash = createHash('sha256')
  for (const name of globSync(patterns, { cwd: project }).sort()) {
    const path = join(project, name)
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) continue
    const bytes = readFileSync(path)
    hash.update(`${name} ${bytes.length}\n`).update(bytes)
  }
  return hash.digest('hex')
}
