import { expect, test } from 'vitest'
import { readSettled } from '../../../lib/checks/shared/read-settled.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'

/** Reads these values one after the other. Each reading takes `takes` milliseconds. */
async function look(values: readonly string[], { seconds = 10, takes = 0 } = {}): Promise<string> {
  let elapsed = 0
  let at = 0
  const deadline: Deadline = {
    signal: new AbortController().signal,
    seconds,
    elapsed: () => elapsed,
    today: () => 0,
  }
  const read = () => {
    elapsed += takes
    return Promise.resolve(values[at++] ?? 'read too often')
  }
  return readSettled(read, first => first === 'changing', 20, deadline)
}

test('a stable value is read once', async () => {
  expect(await look(['stable'])).toBe('stable')
})

test('a changing value is read twice, but not a third time', async () => {
  expect(await look(['changing', 'changed'])).toBe('changed')
  expect(await look(['changing', 'changing', 'changed'])).toBe('changing')
})

test('a value is read twice only if there is enough time', async () => {
  expect(await look(['changing', 'changed'], { seconds: 1, takes: 480 })).toBe('changed')
  expect(await look(['changing', 'changed'], { seconds: 1, takes: 500 })).toBe('changing')
})
