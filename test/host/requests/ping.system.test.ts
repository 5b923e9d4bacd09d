import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ping } from '../../../lib/host/requests/ping/ping.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { need } from '../../support/need.ts'
import { countResources, leftForGood } from '../../support/process.ts'
import { until } from '../../support/until.ts'
import { loopback } from './ping-request.ts'

need('ping', 'root')('the ping of this machine', () => {
  test('answers from the loopback', async () => {
    const deadline = startDeadline(10, new AbortController().signal)
    try {
      const outcome = await ping(loopback, deadline)
      expect(outcome).toMatchObject({ ok: true, value: { address: '127.0.0.1', sent: 2, received: 2 } })
    } finally {
      deadline.stop()
    }
  })

  test('a target cannot pass for an option', async () => {
    const deadline = startDeadline(10, new AbortController().signal)
    try {
      expect(await ping({ ...loopback, target: '-V' }, deadline)).toMatchObject({ ok: false })
    } finally {
      deadline.stop()
    }
  })

  test('200 at the same time each get their own summary, and leave nothing behind', async () => {
    const before = countResources()
    const targets = Array.from({ length: 200 }, (_, at) => `127.0.0.${at + 1}`)
    const deadline = makeManualDeadline()
    const outcomes = await Promise.all(targets.map(target => ping({ ...loopback, target }, deadline)))
    // The kernel may drop answers in such a crowd. That says nothing about the probe.
    expect(outcomes).toMatchObject(
      targets.map(address => ({ ok: true, value: { address, sent: expect.any(Number) } })),
    )
    expect(await leftForGood(before)).toEqual({})
    expect(readChildren()).toBe('')
  })

  test('at the deadline ping is killed, its answers count, and nothing is left behind', async () => {
    const before = countResources()
    const end = new AbortController()
    const deadline = { ...makeManualDeadline(), signal: end.signal }
    const pinging = ping({ ...loopback, packets: 1_000, seconds: 300 }, deadline)
    await until('ping to print two answers', () => countWrites(readChildren()) >= 3 || undefined)
    end.abort()
    const outcome = await pinging
    expect(outcome.ok && outcome.value.received).toBeGreaterThanOrEqual(1)
    expect(outcome.ok && outcome.value.sent).toBeUndefined()
    expect(await leftForGood(before)).toEqual({})
    expect(readChildren()).toBe('')
  })
})

function readChildren(): string {
  return readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').trim()
}

function countWrites(pid: string): number {
  return pid === '' ? 0 : Number(/^syscw: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1])
}
