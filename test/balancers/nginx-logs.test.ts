import { expect, test } from 'vitest'
import { parseNginxFile, readNginxConfig } from '../../lib/balancers/nginx/config.ts'
import { parseNginxErrors } from '../../lib/balancers/nginx/logs/errors.ts'
import { addTraffic, readPortsTraffic } from '../../lib/balancers/nginx/logs/traffic.ts'
import type { NoteSource, SourceReport } from '../../lib/balancers/pools/source.ts'
import { findProxyListeners, type RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { sumBuckets, type Traffic } from '../../lib/balancers/traffic/traffic.ts'
import { limits } from '../../lib/host/data/limits.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { readFixtures } from '../security/fuzz/target.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { probesThatAnswer } from '../support/probes.ts'

const readRecorded = (name: string): string => readFixtures(`proxy/nginx-logs/${name}`).join('')
const now: number =
  Number.parseInt(readRecorded('tabs.out').trimEnd().split('\n').at(-1) ?? '', 10) * 1000 + 2_000
const deadline = { ...makeManualDeadline(), today: () => now }
const proxy = { name: 'nginx' } as RunningProxy
const usualLog: string = '/var/log/nginx/access.log'

interface Disk {
  readonly files: Readonly<Record<string, string>>
  readonly modified?: number
  readonly available?: number
  readonly isOpenToAll?: true
  readonly noteSource?: NoteSource
  /** The only file that nginx has open. */
  readonly open?: string
  readonly onRead?: (bytes: number) => void
}

function makeProbes({ files, modified = now, available = 1e9, isOpenToAll, onRead, open }: Disk): Probes {
  return {
    ...probesThatAnswer(failure('missing', 'no file')),
    listDirectory: async () => success(open ? ['5'] : []),
    async describeFile(path) {
      const name: string | undefined = path.endsWith('/fd/5') ? open : path
      return open ? success({ type: 'file', inode: name?.length } as never) : failure('missing', 'no file')
    },
    describeSpace: async () => success({ total: 1e9, free: 1e9, available }),
    async readFileEnd(path, bytes) {
      const text: string | undefined = files[path]
      if (text === undefined) return failure('missing', 'no file')
      const offset: number = Math.max(0, text.length - bytes)
      onRead?.(text.length - offset)
      return success({ bytes: Buffer.from(text.slice(offset), 'latin1'), offset, modified, isOpenToAll })
    },
  }
}

function spell(traffic: readonly Traffic[]): string {
  const { requests, failed, failure: how } = sumBuckets(traffic.flatMap(({ buckets }) => buckets))
  return `${failed} of ${requests}${how ? `, ${how.kind} ${how.code}` : ''}`
}

/** A line for each subject with traffic. Port 80 is that of the VIP. */
async function observe(file: string, disk: Disk, errors = ''): Promise<string[]> {
  const config = readNginxConfig(parseNginxFile(file) ?? [])
  const entrances = findProxyListeners({ address: '192.0.2.10', port: 80 }, config)
  const request = {
    proxy,
    config,
    entrances,
    pools: config.pools,
    services: [],
    isEdited: false,
    noteSource: disk.noteSource,
  }
  const logged = parseNginxErrors(errors)
  const seen = await addTraffic(request, ({ address }) => address, logged, makeProbes(disk), deadline)
  const subjects = [
    { name: 'all', traffic: seen.traffic },
    ...entrances
      .flatMap(({ websites }) => websites)
      .map(each => ({
        name: each.names[0],
        traffic: seen.findTraffic?.({ ...each, services: [], access: [] }),
      })),
    ...seen.pools.flatMap(pool => [pool, ...pool.servers]),
  ]
  return subjects.flatMap(({ name, traffic }) => (traffic ? `${name}: ${spell(traffic)}` : []))
}

function observeRecorded(name: string): Promise<string[]> {
  const file: string = readRecorded('nginx.conf').replace(
    new RegExp(`access_log /\\S+/(?!${name})\\w+\\.out.*`, 'g'),
    '',
  )
  const files = { [`/var/log/nginx/${name}.out`]: readRecorded(`${name}.out`) }
  return observe(file, { files }, readRecorded('error.out'))
}

test.each(['main', 'json', 'tabs'])('the format %s shows websites, pools and servers', async name => {
  expect(await observeRecorded(name)).toEqual([
    'all: 10 of 22, status 500',
    'shop.example.com: 7 of 19, status 500',
    '*.wiki.example.com: 3 of 3, no connection 502',
    'shop: 6 of 12, status 500',
    '127.0.0.21:8080: 0 of 6',
    '127.0.0.22:8080: 6 of 6, status 500',
    'api: 0 of 6',
    '127.0.0.23:8080: 0 of 0',
    '127.0.0.21:8080: 0 of 6',
    'wiki: 3 of 3, no connection 502',
    '127.0.0.24:8080: 3 of 3, no connection 502',
  ])
})

test('a combined log of several websites blames none of them for the failures of another', async () => {
  const lines: string[] = await observeRecorded('combined')
  expect(lines[0]).toBe('all: 10 of 22, status 500')
  expect(lines.filter(line => /^(?:shop|api|\d)[^:]*: [1-9]/.test(line))).toEqual([])
})

function writeLine(status: number, path = '/', { age = 3, client = 1 } = {}): string {
  const [, day, month, year, clock] = new Date(now - age * 1000).toUTCString().split(' ')
  return `198.51.100.${client} - - [${day}/${month}/${year}:${clock} +0000] "GET ${path} HTTP/1.1" ${status} 9 "-" "curl"\n`
}

const twoLines: string = writeLine(200) + writeLine(500)
const pass: string = 'location / { proxy_pass http://app; }'
const inHttp = (http: string, server: string = pass): string =>
  `http { upstream app { server 192.0.2.21; } ${http} server { server_name a.example; ${server} } }`

test.each([
  ['the default path', '', pass, usualLog, true],
  ['a log of http', 'access_log /a.log;', pass, '/a.log', true],
  [
    'a log that the server block replaces',
    'access_log /a.log;',
    `access_log /b.log; ${pass}`,
    '/a.log',
    false,
  ],
  ['a path with the name', 'access_log /$server_name.log;', pass, '/a.example.log', true],
  ['a buffer', 'access_log /a.log combined buffer=64k flush=5s;', pass, '/a.log', true],
  ['gzip', 'access_log /a.log combined gzip;', pass, '/a.log', false],
  ['syslog', 'access_log syslog:server=unix:/dev/log;', pass, usualLog, false],
  ['off', 'access_log off;', pass, usualLog, false],
  [
    'an error page of a location without a log',
    '',
    'location / { access_log off; proxy_pass http://app; }',
    usualLog,
    false,
  ],
  [
    'a log of errors',
    'map $status $if { ~^2 0; default 1; } access_log /a.log combined if=$if;',
    pass,
    '/a.log',
    false,
  ],
  [
    'a log without one page',
    'map $uri $if { /ping 0; default 1; } access_log /a.log combined if=$if;',
    pass,
    '/a.log',
    true,
  ],
  ['another format', "log_format own '$msec $status'; access_log /a.log own;", pass, '/a.log', false],
  ['another port', '', `listen 8080; ${pass}`, usualLog, false],
])('%s counts or not', async (_, http, server, path, counts) => {
  const lines: string[] = await observe(inHttp(http, server), { files: { [path]: twoLines } })
  expect(lines).toEqual(counts ? ['all', 'a.example', 'app'].map(each => `${each}: 1 of 2, status 500`) : [])
})

test('a request that is in two logs counts once', async () => {
  const files = { '/a.log': twoLines, '/b.log': twoLines }
  const [all] = await observe(inHttp('access_log /a.log; access_log /b.log;'), { files })
  expect(all).toBe('all: 1 of 2, status 500')
})

test('the first line of a new log does not hide the older ones of another', async () => {
  const file: string = inHttp('server { server_name b.example; access_log /b.log; }')
  const files = { [usualLog]: writeLine(500, '/', { age: 30 }), '/b.log': writeLine(200) }
  expect((await observe(file, { files }))[0]).toBe('all: 1 of 2, status 500')
})

test('the path chooses the pool, however the client spells it', async () => {
  const file: string = inHttp('', `${pass} location /api/ { proxy_pass http://192.0.2.22; }`)
  const text: string = writeLine(200) + writeLine(500, '/api/a') + writeLine(500, '/x/../%61pi/b')
  const lines: string[] = await observe(file, { files: { [usualLog]: text } })
  expect(lines.slice(2)).toEqual(['app: 0 of 1', '192.0.2.22: 2 of 2, status 500'])
})

test('only errors of servers are failures', async () => {
  const statuses: string[] = [101, 404, 429, 444, 499, 501, 505].map(status => writeLine(status))
  const text: string = statuses.join('') + writeLine(502, '/.well-known/acme-challenge/a')
  expect((await observe(inHttp(''), { files: { [usualLog]: text } }))[0]).toBe('all: 0 of 7')
})

test.each([
  ['two clients', '$binary_remote_addr', 2, 'all: 0 of 1'],
  ['most clients', '$binary_remote_addr', 6, 'all: 6 of 7, proxy 503'],
  ['two clients, although it is for the whole website', '$server_name', 2, 'all: 2 of 3, proxy 503'],
])('a limit rejects %s', async (_, key, length, expected) => {
  const file: string = inHttp(
    `limit_req_zone ${key} zone=one:1m rate=1r/s; limit_req zone=one; limit_req_log_level info;`,
  )
  const text: string = Array.from({ length }, (_, client) => writeLine(503, '/', { client })).join('')
  expect((await observe(file, { files: { [usualLog]: text + writeLine(200) } }))[0]).toBe(expected)
})

test.each([
  ['28: No space left on device', 'all: 6 of 6, proxy 500'],
  ['13: Permission denied', 'all: 0 of 0'],
])('a single client repeats a request that fails with the error %s', async (error, expected) => {
  const time: string = new Date(now - 3_000).toLocaleString('sv').replaceAll('-', '/')
  const errors: string = `${time} [crit] 9#9: *1 open() "/a" failed (${error}), client: 198.51.100.1, server: a.example`
  const files = { [usualLog]: writeLine(500).repeat(6) }
  expect((await observe(inHttp(''), { files }, errors))[0]).toBe(expected)
})

test.each([
  ['[crit] 9#9: *1 open() "/var/lib/nginx/proxy/1" failed (13: Permission denied)', 'all: 1 of 3, proxy 200'],
  ['[error] 9#9: *1 upstream prematurely closed connection', 'all: 1 of 3, broken off 200'],
  ['[error] 9#9: *1 upstream timed out (110: Connection timed out)', 'all: 0 of 3'],
])('an answer with status 200 and %s', async (error, expected) => {
  const time: string = new Date(now - 3_000).toISOString().slice(0, 19).replace('T', ' ').replaceAll('-', '/')
  const errors: string = `${time} ${error} while reading upstream, client: 198.51.100.1, server: a.example, request: "GET /a.pdf?b HTTP/1.1"`
  const text: string = writeLine(200, '/a.pdf?b') + writeLine(200) + writeLine(200, '/a.pdf', { client: 2 })
  expect((await observe(inHttp(''), { files: { [usualLog]: text } }, errors))[0]).toBe(expected)
})

test.each<[string, Disk, string | undefined]>([
  [
    'just rotated',
    { files: { [usualLog]: writeLine(200), [`${usualLog}.1`]: twoLines } },
    'all: 1 of 3, status 500',
  ],
  ['not opened again', { files: { [usualLog]: '', [`${usualLog}.1`]: twoLines } }, 'all: 1 of 2, status 500'],
  [
    'cut within a line',
    { files: { [usualLog]: twoLines + writeLine(500).slice(0, -9) } },
    'all: 1 of 2, status 500',
  ],
  ['old', { files: { [usualLog]: writeLine(200, '/', { age: 400 }) } }, undefined],
  ['on a full disk', { files: { [usualLog]: twoLines }, modified: now - 3_000, available: 0 }, undefined],
  ['writable for all', { files: { [usualLog]: twoLines }, isOpenToAll: true }, undefined],
])('a log that is %s', async (_, disk, expected) => {
  expect((await observe(inHttp(''), disk))[0]).toBe(expected)
})

test.each([
  ['calm', 200, 200, limits.proxyLog],
  ['failing', 200, 500, 1_400_000],
  ['flooded', 10_000, 500, limits.proxyLog + limits.requestLog],
])('the check reads a bounded part of a %s log', async (_, rate, status, max) => {
  const seconds: string[] = Array.from({ length: Math.min(100, 60_000 / rate) }, (_, at) =>
    (writeLine(200, '/', { age: at + 1 }) + writeLine(status, '/', { age: at + 1 })).repeat(rate / 2),
  )
  let read: number = 0
  const disk: Disk = { files: { [usualLog]: seconds.reverse().join('') }, onRead: bytes => (read += bytes) }
  const [, failed, requests] = /(\d+) of (\d+)/.exec((await observe(inHttp(''), disk))[0] ?? '') ?? []
  expect([Number(failed) / Number(requests), Number(requests) % rate]).toEqual([status === 200 ? 0 : 0.5, 0])
  expect(read).toBeGreaterThan(max / 2)
  expect(read).toBeLessThanOrEqual(max * 1.1)
})

test('a warning of PHP does not explain a 502', async () => {
  const time: string = new Date(now - 3_000).toLocaleString('sv').replaceAll('-', '/')
  const errors: string = `${time} [error] 9#9: *1 FastCGI sent in stderr: "a" while reading response header from upstream`
  const files = { [usualLog]: writeLine(200) + writeLine(502) }
  expect((await observe(inHttp(''), { files }, errors))[0]).toBe('all: 1 of 2, status 502')
})

const useFormat = (format: string): string => `log_format own ${format}; access_log /a.log own;`

test.each([
  ['access_log /a.log; access_log off;', /is off.*Log all requests/],
  ['access_log syslog:server=unix:/dev/log;', /to syslog.*with a file/],
  ['access_log /dev/stdout;', /to a device.*with a file/],
  ['access_log /$host.log;', /contains a variable.*fixed path/],
  ['access_log /a.log combined if=$a;', /may skip any request.*without if=/],
  ['access_log /a.log other;', /unknown format/],
  [useFormat('$msec'), /own lacks \$status.*Add/],
  [useFormat('$status'), /own lacks \$time_local.*Add/],
  [useFormat("'$msec $request $status $http_content_length $http_user_agent'"), /separate \$status.*quotes/],
  [useFormat("escape=none '$msec $status $remote_user'"), /lines in \$remote_user.*escape=json/],
  [useFormat('$pid'.repeat(201)), /200 variables.*shorter/],
])('the agent names the cause of an unusable log, and the way out (%#)', async (http, expected) => {
  const sources: SourceReport[] = []
  await observe(inHttp(http), { files: {}, noteSource: each => sources.push(each) })
  expect(JSON.stringify(sources)).toMatch(expected)
})

test.each([
  ['one log', '', ['80,443: 1 of 2, status 500']],
  ['a log each', 'access_log /tls.log;', ['80: 1 of 2, status 500', '443: 0 of 1']],
])('two ports of a real server with %s', async (_, own, expected) => {
  const config = readNginxConfig(parseNginxFile(inHttp(`server { listen 443; ${own} }`)) ?? [])
  const ports = [80, 443].map(port => ({
    key: `${port}`,
    port,
    entrances: findProxyListeners({ address: undefined, port }, config),
  }))
  const probes: Probes = makeProbes({ files: { [usualLog]: twoLines, '/tls.log': writeLine(200) } })
  const all = await readPortsTraffic({ proxy, config, ports }, async () => [], probes, deadline)
  expect(all.map(({ keys, traffic }) => `${keys}: ${spell(traffic)}`)).toEqual(expected)
})

const idle: Partial<Disk> = { modified: now - 3_600_000 }

test.each<[string, Partial<Disk>, string | undefined]>([
  ['', {}, undefined],
  ['', idle, undefined],
  ['', { files: { [usualLog]: '' } }, undefined],
  ['', { files: {} }, 'failed: no file'],
  ['', { ...idle, available: 0 }, 'failed: its disk is full'],
  ['', { isOpenToAll: true }, 'failed: every user may write to it'],
  ['', { files: { [usualLog]: '{}\n'.repeat(9) } }, 'failed: its lines differ from its log_format'],
  ['', { ...idle, open: usualLog }, undefined],
  ['', { ...idle, open: `${usualLog}.1` }, undefined],
  ['', { ...idle, open: '/old.log' }, 'failed: nginx writes to another file'],
  ['gzip', {}, 'failed: nginx writes no usable log for a.example: access_log compresses its lines'],
  ['buffer=16k', idle, 'readable: nginx keeps new lines in a buffer'],
  ['buffer=16k flush=2m', idle, 'readable: nginx keeps new lines in a buffer'],
  ['buffer=16k flush=2m', {}, undefined],
  ['buffer=16k flush=5s', idle, undefined],
])('the agent reports why a log shows nothing (%#)', async (options, disk, expected) => {
  const sources: SourceReport[] = []
  await observe(inHttp(`access_log ${usualLog} combined ${options};`), {
    files: { [usualLog]: twoLines },
    ...disk,
    noteSource: each => sources.push(each),
  })
  const bad: SourceReport | undefined = sources.find(({ reason }) => reason)
  expect(bad && `${bad.isReadable ? 'readable' : 'failed'}: ${bad.reason}`).toBe(expected)
})
