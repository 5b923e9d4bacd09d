import { setImmediate as nextLoop } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { countGarbage } from '../../lib/probe/force-gc.ts'

test('after many bytes, the collector runs at once', async () => {
  const garbage = new WeakRef({})
  // A WeakRef keeps its object until the end of this step. The first full collection needs a process of 92 MB.
  await nextLoop()
  const ballast = Buffer.alloc(100_000_000, 1)
  countGarbage(ballast.length)
  expect(garbage.deref()).toBeUndefined()
})
