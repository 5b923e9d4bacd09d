import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { parsePingOutput } from '../../../../lib/checks/parsers/ping/output.ts'
import { describeReply, lacksTimes, type PingReply } from '../../../../lib/checks/probe/net/ping.ts'
import { loopback } from './ping-request.ts'

function replyOf(scenario: string, packets: number): PingReply {
  const file = fileURLToPath(new URL(`../../../fixtures/ping/${scenario}/stdout.txt`, import.meta.url))
  const output = parsePingOutput(readFileSync(file, 'utf8'), packets)
  return describeReply({ ...loopback, packets }, output)
}

describe('round trip times', () => {
  // scenario, packets, number of times, average, shortest, longest
  const table: readonly [string, number, number, number, number, number][] = [
    ['iputils-slow', 5, 4, 366.533, 80.152, 652.708],
    ['busybox-slow', 5, 3, 868.025, 676.212, 1059.828],
    // Of eight packets sent, only the five that were asked for count.
    ['iputils-overrun-slow', 5, 5, 311.613, 0.066, 675],
    ['iputils-killed', 9, 4, 220.016, 0.063, 483],
  ]
  test.each(table)('%s', (scenario, packets, times, rta, rtmin, rtmax) => {
    const reply = replyOf(scenario, packets)
    expect(reply.times).toHaveLength(times)
    expect([reply.rtmin, reply.rtmax]).toEqual([rtmin, rtmax])
    expect(reply.rta).toBeCloseTo(rta, 2)
  })

  test.each(['iputils-silent', 'busybox-silent', 'iputils-too-short-to-time'])('%s: none', scenario => {
    const reply = replyOf(scenario, 5)
    expect(reply.times).toEqual([])
    expect(reply).not.toHaveProperty('rta')
  })
})

test('answers in an unknown form have no times, which only small packets may lack', () => {
  const output = parsePingOutput(
    '64 Bytes von ::1: Zeit=900 ms\n1 packets transmitted, 1 received, 0% packet loss\n',
    1,
  )
  const reply = describeReply(loopback, output)
  expect([15, 16].map(size => lacksTimes({ ...loopback, size }, reply))).toEqual([false, true])
  expect(lacksTimes(loopback, replyOf('iputils-slow', 5))).toBe(false)
})
