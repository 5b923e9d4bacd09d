import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { success } from '../../../lib/host/probes/outcome.ts'
import { parsePingOutput } from '../../../lib/host/requests/ping/parse/output.ts'
import { describeReply, lacksTimes, type PingReply, ping } from '../../../lib/host/requests/ping/ping.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { loopback } from './ping-request.ts'

function replyOf(scenario: string, packets: number): PingReply {
  const file = fileURLToPath(new URL(`../../fixtures/ping/${scenario}/stdout.txt`, import.meta.url))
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

describe('the ping of inetutils', () => {
  const pingWith = (scenario: string, target: string) => {
    const [stdout = '', stderr = ''] = ['stdout', 'stderr'].map(name =>
      readFileSync(new URL(`../../fixtures/ping/inetutils-${scenario}/${name}.txt`, import.meta.url), 'utf8'),
    )
    using deadline = startDeadline(5, new AbortController().signal)
    return ping({ ...loopback, packets: 1, target }, deadline, async () =>
      success({ exitCode: 0, signal: undefined, stdout, stderr, cut: false }),
    )
  }
  const lacksFeature = { kind: 'missing', hint: [{ command: expect.stringContaining('iputils') }] }

  test.each([
    ['one-packet', '192.0.2.1', { value: { sent: 1, received: 1, rta: expect.any(Number) } }],
    ['host-unreachable-here', '192.0.2.9', { value: { received: 0, notices: [{ from: '192.0.2.1' }] } }],
    ['no-route-here', '198.51.100.1', { kind: 'unreachable' }],
    ['ipv6', '::1', lacksFeature],
    ['source', '192.0.2.1', lacksFeature],
  ])('%s', async (scenario, target, expected) => {
    expect(await pingWith(scenario, target)).toMatchObject(expected)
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
