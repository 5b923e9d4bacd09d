import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { waitUntilIdle } from '../../lib/cluster/gather/concurrency.ts'
import { makeManualDeadline } from '../support/deadline.ts'

const never = new Promise<object>(() => undefined)

beforeEach(() => vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date'] }))
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

/** The milliseconds that the head start takes, if this process is busy for the first `busyMs`. */
async function measure({ seconds = 30, idleMs = 300, busyMs = 0, work = never }): Promise<number> {
  vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(() => ({
    idle: Math.max(0, Date.now() - busyMs),
    active: 0,
    utilization: 0,
  }))
  const ended = waitUntilIdle(idleMs, work, makeManualDeadline(Date.now, seconds)).then(Date.now)
  await vi.runAllTimersAsync()
  return ended
}

test('the head start of services does not count the time in which this process is busy', async () => {
  expect(await measure({ idleMs: 300, busyMs: 400 })).toBe(700)
})

test('it leaves two thirds of the time to the agents', async () => {
  expect(await measure({ seconds: 3, idleMs: 60_000 })).toBe(1_000)
})

test('it ends when the services have answered', async () => {
  expect(await measure({ work: new Promise(resolve => setTimeout(resolve, 120, {})) })).toBe(120)
})
