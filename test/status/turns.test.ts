import { expect, test } from 'vitest'
import { waitUntilIdle } from '../../lib/status/gather/turns.ts'
import { keepBusy } from '../support/busy.ts'
import { within } from '../support/deadline.ts'

const never = new Promise<object>(() => undefined)

const measure = (seconds: number, idleMs: number) =>
  within(seconds, async deadline => {
    await waitUntilIdle(idleMs, never, deadline)
    return deadline.elapsed()
  })

test('the head start of services does not count the time in which this process is busy', async () => {
  setImmediate(keepBusy, 400)
  expect(await measure(30, 300)).toBeGreaterThan(650)
})

test('it leaves most of the time to the agents', async () => {
  expect(await measure(3, 60_000)).toBeLessThan(3_000)
})
