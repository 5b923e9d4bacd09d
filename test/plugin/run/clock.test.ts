import { getEventListeners } from 'node:events'
import { expect, test } from 'vitest'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { remaining } from '../../../lib/plugin/run/deadline.ts'
import type { Signal } from '../../../lib/plugin/run/signal.ts'

/** The order of events. These tests must not depend on durations. */
async function orderOf(events: Readonly<Record<string, Promise<unknown>>>): Promise<string[]> {
  const order: string[] = []
  await Promise.all(Object.entries(events).map(([name, event]) => event.then(() => order.push(name))))
  return order
}

function aborted(signal: Signal): Promise<void> {
  return signal.aborted
    ? Promise.resolve()
    : new Promise(resolve => signal.addEventListener('abort', resolve))
}

test('aborts the probes first, and stops waiting for them a little later', async () => {
  const deadline = startDeadline(0.1, new AbortController().signal)
  expect(await orderOf({ overdue: deadline.overdue, aborted: aborted(deadline.signal) })).toEqual([
    'aborted',
    'overdue',
  ])
  expect(deadline.elapsed()).toBeGreaterThan(100)
  expect(remaining(deadline)).toBe(0)
  deadline.stop()
})

test('an outer signal aborts the probes early, and ends the waiting too', async () => {
  const outer = new AbortController()
  const deadline = startDeadline(3600, outer.signal)
  expect(deadline.signal.aborted).toBe(false)
  outer.abort()
  expect(deadline.signal.aborted).toBe(true)
  await deadline.overdue
  deadline.stop()
})

test('an outer signal that was aborted before aborts the probes at once', () => {
  const outer = new AbortController()
  outer.abort()
  const deadline = startDeadline(3600, outer.signal)
  expect(deadline.signal.aborted).toBe(true)
  deadline.stop()
})

test('the deadline of one check does not abort the others', async () => {
  const outer = new AbortController()
  const [short, long] = [startDeadline(0.05, outer.signal), startDeadline(3600, outer.signal)]
  await aborted(short.signal)
  expect([long.signal.aborted, outer.signal.aborted]).toEqual([false, false])
  short.stop()
  long.stop()
})

test('a stopped deadline ends what still runs, and leaves no listener behind', async () => {
  const outer = new AbortController()
  const deadline = startDeadline(0.01, outer.signal)
  deadline.stop()
  expect(deadline.signal.aborted).toBe(true)
  expect(getEventListeners(outer.signal, 'abort')).toEqual([])
})

test('elapsed time never decreases, and today is the current date', () => {
  const deadline = startDeadline(10, new AbortController().signal)
  const readings = Array.from({ length: 1000 }, () => deadline.elapsed())
  expect(readings).toEqual(readings.toSorted((a, b) => a - b))
  expect(remaining(deadline)).toBeLessThanOrEqual(10_000)
  expect(new Date(deadline.today()).getUTCFullYear()).toBe(new Date().getUTCFullYear())
  deadline.stop()
})
