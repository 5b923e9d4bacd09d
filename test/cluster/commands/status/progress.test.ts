import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type ProgressTerminal, withProgress } from '../../../../lib/cluster/commands/status/progress.ts'

beforeEach(() => {
  vi.useFakeTimers({ now: 0 })
  vi.stubEnv('TERM', 'xterm')
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

/** Waits for each name for its milliseconds, and returns the lines that replace each other. */
async function watch(
  waits: [string, number][],
  output = 'text',
  terminal: Partial<ProgressTerminal> = { isTTY: true },
) {
  let written = ''
  const write = (text: string) => {
    written += text
  }
  const ended = withProgress(
    output,
    progress =>
      Promise.all(
        waits.map(async ([name, ms]) => {
          using _ = progress?.waitFor(name)
          await new Promise(resolve => setTimeout(resolve, ms))
        }),
      ),
    { ...terminal, write },
  )
  await vi.runAllTimersAsync()
  await ended
  return written.split('\r\x1b[K').slice(1)
}

test('names each host until its last wait has ended, and erases the line', async () => {
  expect(
    await watch([
      ['lvs1', 600],
      ['lvs2', 100],
      ['lvs2', 1_100],
    ]),
  ).toEqual(['waiting for lvs1, lvs2 (0 s)', 'waiting for lvs2 (0 s)', 'waiting for lvs2 (1 s)', ''])
})

test('fits the terminal, and prints no control character of a name', async () => {
  const waits = Array.from({ length: 500 }, (_, at): [string, number] => [`\x1b[2Jweb${at}`, 300])
  const [line = ''] = await watch(waits, 'text', { isTTY: true, columns: 50 })
  expect(line).toMatch(/^waiting for .*web0.* and 49\d more \(0 s\)$/)
  expect(line).not.toContain('\x1b')
  expect(line.length).toBeLessThan(50)
})

test('prints nothing in a pipe, with JSON, or before a quick answer', async () => {
  expect(await watch([['lvs1', 900]], 'text', {})).toEqual([])
  expect(await watch([['lvs1', 900]], 'json')).toEqual([])
  expect(await watch([['lvs1', 200]])).toEqual([])
})
