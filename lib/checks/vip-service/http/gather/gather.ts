import { type Deadline, remaining } from '@lvs/plugin'
import { formatSize, listSome, shorten } from '@lvs/plugin/text'
import { formatEndpoint } from '#core/endpoint.ts'
import { admitUrl } from '#parsers/foreign/admit.ts'
import type { HttpReply } from '#probe/http/http.ts'
import type { ConnectionFacts } from '#probe/net/connection-facts.ts'
import type { Target } from '#probe/net/target.ts'
import { type Failure, overLimit } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import type { HttpAttempt, Redirect, Searched, ServiceFacts, SoughtPattern } from '../../facts.ts'
import { type Ask, askService, maxAtOnce, notAsked } from '../../gather.ts'
import { proxyVersionOf } from '../../options.ts'
import { askTcp } from '../../tcp/gather.ts'
import type { HttpGiven } from '../options.ts'
import { compilePattern } from '../posix-pattern.ts'
import { addressOf, asksForPage, portOf, virtualHostOf } from '../request.ts'
import {
  buildHttpsRequest,
  buildRequest,
  describeStep,
  findRedirect,
  firstStep,
  formatUrl,
  nextStep,
} from './http-request.ts'
import { makeHider, readHttpSecrets, type Secrets } from './secrets.ts'

/** All connections together keep so many pages of --max-body in memory. */
const keptPages = 3
/** With more connections, each has less memory for its headers. */
const manyConnections = 50
/** Characters of the headers that become facts. */
const keptHead = 16_000
const judgedHeaders = ['date', 'last-modified', 'location', 'content-length']
/** Bytes of the URL of a redirect. All URLs of a chain stay in memory. */
const maxUrl = 8_192

/** Sends the request through the VIP, once or many times, and to each real server. */
export async function gatherHttp(
  options: HttpGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<ServiceFacts<HttpAttempt>> {
  const secrets = await readHttpSecrets(options, probes)
  if (!secrets.ok) return notAsked(secrets)
  const vip = { host: addressOf(options), port: portOf(options) }
  const hideSecrets = await makeHider(options, secrets.value)
  const tls = buildHttpsRequest(options, virtualHostOf(options), secrets.value)
  const proxyProtocol = proxyVersionOf(options)
  const readCertificate: Ask<HttpAttempt> = async (target, until) =>
    hideSecrets({
      hops: [],
      ...(await askTcp({ target: { ...target, tls, proxyProtocol, isHttp: true } }, probes, until)),
    })
  const readPage: Ask<HttpAttempt> = async (target, until, total) =>
    hideSecrets(await followRedirects(options, target, secrets.value, probes, until, total))
  const ask = asksForPage(options) ? readPage : readCertificate
  return askService(options, vip, probes, deadline, ask, readCertificate)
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
  const room = keptHead * Math.min(1, manyConnections / total)
  const limits = {
    maxKept: Math.ceil(options['max-body'] * Math.min(1, keptPages / atOnce)),
    maxHead: atOnce > manyConnections ? { lines: 100, bytes: 16_384 } : undefined,
  }
  const endpoint = formatEndpoint(target.host, target.port)
  const hops: Redirect[] = []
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
    const reply = outcome.value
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
      flaws: flaws ? [...new Set([...(earlierFlaws ?? []), ...flaws])] : earlierFlaws,
      excerpt: body.toString('utf8', 0, 1_000),
      failedParts: status >= 500 ? findFailedParts(body) : undefined,
      firstByteMs: spentMs + reply.firstByteMs,
      totalMs: spentMs + reply.totalMs,
      lostMs,
      searched: isSearched(options)
        ? await search(reply, options, probes, Math.min(1_000, remaining(deadline)))
        : undefined,
      headers: keepHeaders(reply, room),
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
    const url = shorten(admitUrl(formatUrl(next)), 500)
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

/** /readyz and /livez of Kubernetes have a line for each part. */
function findFailedParts(body: Buffer): string | undefined {
  const parts = body.toString('latin1', 0, 16_384).match(/^\[-\][\w/.-]{1,80} failed/gm)
  return parts === null ? undefined : listSome(parts, 2)
}

function explainFailure(failure: Failure, hops: readonly Redirect[]): Failure {
  const last = hops.at(-1)
  return last === undefined ? failure : { ...failure, text: `redirected to ${last.to}: ${failure.text}` }
}

/** The first headers, as far as they fit into so many characters, and those that the judge needs. */
function keepHeaders({ headers }: HttpReply, characters: number): HttpReply['headers'] {
  let room = characters
  return headers
    .map(header => (header[1].length > 1_000 ? ([header[0], header[1].slice(0, 1_000)] as const) : header))
    .filter((header, at, all) => {
      const [name, value] = header
      room -= name.length + value.length
      return (
        (room > 0 && at < 100) ||
        (judgedHeaders.includes(name) && all.find(each => each[0] === name) === header)
      )
    })
}

function isSearched(options: HttpGiven): boolean {
  const texts = options['header-string'].length + options.string.length + options['not-string'].length
  return texts > 0 || (options.regex ?? options.eregi) !== undefined
}

/**
 * Searches an answer. Texts are compared as bytes, so that the encoding of the page does not matter; the pattern is tried
 * on the page as UTF-8.
 * @param ms the time for each pattern
 */
export async function search(
  reply: Pick<HttpReply, 'headers' | 'body' | 'found'>,
  options: HttpGiven,
  probes: Pick<Probes, 'match'>,
  ms: number,
): Promise<Searched> {
  const inPage = (text: string) => ({
    text,
    found: reply.found?.includes(text) ?? reply.body.includes(Buffer.from(text)),
  })
  const inHead = (text: string) => ({
    text,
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
