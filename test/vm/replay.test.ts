import { afterEach, expect, test, vi } from 'vitest'
import { readRecordings } from '../readers/recording.ts'
import { replay } from '../readers/replay.ts'
import { assertResult, type Situation, situations } from './situations.ts'

const recordings = readRecordings('vm')

afterEach(() => vi.useRealTimers())

test.each(Object.entries<Situation>(situations))("Debian's kernel: %s", async (title, situation) => {
  const recording = recordings.get(title) ?? {}
  // The ages of processes and of lines in the journal depend on it.
  vi.setSystemTime(Number(recording.now?.[0]))
  const { stdout, unknown } = await replay(situation.call, recording)
  expect(unknown, 'record again: npm run test:vm -- --record').toEqual([])
  assertResult(situation, stdout)
})
