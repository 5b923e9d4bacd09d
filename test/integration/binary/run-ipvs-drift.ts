import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { type RunOptions, runBinary } from '../../support/binary.ts'
import { parseOutput } from '../../support/output.ts'

export const name = 'check_ipvs_drift'
export const fixtures = fileURLToPath(new URL('../../fixtures/drift', import.meta.url))

/** Runs the built check and parses its output. */
export async function look(argv: readonly string[], options?: RunOptions) {
  const { exitCode, stdout, stderr } = await runBinary(name, argv, options)
  expect(stderr).toBe('')
  return { exitCode, ...parseOutput(stdout) }
}
