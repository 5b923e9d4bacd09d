/**
 * Sends the test requests (visits) to the websites that are due, and saves all responses for the next run.
 * So the cost of a run hardly depends on the number of websites.
 * ratePage() calls a failure `bad` if it alarms, and `unproven` if the proxy may refuse the monitoring host on purpose.
 * The kind `listed` is a URL of the site file. A request without `path` is a mere TLS handshake.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import { orderBy } from '@lvs/host/data'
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
import { runInTurns } from '#agent/concurrency.ts'
import { type Context, secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import { isService } from '#load/options/options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import { clusterLimits } from '#wire/limits.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import {
  acceptCertificate,
  findCertificateLoss,
  identifyVisit,
  intervals,
  isExpiring,
  makeBadTest,
  ratePage,
} from '#wire/website-answers.ts'
import {
  storedAnswersSchema,
  type Unreached,
  type WebsiteAnswer,
  type WebsiteRequest,
  type Websites,
} from '#wire/websites.ts'
import type { AgentContext } from '../agents.ts'
import { openOfCluster } from '../cluster-keys.ts'
import { type PlannedVisit, planVisits } from './plan-requests.ts'
import { listWebPorts } from './ports.ts'

const hourMs: number = 3_600_000
/** The maximum number of requests in one run: to one port of a VIP or a standby, and to all of them. */
const budget = { ofPort: 16, ofAll: 48 }

type Answers = Map<string, WebsiteAnswer>

/** Returns each planned request with its latest response, from this run or an earlier one. undefined if there is no website. */
export async function askWebsites(
  gathered: UntimedSnapshot,
  plan: ClusterPlan,
  context: AgentContext,
): Promise<Websites | undefined> {
  const { site, options, probes, deadline } = context
  const { planned: offered, missing, ...rest } = planVisits(listWebPorts(gathered, plan, site), site)
  if (offered.length + missing.length === 0)
    return rest.skipped.length === 0 ? undefined : { ...rest, visits: [] }
  const file = openOfCluster(
    clusterFiles.websites,
    [options, gathered.layout.vips.toSorted()[0]],
    probes,
    storedAnswersSchema,
  )
  // With several monitoring nodes, another one hands over its responses. They come last and win, because that node may have
  // seen a failure since the last good response on this one.
  const known = [...((await file.load()) ?? []), ...unpackHandover(options.handover?.packed).answers]
  // The time of the last --confirm-repair. It accepts a certificate that has lost its name or its trust before.
  const { confirmed = 0 } = gathered.occurrences ?? {}
  // However long a pause is, a website that has failed must not start again as a new one.
  const isKept = (answer: WebsiteAnswer): boolean =>
    file.isFresh(answer.time, deadline.today()) || isFailing(answer)
  const answers: Answers = new Map(
    known
      .filter(([, answer]) => isKept(answer))
      .map(([key, answer]) => [key, acceptCertificate(answer, confirmed)]),
  )
  // `missing`: the proxy in use lacks these websites. One that has worked is still tested while any director has it.
  const provenElsewhere: PlannedVisit[] = missing.filter(
    ({ visit }) => answers.get(identifyVisit(visit))?.isProven,
  )
  const planned: PlannedVisit[] = [...offered, ...provenElsewhere].slice(0, clusterLimits.visits)
  const began: number = deadline.today()
  const unreached: Unreached[] = await sendDue(planned, answers, context)
  if (answers.values().some(({ time }) => time >= began))
    await file.save([...answers].slice(-2 * clusterLimits.visits))
  return {
    ...rest,
    visits: planned.map(visit => addAnswer(visit, answers).visit),
    unreached: [...rest.unreached, ...unreached],
  }
}

function isFailing(answer: WebsiteAnswer): boolean {
  return ratePage({ kind: 'doubtful', answer }) === 'bad' || findCertificateLoss({ answer }) !== undefined
}

function addAnswer(planned: PlannedVisit, answers: Answers): PlannedVisit {
  return { ...planned, visit: { ...planned.visit, answer: answers.get(identifyVisit(planned.visit)) } }
}

/**
 * Sends the requests that are due, the oldest first, and adds their responses to `answers`. Returns what it could not reach.
 * A request is always due if its response alarms (`isBad`), and never while its pool or service has an alarm (`isPaused`).
 * Each port has a budget of its own, so that a closed one does not use up that of the others.
 */
async function sendDue(
  planned: readonly PlannedVisit[],
  answers: Answers,
  context: AgentContext,
): Promise<Unreached[]> {
  const now: number = context.deadline.today()
  const all: PlannedVisit[] = planned
    .filter(({ visit }) => !visit.isPaused)
    .map(visit => addAnswer(visit, answers))
  const isBadVisit = makeBadTest(
    all.map(({ visit }) => visit),
    now,
  )
  const isBad = ({ visit }: PlannedVisit): boolean => isBadVisit(visit)
  const due: PlannedVisit[] = all
    .filter(visit => isBad(visit) || isDue(visit.visit, now, isService(context.options)))
    .flatMap(visit => suspendRefused(visit, now))
    .toSorted(orderBy(({ visit }) => visit.answer?.time ?? 0))
  const byPort = Map.groupBy(due, ({ address, visit }) => `${address} ${visit.port}`)
  const maxOfPort: number = Math.min(budget.ofPort, Math.ceil(budget.ofAll / byPort.size))
  const unreached = new Map<string, Unreached>()
  // Returns true if the new response does not alarm.
  const send = async (visit: PlannedVisit): Promise<boolean> => {
    const { service, standby } = visit.visit
    const sent = await sendVisit(visit, context)
    if (sent.ok) answers.set(identifyVisit(visit.visit), joinAnswers(visit, sent.value))
    else unreached.set(`${service} ${standby}`, { service, standby, reason: sent.text })
    // `over-limit`: the response has exceeded a limit of this check. The website has answered, so an earlier failure is over.
    if (!sent.ok && sent.kind === 'over-limit') answers.delete(identifyVisit(visit.visit))
    return sent.ok && !isBad(addAnswer(visit, answers))
  }
  await runInTurns([...byPort.values()], async visits => {
    const { bad = [], good = [] } = Object.groupBy(visits, each => (isBad(each) ? 'bad' : 'good'))
    // The bad requests come first, but the others always get at least half a budget.
    const firstBad: PlannedVisit[] = bad.splice(0, maxOfPort)
    const others: PlannedVisit[] = good.slice(0, Math.max(maxOfPort - firstBad.length, maxOfPort / 2))
    let areGood: boolean[] = (await runInTurns([...firstBad, ...others], send)).slice(0, firstBad.length)
    // While the failed websites recover, continue beyond the budget: an alarm about many must end when their fault does.
    while (bad.length > 0 && areGood.every(Boolean))
      areGood = await runInTurns(bad.splice(0, maxOfPort), send)
  })
  return [...unreached.values()]
}

/**
 * True if a request must be sent in this run. `isRepeated`: a monitoring system runs the check, so a recent response will do.
 * `generation` changes with each failover and each reload of the proxy.
 */
function isDue(visit: WebsiteRequest, now: number, isRepeated: boolean): boolean {
  const { answer, kind, path, generation } = visit
  if (answer === undefined || kind === 'listed' || !isRepeated || answer.generation !== generation)
    return true
  const interval: number = intervals[path === undefined ? 'certificate' : 'page']
  // `page` has the time of the last whole request, if only the handshake was repeated since.
  return now - answer.time >= interval || now - (answer.page ?? answer).time >= hourMs
}

/**
 * Suspends a request for an hour after a 4xx or an unproven failure, because it may get the monitoring host banned.
 * Meanwhile, only the TLS handshake is repeated (`url: undefined`), if that has worked or the certificate has a problem.
 */
function suspendRefused(planned: PlannedVisit, now: number): PlannedVisit | [] {
  const { visit, usesTls } = planned
  const { answer, kind } = visit
  if (kind === 'listed' || answer === undefined) return planned
  // The time of the refusal. `rejected` is that of a 4xx, and `page` that of the last whole request before mere handshakes.
  const refusedAt = ratePage(visit) === 'unproven' ? (answer.page ?? answer).time : answer.rejected
  if (refusedAt === undefined || now - refusedAt >= hourMs) return planned
  // Without a status, the server may have refused the handshake itself.
  const isNeeded: boolean =
    answer.status !== undefined || isExpiring(answer, now) || findCertificateLoss(visit) !== undefined
  return usesTls && isNeeded ? { ...planned, url: undefined } : []
}

/**
 * Merges a new response with the earlier one. If only the handshake was repeated (a `path` without `url`), the status stays.
 * `named` and `trusted` are the last times at which the certificate fitted the name (not `isForeign`), and was trusted.
 * `isProven`: a response has been good or bad, so each later failure counts. `hasWorked`: a status has once been below 400.
 */
function joinAnswers({ visit, url }: PlannedVisit, sent: WebsiteAnswer): WebsiteAnswer {
  const { path, generation, answer: earlier } = visit
  const { status = 0, time, certificate } = sent
  const common = {
    generation,
    named: certificate && !certificate.isForeign ? time : earlier?.named,
    trusted: certificate && !certificate.problem ? time : earlier?.trusted,
  }
  if (url === undefined && path !== undefined && earlier !== undefined) {
    const page = earlier.page ?? { time: earlier.rejected ?? earlier.time, generation: earlier.generation }
    // A handshake does not end the failure of a page. After a 4xx there is none, so the result of the handshake counts.
    const { failure } = earlier.rejected === undefined ? earlier : sent
    return { ...earlier, ...common, time, certificate, failure, page }
  }
  return {
    ...sent,
    ...common,
    isProven: ratePage({ ...visit, answer: sent }) !== 'unproven' || earlier?.isProven,
    hasWorked:
      earlier?.hasWorked ||
      [sent, earlier].some(each => !each?.failure && Number(each?.status) < 400) ||
      undefined,
    rejected: status >= 400 && status < 500 ? time : undefined,
  }
}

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
async function sendVisit(planned: PlannedVisit, context: Context): Promise<Outcome<WebsiteAnswer>> {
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
