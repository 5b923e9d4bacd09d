import { describe, expect, test } from 'vitest'
import { describeMissing, type NeedName } from './requirements.ts'

/**
 * `describe` for tests with requirements: `need('root', 'netns')('failover', () => …)`.
 * If the machine does not meet one, the suite fails and shows what to do. It is never skipped.
 * @throws an error in a file of `npm test`, which must run on every machine
 */
export function need(...names: readonly NeedName[]): (title: string, body: () => unknown) => void {
  if (!/\.(?:system|lab|slow)\.test\.ts$/.test(expect.getState().testPath ?? ''))
    throw new Error('npm test must need nothing: move these tests to a file NAME.system.test.ts')
  const missing = describeMissing(names)
  return (title, body) =>
    describe(title, async () => {
      if (missing === undefined) await body()
      else test('the machine meets the requirements of these tests', () => expect.fail(missing))
    })
}
