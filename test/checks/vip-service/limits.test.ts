import { constants, createServer, type ServerHttp2Stream } from 'node:http2'
import { expect, test } from 'vitest'
import { listen } from '../../support/servers.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { startVipService } from '../../support/vip-service.ts'

// A limit of our reader is no outage of the server. Below the limit, the answer is judged as usual.

async function ask(port: number, words: string): Promise<string> {
  return (await startVipService([`127.0.0.1:${port}`, '-t', '25', ...words.split(' ')])).stdout
}

const page = (headers: string, body: string = 'ok', status: number = 200): string =>
  `HTTP/1.1 ${status} Fine\r\n${headers}\r\n${body}`
const lines = (count: number): string => 'a: b\r\n'.repeat(count)
const date: string = new Date(0).toUTCString()
const large: string = 'x'.repeat(300_000)
const unknown: string = page('Content-Encoding: compress\r\n', 'jrypbzr')
const gbk: string = page('Content-Type: text/html; charset=GBK\r\n', `${large}\xd5\xfd\xb3\xa3`)

test.each<[name: string, answer: string, words: string, expected: RegExp]>([
  ['400 headers', page(lines(400)), '', /^VIP SERVICE OK/],
  ['400 headers of an error', page(lines(400), '', 503), '', /^VIP SERVICE CRITICAL/],
  ['401 headers', page(lines(401)), '', /^VIP SERVICE UNKNOWN.*limit of 400 lines/],
  ['101 headers', page(lines(101)), '--connections 51', /^VIP SERVICE UNKNOWN.*limit of 100 lines/],
  ['401 headers of a real server', page(lines(401)), '--realserver 127.0.0.1', /^VIP SERVICE UNKNOWN/],
  ['a long header', page(`a: ${large}\r\n`), '', /^VIP SERVICE UNKNOWN.*limit of 64 KiB/],
  [
    '401 trailers',
    page('Transfer-Encoding: chunked\r\n', `0\r\n${lines(401)}\r\n`),
    '',
    /^VIP SERVICE UNKNOWN/,
  ],
  [
    'late dates',
    page(`${lines(300)}Date: ${date}\r\nLast-Modified: ${date}\r\n`),
    '-M 1d',
    /^VIP SERVICE OK/,
  ],
  [
    'a long redirect',
    page(`Location: /${'x'.repeat(9_000)}\r\n`, '', 302),
    '-f follow',
    /^VIP SERVICE UNKNOWN.*limit of 8 KiB/,
  ],
  ['an unknown compression', unknown, '-s welcome', /^VIP SERVICE UNKNOWN.*'compress'/],
  ['an unknown compression', unknown, '-d absent -s welcome', /^VIP SERVICE CRITICAL.*'absent'/],
  ['GBK', gbk, '-s 正常 -r 正.', /^VIP SERVICE OK/],
  ['GBK', gbk, '--not-string 正常', /^VIP SERVICE CRITICAL/],
  [
    'GBK',
    gbk,
    '--not-string 正常 --max-body 400000 --connections 10',
    /^VIP SERVICE UNKNOWN.*first 120000 bytes/s,
  ],
  ['GBK', page('', '<meta charset=gbk>\xd5\xfd\xb3\xa3.'), '-B', /page: .*正常/],
  ['a large page', page('', large), '--max-body 10 -m 5', /^VIP SERVICE OK/],
  ['a large page', page('', large), '--max-body 10 -m 1:5', /^VIP SERVICE WARNING.*at least/],
  ['a large page', page('', large), '--max-body 10 -m 200000', /^VIP SERVICE UNKNOWN.*--max-body/s],
  ['a large page', page('', large), '--max-body 10 -m 1:200000', /^VIP SERVICE UNKNOWN/],
  ['a length', page('Content-Length: 300000\r\n', large), '--max-body 10 -m 200000', /^VIP SERVICE OK/],
  [
    'a length',
    page('Content-Length: 300000\r\n', large),
    '--max-body 10 -m 1:200000',
    /^VIP SERVICE WARNING/,
  ],
  ['a late text', `${large}end`, '--tcp -s hello -e end -M crit', /^VIP SERVICE UNKNOWN.*65536 bytes/],
  ['a late text', `${large}end`, '--tcp -s hello -e end -m 400000', /^VIP SERVICE OK/],
  ['a late text', `${large}end`, '--tcp -s hello -e end -m 100', /^VIP SERVICE WARNING/],
])('%s: %#', async (_, answer, words, expected) => {
  await using server = await startTcp(socket => void socket.once('data', () => socket.end(answer, 'latin1')))
  expect(await ask(server.port, words)).toMatch(expected)
})

test.each<[count: number, bytes: number, expected: RegExp]>([
  [127, 1, /^VIP SERVICE OK/],
  [128, 1, /^VIP SERVICE UNKNOWN.*limit of 127 lines/],
  [2, 70_000, /^VIP SERVICE UNKNOWN.*limit of 64 KiB/],
  [100, 1_000, /^VIP SERVICE UNKNOWN.*limit of 64 KiB/],
  [100, 5_000, /^VIP SERVICE UNKNOWN.*limit of 64 KiB/],
])('HTTP/2 with %d headers of %d bytes', async (count, bytes, expected) => {
  // Node.js adds Date.
  const headers = Object.fromEntries(
    Array.from({ length: count - 1 }, (_, at) => [`x-${at}`, 'a'.repeat(bytes)]),
  )
  const site = createServer({ maxSendHeaderBlockLength: 1_000_000 }).on(
    'stream',
    (stream: ServerHttp2Stream) => stream.on('error', () => undefined).respond(headers, { endStream: true }),
  )
  await using server = await listen(site, {})
  expect(await ask(server.port, '--http-version 2')).toMatch(expected)
})

test('HTTP/2: the same error code from an overloaded server is an outage', async () => {
  const site = createServer().on('stream', stream =>
    stream.on('error', () => undefined).close(constants.NGHTTP2_ENHANCE_YOUR_CALM),
  )
  await using server = await listen(site, {})
  expect(await ask(server.port, '--http-version 2')).toMatch(/^VIP SERVICE CRITICAL.*ENHANCE_YOUR_CALM/)
})
