import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findConfigError, nameError, parseNginxErrors } from '../../../lib/parsers/proxy/errors.ts'
import { parseHaproxyConfig } from '../../../lib/parsers/proxy/haproxy-config.ts'
import { parseStateLine, parseStatistics } from '../../../lib/parsers/proxy/haproxy-state.ts'
import { parseNginxFile, readNginxConfig } from '../../../lib/parsers/proxy/nginx-config.ts'

const pathOf = (name: string) => `${import.meta.dirname}/../../fixtures/proxy/${name}.txt`
const read = (name: string) => readFileSync(pathOf(name), 'utf8')

const failing = {
  refuses: { state: 'down', reason: 'connection refused' },
  sick: { state: 'down', reason: 'the health check gets status 503', hasAnswered: true },
  paused: { state: 'maintenance' },
  drained: { state: 'draining' },
}

/** Each of these versions has run with haproxy.txt. 1.8.0 prints nothing after its start. */
test.each(['1.8', '2.2', '2.6', '3.4'])('HAProxy %s reports the same states in each way', version => {
  for (const name of ['socket', 'page']) {
    const text = read(`${version}/${name}`)
    expect(Object.fromEntries(parseStatistics(text)?.pools.get('web')?.servers ?? [])).toMatchObject({
      ...failing,
      up: { state: 'up', limit: 5, weight: 1, connections: 0 },
      off: { state: 'maintenance' },
      spare: { state: 'unknown', isBackup: true },
    })
    expect(parseStatistics(text.trimEnd().slice(0, -20))).toBeUndefined()
  }
  const lines = existsSync(pathOf(`${version}/log`)) ? read(`${version}/log`).split('\n') : []
  const changes = lines.flatMap(line => parseStateLine(line) ?? [])
  expect(Object.fromEntries(changes.map(({ name, report }) => [name, report]))).toMatchObject(
    lines[0] ? failing : {},
  )
  expect(findConfigError(read(`${version}/test`), false)).toMatch(
    /^\/run\/haproxy.cfg:3: unknown keyword … in 'global' section/,
  )
})

test('the words of a database explain its code', () => {
  const info = "Host '192.0.2.2' is blocked because of many connection errors"
  const line = `Server db/db1 is DOWN, reason: Layer7 wrong status, code: 1129, info: "${info}"`
  expect(parseStateLine(line)?.report.reason).toBe(`the health check gets error 1129, ${info}`)
})

test('a client cannot write a change of state into the log', () => {
  expect(parseStateLine('192.0.2.100:4711 "GET /Server web/up is DOWN, reason: x HTTP/1.1"')).toBeUndefined()
})

test('haproxy.cfg shows the pools behind each port', () => {
  const { entrances, pools, statistics } = parseHaproxyConfig(read('haproxy'))
  expect(entrances.filter(({ name }) => name === 'shop')).toEqual([
    { name: 'shop', address: undefined, ports: [80, 80], pools: ['web', 'db'] },
    { name: 'shop', address: '192.0.2.10', ports: [8443, 8443], pools: ['web', 'db'] },
  ])
  expect(pools.map(({ name, choosesRole }) => [name, choosesRole])).toEqual([
    ['web', undefined],
    ['db', true],
    ['renewal', undefined],
  ])
  expect(pools[0]?.servers.at(-1)).toMatchObject({ name: 'spare', isBackup: true, isUnchecked: true })
  expect(statistics).toEqual([
    { address: '/run/haproxy-lvs-checks.sock', page: '/' },
    { address: '/run/haproxy-admin.sock', isAdmin: true },
  ])
})

test.each([
  [
    'defaults\n default-server check\nlisten a\n server s x:1',
    { hasHealthCheck: true, isUnchecked: undefined },
  ],
  [
    'defaults\n default-server check\nlisten a\n server s x:1 no-check',
    { hasHealthCheck: undefined, isUnchecked: true },
  ],
  ['defaults d\n option redispatch\ndefaults e\nbackend a from d\n server s x:1', { isUnchecked: undefined }],
  ['backend a\n server s ipv6@2001:db8::0:1:80 weight 0', { address: '[2001:db8::1]:80', state: 'draining' }],
  [
    'backend a\n server "s" unix@/run/a.sock send-proxy-v2 #disabled',
    { name: 's', address: '/run/a.sock', state: 'unknown', proxyProtocol: 2 },
  ],
])('the server of %j', (text, expected) => {
  expect(parseHaproxyConfig(text).pools[0]?.servers[0]).toMatchObject(expected)
})

test.each(['stats auth a:b', 'http-request deny if x'])('a stats page with %s is not asked', line => {
  expect(parseHaproxyConfig(`listen s\n bind :8404\n stats uri /\n ${line}`).statistics).toEqual([])
})

test('nginx.conf shows the pools behind each port', () => {
  const { entrances, pools, needs, errorLog } = readNginxConfig(parseNginxFile(read('nginx')) ?? [])
  expect(entrances.map(({ address = '*', ports, pools }) => `${address}:${ports[0]} ${pools}`)).toEqual([
    '*:80 ',
    '*:80 ',
    '192.0.2.10:443 web,unix:/run/php.sock,pay.example.com',
    '*:5432 192.0.2.31:5432',
  ])
  expect(pools.flatMap(({ servers }) => servers.map(each => `${each.address} ${each.state}`))).toEqual([
    ...[
      '192.0.2.21:8080 unknown',
      '192.0.2.22:80 unknown',
      '192.0.2.23:80 maintenance',
      '[2001:db8::24]:80 unknown',
    ],
    ...[
      '/run/php.sock unknown',
      'pay.example.com:443 unknown',
      '192.0.2.31:5432 unknown',
      '192.0.2.32:53 unknown',
    ],
  ])
  expect([needs, errorLog]).toEqual([['/etc/ssl/shop.pem'], '/var/log/nginx/shop.log'])
  expect(['http {', 'a; }', 'a {'.repeat(100) + '}'.repeat(100)].map(parseNginxFile)).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})

test('an error of nginx has its upstream, but nothing of the request', () => {
  const [only, ...others] = parseNginxErrors(read('nginx-errors'))
  expect([only?.upstream, nameError(only?.text ?? ''), others]).toEqual([
    '192.0.2.22:80',
    'upstream timed out (110: Connection timed out) while reading response header from upstream',
    [],
  ])
})

test('an error that only the user of the test has does not count', () => {
  const denied =
    'nginx: [emerg] cannot load certificate key "/etc/ssl/a.key": BIO_new_file() failed (SSL: Permission denied)'
  expect([false, true].map(isRoot => findConfigError(denied, isRoot) !== undefined)).toEqual([false, true])
})
