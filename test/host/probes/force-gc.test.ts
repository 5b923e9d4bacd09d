import { setImmediate as nextLoop } from 'node:timers/promises'
import { cachedDataVersionTag } from 'node:v8'
import { expect, test, vi } from 'vitest'
import { collectInThread } from '../../../lib/cluster/commands/serve/garbage.ts'
import { collectGarbage, countGarbage } from '../../../lib/host/probes/force-gc.ts'

const tagAtStart: number = cachedDataVersionTag()

test('V8 still accepts code caches after a collection', () => {
  collectGarbage()
  expect(cachedDataVersionTag()).toBe(tagAtStart)
})

test('after many bytes, the collector runs at once', async () => {
  const garbage = new WeakRef({})
  // A WeakRef keeps its object until the end of this step. The first full collection needs a process of 92 MB.
  await nextLoop()
  const ballast = Buffer.alloc(100_000_000, 1)
  countGarbage(ballast.length)
  expect(garbage.deref()).toBeUndefined()
})

test('in serve, it runs after the old objects have grown', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  collectInThread()
  const kept = Array.from({ length: 400_000 }, (_, at) => ({ at }))
  // Objects that survive two collections are old.
  countGarbage(2_000_000)
  countGarbage(2_000_000)
  const garbage = new WeakRef({ kept })
  await nextLoop()
  vi.advanceTimersByTime(5_000)
  vi.useRealTimers()
  expect(garbage.deref()).toBeUndefined()
})
