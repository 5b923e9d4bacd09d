import { createServer } from 'node:net'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Outcome } from '../../../../lib/host/probes/outcome.ts'
import { type HttpReply, request } from '../../../../lib/host/requests/http/http.ts'
import type { HttpRequest } from '../../../../lib/host/requests/http/request.ts'
import { within } from '../../../support/deadline.ts'
import { type Site, startSite } from '../../../support/http-server.ts'
import { countResources, leftBehind } from '../../../support/process.ts'
import { listen } from '../../../support/servers.ts'
import { type Behaviour, behaviours, findRefusingPort, say, startTcp } from '../../../support/tcp-server.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterAll(() => site.close())

function ask(
  path: string,
  more: Partial<HttpRequest> = {},
  at: { host: string; port: number } = site,
  seconds = 5,
): Promise<Outcome<HttpReply>> {
  const asked: HttpRequest = {
    target: { host: at.host, port: at.port },
    method: 'GET',
    path,
    headers: [['Host', 'vip.example.com']],
    readBody: true,
    maxBody: 100_000,
    ...more,
  }
  return within(seconds, deadline => request(asked, deadline))
}

/** The reply, or an error with the reason for the failure. */
async function replyOf(outcome: Promise<Outcome<HttpReply>>): Promise<HttpReply & { text: string }> {
  const answer = await outcome
  if (!answer.ok) throw new Error(`${answer.kind}: ${answer.text}`)
  return { ...answer.value, text: answer.value.body.toString('utf8') }
}

const welcome = '<html><title>Shop</title><body>Welcome to the shop, 7 items</body></html>\n'

describe('answers', () => {
  test.each([
    ['/', 'HTTP/1.1 200 OK', welcome],
    ['/status/503', 'HTTP/1.1 503 Service Unavailable', 'This is status 503.\n'],
    ['/empty', 'HTTP/1.1 204 No Content', ''],
    ['/chunked', 'HTTP/1.1 200 OK', 'one two three\n'],
    ['/slow-first-byte/100', 'HTTP/1.1 200 OK', welcome],
    ['/continue', 'HTTP/1.1 200 OK', welcome],
    ['/early-hints', 'HTTP/1.1 200 OK', welcome],
    ['/redirect/ok', 'HTTP/1.1 302 Found', 'Elsewhere.\n'],
    ['/broken/half-closed', 'HTTP/1.1 200 OK', 'half\n'],
    ['/broken/http-1.0', 'HTTP/1.0 200 OK', 'old but good\n'],
    ['/broken/length-too-short', 'HTTP/1.1 200 OK', 'more'],
    ['/broken/no-reason', 'HTTP/1.1 200', 'ok\n'],
    ['/broken/status-999', 'HTTP/1.1 999 Beyond', ''],
    ['/broken/status-nul', 'HTTP/1.1 500 a\0b\x1b[31m', ''],
    ['/broken/status-markup', 'HTTP/1.1 503 down|load=99 <b>now</b>', 'down\n'],
  ])('%s: %s', async (path, statusLine, text) => {
    expect(await replyOf(ask(path))).toMatchObject({ statusLine, text, bodyCut: false })
  })

  test('two 100 Continue in one piece with the answer are read over', async () => {
    const more = 'HTTP/1.1 100 Continue\r\n\r\n'
    await using server = await startTcp(say(`${more}${more}HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nyes`))
    expect(await replyOf(ask('/', {}, server))).toMatchObject({ statusLine: 'HTTP/1.1 200 OK', text: 'yes' })
  })

  test('an answer that comes byte by byte', async () => {
    await using server = await startTcp(dribble('HTTP/1.0 203 So\r\nX-A: b\r\n\r\nslow'))
    expect(await replyOf(ask('/', {}, server))).toMatchObject({ statusLine: 'HTTP/1.0 203 So', text: 'slow' })
  })

  test('headers that come byte by byte stay whole, also empty ones, and early hints and trailers are not among them', async () => {
    const hints = 'HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n'
    const head = 'HTTP/1.1 200 Tr\xe8s bien\r\nEmpty:\r\nX-Long: a b\r\nTransfer-Encoding: chunked\r\n\r\n'
    await using server = await startTcp(dribble(`${hints}${head}2\r\nok\r\n0\r\nSum: 1\r\n\r\n`))
    expect(await replyOf(ask('/', {}, server))).toMatchObject({
      statusLine: 'HTTP/1.1 200 Très bien',
      headers: [
        ['empty', ''],
        ['x-long', 'a b'],
        ['transfer-encoding', 'chunked'],
      ],
      text: 'ok',
    })
  })

  test('a reset after a body that only its end delimits is the end of it', async () => {
    await using server = await startTcp(socket => {
      socket.write('HTTP/1.1 200 OK\r\n\r\nhalf', () => setTimeout(() => socket.resetAndDestroy(), 50))
    })
    expect(await ask('/', {}, server)).toMatchObject({ ok: true, value: { bodyBytes: 4 } })
  })

  test('repeated headers come one by one, in lower case', async () => {
    const { headers } = await replyOf(ask('/duplicate-headers'))
    expect(headers).toContainEqual(['set-cookie', 'a=1'])
    expect(headers).toContainEqual(['set-cookie', 'b=2'])
    expect(headers).toContainEqual(['x-node', 'rs1'])
  })

  test('bytes above 0x7f in a header come as Latin-1, one character a byte', async () => {
    const { headers } = await replyOf(ask('/broken/header-not-utf8'))
    expect(headers).toContainEqual(['x-node', '\xff\xc3('])
  })

  test('a binary body stays unchanged', async () => {
    const { body } = await replyOf(ask('/not-utf8'))
    expect(body.subarray(0, 4)).toEqual(Buffer.from([0xff, 0xfe, 0xc3, 0x28]))
  })

  test('every request goes on a connection of its own', async () => {
    const before = site.connections
    await Promise.all([ask('/'), ask('/'), ask('/')])
    expect(site.connections - before).toBe(3)
  })

  test('times count up: connected, first byte, all of it', async () => {
    const { connection, firstByteMs, totalMs } = await replyOf(ask('/slow-first-byte/300'))
    expect(connection.connectMs).toBeLessThan(firstByteMs)
    expect(firstByteMs).toBeGreaterThanOrEqual(295)
    expect(totalMs).toBeGreaterThanOrEqual(firstByteMs)
  })
})

describe('requests', () => {
  test('the request line and the headers are those asked for', async () => {
    const headers = [
      ['Host', 'www.example.com:8080'],
      ['X-Test', 'a b'],
    ] as const
    const seen = JSON.parse((await replyOf(ask('/echo?a=%20b', { headers }))).text)
    expect(seen).toMatchObject({ method: 'GET', url: '/echo?a=%20b', httpVersion: '1.1', body: '' })
    expect(seen.rawHeaders).toEqual(['host', 'www.example.com:8080', 'connection', 'close', 'X-Test', 'a b'])
  })

  test('POST brings its body and the length of it in bytes', async () => {
    const seen = JSON.parse((await replyOf(ask('/echo', { method: 'POST', body: 'naïve=1' }))).text)
    expect(seen).toMatchObject({ method: 'POST', body: 'naïve=1' })
    expect(seen.rawHeaders.join()).toContain('content-length,8')
  })

  test.each<Partial<HttpRequest>>([
    { method: 'GET /admin' },
    { path: '/ HTTP/1.1\r\nX: y' },
    { headers: [['User-Agent', 'a\r\nX: y']] },
    { headers: [['User-Agent', 'a\u010aX: y']] },
    { headers: [['X: y\r\nA', 'b']] },
    {
      headers: [
        ['Host', 'a'],
        ['host', 'b'],
      ],
    },
  ])('%j is not sent', async more => {
    const before = site.connections
    expect(await ask('/', more)).toMatchObject({
      kind: 'denied',
      text: expect.stringContaining('cannot be sent'),
    })
    expect(site.connections).toBe(before)
  })

  test('HEAD has no body, whatever its headers promise', async () => {
    const { headers, bodyBytes } = await replyOf(ask('/', { method: 'HEAD' }))
    expect(headers).toContainEqual(['content-length', '74'])
    expect(bodyBytes).toBe(0)
  })

  test('a method of the user reaches the server', async () => {
    const site = await startTcp(socket => {
      socket.once('data', (words: Buffer) => {
        const line = words.toString('latin1').split('\r\n')[0] ?? ''
        socket.end(`HTTP/1.1 200 OK\r\nContent-Length: ${line.length}\r\n\r\n${line}`)
      })
    })
    expect((await replyOf(ask('/', { method: 'PURGE' }, site))).text).toBe('PURGE / HTTP/1.1')
    await site.close()
  })

  test('without the body, the headers are enough', async () => {
    expect(await replyOf(ask('/endless', { readBody: false }))).toMatchObject({ status: 200, bodyBytes: 0 })
  })
})

describe('no answer', () => {
  test('each broken answer has its kind and its sentence, see http-errors.txt', async () => {
    const paths = [
      ...['no-answer', 'reset', 'close-in-body', 'reset-in-body', 'length-too-long'],
      ...['length-negative', 'length-twice', 'chunk-size', 'garbage', 'binary', 'http-0.9', 'http-9.9'],
      ...['status-not-a-number', 'header-nul', 'endless-header', 'many-headers'],
    ]
    const lines = await Promise.all(
      paths.map(async path => {
        const outcome = await ask(`/broken/${path}`)
        expect(outcome).toMatchObject({ ok: false, connection: { address: '127.0.0.1' } })
        return outcome.ok ? '' : `${path}, ${outcome.kind}: ${outcome.text}\n`
      }),
    )
    await expect(lines.join('')).toMatchFileSnapshot(`${import.meta.dirname}/http-errors.txt`)
  })

  test('headers that are too long', async () => {
    expect(await ask('/huge-header/70000')).toMatchObject({ kind: 'over-limit' })
  })

  test.each([
    ['banner', 'malformed'],
    ['echo', 'malformed'],
    ['endless', 'malformed'],
    ['closesAtOnce', 'closed'],
    ['resets', 'closed'],
  ] as const)('a TCP server that %s: %s', async (name, kind) => {
    await using server = await startTcp(behaviours[name])
    expect(await ask('/', {}, server)).toMatchObject({ ok: false, kind })
  })

  const chunked = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n'
  test.each([
    ['empty lines', '', '\r\n'],
    ['a reason', 'HTTP/1.1 200 ', 'a'],
    ['100 Continue', '', 'HTTP/1.1 100 Continue\r\n\r\n'],
    ['blanks before a value', 'HTTP/1.1 200 OK\r\nA:', ' '],
    ['an extension of a chunk', `${chunked}1;`, 'a'],
    ['trailers', `${chunked}0\r\n`, 'a: b\r\n'],
  ])('%s without end', async (_, start, repeated) => {
    await using server = await startTcp(socket => socket.resume().write(start + repeated.repeat(200_000)))
    expect(await ask('/', {}, server)).toMatchObject({
      kind: 'over-limit',
      text: expect.stringContaining('headers'),
    })
  })

  test('an unrequested switch of protocols', async () => {
    await using server = await startTcp(say('HTTP/1.1 101 Switching Protocols\r\nUpgrade: h2c\r\n\r\n'))
    expect(await ask('/', {}, server)).toMatchObject({ ok: false, kind: 'malformed' })
  })

  test('refused', async () => {
    const port = await findRefusingPort()
    const outcome = await ask('/', {}, { host: '127.0.0.1', port })
    expect(outcome).toMatchObject({ ok: false, kind: 'refused' })
    expect(outcome).toHaveProperty('connection', undefined)
  })
})

describe('bodies', () => {
  test('a body ends at the limit', async () => {
    expect(await replyOf(ask('/endless', { maxBody: 1000 }))).toMatchObject({
      text: 'x'.repeat(1000),
      bodyCut: true,
    })
  })

  test('a body of just the limit is whole', async () => {
    expect(await replyOf(ask('/bytes/1000', { maxBody: 1000 }))).toMatchObject({
      bodyBytes: 1000,
      bodyCut: false,
    })
  })

  test('a compressed body stays as it is', async () => {
    expect(await replyOf(ask('/broken/gzip'))).toMatchObject({ text: 'this is not gzip', encoding: 'gzip' })
  })
})

describe('the deadline', () => {
  test.each([
    ['/silent', /0\.5 s/],
    ['/slow-body', /0\.5 s.* \d+ bytes/],
  ])('%s ends at it', async (path, text) => {
    const outcome = await ask(path, {}, site, 0.5)
    expect(outcome).toMatchObject({ ok: false, kind: 'timeout' })
    expect(outcome.ok ? '' : outcome.text).toMatch(text)
  })

  test('a server that never accepts a second packet', async () => {
    await using server = await startTcp(behaviours.silent)
    expect(await ask('/', {}, server, 0.5)).toMatchObject({ ok: false, kind: 'timeout' })
  })

  test('nothing is left open, however it ended', async () => {
    const server = createServer(socket => socket.pause())
    await using mute = await listen(server, {})
    const before = countResources()
    await Promise.all([
      ask('/silent', {}, site, 0.5),
      ask('/slow-body', {}, site, 0.5),
      ask('/endless', { maxBody: 10 }),
      ask('/broken/reset-in-body'),
      ask('/broken/garbage'),
      ask('/', {}, mute, 0.5),
    ])
    await expect.poll(() => clientsLeft(before)).toEqual({})
  })
})

/** Sockets and timers beyond those of before; the servers' own ends go when the client's do. */
function clientsLeft(before: Readonly<Record<string, number>>): Record<string, number> {
  const { TCPSocketWrap = 0, TCPConnectWrap = 0, Timeout = 0 } = leftBehind(before)
  const left = { TCPSocketWrap, TCPConnectWrap, Timeout }
  return Object.fromEntries(Object.entries(left).filter(([, number]) => number > 0))
}

/** One byte every few milliseconds, then the end. */
function dribble(text: string): Behaviour {
  return socket => {
    const bytes = [...text]
    socket.setNoDelay(true)
    const timer = setInterval(() => {
      const byte = bytes.shift()
      if (byte !== undefined) return socket.write(byte)
      clearInterval(timer)
      return socket.end()
    }, 2)
    socket.once('close', () => clearInterval(timer))
    socket.resume()
  }
}
