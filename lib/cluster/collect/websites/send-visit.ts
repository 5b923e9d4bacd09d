/** Sends one request to a VIP or a director. The name of the website only goes into SNI and the Host header. */

import { formatEndpoint } from '@lvs/checks/core'
import {
  type ConnectionFacts,
  endOf,
  type Failure,
  failure,
  type HttpReply,
  type Outcome,
  success,
  type Target,
  type TlsFacts,
} from '@lvs/checks/probe'
import { withinSeconds } from '@lvs/plugin'
import { limitWaiting, Switch } from '@lvs/plugin/runner'
import { clean, shorten } from '@lvs/plugin/text'
import { type Context, secondsLeft } from '#agent/run-check.ts'
import { ratePage } from '#wire/website-answers.ts'
import type { WebsiteAnswer } from '#wire/websites.ts'
import type { PlannedVisit } from './plan-visits.ts'

/** Seconds for an answer, as in check_vip_service. */
const patience: number = 10
/** Seconds that the rest of the look needs. */
const reserve: number = 4
/** Milliseconds for a connection. The kernel repeats a lost SYN after one second. */
const connectMs: number = 1_300
/** A pool with one broken server fails now and then. So only an error that repeats counts. */
const tries: number = 3

/** Bytes of a page. */
const maxBody: number = 1_000_000

type Head = Partial<Pick<HttpReply, 'status' | 'headers'>>

const noTime: Failure = failure('timeout', 'no time was left')

/** It fails if nothing was learnt about the website, for example without a connection. */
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

async function sendOnce(
  planned: PlannedVisit,
  { probes, deadline }: Context,
): Promise<Outcome<WebsiteAnswer>> {
  const { visit, address, url, usesTls, usesProxyHeader } = planned
  const seconds: number = Math.min(patience, secondsLeft(deadline) - reserve)
  if (seconds < 1) return noTime
  const signal: Switch = Switch.within(seconds * 1000 + 100, deadline.signal)
  const timer = limitWaiting(connectMs, () => signal.abort())
  const target: Target = {
    host: address,
    port: visit.port,
    tls: usesTls ? { serverName: visit.name, verify: false, usesAllRoots: true } : undefined,
    proxyProtocol: usesProxyHeader ? 1 : undefined,
    isHttp: url !== undefined || undefined,
    onOpen: timer.stop,
  }
  const own = withinSeconds(seconds, { ...deadline, signal })
  const headers = [
    ['Host', formatEndpoint(visit.name, undefined)],
    ['User-Agent', 'check_lvs_cluster (nagios-plugins-lvs)'],
  ] as const
  // A proxy logs a client that leaves early. But another path may lead to an endless stream.
  const readBody: boolean = url === '/'
  const reply: Outcome<{ connection: ConnectionFacts } & Head> =
    url === undefined
      ? await probes.tcp({ target }, own)
      : await probes.http({ target, method: 'GET', path: url, headers, readBody, maxBody }, own)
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
  if (reply.kind === 'timeout' && seconds < patience) return noTime
  return success({ ...common, failure: shorten(clean(reply.text), 200) })
}

/** With a new cookie, the same URL may get another answer. */
function isLoop({ visit, url, usesTls }: PlannedVisit, { status = 0, headers = [] }: Head): boolean {
  const location: string | undefined = headers.find(([name]) => name === 'location')?.[1]
  if (status < 300 || status >= 400 || location === undefined) return false
  const own: URL | null = URL.parse(`${usesTls ? 'https' : 'http'}://${visit.name}:${visit.port}${url}`)
  const hasCookie: boolean = headers.some(([name]) => name === 'set-cookie')
  return !hasCookie && own !== null && URL.parse(location, own.href)?.href === own.href
}

function describeCertificate(tls: TlsFacts, name: string): WebsiteAnswer['certificate'] {
  const { subject, validTo } = endOf(tls)
  const [start, end] = [Date.parse(tls.validFrom), Date.parse(validTo)]
  if (!Number.isFinite(start + end)) return undefined
  const names: string[] = (tls.names.length > 0 ? tls.names : [tls.subject]).map(each => each.toLowerCase())
  // The list ends after 50 names.
  const isOwn: boolean =
    names.length >= 50 || names.includes(name) || names.includes(name.replace(/^[^.]*/, '*'))
  return {
    subject: shorten(clean(subject), 64),
    start,
    end,
    issuer: tls.expiringIssuer?.kind,
    isForeign: !isOwn || undefined,
    problem: tls.problem && shorten(clean(tls.problem), 200),
  }
}
