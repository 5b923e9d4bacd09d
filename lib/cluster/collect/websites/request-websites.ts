/**
 * Chooses the test requests (visits) to the websites that are due, and saves all responses for the next run.
 * So the cost of a run hardly depends on the number of websites.
 * ratePage() calls a failure `bad` if it alarms, and `unproven` if the proxy may refuse the monitoring host on purpose.
 * The kind `listed` is a URL of the site file. A request without `path` is a mere TLS handshake.
 */

import { orderBy } from '@lvs/host/data'
import { runInTurns } from '#agent/concurrency.ts'
import type { UntimedSnapshot } from '#agent/run-check.ts'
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
import { sendVisit } from './send-visit.ts'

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
