/** Sends the requests that are due, and keeps all answers for the next look. So its cost hardly depends on the number of websites. */

import { orderBy } from '@lvs/checks/core'
import type { Gathered } from '#agent/run-check.ts'
import { clusterLimits } from '#core/limits.ts'
import { runInTurns } from '#probe/concurrency.ts'
import { clusterFiles } from '#probe/stored-files.ts'
import { isService } from '#site/options/options.ts'
import type { Plan } from '#site/plan/plan.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import {
  findLoss,
  identifyVisit,
  indexCertificates,
  intervals,
  isExpiring,
  makeBadTest,
  ratePage,
} from '#wire/website-answers.ts'
import {
  storedAnswersSchema,
  type Unreached,
  type Visit,
  type WebsiteAnswer,
  type Websites,
} from '#wire/websites.ts'
import type { AgentContext } from '../agents.ts'
import { openOfCluster } from '../last-known.ts'
import { type PlannedVisit, planVisits } from './plan-visits.ts'
import { listWebPorts } from './ports.ts'
import { sendVisit } from './send-visit.ts'

const hourMs: number = 3_600_000
/** The requests of one look: to one port of a VIP or a standby, and to all of them. */
const budget = { ofPort: 16, ofAll: 48 }

type Answers = Map<string, WebsiteAnswer>

export async function askWebsites(
  gathered: Gathered,
  plan: Plan,
  asking: AgentContext,
): Promise<Websites | undefined> {
  const { site, options, probes, deadline } = asking
  const { planned: offered, missing, ...rest } = planVisits(listWebPorts(gathered, plan, site), site)
  if (offered.length + missing.length === 0)
    return rest.skipped.length === 0 ? undefined : { ...rest, visits: [] }
  const file = openOfCluster(
    clusterFiles.websites,
    [options, gathered.layout.vips.toSorted()[0]],
    probes,
    storedAnswersSchema,
  )
  // Another node may have seen a failure since the last good answer of this one.
  const known = [...((await file.load()) ?? []), ...unpackHandover(options.handover?.packed).answers]
  const answers: Answers = new Map(known.filter(([, { time }]) => file.isFresh(time, deadline.today())))
  // A website that has worked is not closed while a director still has it.
  const lost: PlannedVisit[] = missing.filter(({ visit }) => answers.get(identifyVisit(visit))?.isProven)
  const planned: PlannedVisit[] = [...offered, ...lost].slice(0, clusterLimits.visits)
  const began: number = deadline.today()
  const failed: Unreached[] = await sendDue(planned, answers, asking)
  if (answers.values().some(({ time }) => time >= began))
    await file.save([...answers].slice(-2 * clusterLimits.visits))
  return {
    ...rest,
    visits: planned.map(each => addAnswer(each, answers).visit),
    unreached: [...rest.unreached, ...failed],
  }
}

function addAnswer(planned: PlannedVisit, answers: Answers): PlannedVisit {
  return { ...planned, visit: { ...planned.visit, answer: answers.get(identifyVisit(planned.visit)) } }
}

/** Adds the new answers. Each port has a budget of its own, so that a closed one does not use up that of the others. */
async function sendDue(
  planned: readonly PlannedVisit[],
  answers: Answers,
  asking: AgentContext,
): Promise<Unreached[]> {
  const now: number = asking.deadline.today()
  const all: PlannedVisit[] = planned
    .filter(({ visit }) => !visit.isPaused)
    .map(each => addAnswer(each, answers))
  const isBadVisit = makeBadTest(
    all.map(({ visit }) => visit),
    now,
  )
  const isBad = ({ visit }: PlannedVisit): boolean => isBadVisit(visit)
  const due: PlannedVisit[] = all
    .filter(each => isBad(each) || isDue(each.visit, now, isService(asking.options)))
    .flatMap(each => spareRefused(each, now))
    .toSorted(orderBy(({ visit }) => visit.answer?.time ?? 0))
  const byPort = Map.groupBy(due, ({ address, visit }) => `${address} ${visit.port}`)
  const size: number = Math.min(budget.ofPort, Math.ceil(budget.ofAll / byPort.size))
  const unreached = new Map<string, Unreached>()
  const send = async (each: PlannedVisit): Promise<boolean> => {
    const { service, standby } = each.visit
    const sent = await sendVisit(each, asking)
    if (sent.ok) answers.set(identifyVisit(each.visit), joinAnswers(each, sent.value))
    else unreached.set(`${service} ${standby}`, { service, standby, reason: sent.text })
    // The website has answered, so an earlier failure no longer holds.
    if (!sent.ok && sent.kind === 'over-limit') answers.delete(identifyVisit(each.visit))
    return sent.ok && !isBad(addAnswer(each, answers))
  }
  await runInTurns([...byPort.values()], async own => {
    const { bad = [], good = [] } = Object.groupBy(own, each => (isBad(each) ? 'bad' : 'good'))
    const first: PlannedVisit[] = bad.splice(0, size)
    const others: PlannedVisit[] = good.slice(0, Math.max(size - first.length, size / 2))
    let areGood: boolean[] = (await runInTurns([...first, ...others], send)).slice(0, first.length)
    // The alarm about many websites must end when their fault does.
    while (bad.length > 0 && areGood.every(Boolean)) areGood = await runInTurns(bad.splice(0, size), send)
  })
  const reachable: PlannedVisit[] = all
    .filter(({ visit }) => !unreached.has(`${visit.service} ${visit.standby}`))
    .map(each => addAnswer(each, answers))
  await runInTurns(selectWitnesses(reachable, now).slice(0, budget.ofPort), send)
  return [...unreached.values()]
}

/** If a certificate expires at the VIP, the step depends on the one that each standby has now. */
function selectWitnesses(all: readonly PlannedVisit[], now: number): PlannedVisit[] {
  const findAtVip = indexCertificates(all.map(({ visit }) => visit))
  return all.filter(
    ({ visit }) =>
      visit.standby !== undefined &&
      visit.answer?.certificate !== undefined &&
      visit.answer.time < now &&
      !isExpiring(visit.answer, now) &&
      isExpiring({ certificate: findAtVip(visit) }, now),
  )
}

function isDue(visit: Visit, now: number, isRepeated: boolean): boolean {
  const { answer, kind, path, generation } = visit
  if (answer === undefined || kind === 'listed' || !isRepeated || answer.generation !== generation)
    return true
  const interval: number = intervals[path === undefined ? 'certificate' : 'page']
  return now - answer.time >= interval || now - (answer.page ?? answer).time >= hourMs
}

/** A refused request may get the monitoring host banned, so it rests for an hour. Only a TLS handshake that has worked is repeated. */
function spareRefused(planned: PlannedVisit, now: number): PlannedVisit | [] {
  const { visit, usesTls } = planned
  const { answer, kind } = visit
  if (kind === 'listed' || answer === undefined) return planned
  const refused = ratePage(visit) === 'unproven' ? (answer.page ?? answer).time : answer.rejected
  if (refused === undefined || now - refused >= hourMs) return planned
  // Without a status, the server may have refused the handshake itself.
  const isNeeded: boolean =
    answer.status !== undefined || isExpiring(answer, now) || findLoss(visit) !== undefined
  return usesTls && isNeeded ? { ...planned, url: undefined } : []
}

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
