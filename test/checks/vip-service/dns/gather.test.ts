import type { Socket } from 'node:net'
import { type Answer, decode, type Packet, TRUNCATED_RESPONSE } from 'dns-packet'
import { describe, expect, test } from 'vitest'
import { harmful } from '../../../support/output.ts'
import { behaviours, startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { respondTo, startUdp, type UdpBehaviour, www } from '../../../support/udp-server.ts'
import { runAt, type Seen, writeConfig } from '../udp/run.ts'

const answering =
  (more?: Packet): UdpBehaviour =>
  (query, reply) =>
    reply(respondTo(query, more))
const withOtherId = (query: Buffer): Buffer => respondTo(query, { id: query.readUInt16BE() ^ 0x8000 })

async function ask(behaviour: UdpBehaviour, words = '-l www.example.com'): Promise<Seen> {
  using server = await startUdp(behaviour)
  return await runAt('127.0.0.1', server.port, `--dns ${words}`)
}

describe('the expected answer', () => {
  const { name } = www
  const answers: Answer[] = [
    { name, type: 'CNAME', data: 'web.example.com' },
    { ...www, name: 'web.example.com' },
    { name, type: 'A', data: '192.0.2.81' },
    { name, type: 'AAAA', data: '2001:db8::80' },
    { name, type: 'MX', data: { preference: 10, exchange: 'mail.example.com' } },
    { name, type: 'TXT', data: 'a=1,b=2' },
  ]

  test.each([
    ['-a 192.0.2.80', true],
    ['-a 192.0.2.8', false],
    ['-a 192.0.2.64/26', true],
    ['-a 192.0.2.0/26', false],
    ['-a web.example.com.', true],
    ['-a 192.0.2.1,192.0.2.81', true],
    ['-a 192.0.2.80,192.0.2.81 -L', true],
    ['-a 192.0.2.80 -L', false],
    ['-T aaaa -a 2001:DB8:0::80', true],
    ['--record_type MX --expected_address MAIL.example.com.', true],
    ['-T MX -a example.org', false],
    ['-T MX -a ail.example.com', false],
    ['-T TXT -a 1,b', true],
    ['-T TXT -a 192.0.2.80', false],
    ['--expect-authority', false],
  ])('%s', async (words, isFound) => {
    const { verdict } = await ask(answering({ answers }), `-l ${name}. ${words}`)
    expect(verdict).toBe(isFound ? 'OK' : 'CRITICAL dns-answer')
  })
})

describe('an alias without an address', () => {
  const answers: Answer[] = [{ name: www.name, type: 'CNAME', data: 'web.example.net' }]
  const soa: Answer = {
    name: 'example.net',
    type: 'SOA',
    data: { mname: 'ns.example.net', rname: 'a.example.net' },
  }
  const [authoritative, recursive] = [1 << 10, 1 << 7]

  test.each([
    ['the zone denies the address', { authorities: [soa], flags: authoritative }, '', 'CRITICAL dns-answer'],
    ['a resolver has found none', { flags: recursive }, '', 'CRITICAL dns-answer'],
    ['the target is in another zone', { flags: authoritative }, '', 'OK'],
    ['the question is for the alias', { authorities: [soa] }, '-T CNAME', 'OK'],
    ['the alias is expected', { authorities: [soa] }, '-a web.example.net', 'OK'],
  ])('%s', async (_, more, words, expected) => {
    expect((await ask(answering({ answers, ...more }), `-l ${www.name} ${words}`.trim())).verdict).toBe(
      expected,
    )
  })
})

test.each([
  ['192.0.2.80', '80.2.0.192.in-addr.arpa PTR'],
  ['2001:db8::a1', `1.a.${'0.'.repeat(22)}8.b.d.0.1.0.0.2.ip6.arpa PTR`],
])('an address stands for its reverse name: %s', async (address, question) => {
  expect((await ask(answering(), `-l ${address}`)).text).toContain(question)
})

test.each([
  ['', 'the name to ask for is missing'],
  ['-l a..b', 'not a DNS name'],
  [`-l ${'a'.repeat(64)}`, 'not a DNS name'],
  ['-l bücher.example', 'xn--'],
  ['-l a -T AXFR', 'not a type'],
  ['-l a -n --any-answer', 'only one of'],
  ['-l a -n -a b', '-a requires'],
  ['-l a -L', '-L requires'],
  ['-l a -A +tcp', '--transport tcp'],
  ['-s 192.0.2.10', '-H for the name server'],
])('a wrong call: %s', async (words, text) => {
  expect((await ask(answering(), words)).text).toContain(text)
})

describe.concurrent('over UDP', () => {
  test('the id shows that a query was lost', async () => {
    const { verdict, values } = await ask((query, reply, number) => number === 2 && reply(respondTo(query)))
    expect({ verdict, lost: values.lost }).toEqual({ verdict: 'OK', lost: 1 })
  })

  test('the id shows that the server is slow', async () => {
    let first: Buffer | undefined
    const late: UdpBehaviour = (query, reply) => {
      if (first !== undefined) reply(respondTo(first))
      first ??= query
    }
    expect((await ask(late, '-l www.example.com -c 0.9')).verdict).toBe('CRITICAL slow')
  })

  test('wrong answers before the right one are ignored', async () => {
    const other: Packet = { questions: [{ name: 'example.org', type: 'A' }], flags: 3 }
    const noisy: UdpBehaviour = (query, reply) =>
      ['', query, withOtherId(query), respondTo(query, other), respondTo(query)].map(reply)
    expect((await ask(noisy)).verdict).toBe('OK')
  })

  test('only answers with another id', async () => {
    const seen: Seen = await ask((query, reply) => reply(withOtherId(query)), '-l www.example.com -t 3')
    expect(seen).toMatchObject({ verdict: 'CRITICAL malformed', text: expect.stringContaining('another id') })
  })

  test('a flood ends long before the time limit', async () => {
    let timer: NodeJS.Timeout | undefined
    const flood: UdpBehaviour = (query, reply) => {
      timer ??= setInterval(() => Array<Buffer>(50).fill(withOtherId(query)).map(reply))
    }
    using server = await startUdp(flood)
    const seen = runAt('127.0.0.1', server.port, '--dns -l www.example.com -t 3600')
    expect((await seen.finally(() => clearInterval(timer))).verdict).toBe('CRITICAL malformed')
  })

  test('a flood from another address does not hide the answer', async () => {
    using other = await startUdp(() => undefined, '127.0.0.11')
    const flooded: UdpBehaviour = async (query, reply, number, { address, port }) => {
      if (number > 1) return
      for (let sent = 0; sent < 1_500; sent++)
        await new Promise(resolve => other.socket.send('noise', port, address, () => setImmediate(resolve)))
      reply(respondTo(query))
    }
    expect((await ask(flooded, '-l www.example.com -t 60')).verdict).toBe('OK')
  })

  test('a damaged response', async () => {
    expect((await ask((query, reply) => reply(respondTo(query).subarray(0, -1)))).verdict).toBe(
      'CRITICAL malformed',
    )
  })

  test('control characters and markup in a record', async () => {
    const answers: Answer[] = [{ name: www.name, type: 'TXT', data: 'a|b=1 \x1b[31m<b>\n\u202e' }]
    const { text } = await ask(answering({ answers }), '-l www.example.com -T TXT')
    expect(text).toContain('a¦b=1 \\x1b')
    expect(text).not.toMatch(harmful)
  })

  test('a truncated answer is fetched with EDNS', async () => {
    const small: UdpBehaviour = (query, reply) =>
      reply(
        respondTo(query, decode(query).additionals?.length ? {} : { flags: TRUNCATED_RESPONSE, answers: [] }),
      )
    expect((await ask(small, '-l www.example.com -a 192.0.2.80')).verdict).toBe('OK')
  })
})

describe.concurrent('over TCP', () => {
  const frame = (message: Buffer, length = message.length): Buffer =>
    Buffer.concat([Buffer.from([length >> 8, length & 255]), message])

  test.each<[string, (socket: Socket, query: Buffer) => void, string, string?]>([
    ['the server keeps the connection', (socket, query) => socket.write(frame(respondTo(query))), 'OK'],
    [
      'the answer comes byte by byte',
      async (socket, query) => {
        for (const byte of frame(respondTo(query)))
          await new Promise(resolve =>
            socket.setNoDelay().write(Buffer.from([byte]), () => setImmediate(resolve)),
          )
      },
      'OK',
    ],
    ['another id', (socket, query) => socket.write(frame(withOtherId(query))), 'CRITICAL malformed'],
    ['the length 0', socket => socket.write(frame(Buffer.alloc(0))), 'CRITICAL malformed'],
    ['a web server', socket => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'), 'CRITICAL malformed'],
    ['an endless answer', behaviours.endless, 'CRITICAL malformed'],
    ['no answer at all', socket => socket.end(), 'CRITICAL broken-off'],
    [
      'a huge length, and the end',
      (socket, query) => socket.end(frame(respondTo(query), 65_535)),
      'CRITICAL broken-off',
    ],
    [
      'a huge length, and silence',
      (socket, query) => socket.write(frame(respondTo(query), 65_535)),
      'CRITICAL no-answer',
      '-t 0.5',
    ],
  ])('%s', async (_, behave, verdict, words = '') => {
    await using server = await startTcp(socket =>
      socket.once('data', (query: Buffer) => behave(socket, query.subarray(2))),
    )
    const seen: Seen = await runAt(
      server.host,
      server.port,
      `--dns --transport tcp -l www.example.com ${words}`,
    )
    expect(seen.verdict, seen.text).toBe(verdict)
  })
})

describe('the DNS_CHECK of keepalived.conf', () => {
  const checker: string = 'DNS_CHECK {; type MX; name example.com; }'

  test.each([
    [checker, '', 'OK', 'example.com MX with no record'],
    [checker, '-T NS', 'OK', 'example.com NS'],
    [checker, '-a mail.example.com', 'CRITICAL vip-failed', 'example.com MX'],
    [checker, '-l www.example.com', 'OK', 'www.example.com A'],
    ['DNS_CHECK {; }', '', 'OK', '. SOA'],
    ['DNS_CHECK {; name "no name"; }', '', 'UNKNOWN cannot-ask', 'not a DNS name'],
    ['TCP_CHECK {; }', '', 'UNKNOWN cannot-ask', 'no DNS_CHECK'],
    [checker, '--transport tcp', 'UNKNOWN cannot-ask', 'over TCP'],
  ])('%s %s', async (block, words, verdict, text) => {
    using server = await startUdp(answering())
    using folder = makeDirectory()
    const file: string = folder.write('keepalived.conf', writeConfig(server.port, block))
    const seen: Seen = await runAt('127.0.0.1', server.port, `--dns --config ${file} ${words}`)
    expect(seen).toMatchObject({ verdict, text: expect.stringContaining(text) })
  })
})
