import { spawnSync } from 'node:child_process'
import { readOptions } from './options.ts'

/** `npm run check` runs the checks that need neither root nor packages, quick ones first. `--static` omits the tests. */
const steps: readonly (readonly [what: string, ...command: string[]])[] = [
  ['format and lint', 'biome', 'ci', '--colors=off', '.'],
  ['types', 'tsc', '--noEmit', '--checkers', '2'],
  ['generated files are current', process.execPath, 'scripts/generate.ts', '--check'],
  ['npm test', process.execPath, 'scripts/test.ts', 'plain'],
]

const { values } = readOptions('npm run check [-- --static]', { static: 'flag' })
for (const [what, command = '', ...words] of values.static ? steps.slice(0, -1) : steps) {
  console.log(`== ${what}`)
  const { status } = spawnSync(command, words, { stdio: 'inherit' })
  if (status !== 0) {
    console.error(`== ${what}: failed`)
    process.exit(1)
  }
}
console.log('== all is well')
