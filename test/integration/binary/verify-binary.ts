import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect } from 'vitest'

const root: string = fileURLToPath(new URL('../../..', import.meta.url))

/** Runs scripts/verify-binary.ts with these options. */
export async function expectNoProblems(...options: readonly string[]): Promise<void> {
  const words: string[] = ['scripts/verify-binary.ts', ...options]
  const { stdout } = await promisify(execFile)(process.execPath, words, { cwd: root }).catch(error => error)
  expect(stdout).toMatch(/ [1-9]\d+ calls, 0 problems\n$/)
}
