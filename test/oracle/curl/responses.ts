/** Random responses: pages in several charsets and compressions, redirects, and the habits of sloppy servers. */
import { execFileSync } from 'node:child_process'
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib'
import type { Random } from '../predictions/random.ts'
import type { RawResponse } from './raw-server.ts'

export interface Response extends RawResponse {
  /** The names of what is special about it. */
  readonly traits: readonly string[]
  /** The charset that the page declares, if it is not UTF-8. */
  readonly charset?: string
  /** The Location of a redirect, before its `hopN`. */
  readonly origin?: string
}

/** One character for each byte of UTF-8. */
export function toBytes(text: string): string {
  return Buffer.from(text).toString('latin1')
}

export function convert(bytes: Buffer, from: string, to: string): Buffer {
  return execFileSync('iconv', ['-c', '-f', from, '-t', to], { input: bytes })
}

const compressions: Readonly<Record<string, readonly [header: string, pack: (page: Buffer) => Buffer]>> = {
  gzip: ['gzip', gzipSync],
  'x-gzip': ['X-Gzip', gzipSync],
  deflate: ['deflate', deflateSync],
  'raw deflate': ['deflate', deflateRawSync],
  brotli: ['br', page => brotliCompressSync(page, { params: { 1: 4 } })],
  zstd: ['zstd', zstdCompressSync],
  'compressed twice': ['deflate, gzip', page => gzipSync(deflateSync(page))],
  'two encoding headers': ['gzip\r\nContent-Encoding: gzip', page => gzipSync(gzipSync(page))],
  identity: ['identity', page => page],
  'no such compression': ['none', page => page],
  'false gzip': ['gzip', page => page],
  'cut gzip': ['gzip', page => gzipSync(page).subarray(0, -4)],
}

type Frame = (body: string) => readonly [headers: string, body: string]

const chunk = (text: string, suffix = '') => text && `${text.length.toString(16)}${suffix}\r\n${text}\r\n`
const chunks = (body: string, suffix = '') => chunk(body.slice(0, 99), suffix) + chunk(body.slice(99), suffix)
const chunked = 'Transfer-Encoding: chunked\r\n'
const length = (value: number | string) => `Content-Length: ${value}\r\n`

const soundFrames: Readonly<Record<string, Frame>> = {
  length: body => [length(body.length), body],
  chunks: body => [chunked, `${chunks(body)}0\r\n\r\n`],
  'until close': body => ['', body],
}

const oddFrames: Readonly<Record<string, Frame>> = {
  'chunk extensions': body => [chunked, `${chunks(body, ';a=b')}0\r\n\r\n`],
  'blank after chunk size': body => [chunked, `${chunks(body, ' ')}0\r\n\r\n`],
  trailers: body => [chunked, `${chunks(body)}0\r\nX-Sum: 1\r\n\r\n`],
  'no last chunk': body => [chunked, chunks(body)],
  'no line after last chunk': body => [chunked, `${chunks(body)}0\r\n`],
  'cut chunk': body => [chunked, chunks(body).slice(0, -9)],
  'false chunks': body => [chunked, body],
  'length and chunks': body => [length(5) + chunked, `${chunks(body)}0\r\n\r\n`],
  'length twice': body => [length(body.length).repeat(2), body],
  'two lengths': body => [length(5) + length(body.length), body],
  'list of lengths': body => [length(`${body.length}, ${body.length}`), body],
  'length too long': body => [length(body.length + 10), body],
  'length too short': body => [length(body.length), `${body}\r\nmore`],
  'negative length': body => [length(-1), body],
  'length is a word': body => [length('many'), body],
}

const addLine = (line: string) => (head: string) => head.replace('\r\n', `\r\n${line}\r\n`)

const oddHeads: Readonly<Record<string, (head: string) => string>> = {
  'bare line feeds': head => head.replaceAll('\r\n', '\n'),
  'HTTP/1.0': head => head.replace('HTTP/1.1', 'HTTP/1.0'),
  'no reason': head => head.replace(/(\d{3}) .*/, '$1'),
  'Chinese reason': head => head.replace(/(\d{3}) .*/, `$1 ${toBytes('好的')}`),
  'lower case names': head => head.replace(/^[\w-]+:/gm, name => name.toLowerCase()),
  'no blanks': head => head.replaceAll(': ', ':'),
  'lower case http': head => head.replace('HTTP', 'http'),
  'empty first line': head => `\r\n${head}`,
  'no status line': head => head.replace(/.*\r\n/, ''),
  'status of two digits': head => head.replace(/(\d\d)\d/, '$1'),
  continue: head => `HTTP/1.1 100 Continue\r\n\r\n${head}`,
  'early hints': head => `HTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n${head}`,
  'folded header': addLine('X-Long: one\r\n two'),
  'header without colon': addLine('nonsense'),
  'blank in header name': addLine('X Name: value'),
  'NUL in header': addLine('X-Name: a\0b'),
}

const dateFormats: Readonly<Record<string, (date: Date) => string>> = {
  'usual dates': date => date.toUTCString(),
  'RFC 850 dates': date => {
    const day = date.toLocaleDateString('en', { weekday: 'long', timeZone: 'UTC' })
    return date.toUTCString().replace(/\w+, (\d+) (\w+) \d\d/, `${day}, $1-$2-`)
  },
  'asctime dates': date => date.toUTCString().replace(/, 0?(\d+) (\w+) (\d+) (\S+) GMT/, ' $2 $1 $4 $3'),
  'dates with a zone': date => new Date(date.getTime() + 8 * 3_600_000).toUTCString().replace('GMT', '+0800'),
}

function pickEntry<T>(random: Random, table: Readonly<Record<string, T>>): [string, T] {
  return random.pick(Object.entries(table))
}

/** The page with which each option can succeed. */
export function makeSoundPage(): Response {
  const body = toBytes(writePage('', 40))
  const dates = `Date: ${new Date().toUTCString()}\r\nLast-Modified: ${new Date().toUTCString()}\r\n`
  return { head: `HTTP/1.1 200 OK\r\n${dates}${commonHeaders}${length(body.length)}\r\n`, body, traits: [] }
}

const commonHeaders = toBytes('X-Node: rs1\r\nX-City: 北京\r\n')

function writePage(meta: string, lines: number): string {
  const filler = Array.from({ length: lines }, (_, at) => `<p>Item ${(at * 7919) % 1000} of many</p>\n`)
  return `<html><title>商店</title>${meta}\n<body>Welcome to the shop\n${filler.join('')}7 items, 服務正常\n`
}

/** A final response. Only the raw server can be sloppy, because a proxy would repair or refuse that. */
export function makePage(random: Random, maySlip: boolean): Response {
  const traits: string[] = []
  const choose = <T>(table: Readonly<Record<string, T>>): T => {
    const [name, value] = pickEntry(random, table)
    traits.push(name)
    return value
  }
  const status = random.chance(0.85) ? '200 OK' : random.pick(otherStatuses)
  const { type, page, charset } = makeContent(random, traits)
  const [encoding, pack] = random.chance(0.35) ? choose(compressions) : []
  const content = /^(?:204|304)/.test(status) ? '' : (pack?.(page) ?? page).toString('latin1')
  const isOdd = maySlip && content !== '' && random.chance(0.3)
  const [framing, body] = content === '' ? ['', ''] : choose(isOdd ? oddFrames : soundFrames)(content)
  const modified = new Date(Date.now() - random.pick([60, 60, 7_200, 500_000, -7_200]) * 1000)
  const lines = [
    `HTTP/1.1 ${status}`,
    `Date: ${new Date().toUTCString()}`,
    random.chance(0.9) && `Last-Modified: ${choose(dateFormats)(modified)}`,
    `Content-Type: ${type}`,
    encoding && `Content-Encoding: ${encoding}`,
    'Connection: close',
  ]
  const sound = `${lines.filter(Boolean).join('\r\n')}\r\n${commonHeaders}${framing}\r\n`
  if (maySlip && random.chance(0.06))
    return { head: sound.slice(0, random.pick([0, 17, 30, -2])), body: '', traits: ['cut headers'] }
  const head = maySlip && !isOdd && random.chance(0.35) ? choose(oddHeads)(sound) : sound
  return {
    head,
    body,
    traits,
    charset,
    pieceBytes: random.chance(0.2) ? random.pick([1, 50, 333]) : undefined,
  }
}

const otherStatuses = ['201 Created', '204 No Content', '304 Not Modified', '404 Not Found', '503 Busy']

function makeContent(random: Random, traits: string[]): { type: string; page: Buffer; charset?: string } {
  const lines = random.pick([0, 40, 40, 5_000])
  if (random.chance(0.6)) {
    // Many servers name a default charset, whatever the page is.
    const type = random.pick(['text/html', 'text/html; charset=utf-8', 'text/html; charset=ISO-8859-1'])
    return { type, page: Buffer.from(writePage('', lines)) }
  }
  const charset = random.pick(['GBK', 'gb18030', 'Big5'])
  const [type = '', meta = ''] = random.pick([
    [`text/html; charset=${charset}`],
    [`text/html;Charset="${charset}"`],
    ['text/html', `<meta charset="${charset}">`],
    ['text/html', `<meta http-equiv="Content-Type" content="text/html; charset=${charset}">`],
  ])
  traits.push(charset)
  return { type, page: convert(Buffer.from(writePage(meta, lines)), 'UTF-8', charset), charset }
}

/** What a Location has after its `hopN`, with one character for each byte. */
const endings: Readonly<Record<string, string>> = {
  query: '/login?next=%2Fcart&a=1',
  fragment: '/page#top',
  'dot segments': '/a/../b/./c',
  'encoded Chinese': '/%E7%99%BB%E5%BD%95',
  'Chinese path': toBytes('/登录'),
  'Chinese query': toBytes('?城市=北京'),
  'GBK path': '/\xb5\xc7\xc2\xbc',
  'blank in path': '/my page',
  punctuation: "/a|b[1]?q={x}&name='y'",
}

/** A redirect that leads to no page. `hop` is its own number. */
export function makeDeadEnd(random: Random, hop: number): Response {
  const [trait, line] = pickEntry(random, { circle: `Location: /hop${hop}\r\n`, 'no location': '' })
  return {
    head: `HTTP/1.1 307 Moved\r\n${line}Connection: close\r\n${length(0)}\r\n`,
    body: '',
    traits: [trait],
  }
}

/** A redirect to this hop. `origins` are the beginnings that its Location may have. */
export function makeRedirect(random: Random, hop: number, origins: readonly string[]): Response {
  const status = random.pick([301, 302, 302, 303, 307, 308, 300])
  const [trait, ending] = random.chance(0.5) ? pickEntry(random, endings) : ['plain path', '']
  const start = random.chance(0.35) ? random.pick(['/', '/', '../']) : `${random.pick(origins)}/`
  const location = `${toBytes(start)}hop${hop}${ending}`
  const head = `HTTP/1.1 ${status} Moved\r\nLocation: ${location}\r\nConnection: close\r\n${length(6)}\r\n`
  return { head, body: 'Moved\n', origin: start, traits: [`${status} to ${start}`, trait] }
}
