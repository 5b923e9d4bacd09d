import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { describe, expect, test } from 'vitest'
import { repeatCheck } from '../../../../lib/host/keepalived/health/repeat.ts'
import type { HealthCheckResult } from '../../../../lib/host/keepalived/health/verdict.ts'
import { readFiles } from '../../../../lib/host/keepalived-conf/read-config.ts'
import { newestVersion } from '../../../../lib/host/keepalived-conf/version.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { keepBusy } from '../../../support/busy.ts'
import { makeIdentity } from '../../../support/certificate.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import { within } from '../../../support/deadline.ts'
import { type Behaviour, behaviours, findRefusingPort, say, startTcp } from '../../../support/tcp-server.ts'
import { answer, digest, page } from './health-page.ts'

/** Repeats a check that is written as in keepalived.conf. */
async function repeat(port: number, lines: string, seconds = 2): Promise<HealthCheckResult> {
  const config = `virtual_server 192.0.2.10 80 {\nreal_server 127.0.0.1 ${port} {\n${lines}\n}\n}`
  const files = { sources: sourcesOf(config), configId: 'd1', version: newestVersion, diagnostics: [] }
  const [checker] = readFiles(files).read.model.virtualServers[0]?.realServers[0]?.checkers ?? []
  if (checker === undefined) throw new Error(`no check: ${lines}`)
  return within(10, deadline => repeatCheck(checker, seconds, realProbes, deadline))
}

async function repeatAt(behaviour: Behaviour, lines: string, seconds?: number): Promise<HealthCheckResult> {
  await using server = await startTcp(behaviour)
  return await repeat(server.port, lines, seconds)
}
const get = (...lines: string[]) => `HTTP_GET {\nurl {\npath /health?key=hunter2\n${lines.join('\n')}\n}\n}`

test('a server is not blamed if another check has kept this process busy', async () => {
  const afterComputing: Behaviour = socket => {
    keepBusy(1700)
    page('404 No')(socket)
  }
  expect(await repeatAt(afterComputing, get(), 1.5)).toMatchObject({ text: '/health answers 404' })
})

describe('HTTP_GET and SSL_GET', () => {
  test.concurrent.each<[string, Behaviour, string, object]>([
    ['200', page('200 OK'), get(), { result: 'passed' }],
    ['204 in a range', page('204 No'), get('status_code 200 204-206'), { result: 'passed' }],
    ['302', page('302 Found'), get(), { text: '/health answers 302', expected: '200-299' }],
    ['404', page('404 No'), get('status_code 200 301'), { kind: 'answer', expected: '200 or 301' }],
    ['the digest', page('200 OK'), get(digest), { result: 'passed' }],
    ['more than announced', page('200 OK', 'Content-Length: 2'), get(digest), { kind: 'answer' }],
    ['another digest', page('200 OK'), get(digest.replace('b', 'c')), { kind: 'answer' }],
    ['a regex', page('200 OK'), get('regex hello'), { result: 'unknown' }],
    ['not HTTP', answer('220 hello\r\n'), get(), { text: '/health has no valid HTTP answer' }],
    [
      'no answer',
      behaviours.silent,
      get(),
      { kind: 'timeout', cause: 'page', text: '/health does not answer' },
    ],
    [
      'a connection that stays open',
      socket => socket.write('HTTP/1.1 200 OK\r\n\r\nhello\n'),
      get(),
      { text: '/health answers, but the server does not close the connection' },
    ],
  ])('%s', async (_, behaviour, lines, expected) => {
    const verdict = await repeatAt(behaviour, lines, 2)
    expect(verdict).toMatchObject(expected)
    expect(JSON.stringify(verdict)).not.toContain('hunter2')
  })

  test.each([
    ['', 'GET / HTTP/1.0\r\nUser-Agent: KeepAliveClient\r\nHost: 127.0.0.1:PORT\r\n\r\n'],
    [
      'http_protocol 1.1\nvirtualhost shop',
      'GET / HTTP/1.1\r\nUser-Agent: KeepAliveClient\r\nConnection: close\r\nHost: shop\r\n\r\n',
    ],
  ])('the request is that of keepalived, with %j', async (lines, expected) => {
    let request = ''
    const listen: Behaviour = socket =>
      socket.once('data', (bytes: Buffer) => {
        request = bytes.toString()
        socket.end()
      })
    await using server = await startTcp(listen)
    await repeat(server.port, `HTTP_GET {\nurl {\npath /\n}\n${lines}\n}`)
    expect(request).toBe(expected.replace('PORT', `${server.port}`))
  })

  test('any certificate is accepted', async () => {
    await using server = await startTcp(page('200 OK'), {
      tls: { identity: makeIdentity({ name: 'localhost', from: -9, until: -3 }) },
    })
    expect(await repeat(server.port, 'SSL_GET {\nurl {\npath /\n}\n}')).toEqual({ result: 'passed' })
  })
})

describe('other checks', () => {
  test.concurrent.each<[string, Behaviour, string, object]>([
    ['a connection', behaviours.silent, 'TCP_CHECK {\n}', { result: 'passed' }],
    ['SMTP', behaviours.smtp, 'SMTP_CHECK {\n}', { result: 'passed' }],
    [
      'a busy SMTP server',
      say('421 busy\r\n'),
      'SMTP_CHECK {\n}',
      { text: 'the greeting is 421', expected: '220' },
    ],
    ['a silent SMTP server', behaviours.silent, 'SMTP_CHECK {\n}', { kind: 'timeout' }],
    ['bind_if', behaviours.silent, 'TCP_CHECK {\nbind_if eth9\n}', { result: 'unknown' }],
    ['bindto', behaviours.silent, 'TCP_CHECK {\nbindto 127.0.0.2\n}', { result: 'passed' }],
    [
      'a bindto of another host',
      behaviours.silent,
      'TCP_CHECK {\nbindto 192.0.2.77\n}',
      { result: 'unknown' },
    ],
    [
      'a program',
      behaviours.silent,
      'MISC_CHECK {\nmisc_path "/bin/sh -c \'exit 3\'"\n}',
      { text: `sh exits with 3${process.getuid?.() === 0 ? '' : ' when this user runs it'}` },
    ],
    [
      'a dynamic one',
      behaviours.silent,
      'MISC_CHECK {\nmisc_path "/bin/sh -c \'exit 3\'"\nmisc_dynamic\n}',
      { result: 'passed' },
    ],
  ])('%s', async (_, behaviour, lines, expected) => {
    expect(await repeatAt(behaviour, lines, 2)).toMatchObject(expected)
  })

  test('connection refused', async () => {
    const verdict = await repeat(await findRefusingPort(), 'TCP_CHECK {\n}')
    expect(verdict).toMatchObject({
      result: 'failed',
      kind: 'refused',
      cause: 'closed-port',
      text: 'connection refused',
    })
  })
})

describe('datagrams', () => {
  async function repeatOver(
    answers: (question: Buffer) => Buffer | undefined,
    lines: string,
  ): Promise<HealthCheckResult> {
    const socket = createSocket('udp4')
    socket.on('message', (question, { port, address }) => {
      const reply = answers(question)
      if (reply !== undefined) socket.send(reply, port, address)
    })
    socket.bind(0, '127.0.0.1')
    await once(socket, 'listening')
    try {
      return await repeat(socket.address().port, lines, 1.5)
    } finally {
      socket.close()
    }
  }
  /** A DNS answer: the same id, QR, and this RCODE. */
  const dns = (code: number) => (question: Buffer) =>
    Buffer.concat([question.subarray(0, 2), Buffer.from([0x81, 0x80 | code]), question.subarray(4)])
  const ping = 'UDP_CHECK {\npayload 70 69 6e 67\nrequire_reply 70 6x\n}'

  test.concurrent.each<[string, (question: Buffer) => Buffer | undefined, string, object]>([
    ['DNS answers', dns(0), 'DNS_CHECK {\nname example.com\ntype a\n}', { result: 'passed' }],
    ['DNS refuses', dns(5), 'DNS_CHECK {\n}', { text: 'the query for . SOA fails with REFUSED' }],
    [
      'DNS is silent',
      () => undefined,
      'DNS_CHECK {\n}',
      { kind: 'timeout', cause: 'silent', text: 'no answer' },
    ],
    ['an echo', question => question, ping, { result: 'passed' }],
    ['another answer', () => Buffer.from('no'), ping, { text: 'the answer differs from require_reply' }],
    ['no answer', () => undefined, ping, { kind: 'timeout' }],
    ['no answer is needed', () => undefined, 'UDP_CHECK {\n}', { result: 'passed' }],
  ])('%s', async (_, answers, lines, expected) => {
    expect(await repeatOver(answers, lines)).toMatchObject(expected)
  })

  test('no service has the port', async () => {
    expect(await repeat(await findRefusingPort(), ping)).toMatchObject({ kind: 'refused' })
  })
})
