import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { requirements, runOracle } from './run-oracle.ts'

need(...requirements)('curl as the oracle', () => {
  test('1,000 calls of the binary do what curl does', { timeout: 1_800_000 }, async () => {
    const binary = `${import.meta.dirname}/../../../dist/check_vip_service`
    const { exitCode, stdout, stderr } = await runOracle('1000', '--binary', binary)
    expect(stdout + stderr).toMatch(/: 0 of 1000 cases have an unlisted difference/)
    expect(exitCode).toBe(0)
  })
})
