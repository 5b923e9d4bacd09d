/** `npm run oracle -- seeds` runs the fuzzer and each test with random values, with a new seed. The gate always uses the same one. */
import { spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { globSync, readFileSync } from 'node:fs'
import { readOptions } from './options.ts'

readOptions('[TEST_SEED=N] npm run oracle -- seeds', {})
const seed: string = process.env.TEST_SEED ?? String(randomInt(2, 1e6))
const isRandom = (path: string): boolean =>
  /'fast-check'|TEST_SEED|runOracle/.test(readFileSync(path, 'utf8'))
const files: string[] = globSync('test/**/*.test.ts').filter(isRandom)

const statuses = [
  ['scripts/test.ts', 'plain', ...files],
  ['scripts/test.ts', 'system', ...files],
  ['scripts/test.ts', 'slow', ...files],
  ['test/security/fuzz/fuzz.ts', '1', '--seed', seed],
].map(
  words =>
    spawnSync(process.execPath, words, {
      stdio: 'inherit',
      env: { ...process.env, TEST_SEED: seed, NIGHT_EVENTS: '6' },
    }).status,
)
console.log(`To repeat this run: TEST_SEED=${seed} npm run oracle -- seeds`)
process.exitCode = statuses.every(status => status === 0) ? 0 : 1
