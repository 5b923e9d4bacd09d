/**
 * Servers with odd habits, and whether they pass a health check. The real keepalived confirms this table in
 * health-checks.lab.test.ts, and our replay must agree with it in health-checks.test.ts.
 */

import { createServer, type Socket } from 'node:net'
import { setTimeout } from 'node:timers/promises'
import { createSecureContext, createServer as createTlsServer, type TlsOptions } from 'node:tls'
import { answer, digest, page } from '../host/keepalived/health/health-page.ts'
import { makeIdentity } from '../support/certificate.ts'
import { listen, type RunningServer } from '../support/servers.ts'
import { type Behaviour, behaviours, startTcp } from '../support/tcp-server.ts'

export interface HealthServer {
  /** The block of the health check, without its closing brace. */
  readonly check: string
  readonly start: () => Promise<RunningServer>
  /** A part of the reason that our replay gives. Absent: the server passes. */
  readonly failure?: string
  /** Our replay ends before keepalived decides. */
  readonly isUndecided?: true
}

/** connect_timeout of all checks. */
export const timeoutSeconds = 3

const get = (url = '', lines = '', type = 'HTTP_GET'): string =>
  `${type} {\nurl {\npath /\n${url}\n}\n${lines}`
const secureGet = (url = '', lines = ''): string => get(url, lines, 'SSL_GET')
const good = 'HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello\n'
const { key, cert } = makeIdentity({ name: 'localhost', from: -9, until: -3 })

function plain(behaviour: Behaviour, failure?: string, check = get()): HealthServer {
  return { check, failure, start: () => startTcp(behaviour) }
}

/** @param behaviour also gets the TCP connection below TLS */
function secure(
  behaviour: (socket: Socket, below: Socket) => void,
  failure?: string,
  check = secureGet(),
  options: TlsOptions = { key, cert },
): HealthServer {
  const accept = (below: Socket) =>
    createTlsServer(options, socket =>
      behaviour(
        socket.on('error', () => undefined),
        below,
      ),
    ).emit('connection', below)
  return { check, failure, start: () => listen(createServer(accept), {}) }
}

const resetAfter =
  (text: string, ms: number) =>
  (socket: Socket, below = socket) =>
    socket.once('data', () =>
      socket.write(text, async () => {
        if (ms > 0) await setTimeout(ms)
        below.resetAndDestroy()
      }),
    )

const staysOpen: Behaviour = socket => socket.once('data', () => socket.write(good))

/** No pause is as long as connect_timeout, but the whole answer takes longer. */
const drips: Behaviour = socket =>
  socket.once('data', async () => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    for (let part = 0; part < 10 * timeoutSeconds && socket.writable; part++)
      socket.write(await setTimeout(150, 'x'))
    socket.end()
  })

const withHead = (bytes: number): Behaviour =>
  answer(`${'HTTP/1.1 200 OK\r\nX: '.padEnd(bytes - 4, 'x')}\r\n\r\nhello\n`)
const needs =
  (text: string): Behaviour =>
  socket =>
    socket.once('data', (request: Buffer) =>
      socket.end(request.includes(text) ? good : 'HTTP/1.1 400 Bad\r\n\r\n'),
    )

/** Without the name, this server has no certificate. */
const onlyWithSni: TlsOptions = {
  SNICallback: (name, done) =>
    done(null, name === 'shop.example.com' ? createSecureContext({ key, cert }) : undefined),
}
const named = 'virtualhost shop.example.com'

/** Sends the first reply at once, the others after a command each, and then closes. */
function mail([greeting = '', ...replies]: readonly string[], failure?: string): HealthServer {
  const talk: Behaviour = socket => {
    const left = [...replies]
    socket.on('data', () => (left.length > 0 ? socket.write(`${left.shift()}\r\n`) : socket.end()))
    socket.write(`${greeting}\r\n`)
  }
  return plain(talk, failure, 'SMTP_CHECK {')
}

export const healthServers: Readonly<Record<string, HealthServer>> = {
  'a good page': plain(answer(good)),
  'status 204': plain(page('204 No Content')),
  'a redirect': plain(page('302 Found'), 'answers 302'),
  'an accepted redirect': plain(page('302 Found'), undefined, get('status_code 200 301-302')),
  'status 103 before 200': plain(answer(`HTTP/1.1 103 Early Hints\r\n\r\n${good}`), 'answers 103'),
  'an empty reason': plain(page('200 ')),
  'no space after the status': plain(page('200'), 'single spaces'),
  'two spaces before the status': plain(page(' 200 OK'), 'single spaces'),
  'a status of four digits': plain(page('0200 OK'), 'no valid HTTP answer'),
  'another protocol name': plain(answer('ICY 200 OK\r\n\r\n')),
  'an empty line before the status': plain(answer(`\r\n${good}`), 'no valid HTTP answer'),
  'lines that end in LF': plain(answer(good.replaceAll('\r', '')), 'needs CR LF'),
  'no empty line': plain(answer('HTTP/1.1 200 OK\r\n'), 'without the empty line'),
  'the longest headers': plain(withHead(4095)),
  'longer headers': plain(withHead(4096), '4095 bytes'),
  'only a body': plain(answer('hello\n'), 'no valid HTTP answer'),
  'a short body': plain(page('200 OK', 'Content-Length: 99')),
  'no answer': plain(behaviours.silent, 'does not answer'),
  'an end without an answer': plain(answer(''), 'without sending anything'),
  'a connection that stays open': plain(staysOpen, 'does not close'),
  'a slow body': { ...plain(drips), isUndecided: true },
  'a reset without an answer': plain(resetAfter('', 0), 'reset'),
  'a reset together with the answer': plain(resetAfter(good, 0), 'ends with a TCP reset'),
  'a reset after the answer': plain(resetAfter(good, 200), 'ends with a TCP reset'),
  'a reset after the status line': plain(resetAfter('HTTP/1.1 200 OK\r\n', 0), 'ends with a TCP reset'),
  'a reset after a wrong status': plain(resetAfter('HTTP/1.1 503 No\r\n\r\n', 0), 'answers 503'),
  'a digest': plain(answer(good), undefined, get(digest)),
  'a digest up to Content-Length': plain(answer(`${good}more`), undefined, get(digest)),
  'a digest, and content-length in lower case': plain(
    answer(`${good.replace('Content-L', 'content-l')}more`),
    'digest',
    get(digest),
  ),
  'a digest, and a space after Content-Length': plain(
    answer(`${good.replace('6', '6 ')}more`),
    'digest',
    get(digest),
  ),
  'a digest of chunks': plain(
    answer('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n6\r\nhello\n\r\n0\r\n\r\n'),
    'digest',
    get(digest),
  ),
  'HTTP/1.0 is refused': plain(needs('HTTP/1.1'), 'answers 400'),
  'http_protocol 1.1': plain(needs('HTTP/1.1'), undefined, get('', 'http_protocol 1.1')),
  'http_protocol 1.0C': plain(
    needs('HTTP/1.0\r\nUser-Agent: KeepAliveClient\r\nConnection: close'),
    undefined,
    get('', 'http_protocol 1.0C'),
  ),
  'the address as Host': plain(needs('Host: 127.0.0.1:')),
  'the virtualhost of the url': plain(
    needs('Host: shop.example.com\r'),
    undefined,
    get(named, 'virtualhost other'),
  ),
  'TLS with an expired certificate': secure(answer(good)),
  'TLS on a plain port': plain(answer(good), 'not TLS', secureGet()),
  'TLS with a reset after the answer': secure(resetAfter(good, 200)),
  'TLS without close_notify': secure((socket, below) =>
    socket.once('data', () => socket.write(good, () => below.destroy())),
  ),
  'TLS that stays open': secure(staysOpen, 'does not close'),
  'TLS with a slow body': secure(drips, 'too slowly'),
  'TLS with longer headers': secure(withHead(4096), '4095 bytes'),
  'TLS that needs a client certificate': secure(answer(good), 'certificate required', secureGet(), {
    key,
    cert,
    requestCert: true,
  }),
  'SNI is missing': secure(answer(good), 'handshake failed', secureGet('', named), onlyWithSni),
  enable_sni: secure(answer(good), undefined, secureGet('', `${named}\nenable_sni`), onlyWithSni),
  'enable_sni without a name': secure(
    answer(good),
    'handshake failed',
    secureGet('', 'enable_sni'),
    onlyWithSni,
  ),
  'a silent port': plain(behaviours.silent, undefined, 'TCP_CHECK {'),
  'a port that closes at once': plain(behaviours.closesAtOnce, undefined, 'TCP_CHECK {'),
  'a mail server': mail(['220 ready', '250 hello', '221 bye']),
  'a busy mail server': mail(['421 busy'], 'the greeting is 421'),
  'a greeting of two lines': mail(['220-ready\r\n220 now', '250 hello', '221 bye'], 'the greeting is 220-'),
  'a greeting without text': mail(['220', '250 hello', '221 bye'], 'the greeting is 220'),
  'HELO is refused': mail(['220 ready', '550 no', '221 bye'], 'HELO is answered with 550'),
  'QUIT is refused': mail(['220 ready', '250 hello', '500 no']),
  'QUIT is not answered': mail(['220 ready', '250 hello'], 'QUIT is not answered'),
}

/** With `alpha`, keepalived adds the real server only after it has passed. */
export function writeVirtualServer({ check }: HealthServer, port: number): string {
  const real = `real_server 127.0.0.1 ${port} {\n${check}\nconnect_timeout ${timeoutSeconds}\n}\n}`
  return `virtual_server 192.0.2.10 ${port} {\nlb_algo rr\nlb_kind NAT\nprotocol TCP\nalpha\ndelay_loop 2\n${real}\n}\n`
}
