/** counters.txt and requests.txt are from one run of HAProxy 2.6. Each backend got three requests, and its name shows their fate. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { measureBucket } from '../../lib/balancers/haproxy/counts.ts'
import { readMessages } from '../../lib/balancers/haproxy/log.ts'
import { compileFormats, parseRequestLine } from '../../lib/balancers/haproxy/log-format.ts'
import { compareLimits } from '../../lib/balancers/haproxy/observe.ts'
import { reader } from '../../lib/balancers/haproxy/reader.ts'
import { type HaproxyState, parseStatistics } from '../../lib/balancers/haproxy/state.ts'
import type { RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { countFailed, type RequestCounts } from '../../lib/balancers/traffic/counters.ts'
import { sumPresent } from '../../lib/balancers/traffic/traffic.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { makeStateDirectory, probesThatAnswer } from '../support/probes.ts'

const read = (name: string) => readFileSync(`${import.meta.dirname}/../fixtures/proxy/${name}.txt`, 'utf8')
const now: number = Date.UTC(2027, 0, 2)

describe('the counters and the log show what the client has got', () => {
  const state = parseStatistics(read('2.6/counters'))
  const lines = readMessages(read('2.6/requests').split('\n'), undefined, now).flatMap(
    ({ text }) => parseRequestLine(text) ?? [],
  )
  const listFailures = (pool: string): string[] =>
    lines.flatMap(({ failure: each, ...line }) =>
      line.pool === pool && each ? `${each.kind} ${each.code ?? ''}`.trim() : [],
    )

  test.each([
    ['s500', 3, 'status 500'],
    ['retry500', 3, 'status 500'],
    ['slow', 3, 'timeout 504'],
    ['close', 3, 'broken off 502'],
    ['junk', 3, 'broken off 502'],
    ['half', 3, 'broken off'],
    ['refused', 3, 'no connection 503'],
    ['queue', 2, 'queue 503'],
    ['none', 3, 'proxy 503'],
    ['tcpref', 3, 'no connection'],
  ])('%s: %d fail with %s', (pool, failed, kind) => {
    const { whole } = state?.pools.get(pool)?.counts ?? {}
    expect([whole?.requests, whole && countFailed(whole)]).toEqual([3, failed])
    expect(listFailures(pool)).toEqual(Array(failed).fill(kind))
  })

  test.each([
    ...['ok', 's404', 'redisp', 'retryok', 'deny', 'ret', 'tarpit', 'stats', 'redir', 'tcpok'],
    ...['aborted', 'upload', 'halfhang', 'forged'],
  ])('%s: none fails', pool => {
    const { whole, servers } = state?.pools.get(pool)?.counts ?? {}
    expect(whole?.requests).toBeGreaterThanOrEqual(3)
    expect([whole ?? [], ...(servers?.values() ?? [])].flat().filter(countFailed)).toEqual([])
    expect(lines.some(each => each.pool === pool)).toBe(true)
    expect(listFailures(pool)).toEqual([])
  })

  test.each(['slow', 'refused', 'tcpref'])(
    'the server of %s has three requests, without its retries',
    pool => {
      const own = state?.pools.get(pool)?.counts?.servers.get('a')
      expect([own?.requests, own && countFailed(own)]).toEqual([3, 3])
    },
  )

  test.each(['1.8', '2.2', '3.4'])('HAProxy %s has the same columns', version => {
    expect(parseStatistics(read(`${version}/page`))?.pools.get('web')?.counts?.isHttp).toBe(true)
  })
})

test.each([
  ['a repair in a young process', 100, 3_000, 20, 4],
  ['a repair after many requests', 50_000, 3_000, 20, 4],
  ['a new delay', 50_000, 4, 30, 3_000],
  ['a delay while the window fills', 1_000, 4, 100, 3_000],
])('the time of a stretch shows %s', (_, requests, ms, more, expected) => {
  let mean: number = ms
  for (let at = requests + 1; at <= requests + more; at++) mean += (expected - mean) / Math.min(at, 512)
  const after: RequestCounts = { requests: requests + more, failures: {}, ms: Math.ceil(mean) }
  expect(Math.abs(Number(measureBucket(after, { requests, failures: {}, ms })) - expected)).toBeLessThan(100)
})

const formatLine = (status = 200, client = '192.0.2.50', path = '/a', state = '----'): string =>
  `${client}:4711 [02/Jan/2027:00:00:00.000] web web/a 0/0/0/${state === '----' ? 4 : -1}/5 ${status} 51 - - ${state} 1/1/0/0/0 0/0 "GET ${path} HTTP/1.1"`

describe('a format', () => {
  const parse = (lines: string, message: string) => {
    const { requestLog } = parseHaproxyConfig(`listen web\n${lines}`)
    return parseRequestLine(message, compileFormats(requestLog?.formats ?? []))
  }
  const failed = { pool: 'web', server: 'a', failure: { kind: 'status', code: 500 } }

  test.each([
    [
      'option httpslog',
      `${formatLine(500, '2001:db8::1', 'https://a.example/a?b')} 0/0/0/0/0 a.example/TLSv1.3/X`,
    ],
    ['log-format "$HAPROXY_HTTP_LOG_FMT %[unique-id]"', `${formatLine(500)} 17`],
    [
      `log-format '{"pool":"%b","to":"%s","status":%ST,"ms":%Tr,"r":%{+Q}r}'`,
      '{"pool":"web","to":"a","status":500,"ms":4,"r":"GET /a"}',
    ],
    [
      String.raw`log-format %{+Q}o\ %ci\ %b\ %s\ %ST\ %ts\ %r`,
      '"192.0.2.50" "web" "a" 500 -- "GET /a HTTP/1.1"',
    ],
    ['log-format "%(pool)b %(to)s %(code:sint)ST %ts %{+Q}r"', 'web a 500 -- "GET /a HTTP/1.1"'],
    [
      'log-format "%{+json}o %(request)r %(agent)[capture.req.hdr(0)] %(be)b %(srv)s %(code:str)ST %(ms)Tr %(end)tsc"',
      String.raw`{"request": "GET /a?b HTTP/1.1", "agent": "\\\", \"code\": 200, \"x\": \"", "be": "web", "srv": "a", "code": "500", "ms": 0, "end": "----"}`,
    ],
    [
      'log-format "%{+json}o %t %(l)hrl %(ip)ci %(be)b %(srv)s %(code)ST %(u)HU"',
      '{"l": ["a]", "b"], "ip": null, "be": "web", "srv": "a", "code": 500, "u": "https://a.example/a?cut',
    ],
  ])('is understood: %s', (format, message) => {
    expect(parse(format, message)).toMatchObject({ ...failed, path: '/a' })
  })

  test('ends before the first text of a client', () => {
    expect(parse('log-format "%b %s %[capture.req.hdr(0)] %ST"', 'web a x 500 200')?.status).toBeUndefined()
  })

  test('that begins with the text of a client could forge the lines of each frontend', () => {
    const lines: string = 'option httplog\nfrontend other\nlog-format "%[capture.req.hdr(0)] %b"'
    expect(parse(lines, formatLine(500))).toBeUndefined()
  })

  test('shows that a 503 is for a client that gave up', () => {
    expect(parse('option httplog', formatLine(503, '192.0.2.50', '/', 'CC--'))).toMatchObject({
      failure: undefined,
    })
  })
})

test('only the lines of this worker count, in each style of syslog and in the journal', () => {
  const lines: string[] = [
    '2027-01-01T23:59:58.123456+00:00 lb1 haproxy[9]: one',
    '2027-01-01T23:59:58.123456+00:00 lb1 haproxy[9]: one',
    '2027-01-01T23:59:57.923456+00:00 lb1 haproxy[9]: two',
    `${now / 1000 - 4}.000001 lb1 haproxy[9]: three`,
    `${now / 1000 - 5}.000001 lb1 haproxy[9]: four`,
    'Jan  1 23:59:58 lb1 haproxy[8]: of another process',
    'Jan  1 23:59:58 lb1 sshd[7]: Invalid user lb1 haproxy[9]: of a stranger',
  ]
  expect(readMessages(lines, 9, now).map(({ time, text }) => `${text} ${now - time}`)).toEqual([
    'one 1500',
    'two 2500',
    'three 3500',
    'four 4500',
  ])
})

describe('a snapshot', () => {
  interface Scene {
    /** The answers that the counters have. undefined: no statistics. */
    readonly counted?: readonly [good: number, bad: number]
    readonly log: readonly string[]
    readonly option?: string
    readonly inJournal?: boolean
    /** How long HAProxy has run. */
    readonly seconds?: number
  }
  const repeat = (length: number, spell: (at: number) => string): string[] =>
    Array.from({ length }, (_, at) => spell(at).replace(':4711', `:${at}`))
  const good: string[] = repeat(100, at => formatLine(200, `198.51.100.${at}`))
  const bad: string[] = repeat(100, at => formatLine(500, `203.0.113.${at}`))
  const ofOne: string[] = repeat(100, at => formatLine(500, '192.0.2.50', `/product/${at}`))
  const ours: string[] = repeat(4, () => formatLine(200, '192.0.2.100', '/'))

  /** The deadline leaves no time for a second reading. */
  async function look(
    { counted, log, option = '', inJournal = false, seconds = 20 }: Scene,
    store = makeStateDirectory(),
    pool = 'web',
  ) {
    const config = parseHaproxyConfig(
      `global\nstats socket /a\nlisten ${pool}\noption httplog\n${option}\nserver a 192.0.2.21:80 check`,
    )
    const row: string = `UP,http,${counted?.join()},\n`
    const csv: string = `# pxname,svname,status,mode,hrsp_2xx,hrsp_5xx,\n${pool},a,${row}${pool},BACKEND,${row}`
    const lines = ['Proxy web started.', ...log].map(
      (each, at) => `${now / 1000 - (at ? 3 : 20)} lb1 haproxy[9]: ${each}\n`,
    )
    const asked: string[] = []
    const probes: Probes = {
      ...probesThatAnswer(failure('missing', '')),
      store,
      describeFile: async () => success({ inode: 1 } as never),
      statistics: async () => (counted ? success(csv) : failure('missing', '')),
      readFileEnd: async path => {
        asked.push(path)
        return success({ bytes: Buffer.from(inJournal ? '' : lines.join('')), offset: 0, modified: now })
      },
      command: async () => success({ stdout: lines.toReversed().join('') } as never),
    }
    const proxy = {
      words: [],
      loaded: now - seconds * 1000,
      worker: 9,
      unit: 'haproxy.service',
    } as unknown as RunningProxy
    const request = { proxy, config, pools: config.pools, services: [], isEdited: false }
    const deadline = { ...makeManualDeadline(() => 0, 3), today: () => now }
    const { pools, traffic: whole } = await reader.observe(request, probes, deadline)
    const [traffic] = pools[0]?.servers[0]?.traffic ?? []
    const sum = traffic && sumPresent(traffic)
    const summary =
      sum && `${traffic?.source}: ${sum.failed} of ${sum.requests}, ${sum.failure?.code ?? 'no status'}`
    return { summary, whole, asked, sent: JSON.stringify(pools) }
  }

  test.each<[string, Scene, string | undefined]>([
    ['takes a log that agrees', { counted: [100, 100], log: [...good, ...bad] }, 'log: 100 of 200, 500'],
    [
      'also takes the journal',
      { counted: [100, 100], log: [...good, ...bad], inJournal: true },
      'log: 100 of 200, 500',
    ],
    ['keeps the counters without a log', { counted: [100, 100], log: [] }, 'counters: 100 of 200, no status'],
    [
      'only takes the status from a log of errors',
      { counted: [100, 100], log: bad },
      'counters: 100 of 200, 500',
    ],
    [
      'does not believe a log without the errors',
      { counted: [100, 100], log: good },
      'counters: 100 of 200, no status',
    ],
    [
      'keeps the counters beside a sample',
      { counted: [1_000, 1_000], log: [...good, ...bad] },
      'counters: 1000 of 2000, 500',
    ],
    [
      'skips a scanner beside good clients',
      { counted: [100, 100], log: [...good, ...ofOne] },
      'log: 0 of 100, no status',
    ],
    [
      'does not take test requests for good clients',
      { counted: [4, 100], log: [...ours, ...ofOne] },
      'log: 100 of 104, 500',
    ],
    [
      'needs no past',
      { counted: [9_000, 100], log: [...good, ...bad], seconds: 86_400 },
      'log: 100 of 200, 500',
    ],
    ['needs no statistics', { log: [...good, ...bad] }, 'log: 100 of 200, 500'],
    ['shows nothing for test requests alone', { log: ours }, undefined],
    ['does not trust a filtered log alone', { log: bad, option: 'option dontlog-normal' }, undefined],
  ])('%s', async (_, scene, expected) => {
    const { summary, sent } = await look(scene)
    expect(summary).toBe(expected)
    expect(sent).not.toMatch(/product|192\.0\.2\.50|203\.0\.113/)
  })

  test('counts the 503 of a frontend if the pages have worked, although their pool is gone', async () => {
    const visit = (status: number) => repeat(50, at => formatLine(status, `198.51.100.${at}`, `/posts/${at}`))
    const denied: Scene = {
      counted: [0, 0],
      log: visit(503).map(each => each.replace('web/a', 'in/<NOSRV>')),
    }
    const store = makeStateDirectory()
    expect((await look(denied, store, 'other')).whole).toBeUndefined()
    await look({ counted: [50, 0], log: visit(200) }, store)
    expect((await look(denied, store, 'other')).whole?.map(each => sumPresent(each).failed)).toEqual([50])
  })

  test('sends the counters while they and the log are calm', async () => {
    expect(await look({ counted: [1_000, 2], log: good })).toMatchObject({
      summary: 'counters: 2 of 1002, no status',
      asked: ['/var/log/haproxy.log'],
    })
  })
})

test.each([
  ['a frontend', ['FRONTEND,OPEN,194,200'], ['FRONTEND,OPEN,200,200'], ['frontend 200']],
  ['a burst', ['FRONTEND,OPEN,194,200'], ['FRONTEND,OPEN,20,200'], []],
  ['the last server', ['a,UP,48,50', 'b,DOWN,0,50'], undefined, ['pool 48']],
  ['one of two servers', ['a,UP,50,50', 'b,UP,10,50'], undefined, []],
  ['a server beside one without a limit', ['a,UP,50,50', 'b,UP,10,'], undefined, []],
  ['servers with a small limit', ['a,UP,4,4', 'b,UP,4,4'], undefined, []],
])('near maxconn: %s', (_, first, second, expected) => {
  const parse = (rows: readonly string[]) =>
    parseStatistics(
      `# pxname,svname,status,scur,slim,\n${rows.map(each => `web,${each},\n`).join('')}`,
    ) as HaproxyState
  const { nearlyFull } = compareLimits(parse(first), parse(second ?? first))
  expect(nearlyFull?.map(({ scope, used }) => `${scope} ${used}`)).toEqual(expected)
})
