import { expect, test } from 'vitest'
import { type Bottleneck, isNotResent } from '../../../lib/checks/lvs-director/path/facts.ts'
import {
  type CounterSample,
  countRejections,
  coversTime,
} from '../../../lib/checks/lvs-director/path/gather/rejections.ts'

const tunnel: Bottleneck = {
  of: 'requests',
  family: 4,
  address: '192.0.2.22',
  link: 'eth0',
  mtu: 1480,
  setBy: 'tunnel',
  services: [],
}

/** What happens in a tenth of a second: the ICMP errors, and the sizes of the packets. */
type Step = readonly [errors: number, ...sizes: number[]]

function read(step: (at: number) => Step): CounterSample[] {
  const readings: CounterSample[] = []
  let last: CounterSample = { time: 0, errors: 900, bytes: 7e9, packets: 5e6 }
  for (let at = 0; at <= 25; at++) {
    readings.push(last)
    const [errors, ...sizes] = step(at)
    const bytes: number = sizes.reduce((sum, size) => sum + size, last.bytes)
    last = {
      time: last.time + 100,
      errors: last.errors + errors,
      bytes,
      packets: last.packets + sizes.length,
    }
  }
  return readings
}

const fill = (packets: number, size: number): number[] => Array(packets).fill(size)

test.each<[string, (at: number) => Step, boolean]>([
  ['clients repeat their large packets', () => [1, 1500, 60, 52], true],
  ['the same, and a firewall rejects some strangers', at => (at % 4 ? [1, 1500, 52] : [1]), true],
  ['new clients send smaller packets at once', () => [1, 1500, 1480, 72], false],
  [
    'a distant client sends smaller packets late',
    at => (at === 19 ? [10, ...fill(10, 1500)] : at === 23 ? [0, ...fill(11, 1480)] : [0]),
    false,
  ],
  [
    'a client has had no time to send smaller packets',
    at => (at === 24 ? [10, ...fill(10, 1500)] : [0]),
    false,
  ],
  ['the errors are for strangers, and clients send small packets', () => [1, ...fill(30, 52)], false],
  [
    'the errors are for strangers, and uploads pass at other times',
    at => (at % 2 ? [1] : [0, 1480, 52]),
    false,
  ],
])('%s', (_, step, expected) => {
  expect(isNotResent(countRejections(tunnel, read(step)))).toBe(expected)
})

test('a rejected answer has not left the link, so each byte there has passed', () => {
  const judge = (step: Step) =>
    isNotResent(
      countRejections(
        { ...tunnel, of: 'answers' },
        read(() => step),
      ),
    )
  expect([judge([2, 60, 52]), judge([2, 1480, 1480, 92])]).toEqual([true, false])
})

test('a busy host must watch longer, until its last step is short', () => {
  const covers = (...times: number[]) =>
    coversTime(
      times.map(time => ({ time, errors: 0, bytes: 0, packets: 0 })),
      2_500,
    )
  expect([
    covers(0, 2_000, 2_500),
    covers(0, 100, 3_000),
    covers(0, 2_000, 9_000),
    covers(0, 3_000, 3_500),
  ]).toEqual([true, false, false, true])
})
