import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { requirements, runOracle } from './run-oracle.ts'

need(...requirements)('curl as the oracle', () => {
  test('each value of an option succeeds, and random calls do what curl does', {
    timeout: 600_000,
  }, async () => {
    const { exitCode, stdout, stderr } = await runOracle('80', '--values')
    expect(stdout + stderr).toMatch(/: 0 of \d{3} cases have an unlisted difference/)
    expect(exitCode).toBe(0)
  })
})
