/** Detects the protocol at a port of a VIP, so that `lvs-checks init` can choose a check for it. */

import { version } from '@lvs/checks/runtime'
import { formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import {
  findPortConvention,
  type HandshakeProtocol,
  type HttpRequest,
  type ProxyVersion,
  type Target,
} from '@lvs/host/requests'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { Context } from '#agent/run-check.ts'
import { guessByGreeting, guessByPort, type HandshakeAttempt, tryProtocolHandshake } from './handshakes.ts'

/** A port of a VIP, and the page that its check would request. */
export interface ServiceEndpoint {
  readonly vip: string
  readonly port: number
  readonly hostname?: string | undefined
  readonly url?: string | undefined
}

/**
 * `silent`: the connection has failed. `exchange`: a handshake for a database or for SMTP was tried.
 * `tcp`: the protocol is unknown. `hasClosed`: a plain HTTP request has failed for another reason than a timeout.
 */
export type DetectedService =
  | { readonly kind: 'silent'; readonly reason: string }
  | { readonly kind: 'tcp' | 'ssh'; readonly hasClosed?: true }
  | ({ readonly kind: 'exchange' } & HandshakeAttempt)
  | {
      readonly kind: 'http' | 'https' | 'kubernetes'
      readonly status: number
      readonly isUntrusted?: boolean
      /** Set if the server only responds after a PROXY header of this version. */
      readonly proxyProtocol?: ProxyVersion
    }

/** The timeouts of the attempts. */
const seconds = { connection: 3, greeting: 0.5, redis: 1, page: 5 } as const

/** The ports that get no HTTP request: Redis would log an attack, a printer would print it, and a log server would store it. */
const notForHttp: ReadonlySet<number> = new Set([
  21, 23, 25, 53, 88, 110, 139, 143, 389, 445, 465, 514, 515, 587, 601, 636, 993, 995, 1433, 1521, 1883, 2003,
  2049, 3260, 3306, 3389, 4222, 5044, 5060, 5061, 5432, 5433, 5666, 5671, 5672, 6379, 6380, 6432, 6514, 8883,
  9042, 9092, 9100, 11211, 24224, 26379, 27017,
])

/**
 * Finds out what answers at a port. It connects, tries the handshake that is usual for this port, and waits for a greeting.
 * Only a server that does not greet first gets a GET. If it rejects that, it gets one after each version of the PROXY header.
 */
export async function detectService(service: ServiceEndpoint, context: Context): Promise<DetectedService> {
  const { probes, deadline } = context
  const target: Target = { host: service.vip, port: service.port }
  const opened = await probes.tcp({ target }, withinSeconds(seconds.connection, deadline))
  if (!opened.ok) return { kind: 'silent', reason: opened.text }
  const usual: HandshakeProtocol | undefined = guessByPort(service.port)
  const handshake: HandshakeAttempt | undefined =
    usual && (await tryProtocolHandshake(usual, target, context))
  // After a failed handshake, a port such as 5000 may still be a web server.
  if (handshake !== undefined && (handshake.outcome.ok || notForHttp.has(service.port)))
    return { kind: 'exchange', ...handshake }
  if (notForHttp.has(service.port)) return { kind: 'tcp' }
  if (service.port !== 80 && service.port !== 443) {
    // `greetingMs` is how long a server on this port may need for its greeting.
    const maxWait: number = Math.max(seconds.greeting, findPortConvention(service.port).greetingMs / 1000)
    const heard = await probes.tcp({ target, expect: ['\n'] }, withinSeconds(maxWait, deadline))
    if (heard.ok && heard.value.bytes > 0) {
      const protocol: HandshakeProtocol | undefined = guessByGreeting(heard.value.received)
      if (protocol === undefined) return { kind: heard.value.received.startsWith('SSH-') ? 'ssh' : 'tcp' }
      return { kind: 'exchange', ...(await tryProtocolHandshake(protocol, target, context)) }
    }
  }
  const plain: DetectedService = await requestPage(service, undefined, context)
  if (!isRejection(plain)) return plain
  for (const proxyProtocol of [1, 2] as const) {
    const found: DetectedService = await requestPage(service, proxyProtocol, context)
    if ('status' in found && !isRejection(found)) return { ...found, proxyProtocol }
  }
  return plain
}

/** True if the server may demand the PROXY protocol: such a server closes the connection, or responds with 400. */
function isRejection(responder: DetectedService): boolean {
  return 'status' in responder ? responder.status === 400 : 'hasClosed' in responder
}

/**
 * Tries HTTPS, Redis and HTTP, in this order. `port % 1000` and `port % 10_000` also match ports such as 8443 and 16443.
 * `ask(false)` uses TLS without verifying the certificate, `ask(true)` verifies it, and `ask()` uses no TLS.
 */
async function requestPage(
  service: ServiceEndpoint,
  proxyProtocol: ProxyVersion | undefined,
  context: Context,
): Promise<DetectedService> {
  const ask = (verify?: boolean, url = service.url) => {
    const { target, ...request } = makeRequest({ ...service, url }, verify)
    const soon: Deadline = withinSeconds(seconds.page, context.deadline)
    return context.probes.http({ ...request, target: { ...target, proxyProtocol } }, soon)
  }
  // TLS comes first, because a port for HTTPS also answers a plain request: with 400.
  const secure = service.port === 80 ? undefined : await ask(false)
  if (secure?.ok === true) {
    const verified = service.hostname === undefined ? undefined : await ask(true)
    const isUntrusted: boolean = verified?.ok === false && verified.kind === 'untrusted'
    const { headers, status } = secure.value
    // These headers reveal the API server of Kubernetes. A proxy that ends TLS may remove them, so its port 6443 counts too.
    const isApi: boolean =
      headers.some(([name]) => /^(?:audit-id$|x-kubernetes-)/.test(name)) ||
      (service.port % 10_000 === 6443 && (status === 401 || status === 403))
    const ready = isApi ? await ask(false, '/readyz') : undefined
    // The API answers 200 if it is ready, 500 if it is not, and 401 if it refuses anonymous requests.
    if (ready?.ok && [200, 401, 500].includes(ready.value.status))
      return { kind: 'kubernetes', status: ready.value.status, isUntrusted }
    return { kind: 'https', status, isUntrusted }
  }
  // The server speaks TLS, but not HTTP.
  if (secure?.connection?.tls !== undefined) return { kind: 'tcp' }
  if (proxyProtocol === undefined && (await isRedis(service, context))) {
    const tried: HandshakeAttempt = await tryProtocolHandshake(
      'redis',
      { host: service.vip, port: service.port },
      context,
    )
    return { kind: 'exchange', ...tried }
  }
  const plain = await ask()
  if (!plain.ok) return plain.kind === 'timeout' ? { kind: 'tcp' } : { kind: 'tcp', hasClosed: true }
  // This is probably HTTPS: the TLS handshake also fails if the server expects a name or a client certificate.
  if (plain.value.status === 400 && secure !== undefined && service.port % 1000 === 443)
    return { kind: 'tcp' }
  return { kind: 'http', status: plain.value.status }
}

/**
 * True if the port answers like Redis, whose errors begin with `-`. Typical web ports are not tested.
 * The request has no Host header, which Redis would log as an attack; without it, Redis only responds with an error.
 */
async function isRedis(
  { vip: host, port }: ServiceEndpoint,
  { probes, deadline }: Context,
): Promise<boolean> {
  if (port % 1000 === 80 || port % 1000 === 443) return false
  const request = { target: { host, port }, send: 'GET / HTTP/1.0\r\n\r\n', expect: ['\n'] }
  const reply = await probes.tcp(request, withinSeconds(seconds.redis, deadline))
  return reply.ok && reply.value.received.startsWith('-')
}

/** True if a real server accepts a connection from this host. */
export async function acceptsConnection(server: string, { probes, deadline }: Context): Promise<boolean> {
  const { host = '', port = 0 } = parseEndpoint(server) ?? {}
  return (await probes.tcp({ target: { host, port } }, withinSeconds(seconds.connection, deadline))).ok
}

/**
 * Builds the GET request.
 * @param verify whether to verify the certificate. undefined: without TLS
 */
function makeRequest(
  { vip, port, hostname, url = '/' }: ServiceEndpoint,
  verify: boolean | undefined,
): HttpRequest {
  const { host = vip, port: hostPort = port } = parseEndpoint(hostname ?? '') ?? {}
  const isDefaultPort: boolean = hostPort === (verify === undefined ? 80 : 443)
  const header: string = formatEndpoint(host, hostPort)
  return {
    target: { host: vip, port, ...(verify === undefined ? {} : { tls: { serverName: host, verify } }) },
    method: 'GET',
    path: url,
    headers: [
      ['Host', isDefaultPort ? header.replace(/:\d+$/, '') : header],
      ['User-Agent', `lvs-checks/${version}`],
      ['Accept', '*/*'],
    ],
    readBody: false,
    maxBody: 1,
  }
}
