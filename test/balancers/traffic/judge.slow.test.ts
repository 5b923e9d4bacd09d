import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { shareOf } from '../../../lib/balancers/traffic/traffic.ts'
import { type Behaviour, Clients, error, type Source } from './clients.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const failing =
  (share: number): Behaviour =>
  ({ chance }) =>
    chance(share) && error
const onApp2 =
  (change: object): Behaviour =>
  ({ server }) =>
    server === 'app2' && change
const countAlarms = (all: readonly unknown[]) => all.filter(Boolean).length

async function start(source: Source, rate: number, seed?: number): Promise<Clients> {
  const clients = new Clients(source, rate, seed)
  await clients.looks(2, 60)
  return clients
}

describe.each<Source>(['counters', 'log'])('the judge of %s', source => {
  test.each([
    [0.01, 20],
    [0.02, 5],
    [0.02, 1],
    [0.03, 30],
  ])('is quiet for a steady share of %d, at %d requests a second', async (share, rate) => {
    const clients = new Clients(source, rate)
    clients.behave = failing(share)
    expect(countAlarms(await clients.looks(60, 60))).toBe(0)
  })

  test('is quiet for three failed requests a night', async () => {
    const clients = new Clients(source, 1 / 600)
    let left = 3
    clients.behave = () => left-- > 0 && error
    expect(countAlarms(await clients.looks(100, 60))).toBe(0)
    expect(left).toBeLessThan(0)
  })

  test('is quiet through a reload, and for five times the traffic', async () => {
    const clients = await start(source, 10)
    clients.behave = failing(0.01)
    clients.reload()
    clients.rate = 50
    expect(countAlarms(await clients.looks(5, 5))).toBe(0)
  })

  test.each([
    [0.5, 10, 8],
    [0.1, 30, 20],
    [1, 0.2, 60],
  ])(
    'finds a share of %d at %d requests a second after %d s, and three runs agree',
    async (share, rate, seconds) => {
      for (let seed = 1; seed <= 10; seed++) {
        const clients = await start(source, rate, seed)
        clients.behave = failing(share)
        clients.wait(seconds)
        expect(countAlarms(await clients.looks(3, 1)), `seed ${seed}`).toBe(3)
      }
    },
  )

  test('needs no past', async () => {
    const clients = new Clients(source, 20)
    clients.wait(900)
    clients.behave = failing(0.5)
    clients.wait(10)
    expect(shareOf((await clients.look())?.impact ?? { requests: 0, failed: 0 })).toBeGreaterThan(0.3)
  })

  test('names the one server that fails', async () => {
    const clients = await start(source, 10)
    clients.behave = onApp2(error)
    for (const verdict of await clients.looks(3, 8)) {
      expect(verdict?.outliers.map(({ server }) => server.name)).toEqual(['app2'])
      expect(verdict?.siblings.map(({ seen }) => seen.failed)).toEqual([0])
      expect(verdict && shareOf(verdict.impact)).toBeCloseTo(0.5, 0.5)
    }
  })

  test('blames no server if both fail alike', async () => {
    const clients = await start(source, 3)
    clients.behave = failing(0.15)
    expect((await clients.looks(60, 60)).flatMap(each => each?.outliers ?? [])).toEqual([])
  })

  test('does not get used to a fault, and does not forget it at a reload', async () => {
    const clients = await start(source, 5)
    clients.behave = failing(0.3)
    await clients.looks(25, 280)
    expect(countAlarms(await clients.looks(5, 60))).toBe(5)
    clients.reload()
    expect((await clients.looks(1, 1))[0]?.impact.lasted).toBeGreaterThan(200)
  })

  test('ends the alarm within seconds of a repair', async () => {
    const clients = await start(source, 10)
    clients.behave = failing(0.5)
    expect(countAlarms(await clients.looks(2, 60))).toBe(2)
    clients.behave = () => false
    expect(countAlarms(await clients.looks(5, 5))).toBe(0)
  })

  test('keeps the alarm in the pauses of a fault that returns', async () => {
    const clients = await start(source, 10)
    clients.behave = ({ second }) => second % 17 < 7 && error
    await clients.looks(5, 60)
    expect(countAlarms(await clients.looks(10, 60))).toBeGreaterThanOrEqual(9)
  })

  test('proves no long time for a burst that two snapshots see', async () => {
    const clients = await start(source, 10)
    clients.wait(45)
    clients.behave = failing(1)
    const [first] = await clients.looks(1, 15)
    clients.wait(15)
    clients.rate = 0.001
    expect(first?.impact.lasted).toBeLessThan(20)
    for (const each of await clients.looks(4, 20)) expect(each?.impact.lasted ?? 0).toBeLessThan(45)
  })

  test('proves a long time for a fault at its second look', async () => {
    const clients = await start(source, 10)
    clients.behave = failing(0.2)
    expect((await clients.looks(2, 60))[1]?.impact.lasted).toBeGreaterThanOrEqual(45)
  })

  test.each([
    '{',
    '{"time":1,"subjects":[["app",{"buckets":[{"age":"x"}]}]]}',
    'null',
    '{"time":1,"own":{"counts":[1]}}',
  ])('starts again if its memory is %s', async text => {
    const clients = await start(source, 10)
    for (const name of clients.files.keys()) clients.files.set(name, text)
    clients.behave = failing(1)
    expect(countAlarms(await clients.looks(1, 20))).toBe(1)
  })
})

describe('a log', () => {
  const onPage =
    (change: object): Behaviour =>
    ({ chance }) =>
      chance(0.25) ? { path: '/page1', ...change } : { path: '/page2' }

  const visit =
    (path: (second: number) => string, change: object): Behaviour =>
    ({ second, chance }) =>
      chance(0.25) && { path: path(second), ...(second > 90 && second < 1_000 && change) }

  test.each<[string, Behaviour]>([
    ['a missing script', visit(() => '/app.js', { status: 404 })],
    ['a missing route', visit(second => `/posts/${Math.floor(second * 10)}`, { status: 404 })],
    ['one slow page', visit(() => '/search', { ms: 5_000 })],
    ['the denial of all pages', ({ second }) => second > 90 && second < 1_000 && { status: 403 }],
    [
      'the denial of clients that never return',
      ({ second }) => ({ client: `${second}`, ...(second > 90 && second < 1_000 && { status: 403 }) }),
    ],
    [
      'a loop of redirects',
      ({ second }) =>
        second > 90 &&
        second < 1_000 && { status: 302, path: '/page1', client: `client${Math.floor(second) % 20}` },
    ],
  ])('shows %s from its begin to its end', async (_, behave) => {
    const clients = Object.assign(new Clients('log', 20), { behave })
    expect((await clients.looks(17, 60)).map(each => Number(each !== undefined)).join('')).toBe(
      `0${'1'.repeat(15)}0`,
    )
  })

  test('does not expect a page here because another website has it', async () => {
    const clients = new Clients('log', 10)
    clients.behave = ({ second }) => ({
      path: '/favicon.ico',
      ...(second < 70 ? { keys: ['other'] } : { status: 404 }),
    })
    expect(countAlarms(await clients.looks(5, 60))).toBe(0)
  })

  test('blames no server for the slow answers that all have', async () => {
    const clients = await start('log', 3)
    clients.behave = ({ chance }) => chance(0.2) && { ms: 3_000 }
    expect(countAlarms(await clients.looks(100, 60))).toBe(0)
  })

  test('does not take a redirect for a loop if all clients share a few addresses', async () => {
    const clients = await start('log', 50)
    clients.behave = request => ({
      ...onPage({ status: 301 })(request),
      client: `client${Math.floor(request.second) % 4}`,
    })
    expect(countAlarms(await clients.looks(3, 30))).toBe(0)
  })

  test('that only reaches back for a second still proves how long a fault has lasted', async () => {
    const clients = new Clients('log', 2_000)
    clients.behave = failing(0.2)
    expect((await clients.looks(2, 60))[1]?.impact.lasted).toBeGreaterThanOrEqual(45)
  })

  test.each<[string, Behaviour, number]>([
    [
      'one client hammers a broken URL',
      ({ chance }) => chance(0.5) && { ...error, client: 'x', path: '/old' },
      0,
    ],
    [
      'a scanner causes errors',
      ({ chance, second }) => chance(0.5) && { ...error, client: 'x', path: `/${second}` },
      0,
    ],
    ['one page fails for everybody', ({ chance }) => chance(0.2) && { ...error, path: '/upload' }, 3],
    ['the only client gets errors', ({ chance }) => ({ client: 'x', ...(chance(0.5) && error) }), 3],
    [
      'one server rejects a page that has worked',
      ({ server, chance }) =>
        chance(0.3) ? { path: '/page1', status: server === 'app2' ? 403 : 200 } : { path: '/page2' },
      3,
    ],
    [
      'one server lacks a new page',
      ({ server, chance }) => chance(0.3) && { path: '/new', status: server === 'app2' ? 404 : 200 },
      3,
    ],
    ['all pages are rejected', () => ({ status: 400 }), 3],
    ['all pages are missing', () => ({ status: 404 }), 3],
    ['the proxy rejects all pages of a pool', () => ({ status: 503, keys: [] }), 3],
    [
      'a popular page is removed',
      ({ chance }) => (chance(0.3) ? { path: '/page1', status: 404 } : { path: '/page2' }),
      0,
    ],
    [
      'clients ask for missing pages',
      ({ chance }) => chance(0.8) && { path: '/favicon.ico', status: 404 },
      0,
    ],
    [
      'bots are denied',
      ({ chance, second }) => chance(0.9) && { client: `bot${Math.floor(second) % 9}`, status: 403 },
      0,
    ],
    [
      'one client is banned',
      ({ chance }) => (chance(0.9) ? { client: 'client1', status: 403 } : { client: 'client2' }),
      0,
    ],
    ['half of the forms are invalid', ({ chance }) => chance(0.5) && { status: 400 }, 0],
    ['a bot breaks a page with its parameters', ({ chance }) => chance(0.3) && { ...error, client: 'x' }, 0],
    ['all clients give up', () => ({ status: 499, ms: undefined }), 3],
    ['most clients give up', ({ chance }) => chance(0.6) && { status: 499, ms: undefined }, 0],
    ['each login begins with a challenge', ({ chance }) => chance(0.5) && { status: 401 }, 0],
    ['a limit of the rate meets all clients', ({ chance }) => chance(0.3) && { status: 429 }, 3],
    [
      'a limit of the rate meets a crawler',
      ({ chance }) => chance(0.6) && { status: 429, client: 'client1' },
      0,
    ],
    [
      'the proxy throttles the two addresses of a CDN',
      ({ chance }) => ({ client: chance(0.5) ? 'a' : 'b', status: 429, keys: [] }),
      3,
    ],
    [
      'the proxy throttles many bots',
      ({ chance, second }) => chance(0.8) && { client: `bot${second}`, status: 429, keys: [] },
      0,
    ],
    [
      'a crawler asks for old articles',
      ({ chance, second }) => chance(0.8) && { path: `/a${second}`, status: 404 },
      0,
    ],
    [
      'bots ask an unknown website for its pages',
      ({ chance, second }) => chance(0.9) && { client: `bot${second}`, status: 503, keys: [] },
      0,
    ],
    ['a page is gone on purpose', onPage({ status: 410 }), 0],
    ['a page has moved', onPage({ status: 301 }), 0],
    ['a new page rejects each upload', ({ chance }) => chance(0.2) && { path: '/new', status: 413 }, 3],
    ['some uploads are too large', ({ chance }) => chance(0.3) && { status: 413 }, 0],
    ['a quick page takes 20 s', onPage({ ms: 20_000 }), 3],
    ['long polls begin', ({ chance }) => chance(0.8) && { path: '/events/1', ms: 25_000 }, 0],
    ['one server has the long polls', onApp2({ path: '/events/1', ms: 25_000 }), 0],
    ['one server needs 4 s', onApp2({ ms: 4_000 }), 3],
    ['all servers need 4 s', () => ({ ms: 4_000 }), 3],
    ['all servers need 0.5 s', () => ({ ms: 500 }), 0],
  ])('in which %s', async (_, behave, alarms) => {
    const clients = await start('log', 10)
    clients.behave = behave
    expect(countAlarms(await clients.looks(3, 30))).toBe(alarms)
  })

  test('keeps a lost page for longer than it reaches back', async () => {
    const clients = await start('log', 20)
    clients.behave = ({ chance }) => (chance(0.3) ? { path: '/page1', status: 403 } : { path: '/page2' })
    expect(countAlarms(await clients.looks(20, 60))).toBe(20)
  })

  test('takes paths that only differ in a number for one page', async () => {
    const clients = new Clients('log', 10)
    clients.behave = ({ second }) => ({
      path: `/orders/${Math.floor(second * 1000)}`,
      status: second > 60 ? 400 : 200,
    })
    expect(countAlarms(await clients.looks(2, 40))).toBe(1)
  })

  test('names the newer of two faults', async () => {
    const clients = await start('log', 10)
    clients.behave = ({ second }) => (second < 160 ? error : { status: 504, failure: { kind: 'timeout' } })
    expect((await clients.looks(1, 45))[0]?.impact.failure).toEqual({ kind: 'timeout' })
  })

  test('leaves nothing of its clients in the memory', async () => {
    const clients = await start('log', 10)
    clients.behave = failing(0.5)
    await clients.looks(1, 30)
    expect([...clients.files.values()].join()).toMatch(/^(?!.*(?:client|page)\d).*"failed"/)
  })
})

describe('the logs of real servers', () => {
  const missing = { path: '/new.css', status: 404 }

  test('show that one of them has never had a page, until it gets it', async () => {
    const clients = await start('logs of real servers', 10)
    clients.behave = ({ server, chance }) =>
      chance(0.25) && { ...missing, status: server === 'app2' ? 404 : 200 }
    const all = await clients.looks(10, 60)
    expect(all.map(each => each?.outliers[0]?.server.name)).toEqual(Array(10).fill('app2'))
    expect(all[1]?.impact.lasted).toBeGreaterThanOrEqual(45)
    clients.behave = () => false
    expect(countAlarms(await clients.looks(1, 30))).toBe(0)
  })

  test.each<[string, Behaviour]>([
    ['a page that all lack', ({ chance }) => chance(0.06) && missing],
    ['bursts of that', ({ chance, second }) => second % 200 < 20 && chance(0.3) && missing],
    [
      'a crawler that stays with one',
      ({ server, chance }) => server === 'app2' && chance(0.5) && { ...missing, client: 'client1' },
    ],
    [
      'scanners that ask one directly',
      ({ server, chance, second }) => server === 'app2' && chance(0.5) && { ...missing, client: `${second}` },
    ],
  ])('are quiet for %s', async (_, behave) => {
    const clients = await start('logs of real servers', 5)
    clients.behave = behave
    expect(countAlarms(await clients.looks(40, 55))).toBe(0)
  })
})
