import { expect, test } from 'vitest'
import { compileFormat } from '../../../lib/balancers/nginx/logs/compile.ts'
import { type AccessLine, readLines } from '../../../lib/balancers/nginx/logs/format.ts'
import { logFormat } from '../../security/fuzz/log-format.ts'

function read(text: string, lines: string, escaping = 'default'): AccessLine[] {
  const format = compileFormat({ name: 'main', text, escaping })
  if ('cause' in format) throw new Error(format.cause)
  return [...readLines(Buffer.from(`${lines}\n`).toString('latin1'), format)]
}

test.each([
  ['$msec $remote_user $status "$request"', '1.5 a 500 b 200 "GET / HTTP/1.1"', [200]],
  ['$msec $status $http_user_agent $http_referer', '1.5 200 a 500 b', [200]],
  ['$msec $host:$server_port $status $remote_user', '1.5 a:1:80 200 b 500 c', [200]],
  ['$msec $host:$server_port $status $remote_user', '1.5 a:80 500 b:80 200 c', []],
  ['$msec|$request|$status|$http_user_agent', '1.5|GET /a|b HTTP/1.1|200|c|d', [200]],
  ['$msec|$request|$status|$http_user_agent', '1.5|GET / HTTP/1.1|200|a|500|b', []],
  ['$msec $upstream_status, $status, $http_referer', '1.5 200, 200, 500, a', 'ambiguous'],
  ['$msec → $status', '1.5 → 200', [200]],
  ['$msec $status\n$http_referer', '1.5 201\na\n1.5 202\n1.5 500\n1.5 203\nb', [203, 201]],
])('a client cannot forge the status in %j', (format, lines, expected) => {
  if (typeof expected === 'string') expect(() => read(format, lines)).toThrow(expected)
  else expect(read(format, lines).map(({ status }) => status)).toEqual(expected)
})

test.each([
  ['192.0.2.21:80, 192.0.2.22:80 a', '192.0.2.22:80'],
  ['192.0.2.21:80 : 192.0.2.22:80 a', undefined],
])('a client cannot forge the server in %s', (end, upstream) => {
  const lines: AccessLine[] = read('$msec $status $upstream_addr $http_referer', `1.5 500 ${end}`)
  expect(lines).toMatchObject([{ status: 500, upstream }])
})

test('without escaping, a quote is an ordinary character', () => {
  const lines: string = '1.5 "GET /"a" 200 "b"\n1.5 "GET /" 500 "" 400 "b"'
  expect(read('$msec "$request" $status "$http_referer"', lines, 'none')).toMatchObject([{ status: 200 }])
})

test('a URI ends the name and the port before it', () => {
  const lines: AccessLine[] = read(
    '$msec $status $server_name:$server_port$request_uri',
    '1.5 200 a.example:80/b',
  )
  expect(lines).toMatchObject([{ serverName: 'a.example', port: '80', path: '/b' }])
})

test('a line with too many readings is skipped', () => {
  const format: string = '$msec $request $upstream_status [$status] $http_referer'
  const count = (items: number): number => read(format, `1.5 ${'1, '.repeat(items)}a 200 [200] b`).length
  expect([count(3), count(5_000)]).toEqual([1, 0])
})

test('no imitation of a public format changes a value, with or without its quotes', () => {
  for (const seed of logFormat.seeds) expect(() => logFormat.run(seed), seed).not.toThrow()
})
