/** The mails for thin and bursty traffic. Each fault begins at minute 10. */
import { describe, expect, test } from 'vitest'
import { reportOf, show, withReports } from '../../cluster/support.ts'
import {
  crawl,
  type Fault,
  faults,
  generate,
  hour,
  inject,
  minute,
  type Request,
  sortRequests,
} from './generate.ts'
import { service } from './proxy.ts'
import { Replay, type ReplayOptions } from './replay.ts'

const begin = 10 * minute
const visitors = generate({ seed: 1, hours: 1, visitsPerHour: 240 })
const pollers = generate({ seed: 2, hours: 1, visitsPerHour: 0.001, pollers: 2 })

function start(requests: readonly Request[], options: Partial<ReplayOptions> = {}): Replay {
  const all = sortRequests([...requests, ...pollers])
  return new Replay(all, { source: 'nginx', isValidated: true, ...options }, begin - 1.5 * minute)
}

/** Without the pollers. */
function startAlone(requests: readonly Request[], source: ReplayOptions['source'] = 'nginx'): Replay {
  return new Replay(sortRequests(requests), { source, isValidated: true }, begin - 1.5 * minute)
}

async function play(replay: Replay, minutes: number): Promise<string> {
  return (await replay.playUntil(minutes * minute)).map(({ state }) => state).join(' ')
}

const during = (fault: Fault, end = 20, all = visitors) => inject(all, fault, begin, end * minute)
const withSilence = (all: readonly Request[], from: number, until = 60) =>
  all.filter(({ time }) => time < from * minute || time > until * minute)
const repeat = (seconds: number, make: (at: number) => Partial<Request>): Request[] =>
  Array.from({ length: 1_200 / seconds }, (_, at) => ({
    time: begin + at * seconds * 1000,
    visitor: 50,
    path: '/',
    status: 200,
    ms: 20,
    server: at % 2,
    ...make(at),
  }))

describe('one fault is one alarm', () => {
  test.each<[keyof typeof faults, Partial<ReplayOptions>, string]>([
    ['half fail', { source: 'combined' }, 'CRITICAL'],
    ['half fail', { source: 'counters' }, 'CRITICAL'],
    ['half fail', { isBehindIpvs: true }, 'CRITICAL'],
    ['one server fails', { source: 'haproxy' }, 'CRITICAL'],
    ['one server fails', { isBehindIpvs: true }, 'CRITICAL'],
    ['all are slow', {}, 'WARNING'],
  ])('if %s, and then only pollers come, with %j', async (name, options, state) => {
    const replay = start(withSilence(during(faults[name]), 18, 40), options)
    expect(await play(replay, 40)).toBe(state)
    expect(await play(replay, 56)).toBe(`${state} OK`)
  })

  test('through a failover in the silence', async () => {
    const replay = start(withSilence(during(faults['all fail']), 16, 30), { source: 'haproxy' })
    await play(replay, 17)
    replay.failOver()
    expect(await play(replay, 30)).toBe('CRITICAL')
    expect(await play(replay, 38)).toBe('CRITICAL OK')
  })

  test('although a crawler gets other pages meanwhile', async () => {
    const crawler = repeat(2, at => ({ path: `/archive/p${at}` }))
    expect(await play(start([...withSilence(during(faults['half fail']), 17), ...crawler]), 25)).toBe(
      'CRITICAL',
    )
  })

  test('although the same visitors get other pages meanwhile', async () => {
    const asksForCart = (at: number) => at % 3 === 0 && (at < 150 || at > 400)
    const all = repeat(2, at => ({ visitor: 9_000 + (at % 20), ...(asksForCart(at) && { path: '/cart' }) }))
    const replay = start(during(({ path }) => path === '/cart' && { status: 500 }, 20, all))
    expect(await play(replay, 23)).toBe('CRITICAL')
    expect(await play(replay, 27)).toBe('CRITICAL OK')
  })

  test('although the only client has a new address after the repair', async () => {
    const all = repeat(2, at => ({ visitor: at < 180 ? 50 : 51, path: `/api/${'abc'[at % 3]}` }))
    expect(await play(start(during(faults['all fail'], 16, all)), 20)).toBe('CRITICAL OK')
  })

  test('although only the regular clients of an API return after the repair', async () => {
    const regulars = repeat(20, at => ({ visitor: 60 + (at % 3), path: '/api/a' }))
    const passing = withSilence(
      repeat(10, at => ({ visitor: 9_000 + at, path: '/api/a' })),
      16,
    )
    const replay = start(during(faults['all fail'], 16, [...regulars, ...passing]))
    expect(await play(replay, 16)).toBe('CRITICAL')
    expect(await play(replay, 30)).toBe('CRITICAL OK')
  })

  test.each([120, 600])('and a buffer of %d s delays it by no more', async flush => {
    const measure = async (options: Partial<ReplayOptions>, minutes: number) =>
      (await start(during(faults['half fail'], 60), options).playUntil(minutes * minute)).map(
        each => each.time,
      )
    const [direct = 0] = await measure({}, 16)
    const buffered = await measure({ flush }, 32)
    expect(buffered).toHaveLength(1)
    expect(buffered[0]).toBeLessThanOrEqual(direct + flush * 1000)
  })
})

describe('on a quiet website', () => {
  const outage = withSilence(during(faults['all fail']), 16)
  const monitors = generate({ seed: 2, hours: 2, visitsPerHour: 0.001, pollers: 2 })
  /** So many requests of one new visitor, at minute 30. */
  const burst = (length: number, more: Partial<Request> = {}): Request[] =>
    repeat(1, at => ({ time: 30 * minute + at * 1_000, path: '/new', ...more })).slice(0, length)
  const startQuiet = (requests: readonly Request[], source: ReplayOptions['source'] = 'combined'): Replay =>
    new Replay(sortRequests([...requests, ...monitors]), { source, isValidated: true }, begin - 1.5 * minute)

  test.each(['combined', 'haproxy'] as const)(
    '20 requests end the alarm 50 minutes after the last error, with %s',
    async source => {
      const replay = startQuiet([...outage, ...burst(20)], source)
      expect(await play(replay, 64)).toBe('CRITICAL')
      expect(await play(replay, 68)).toBe('CRITICAL OK')
    },
  )

  test.each<[string, Request[], ReplayOptions['source']]>([
    ['19 requests', burst(19), 'combined'],
    ['the 404 of a scanner', burst(100, { status: 404 }), 'combined'],
    ['monitors and test requests in a log', [], 'haproxy'],
    ['monitors and test requests in counters', [], 'counters'],
  ])('%s do not end it', async (_, more, source) => {
    expect(await play(startQuiet([...outage, ...more], source), 110)).toBe('CRITICAL')
  })

  test('monitors and a scanner do not end it after a failover', async () => {
    const replay = startQuiet([...outage, ...burst(200, { status: 404 })])
    await play(replay, 18)
    replay.failOver()
    expect(await play(replay, 110)).toBe('CRITICAL')
  })

  test.each<[keyof typeof faults, number]>([
    ['half fail', 100],
    ['all fail', 12],
  ])(
    'it lasts if %s for another visitor, who proves nothing alone with %d requests',
    async (name, length) => {
      const only = repeat(1, at => ({ time: at * 1_000, path: `/p${at % 200}` })).slice(0, 720)
      const next = burst(length, { visitor: 51 }).map((each, at) => ({ ...each, path: `/q${at}` }))
      const all = during(faults[name], 60, [...only, ...next])
      expect(await play(startQuiet(all), 60)).toBe('CRITICAL')
    },
  )
})

test('the alarm about one page only ends when that page works again', async () => {
  const others = generate({ seed: 1, hours: 3, visitsPerHour: 60 })
  const checkout = repeat(5, at => ({ path: '/checkout', visitor: 500 + at, status: 500 })).slice(0, 60)
  const repaired = checkout.map(each => ({ ...each, time: each.time + 70 * minute, status: 200 }))
  const replay = startAlone([...others, ...checkout, ...repaired])
  expect(await play(replay, 79)).not.toContain('OK')
  expect(await play(replay, 90)).toMatch(/ OK$/)
})

test('pages that have been lost for a day still alarm', async () => {
  const tomorrow = visitors.map(each => ({ ...each, time: each.time + 24 * hour }))
  const replay = start(during(() => ({ status: 404 }), 26 * 60, [...visitors, ...tomorrow]))
  expect(await play(replay, 20)).toBe('CRITICAL')
  replay.director.advance(24 * hour)
  expect(await play(replay, 25 * 60)).toBe('CRITICAL')
})

describe('without visitors', () => {
  const requests = withSilence(during(faults['all fail']), 16)

  test('the alarm becomes UNKNOWN after a day, and a person can confirm the repair', async () => {
    const replay = start(requests)
    await play(replay, 18)
    replay.director.advance(25 * hour)
    expect(await play(replay, 25 * 60 + 3)).toBe('CRITICAL UNKNOWN')
    expect(show(await replay.takeSnapshot())).toMatch(/a recovery is not confirmed.*--confirm-repair/s)
    await replay.takeSnapshot({ 'confirm-repair': true })
    expect(await play(replay, 25 * 60 + 8)).toBe('CRITICAL UNKNOWN OK')
  })

  test('a wrong confirmation does not hide the fault', async () => {
    const replay = start(withSilence(during(faults['all fail'], 60), 16, 24))
    await play(replay, 18)
    await replay.takeSnapshot({ 'confirm-repair': true })
    expect(await play(replay, 24)).toBe('CRITICAL OK')
    expect(await play(replay, 30)).toBe('CRITICAL OK CRITICAL')
  })

  test('test requests end an outage that they have seen, unless its clients were steady', async () => {
    const replay = start(withSilence(requests, 7, 9))
    await play(replay, 10)
    const refusal = reportOf(
      { host: '192.0.2.10', check: 'check_vip_service', port: 80 },
      'refused',
      'refused',
      {
        clients: 'all fail',
        about: { services: [service] },
        values: { reason: 'refused', symptom: 'connection refused', connections: 3 },
      },
    )
    replay.edit = snapshot => withReports(snapshot, refusal)
    await play(replay, 17)
    replay.edit = snapshot => snapshot
    expect(await play(replay, 35)).toBe('CRITICAL OK')
  })

  test('the failures of a downtime do not alarm afterwards', async () => {
    const replay = start(requests)
    replay.edit = snapshot => ({ ...snapshot, planned: ['shop.example.com'] })
    replay.director.advance(17 * minute)
    await replay.takeSnapshot()
    replay.edit = snapshot => snapshot
    expect(await play(replay, 25)).toBe('')
  })
})

describe('a few visitors are not everybody', () => {
  const workers = [0, 1, 2, 3, 4, 5].flatMap(at => {
    const worker = { visitor: 60 + at, path: '/jobs/next' }
    const busy = repeat(20, number => ({ ...worker, time: begin - number * 5_000 }))
    return [...busy, ...repeat(20, () => ({ ...worker, ms: 20_000 })).slice(1)]
  })

  test.each<[string, Request[]]>([
    ['a crawler that changes its address', crawl(1, begin, 32 * minute)],
    ['two scanners', repeat(2, at => ({ visitor: 50 + (at % 2), path: `/p${at}`, status: 500 }))],
    ['the slow batch of one client', repeat(2, () => ({ path: '/article-0', ms: 4_000, server: 0 }))],
    ['downloads', repeat(10, at => ({ visitor: 9_000 + at, path: '/app.zip', ms: at < 20 ? 300 : 40_000 }))],
    ['workers whose queue is empty', workers],
    [
      'browsers whose polls begin to wait',
      repeat(1, at => ({ visitor: 100 + (at % 20), path: '/socket.io/', ms: at < 100 ? 20 : 25_000 })),
    ],
  ])('%s', async (_, more) => {
    expect(await play(start([...visitors, ...more]), 32)).toBe('')
  })

  test('a crawler that only gets errors, on a website with three regular visitors', async () => {
    const regulars = repeat(100, at => ({ time: at * 100_000, visitor: 9_000 + (at % 3) }))
    const crawler = repeat(2, at => ({ path: `/archive/p${at}`, status: 500 }))
    expect(await play(startAlone([...regulars, ...crawler]), 16)).toBe('')
  })

  test('but the addresses of a proxy are, behind which the website has just moved', async () => {
    const all = generate({ seed: 1, hours: 1, visitsPerHour: 600 })
    const moved = during(({ visitor }) => ({ visitor: 70 + (visitor % 2), status: 500 }), 40, all)
    expect(await play(startAlone(moved), 14)).toBe('CRITICAL')
  })

  test('but a CDN is, although many visitors bypass it', async () => {
    const ofCdn = repeat(0.5, at => ({ time: at * 1_500, path: `/api/${'abc'[at % 3]}` }))
    const direct = repeat(5, at => ({ time: at * 20_000, visitor: 9_000 + at }))
    const all = sortRequests([...inject(ofCdn, faults['all fail'], 45 * minute, 52 * minute), ...direct])
    const replay = new Replay(all, { source: 'nginx' }, 25 * minute)
    expect(await play(replay, 52)).toBe('CRITICAL')
    expect(await play(replay, 59)).toBe('CRITICAL OK')
  })

  test('but the only client of an API is, although this director has never served it', async () => {
    const all = repeat(2, () => ({ path: '/graphql', status: 500 }))
    expect(await play(new Replay(all, { source: 'nginx' }, begin), 14)).toBe('CRITICAL')
  })

  test.each<[number, keyof typeof faults, string]>([
    [1, 'half fail', 'CRITICAL OK'],
    [1, 'all are slow', 'WARNING OK'],
    [3, 'all fail', 'CRITICAL OK'],
  ])('but %d addresses of a CDN are, if %s', async (count, name, mails) => {
    const all = visitors.map(each => ({ ...each, visitor: 70 + (each.visitor % count) }))
    const replay = start(withSilence(during(faults[name], 20, all), 16, 28), { source: 'haproxy' })
    expect(await play(replay, 28)).toBe(mails.split(' ')[0])
    expect(await play(replay, 34)).toBe(mails)
  })
})

test.each([2_500, 5_000, 16_000, 300_000])(
  'pages that take %d ms alarm, although their files are quick',
  async ms => {
    expect(await play(start(during(({ path }) => path.startsWith('/article') && { ms })), 18)).toBe('WARNING')
  },
)

/** One request a second from the start, of 51 visitors for seven pages. */
const steady: Request[] = repeat(1, at => ({
  time: at * 1_000,
  visitor: 100 + (at % 51),
  path: `/p${at % 7}`,
}))

test('many pages that stall now and then alarm', async () => {
  const all = during((_, random) => random.chance(0.15) && { ms: 8_000 }, 20, steady)
  expect(await play(startAlone(all), 16)).toBe('WARNING')
})

test('a single error some minutes before a burst does not make the burst last', async () => {
  const errors = repeat(1, at => ({
    visitor: 9_000 + at,
    status: 500,
    ...(at === 0 && { time: 3 * minute }),
  }))
  expect(await play(startAlone(errors.slice(0, 20)), 14)).toBe('')
})

describe('an alarm only claims what the log shows', () => {
  const showAt = async (replay: Replay, minutes: number): Promise<string> => {
    await play(replay, minutes)
    return show(await replay.takeSnapshot())
  }

  test('a server is drained if its sibling serves the broken page', async () => {
    const all = during(({ path, server }) => path === '/p0' && server === 1 && { status: 500 }, 20, steady)
    expect(await showAt(startAlone(all), 14)).toMatch(/app2 answers 500.*workaround: app1 will get/s)
  })

  test.each([403, 500])('no server is drained for %d if only one is asked for the page', async status => {
    const byUrl = steady.map(each => ({ ...each, server: Number(each.path < '/p3') }))
    const all = during(({ path }) => path === '/p0' && { status }, 20, byUrl)
    const text: string = await showAt(startAlone(all), 14)
    expect(text).toMatch(/app2 answers.*No other server was seen to serve these pages/s)
    expect(text).not.toMatch(/fix it|workaround/)
  })

  test('a server with too few requests for a comparison is not blamed', async () => {
    const rare = steady.map((each, at) => ({ ...each, server: Number(at % 200 > 0) }))
    const [mail] = await startAlone(during(faults['one server fails'], 20, rare)).playUntil(14 * minute)
    expect(mail?.text).toMatch(/\. app2 answers 500/)
  })

  test('the RECOVERY does not deny the 403 of the alarm', async () => {
    const replay = startAlone(
      during(() => ({ status: 403 }), 12, steady),
      'combined',
    )
    expect(await showAt(replay, 11.5)).toContain('nginx on d1 or a backend answers 403')
    replay.director.advance(12.8 * minute)
    expect(show(await replay.takeSnapshot())).toMatch(/is OK.*\n +\d+ requests in the last minute(?!,|\. \d)/)
    expect(await showAt(replay, 16)).toContain('none failed')
  })
})

test('an alarm outlasts a clock that is set back, and then ends as usual', async () => {
  const replay = start(withSilence(during(faults['all fail']), 16, 24))
  await play(replay, 18)
  // The new director has no errors that could open the alarm again.
  replay.failOver()
  replay.edit = snapshot => ({ ...snapshot, began: snapshot.began - hour, ended: snapshot.ended - hour })
  expect(await play(replay, 24)).toBe('CRITICAL')
  expect(await play(replay, 36)).toBe('CRITICAL OK')
})

test('no address is in an answer or in a stored file', async () => {
  const replay = start(during(faults['half fail']))
  expect(await play(replay, 16)).toBe('CRITICAL')
  const texts = [JSON.stringify(await replay.director.observe()), ...replay.director.files.values()]
  expect(texts.join()).not.toMatch(/10\.0\.\d+\.\d|article/)
})
