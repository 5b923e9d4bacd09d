import { expect } from 'vitest'
import { exitCodes } from '../../../lib/plugin/result/state.ts'
import type { Run } from '../../support/binary.ts'
import { type Output, parseOutput } from '../../support/output.ts'

/** Every daemon expects an exit code from 0 to 3, output that it can parse, and an empty stderr. */
export function outputOf({ exitCode, signal, stdout, stderr }: Run): Output {
  expect(stderr).toBe('')
  expect(signal).toBeNull()
  const output = parseOutput(stdout)
  expect(exitCode).toBe(exitCodes[output.state])
  return output
}
