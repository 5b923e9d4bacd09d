import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { type Behaviour, Director, describeVerdict } from './director.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const persistent = { persistence: { timeout: 300, granularity: 32 } }

function makeDirector(behave: Behaviour, more: Partial<Director> = {}, rate = 8, seed = 1): Director {
  return Object.assign(new Director(rate, seed), { behave }, more)
}

describe('the first snapshot finds a real server', () => {
  const faults: Record<string, readonly [Behaviour, string, Partial<Director>?]> = {
    'that needs 4 s': [({ server }) => server === 1 && { seconds: 4 }, 'web2 slow 4000'],
    'that needs 4 s, with persistence': [
      ({ server }) => server === 1 && { seconds: 4 },
      'web2 slow 4000',
      { settings: persistent },
    ],
    'that needs 4 s for two of three pages': [
      ({ server, chance }) => server === 1 && chance(0.67) && { seconds: 4 },
      'web2 slow 4000',
    ],
    'whose clients give up after 30 s': [({ server }) => server === 1 && { seconds: 30 }, 'web2 slow 30000'],
    'that drops a fifth of the connections': [
      ({ server, chance }) => server === 1 && chance(0.2) && { state: 'SYN_RECV', seconds: 0 },
      'web2 failed no connection',
    ],
    'that resets them, with NAT': [
      ({ server }) => server === 1 && { state: 'CLOSE' },
      'web2 failed broken off',
      { forward: 'NAT' },
    ],
  }

  test.each(Object.entries(faults))('%s', async (_, [behave, expected, more]) => {
    const director: Director = makeDirector(behave, more)
    expect(describeVerdict(await director.lookAfter(40))).toBe(expected)
    expect((await director.lookAfter(60))?.impact.lasted).toBeGreaterThanOrEqual(45)
    director.behave = () => false
    expect(await director.lookAfter(40)).toBeUndefined()
  })
})

test.each([[[30, 60]], [[60]]])(
  'clients that get no answer from any server, with looks after %j s',
  async pauses => {
    const director: Director = makeDirector(({ second }) => second > 45 && { state: 'SYN_RECV', seconds: 0 })
    for (const each of pauses) await director.lookAfter(each)
    for (let look = 0; look < 15; look++)
      expect(await director.lookAfter(60)).toMatchObject({
        kind: 'failed',
        source: 'handshakes',
        outliers: [],
      })
    director.behave = () => false
    expect(await director.lookAfter(15)).toBeUndefined()
  },
)

test('a SYN flood beside the usual clients is quiet', async () => {
  const director: Director = makeDirector(
    ({ second, chance }) =>
      second > 60 && chance(0.9) && { client: 100 + Math.round(second * 50), state: 'SYN_RECV', seconds: 0 },
    {},
    3,
  )
  await director.lookAfter(60)
  director.rate = 30
  for (const pause of [10, 30, 60]) expect(await director.lookAfter(pause)).toBeUndefined()
})

describe('stays quiet', () => {
  const harmless: Record<string, readonly [Behaviour, Partial<Director>?]> = {
    'keep-alive': [() => ({ seconds: 15 })],
    'keep-alive of half the clients': [({ chance }) => chance(0.5) && { seconds: 5 }],
    'a few downloads': [({ chance }) => chance(0.1) && { seconds: 20, isBusy: true }],
    'websockets on one server, and a new sibling': [
      ({ second, chance }) =>
        second < 50 ? { server: 0, seconds: 9_999, isBusy: true } : chance(0.05) && { seconds: 9_999 },
    ],
    'the long polls of one client, with persistence': [
      ({ server }) => server === 1 && { client: 1, seconds: 4 },
      { settings: persistent },
    ],
    'the half-open checks of one client, with persistence': [
      ({ client, chance }) => client % 4 === 1 && chance(0.9) && { client: 1, state: 'SYN_RECV', seconds: 0 },
      { settings: persistent },
    ],
    'a scan from the address of a client': [({ chance }) => chance(0.5) && { state: 'SYN_RECV', seconds: 0 }],
    'forged addresses that wlc sends to one server': [
      ({ second, chance }) =>
        chance(0.3) && { server: 1, client: 100 + Math.round(second * 50), state: 'SYN_RECV', seconds: 0 },
    ],
    'forged addresses on a port without clients': [() => ({ state: 'SYN_RECV', seconds: 0 })],
    'clients that end with a reset': [({ chance }) => chance(0.7) && { state: 'CLOSE' }, { forward: 'NAT' }],
    'resets of clients at one server, with DR': [({ server }) => server === 1 && { state: 'CLOSE' }],
    'a drained server': [({ second }) => (second < 50 ? { seconds: 70, isBusy: true } : { server: 0 })],
  }

  test.each(Object.entries(harmless))('%s', async (_, [behave, more]) => {
    for (const rate of [1, 3, 8]) {
      const director: Director = makeDirector(behave, more, rate, rate)
      for (let look = 0; look < 5; look++)
        expect(describeVerdict(await director.lookAfter(55))).toBeUndefined()
    }
  })
})

test('a healthy look does not wait, and sends one stretch for each server', async () => {
  const director: Director = makeDirector(() => false)
  await director.lookAfter(100)
  expect(director.waited).toBe(0)
  const buckets = director.sent.flatMap(({ traffic }) => traffic.flatMap(each => each.buckets))
  expect(buckets.map(({ requests, seconds }) => Math.round(requests / seconds))).toEqual([4, 4])
})

test('an idle director and a standby send nothing', async () => {
  for (const director of [new Director(0.05), makeDirector(() => false, { origin: 'SYNC' })]) {
    await director.lookAfter(100)
    expect(director.sent).toEqual([])
  }
})

test('a sample gives the whole rate, but no more evidence than it has', async () => {
  let lost: number = 0
  const behave: Behaviour = ({ server, second }) =>
    server === 1 && second > 50 && lost++ < 3 && { state: 'SYN_RECV', seconds: 0 }
  const director: Director = makeDirector(behave, { oneIn: 100 }, 2)
  expect(await director.lookAfter(60)).toBeUndefined()
  expect(director.sent[1]?.traffic[0]?.buckets[0]?.failed).toBe(300)
})

test('neither the answer nor the store contains the address of a client', async () => {
  const director: Director = makeDirector(({ server }) => server === 1 && { seconds: 4 })
  await director.lookAfter(40)
  expect(director.files.size).toBe(3)
  expect(JSON.stringify([director.sent, [...director.files]])).not.toMatch(/CB0000|203\.0\./)
})
