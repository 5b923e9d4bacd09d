import { formatEndpoint } from '@lvs/host/addresses'
import { type Failure, overLimit, type Probes } from '@lvs/host/probes'
import type { ConnectionFacts, HttpReply, Target } from '@lvs/host/requests'
import { redactForeignUrl } from '@lvs/host/secrets'
import { type Deadline, remaining } from '@lvs/plugin'
import { formatSize, listSome, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { HttpAttempt, HttpRedirect, ServiceFacts } from '../../facts.ts'
import { factsWithoutRequests, maxAtOnce, probeService, type SendTestRequest } from '../../gather.ts'
import { proxyVersionOf } from '../../options.ts'
import { attemptTcp } from '../../tcp/gather.ts'
import type { HttpGiven } from '../options.ts'
import { addressOf, asksForPage, portOf, usesTls, virtualHostOf } from '../request.ts'
import {
  buildHttpsRequest,
  buildRequest,
  describeStep,
  exposesSecret,
  findRedirect,
  firstStep,
  formatUrl,
  nextStep,
} from './hop.ts'
import { decodeIfNeeded, readExcerpt, readHeaderValue, search, searchesPage } from './page.ts'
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
  const handshake = usesTls(options) ? { tls, proxyProtocol, isHttp: true } : undefined
  return probeService(options, vip, probes, deadline, ask, readCertificate, handshake)
}

/** Sends one request, and follows its redirects if -f says so. `total` counts all connections, which share the memory. */
async function followRedirects(
  options: HttpGiven,
  target: Target,
  secrets: Secrets,
  probes: Probes,
  deadline: Deadline,
  total: number,
): Promise<HttpAttempt> {
  const atOnce = Math.min(total, Math.max(maxAtOnce, options.connections))
  const headerChars = keptHead * Math.min(1, manyConnections / total)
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
      flaws: flaws ? uniq([...(earlierFlaws ?? []), ...flaws]) : earlierFlaws,
      excerpt: reply.encoding === undefined ? readExcerpt(reply) : undefined,
      failedParts: status >= 500 ? findFailedParts(body) : undefined,
      firstByteMs: spentMs + reply.firstByteMs,
      totalMs: spentMs + reply.totalMs,
      lostMs,
      searched:
        searchesPage(options) || options['header-string'].length > 0
          ? await search(reply, options, probes, Math.min(1_000, remaining(deadline)))
          : undefined,
      headers: keepHeaders(reply, headerChars),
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
  let headerChars = characters
  return headers
    .map(([name, value]) => [name, readHeaderValue(value).slice(0, 1_000)] as const)
    .filter((header, at, all) => {
      const [name, value] = header
      headerChars -= name.length + value.length
      return (
        (headerChars > 0 && at < 100) ||
        (judgedHeaders.includes(name) && all.find(each => each[0] === name) === header)
      )
    })
}
