import { expect, test } from 'vitest'
import type { LogLine } from '../../../../lib/host/log/parse/event.ts'
import { selectOwnLines } from '../../../../lib/host/log/parse/own-lines.ts'

const line = (pid: number | undefined, text: string, more: Partial<LogLine> = {}): LogLine => ({
  time: 10_000,
  source: 'keepalived',
  priority: undefined,
  pid,
  text,
  ...more,
})
const select = (lines: readonly LogLine[], author: Parameters<typeof selectOwnLines>[1]) =>
  selectOwnLines(lines, author).map(({ pid }) => pid)

test('the first lines of an instance still have the usual tag', () => {
  const lines = [
    line(10, 'Starting Keepalived v2.2.7'),
    line(20, 'Starting Keepalived v2.2.7'),
    line(20, 'Changing syslog ident to Keepalived_red_web'),
    line(21, 'Stopped', { instance: 'red_web' }),
    line(31, 'Stopped', { instance: 'web' }),
    line(1, 'keepalived@web.service: Failed', { source: 'systemd' }),
  ]
  expect(select(lines, {})).toEqual([10])
  expect(select(lines, { instance: 'red_web' })).toEqual([20, 20, 21])
  expect(select(lines, { instance: 'web', unit: 'keepalived@web.service' })).toEqual([31, 1])
})

test('with the same tag, the process ids decide', () => {
  const lines = [
    line(5, 'Stopped', { time: 0 }),
    line(10, 'Starting VRRP child process, pid=11'),
    line(11, '(VI_1) Entering MASTER STATE'),
    line(2, '(VI_1) Entering FAULT STATE'),
  ]
  expect(select(lines, { family: { pids: [10, 12], started: 1_000 } })).toEqual([5, 10, 11])
})
