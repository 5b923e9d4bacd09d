import { test } from 'vitest'
import { need } from '../../support/need.ts'
import { expectNoProblems } from './verify-binary.ts'

need('binaries')('lvs-checks', () => {
  test('in hostile environments, each check still exits with 0 to 3 and prints only its result', async () => {
    await expectNoProblems()
  }, 900_000)
})
