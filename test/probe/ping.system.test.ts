import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ping } from '../../lib/probe/ping.ts'
import { startDeadline } from '../../lib/runtime/clock.ts'
import { need } from '../support/need.ts'
import { countResources, leftForGood } from '../support/process.ts'
import { loopback } from './ping-request.ts'

need('ping')('the ping of this machine', () => {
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

  test('200 at the same time leave nothing behind', async () => {
    const before = countResources()
    const deadline = startDeadline(25, new AbortController().signal)
    const request = { ...loopback, seconds: 20 }
    try {
      const outcomes = await Promise.all(Array.from({ length: 200 }, () => ping(request, deadline)))
      expect(outcomes.filter(each => each.ok && each.value.received === 2)).toHaveLength(200)
    } finally {
      deadline.stop()
    }
    expect(await leftForGood(before)).toEqual({})
    const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8')
    expect(children.trim()).toBe('')
  })

  test('at the deadline ping is killed, and nothing is left behind', async () => {
    const before = countResources()
    const deadline = startDeadline(0.3, new AbortController().signal)
    try {
      const outcome = await ping({ ...loopback, packets: 100, seconds: 30 }, deadline)
      expect(outcome).toMatchObject({ ok: true, value: { received: expect.any(Number) } })
      expect(outcome.ok && outcome.value.sent).toBeUndefined()
    } finally {
      deadline.stop()
    }
    expect(await leftForGood(before)).toEqual({})
  })
})
