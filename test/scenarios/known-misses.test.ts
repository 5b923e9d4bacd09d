/** A green run includes the scenarios that expect a wrong answer. This test prints their number by kind, and lets it only fall. */
import { expect, test } from 'vitest'
import { loadScenarios } from '../lab/runner/catalog.ts'

/** The worst kind comes first. A scenario with several flaws counts for the first kind that fits. */
const kinds = [
  {
    name: 'blames or fixes the wrong thing',
    flaw: /\b(blames|a fix changes|another cause|but got)\b/,
    max: 5,
  },
  {
    name: 'misses that clients fail',
    flaw: /the state is|calls the clients served|only another change/,
    max: 41,
  },
  {
    name: 'does not name the cause',
    flaw: /not named|lack the cause|first line is wrong|cause is unknown/,
    max: 126,
  },
  { name: 'notifies about a harmless change', flaw: /^mail:/, max: 11 },
]

test('no kind of known miss has grown', async () => {
  const scenarios = await loadScenarios('.')
  const misses = Map.groupBy(
    scenarios.flatMap(({ knownMiss }) => knownMiss ?? []),
    miss => kinds.find(({ flaw }) => flaw.test(miss)),
  )
  const counted = kinds.map(kind => ({ ...kind, count: misses.get(kind)?.length ?? 0 }))
  const lines = counted.map(({ name, count }) => `${`${count}`.padStart(5)} ${name}`)
  process.stdout.write(`known misses in ${scenarios.length} scenarios:\n${lines.join('\n')}\n`)
  expect(misses.get(undefined), 'a recording that contradicts its scenario proves nothing').toBeUndefined()
  expect(counted.filter(({ count, max }) => count > max)).toEqual([])
})
