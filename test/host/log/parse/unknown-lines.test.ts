import { expect, test } from 'vitest'
import { findRepeatedLines } from '../../../../lib/host/log/parse/unknown-lines.ts'
import { linesOf, timed } from './support.ts'

const repeat = (times: number, pause: number, ...texts: readonly string[]) =>
  timed(
    ...Array.from({ length: times }, (_, at) =>
      texts.map(text => `${at * pause} ${text.replace('#', `${at}`)}`),
    ).flat(),
  )

test('a message counts from 20 lines on, whatever its numbers are', () => {
  const text = '(VI_1) queue # of eth0 is stuck at 192.0.2.1'
  expect(findRepeatedLines(repeat(20, 5, text))).toMatchObject([
    { text: '(VI_1) queue … 192.0.2.1', count: 20 },
  ])
  expect(findRepeatedLines(repeat(19, 5, text))).toEqual([])
  expect(findRepeatedLines(repeat(500, 0, text))).toEqual([])
})

test.each([
  'Sending gratuitous ARP on eth0 for 192.0.2.10',
  '(VI_1) Sending/queueing gratuitous ARPs on eth0 for 192.0.2.10',
  'Changing weight from 3 to 4 for active service [192.0.2.21]:tcp:80 of VS [192.0.2.10]:tcp:80',
  'Printing VRRP data for process(31) on signal',
  'Track script chk is already running, expect idle - skipping run',
])('not a routine message or a known trouble: %s', text => {
  expect(findRepeatedLines(repeat(100, 5, text))).toEqual([])
})

test('not the lines of frequent reloads and failovers', () => {
  const texts = linesOf('clean').map(({ text }) => text)
  expect(findRepeatedLines(repeat(30, 30, ...texts))).toEqual([])
})

test.each([
  "cannot use 'sesame' here",
  'the password is sesame',
  'cannot reach https://admin:sesame@192.0.2.1/',
  'cannot run /usr/bin/check -p sesame',
  'cannot use code=sesame',
  'cannot use sEsame42x',
])('hides what may be a secret: %s', text => {
  const [found] = findRepeatedLines(repeat(20, 5, text))
  expect(found?.text).toContain('…')
  expect(found?.text).not.toMatch(/sesame/i)
})
