import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { runInTurns } from '../../lib/cluster/agent/concurrency.ts'
import { waitUntilIdle } from '../../lib/host/probes/pause.ts'
import { makeManualDeadline } from '../support/deadline.ts'

const never = new Promise<object>(() => undefined)

beforeEach(() => vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date'] }))
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

function beBusy(ms: number): void {
  vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(() => ({
    idle: Math.max(0, Date.now() - ms),
    active: 0,
    utilization: 0,
  }))
}

/** The milliseconds that the head start takes, if this process is busy for the first `busyMs`. */
async function measure({ seconds = 30, idleMs = 300, busyMs = 0, work = never }): Promise<number> {
  beBusy(busyMs)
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

test.each([
  ['an idle', 0, 20],
  ['a busy', 1_000, 100],
])('checks that only wait let the next ones begin soon, in %s process', async (_, busyMs, expected) => {
  beBusy(busyMs)
  const begun: number[] = []
  void runInTurns(Array.from({ length: 13 }), () => {
    begun.push(Date.now())
    return never
  })
  await vi.runAllTimersAsync()
  expect(begun.slice(-2)).toEqual([0, expected])
})
