/** `npm run release` runs the whole gate, and makes everything that belongs to a release in dist/release. It uploads nothing. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './build/bundle.ts'
import { readOptions } from './options.ts'
import { findReleaseBlockers } from './release/blockers.ts'
import { readFirstSection } from './release/changelog.ts'

readOptions('npm run release', {})
process.exitCode = main()

function main(): number {
  const obstacles = findReleaseBlockers(root)
  if (obstacles.length > 0) {
    process.stderr.write(
      `release: this commit is not ready\n${obstacles.map(obstacle => `  ${obstacle}\n`).join('')}`,
    )
    return 2
  }
  if (spawnSync(join(root, '.ci/run'), ['--all'], { stdio: 'inherit' }).status !== 0) {
    process.stderr.write('release: this commit does not pass .ci/run --all\n')
    return 1
  }
  const output = join(root, 'dist/release')
  rmSync(output, { recursive: true, force: true })
  mkdirSync(output, { recursive: true })
  const { notes } = readFirstSection(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))
  writeFileSync(join(output, 'NOTES.md'), notes)
  const words = [join(root, 'scripts/package.ts'), '--to', output]
  return spawnSync(process.execPath, words, { stdio: 'inherit' }).status ?? 1
}
