import { type Deadline, remaining } from '@lvs/plugin'
import { formatSize, listSome, mayHoldSecret, quote, shorten } from '@lvs/plugin/text'
import { formatEndpoint } from '#core/endpoint.ts'
import { unique } from '#core/lists.ts'
import { redactForeignUrl } from '#parsers/redaction/redact.ts'
import type { Decoded } from '#probe/http/decode.ts'
import type { HttpReply } from '#probe/http/http.ts'
import type { HttpRequest } from '#probe/http/request.ts'
import type { ConnectionFacts } from '#probe/net/connection-facts.ts'
import type { Target, TlsRequest } from '#probe/net/target.ts'
import { type Failure, overLimit } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import type {
  HttpAttempt,
  HttpRedirect,
  ResponseSearchResults,
  ServiceFacts,
  SoughtPattern,
} from '../../facts.ts'
import { factsWithoutRequests, maxAtOnce, probeService, type SendTestRequest } from '../../gather.ts'
import { proxyVersionOf } from '../../options.ts'
import { attemptTcp } from '../../tcp/gather.ts'
import { buildTlsRequest } from '../../tls/gather.ts'
import type { HttpGiven } from '../options.ts'
import { compilePattern } from '../posix-pattern.ts'
import {
  addressOf,
  asksForPage,
  followsRedirects,
  isRedirect,
  isWholeUrl,
  pathOf,
  portOf,
  usesTls,
  virtualHostOf,
} from '../request.ts'
import { makeHider, readHttpSecrets, type Secrets } from './secrets.ts'

/** All connections together keep at most this many pages of --max-body in memory. */
const keptPages = 3
/** With more connections than this, each gets less memory for its headers. */
const manyConnections = 50
/** The maximum number of header characters that are kept in the facts. */
const keptHead = 16_000
const judgedHeaders = ['date', 'last-modified', 'location', 'content-length']
/** The maximum length of a redirect's URL, in bytes. All URLs of a chain stay in memory. */
const maxUrl = 8_192

/** Sends the request through the VIP, once or many times, and to each real server. */
export async function gatherHttp(
  options: HttpGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<ServiceFacts<HttpAttempt>> {
  const secrets = await readHttpSecrets(options, probes)
  if (!secrets.ok) return factsWithoutRequests(secrets)
  const vip = { host: addressOf(options), port: portOf(options) }
  const hideSecrets = await makeHider(options, secrets.value)
  const tls = buildHttpsRequest(options, virtualHostOf(options), secrets.value)
  const proxyProtocol = proxyVersionOf(options)
  const readCertificate: SendTestRequest<HttpAttempt> = async (target, until) =>
    hideSecrets({
      hops: [],
      ...(await attemptTcp({ target: { ...target, tls, proxyProtocol, isHttp: true } }, probes, until)),
    })
  const readPage: SendTestRequest<HttpAttempt> = async (target, until, total) =>
    hideSecrets(await followRedirects(options, target, secrets.value, probes, until, total))
  const ask = asksForPage(options) ? readPage : readCertificate
  return probeService(options, vip, probes, deadline, ask, readCertificate)
}

async function followRedirects(
  options: HttpGiven,
  target: Target,
  secrets: Secrets,
  probes: Probes,
  deadline: Deadline,
  total: number,
): Promise<HttpAttempt> {
  const atOnce = Math.min(total, Math.max(maxAtOnce, options.connections))
  const capacity = keptHead * Math.min(1, manyConnections / total)
  const limits = {
    maxKept: Math.ceil(options['max-body'] * Math.min(1, keptPages / atOnce)),
    maxHead: atOnce > manyConnections ? { lines: 100, bytes: 16_384 } : undefined,
  }
  const endpoint = formatEndpoint(target.host, target.port)
  const hops: HttpRedirect[] = []
  let step = firstStep(options, target, secrets.query)
  let firstConnection: ConnectionFacts | undefined
  let earlierFlaws: HttpAttempt['flaws']
  let spentMs = 0
  let lostMs: number | undefined
  const seen: string[] = []
  for (;;) {
    const outcome = await probes.http(buildRequest(options, step, secrets, limits), deadline)
    const soFar = { endpoint, hops, firstConnection }
    if (!outcome.ok)
      return { ...soFar, trouble: explainFailure(outcome, hops), connection: outcome.connection }
    const reply = await decodeIfNeeded(outcome.value, options, limits.maxKept)
    const { connection, status, statusLine, body, bodyBytes, bodyCut, decodeProblem, flaws } = reply
    if (reply.lostMs !== undefined) lostMs = (lostMs ?? 0) + reply.lostMs
    const attempt: HttpAttempt = {
      ...soFar,
      connection,
      status,
      statusLine,
      searchedBytes: bodyCut && reply.found === undefined ? body.length : undefined,
      bodyBytes,
      bodyCut,
      decodeProblem,
      lacksDecoder: reply.lacksDecoder,
      flaws: flaws ? unique([...(earlierFlaws ?? []), ...flaws]) : earlierFlaws,
      excerpt: reply.encoding === undefined ? body.toString('utf8', 0, 1_000) : undefined,
      failedParts: status >= 500 ? findFailedParts(body) : undefined,
      firstByteMs: spentMs + reply.firstByteMs,
      totalMs: spentMs + reply.totalMs,
      lostMs,
      searched:
        searchesPage(options) || options['header-string'].length > 0
          ? await search(reply, options, probes, Math.min(1_000, remaining(deadline)))
          : undefined,
      headers: keepHeaders(reply, capacity),
    }
    const location = findRedirect(reply, options)
    if (location === undefined) return attempt
    if (location.length > maxUrl)
      return {
        ...soFar,
        connection,
        trouble: overLimit('the URL of the redirect exceeds', formatSize(maxUrl)),
      }
    const next = nextStep(options, step, location, reply.status)
    if (typeof next === 'string') return { ...attempt, redirectProblem: next }
    const url = shorten(redactForeignUrl(formatUrl(next)), 500)
    if (exposesSecret(options, step, next))
      return {
        ...attempt,
        redirectProblem: `redirects to ${url}, which must not get the secret of the request`,
      }
    seen.push(describeStep(step))
    if (seen.includes(describeStep(next)))
      return { ...attempt, redirectProblem: `redirects in a circle, back to ${url}` }
    if (hops.length >= options['max-redirs'])
      return { ...attempt, redirectProblem: `redirects more than ${hops.length} times, last to ${url}` }
    firstConnection ??= reply.connection
    earlierFlaws = attempt.flaws
    spentMs += reply.totalMs
    hops.push({ status: reply.status, to: url })
    step = next
  }
}

/**
 * Decompresses the page if an option searches or shows it.
 * The decoders are native code, so no other call and no redirect lets a server reach them.
 */
async function decodeIfNeeded(
  reply: HttpReply,
  options: HttpGiven,
  limit: number,
): Promise<HttpReply & Decoded> {
  const { body, bodyCut, encoding } = reply
  const isNeeded = (searchesPage(options) || options['show-body']) && !findRedirect(reply, options)
  if (!isNeeded || encoding === undefined || body.length === 0) return reply
  const { decode } = await import('#probe/http/decode.ts')
  return { ...reply, encoding: undefined, ...(await decode(body, encoding, limit, bodyCut)) }
}

/** Finds the failed parts in a health page of Kubernetes. /readyz and /livez have a line for each part. */
function findFailedParts(body: Buffer): string | undefined {
  const parts = body.toString('latin1', 0, 16_384).match(/^\[-\][\w/.-]{1,80} failed/gm)
  return parts === null ? undefined : listSome(parts, 2)
}

function explainFailure(failure: Failure, hops: readonly HttpRedirect[]): Failure {
  const last = hops.at(-1)
  return last === undefined ? failure : { ...failure, text: `redirected to ${last.to}: ${failure.text}` }
}

/** Returns the first headers that fit into `characters`, and those that the evaluation needs. */
function keepHeaders({ headers }: HttpReply, characters: number): HttpReply['headers'] {
  let capacity = characters
  return headers
    .map(header => (header[1].length > 1_000 ? ([header[0], header[1].slice(0, 1_000)] as const) : header))
    .filter((header, at, all) => {
      const [name, value] = header
      capacity -= name.length + value.length
      return (
        (capacity > 0 && at < 100) ||
        (judgedHeaders.includes(name) && all.find(each => each[0] === name) === header)
      )
    })
}

function searchesPage(options: HttpGiven): boolean {
  return (
    options.string.length + options['not-string'].length > 0 || (options.regex ?? options.eregi) !== undefined
  )
}

/**
 * Searches a response. Texts are compared as bytes, so that the encoding of the page does not matter.
 * A pattern is tried on the page as UTF-8. `ms` is the time limit for each pattern.
 */
export async function search(
  reply: Pick<HttpReply, 'headers' | 'body' | 'found'>,
  options: HttpGiven,
  probes: Pick<Probes, 'match'>,
  ms: number,
): Promise<ResponseSearchResults> {
  const inPage = (text: string) => ({
    text,
    found: reply.found?.includes(text) ?? reply.body.includes(Buffer.from(text)),
  })
  const inHead = (text: string) => ({
    // With curl, -d is the body of a POST.
    text: /^(?:\{|\w+=)/.test(text) && mayHoldSecret(text) ? '***' : text,
    found: reply.headers.some(([name, value]) =>
      `${name}: ${value}`.toLowerCase().includes(text.toLowerCase()),
    ),
  })
  const searched = {
    headers: options['header-string'].map(inHead),
    strings: options.string.map(inPage),
    notStrings: options['not-string'].map(inPage),
  }
  const { regex, eregi, linespan } = options
  const patterns: SoughtPattern[] = []
  for (const [text, anyCase] of [
    [regex, false],
    [eregi, true],
  ] as const) {
    const expression = text === undefined ? undefined : compilePattern(text, { linespan, anyCase })
    if (text === undefined || expression === undefined) continue
    const matched = await probes.match(expression, reply.body.toString('utf8'), ms)
    patterns.push(matched.ok ? { text, found: matched.value } : { text, found: false, problem: matched.text })
  }
  const [pattern, secondPattern] = patterns
  return { ...searched, pattern, secondPattern }
}

/** One request of an attempt: the first one, or one for a redirect. */
export interface HttpHop {
  readonly target: Target
  readonly secure: boolean
  /** The host of the URL, for the Host header, SNI and the certificate. */
  readonly host: string
  /** The port in the Host header. It differs from the port of the connection if -H names another. */
  readonly namedPort: number
  readonly path: string
  readonly method: string
  readonly body: string | undefined
  /** False after a redirect to another host: it gets no credentials. */
  readonly trusted: boolean
}

export function firstStep(options: HttpGiven, target: Target, query?: string): HttpHop {
  const path = pathOf(options)
  const method = options.method ?? (options.post === undefined ? 'GET' : 'POST')
  return {
    target,
    secure: usesTls(options),
    host: virtualHostOf(options),
    namedPort: options.hostname?.port ?? target.port,
    path: query === undefined ? path : `${path}${path.includes('?') ? '&' : '?'}${query}`,
    method,
    body: options.post,
    trusted: true,
  }
}

/** The request that a redirect asks for, or why it cannot be sent. */
export function nextStep(
  options: HttpGiven,
  from: HttpHop,
  location: string,
  status: number,
): HttpHop | string {
  if (!URL.canParse(location, formatUrl(from))) return 'redirects to an invalid URL'
  const url = new URL(location, formatUrl(from))
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    return `redirects to ${quote(redactForeignUrl(url.href))}, expected http: or https:`
  const keepsMethod = status === 307 || status === 308 || from.method === 'HEAD'
  const request = keepsMethod ? { method: from.method, body: from.body } : { method: 'GET', body: undefined }
  // A proxy also gets the other pages of the same site.
  if (isWholeUrl(from.path) && url.origin === new URL(from.path).origin)
    return { ...from, ...request, path: `${url.origin}${url.pathname}${url.search}` }
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const secure = url.protocol === 'https:'
  const same = host === from.host
  const urlPort = Number(url.port) || (secure ? 443 : 80)
  const stayPort = options.onredirect === 'stickyport' || (same && urlPort === from.namedPort)
  const port = stayPort ? from.target.port : urlPort
  const stay = same || options.onredirect !== 'follow'
  // Another port is another service. From http: to https: on the same host, credentials are only safer.
  const samePlace = same && (secure === from.secure ? port === from.target.port : secure)
  return {
    target: { ...from.target, host: stay ? from.target.host : host, port },
    secure,
    host,
    namedPort: options.onredirect === 'stickyport' ? port : urlPort,
    path: `${url.pathname}${url.search}`,
    ...request,
    trusted: from.trusted && samePlace,
  }
}

/** True if a redirect would send a secret body to another service, or a part of a secret query without TLS. */
function exposesSecret(options: HttpGiven, from: HttpHop, to: HttpHop): boolean {
  if (!to.trusted && mayHoldSecret(to.body ?? '')) return true
  if (!from.secure || to.secure || !(options['query-file'] || mayHoldSecret(pathOf(options)))) return false
  const values: string[] = from.path
    .split(/[?&]/)
    .slice(1)
    .map(field => field.replace(/^[^=]*=/, ''))
  return values.some(value => value.length > 3 && to.path.includes(value))
}

/** Returns a key that identifies a request. A POST and then a GET of the same URL are no redirect loop. */
function describeStep(step: HttpHop): string {
  return `${step.method} ${formatUrl(step)}`
}

export function formatUrl(step: HttpHop): string {
  if (isWholeUrl(step.path)) return step.path
  const scheme = step.secure ? 'https' : 'http'
  return `${scheme}://${authorityOf(step)}${step.path}`
}

function authorityOf(step: HttpHop): string {
  const usual = step.namedPort === (step.secure ? 443 : 80)
  const host = step.host.replace(/%.*/, '')
  if (usual) return host.includes(':') ? `[${host}]` : host
  return formatEndpoint(host, step.namedPort)
}

export function buildRequest(
  options: HttpGiven,
  step: HttpHop,
  secrets: Secrets,
  { maxKept, maxHead }: Pick<HttpRequest, 'maxKept' | 'maxHead'> = {},
): HttpRequest {
  const defaults: (readonly [string, string])[] = [
    ['Host', authorityOf(step)],
    ['User-Agent', options.useragent ?? 'check_vip_service (nagios-plugins-lvs)'],
    ['Accept', '*/*'],
  ]
  if (step.body !== undefined) {
    defaults.push(['Content-Type', options['content-type'] ?? 'application/x-www-form-urlencoded'])
  }
  if (step.trusted) defaults.push(...secrets.headers)
  // Another host gets none of the headers from the command line: any of them may be a secret.
  // The probe sends `Connection: close` by itself.
  const own = step.trusted ? options.header.filter(([name]) => name.toLowerCase() !== 'connection') : []
  const isReplaced = (name: string) => own.some(([given]) => given.toLowerCase() === name.toLowerCase())
  return {
    target: {
      ...step.target,
      tls: step.secure ? buildHttpsRequest(options, step.host, secrets) : undefined,
      proxyProtocol: proxyVersionOf(options),
    },
    version: options['http-version'],
    method: step.method,
    path: step.path,
    headers: defaults.filter(header => !isReplaced(header[0])).concat(own),
    body: step.body,
    readBody: !options['no-body'],
    maxBody: options['max-body'],
    maxKept,
    maxHead,
    sought:
      (options.regex ?? options.eregi) === undefined
        ? [...options.string, ...options['not-string']]
        : undefined,
  }
}

function buildHttpsRequest(options: HttpGiven, host: string, { tls }: Secrets): TlsRequest {
  const serverName = (host === virtualHostOf(options) ? options['server-name'] : undefined) ?? host
  const protocols = options['http-version'] === '2' ? ['h2', 'http/1.1'] : ['http/1.1']
  return { ...buildTlsRequest(options, serverName, tls), protocols }
}

/** Returns the location of a redirect, if the check follows it. A redirect that -e expects is the final response. */
function findRedirect(reply: HttpReply, options: HttpGiven): string | undefined {
  if (!followsRedirects(options) || !isRedirect(reply.status)) return undefined
  if (options.expect?.some(text => reply.statusLine.includes(text))) return undefined
  return reply.headers.find(([name]) => name === 'location')?.[1]
}
