import { test } from 'vitest'
import { need } from '../../support/need.ts'
import { expectNoProblems } from './verify-binary.ts'

// It needs nothing, but it takes too long for npm test.
need('binaries')('lvs-checks', () => {
  test('in each hostile environment, a sample of the checks exits with 0 to 3 and prints only its result', async () => {
    await expectNoProblems('--sample')
  }, 900_000)
})
