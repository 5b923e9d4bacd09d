import { setImmediate as nextLoop } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'

test('only so many works run at once, in their order, and a failure gives its turn back', async () => {
  const turns = new Semaphore(2)
  const begun: string[] = []
  let running = 0
  const work = async (name: string) => {
    begun.push(`${name} beside ${running++}`)
    await nextLoop()
    running--
    if (name === 'a') throw new Error(name)
  }
  const ended = await Promise.allSettled([...'abcd'].map(name => turns.run(() => work(name))))
  expect(begun).toEqual(['a beside 0', 'b beside 1', 'c beside 1', 'd beside 1'])
  expect(ended.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled', 'fulfilled'])
  expect(turns.running).toBe(0)
})
