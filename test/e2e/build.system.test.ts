import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { need } from '../support/need.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const run = promisify(execFile)

// It needs nothing, but it takes too long for npm test.
need('binaries')('lvs-checks', () => {
  test('in hostile environments, each check still exits with 0 to 3 and prints only its result', async () => {
    const { stdout } = await run(process.execPath, ['scripts/verify-binary.ts'], { cwd: root }).catch(
      error => error,
    )
    expect(stdout).toMatch(/\d+ calls, 0 problems\n$/)
  }, 900_000)
})
