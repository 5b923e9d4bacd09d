/** Sends the test request (visit) to one website. A request without `url` is a mere TLS handshake. */

import { formatEndpoint } from '@lvs/host/addresses'
import { type Failure, failure, type Outcome, success } from '@lvs/host/probes'
import {
  type ConnectionFacts,
  findEarliestExpiry,
  type HttpReply,
  type Target,
  type TlsFacts,
} from '@lvs/host/requests'
import { withinSeconds } from '@lvs/plugin'
import { AbortableSignal, limitWaiting } from '@lvs/plugin/runner'
import { clean, shorten } from '@lvs/plugin/text'
import { type Context, secondsLeft } from '#agent/run-check.ts'
import { ratePage } from '#wire/website-answers.ts'
import type { WebsiteAnswer } from '#wire/websites.ts'
import type { PlannedVisit } from './plan-requests.ts'

/** The timeout for a response, as in check_vip_service. */
const maxWaitSeconds: number = 10

/** Seconds that the rest of the run needs. */
const reservedSeconds: number = 4

/** Milliseconds for a connection. The kernel repeats a lost SYN after one second. */
const connectMs: number = 1_300

/** How often a failing request is sent. A pool with one broken server fails now and then, so only a repeated error counts. */
const tries: number = 3

/** Bytes of a page. */
const maxBody: number = 1_000_000

type Head = Partial<Pick<HttpReply, 'status' | 'headers'>>

const noTime: Failure = failure('timeout', 'no time was left')

/**
 * Sends the test request for a website. It repeats a bad 5xx or a bad failure without a status, while the tries are quick.
 * Returns a failure if nothing was learnt about the website, for example without a connection.
 */
export async function sendVisit(planned: PlannedVisit, context: Context): Promise<Outcome<WebsiteAnswer>> {
  const [{ visit }, { deadline }] = [planned, context]
  const began: number = deadline.elapsed()
  for (let tried = 1; ; tried++) {
    const sent: Outcome<WebsiteAnswer> = await sendOnce(planned, context)
    if (!sent.ok || tried === tries || deadline.elapsed() - began > connectMs) return sent
    const answer: WebsiteAnswer = { ...sent.value, isProven: visit.answer?.isProven }
    if (ratePage({ ...visit, answer }) !== 'bad' || (answer.status ?? 500) < 500) return sent
  }
}

/** Sends one request, to the address of a VIP or a director. The name of the website only goes into SNI and the Host header. */
async function sendOnce(
  planned: PlannedVisit,
  { probes, deadline }: Context,
): Promise<Outcome<WebsiteAnswer>> {
  const { visit, address, url, usesTls, usesProxyHeader } = planned
  const seconds: number = Math.min(maxWaitSeconds, secondsLeft(deadline) - reservedSeconds)
  if (seconds < 1) return noTime
  const signal: AbortableSignal = AbortableSignal.within(seconds * 1000 + 100, deadline.signal)
  const timer = limitWaiting(connectMs, () => signal.abort())
  const target: Target = {
    host: address,
    port: visit.port,
    tls: usesTls ? { serverName: visit.name, verify: false, usesAllRoots: true } : undefined,
    proxyProtocol: usesProxyHeader ? 1 : undefined,
    isHttp: url !== undefined || undefined,
    onOpen: timer.stop,
  }
  const requestDeadline = withinSeconds(seconds, { ...deadline, signal })
  const headers = [
    ['Host', formatEndpoint(visit.name, undefined)],
    ['User-Agent', 'check_lvs_cluster (nagios-plugins-lvs)'],
  ] as const
  // Read the body of `/`, because a proxy logs a client that leaves early. Another path may lead to an endless stream.
  const readBody: boolean = url === '/'
  const reply: Outcome<{ connection: ConnectionFacts } & Head> =
    url === undefined
      ? await probes.tcp({ target }, requestDeadline)
      : await probes.http({ target, method: 'GET', path: url, headers, readBody, maxBody }, requestDeadline)
  timer.stop()
  signal.abort()
  const { connection } = reply.ok ? reply.value : reply
  const common = {
    time: deadline.today(),
    certificate: connection?.tls && describeCertificate(connection.tls, visit.name),
  }
  if (reply.ok && isLoop(planned, reply.value))
    return success({ ...common, status: reply.value.status, failure: 'it redirects to itself' })
  if (reply.ok) return success({ ...common, status: reply.value.status })
  if (reply.kind === 'over-limit') return { ...reply, text: `${visit.name}: ${reply.text}` }
  if (connection === undefined) return reply.kind === 'timeout' ? failure('timeout', 'no connection') : reply
  // A timeout only counts against the website if it has had the whole time.
  if (reply.kind === 'timeout' && seconds < maxWaitSeconds) return noTime
  return success({ ...common, failure: shorten(clean(reply.text), 200) })
}

/**
 * True if the response redirects to the same URL.
 * One that sets a cookie does not count: with the cookie, the URL may get another response.
 */
function isLoop({ visit, url, usesTls }: PlannedVisit, { status = 0, headers = [] }: Head): boolean {
  const location: string | undefined = headers.find(([name]) => name === 'location')?.[1]
  if (status < 300 || status >= 400 || location === undefined) return false
  const requested: URL | null = URL.parse(`${usesTls ? 'https' : 'http'}://${visit.name}:${visit.port}${url}`)
  const hasCookie: boolean = headers.some(([name]) => name === 'set-cookie')
  return !hasCookie && requested !== null && URL.parse(location, requested.href)?.href === requested.href
}

function describeCertificate(tls: TlsFacts, name: string): WebsiteAnswer['certificate'] {
  const { subject, validTo } = findEarliestExpiry(tls)
  const [start, end] = [Date.parse(tls.validFrom), Date.parse(validTo)]
  if (!Number.isFinite(start + end)) return undefined
  const names: string[] = (tls.names.length > 0 ? tls.names : [tls.subject]).map(each => each.toLowerCase())
  // `tls.names` is cut off after 50 names, so a full list may lack this one.
  const fitsName: boolean =
    names.length >= 50 || names.includes(name) || names.includes(name.replace(/^[^.]*/, '*'))
  return {
    subject: shorten(clean(subject), 64),
    start,
    end,
    issuer: tls.expiringIssuer?.kind,
    isForeign: !fitsName || undefined,
    problem: tls.problem && shorten(clean(tls.problem), 200),
  }
}
