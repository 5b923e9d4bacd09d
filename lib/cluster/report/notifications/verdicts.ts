/**
 * Summarizes the state of clients and of redundancy, each in words that are short enough for a wall screen.
 * `.or(x)` reads an observed value, and gives x if it is unknown.
 */

import { hasServer } from '@lvs/balancers/pools'
import { joinAbout } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import { count, joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { type Cluster, hasConfiguration } from '#model/cluster.ts'
import type { ClientImpact } from '#model/fault.ts'
import { findRole } from '#model/hosts.ts'
import { listMissingWebsites } from '#model/missing-websites.ts'
import type { Service, ServiceBranch } from '#model/parts.ts'
import { lacksPool } from '#model/problem.ts'
import { listTestedServices } from '#model/services.ts'
import { findClaim, type HealthClaim } from '#model/weigh/claim.ts'
import type { Forecast } from '#predict/single-failures/forecasts.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { isMeasured } from '../sentences/clients.ts'
import { mentionUnchecked } from '../sentences/gaps.ts'
import { listUntestedStandbys } from '../sentences/local-services.ts'
import type { Summary } from '../summary.ts'
import { type Cause, explainCause } from './causes.ts'
import { type AlarmReport, listImpacts, listUnproven, reportClientAlarms } from './client-alarms.ts'
import { reportRedundancyAlarms } from './redundancy.ts'

/** The short result for clients or for redundancy. */
export interface Verdict {
  /** The state that `check_lvs_cluster --about` reports. */
  readonly state: State
  /** True if the state is OK, but this run cannot promise that all is well. */
  readonly isQualified: boolean
  readonly title: string
  readonly text: string
}

export interface Verdicts {
  readonly clients: Verdict
  /** The verdict on redundancy. */
  readonly reserve: Verdict
  /** The faults, then the failover risks. */
  readonly causes: readonly Cause[]
}

/** The title of an OK verdict on clients, by how much the evidence proves. `own requests` are the test requests. */
const titles: Readonly<Record<HealthClaim['strength'], string>> = {
  'not tested': 'Clients are not tested',
  connections: 'Connections are accepted',
  'own requests': 'Test requests succeed',
  served: 'Clients are served',
}

/** Returns both verdicts. `forecasts` are the results of the simulated single failures, if the caller has them. */
export function findVerdicts(summary: Summary, forecasts: readonly Forecast[] = []): Verdicts {
  const aboutClients = reportClientAlarms(summary)
  const aboutRedundancy = reportRedundancyAlarms(summary, new Map())
  const clients = judgeClients(aboutClients, summary)
  const risks = [...aboutRedundancy.alarms.keys()].flatMap(cause => cause ?? [])
  return {
    clients,
    reserve: judgeRedundancy(aboutRedundancy, clients, summary, forecasts),
    causes: uniq([...summary.causes, ...risks]),
  }
}

function judgeClients(answer: AlarmReport, summary: Summary): Verdict {
  const { cluster } = summary
  const { alarms } = answer
  const state = answer.stateOf(answer.levels)
  const tested = listTestedServices(cluster)
  const text = answer.describeWho(alarms)[0].text
  if (state === 'OK') {
    const untested = listUnproven(cluster)
    const { strength, isQualified } = findClaim(cluster, untested)
    const title: string =
      untested.length > 0 && strength !== 'not tested' ? 'Some clients are not tested' : titles[strength]
    return { state, isQualified, title, text: answer.allClear }
  }
  if (state === 'UNKNOWN') {
    const reason = alarms.has(undefined) ? explainCause(undefined, summary).reason[0] : text
    return { state, isQualified: false, title: 'Clients: unknown', text: reason }
  }
  return { state, isQualified: false, title: nameImpact(listImpacts(alarms), tested), text }
}

/**
 * Returns the title for affected clients. `tested` are the services that got a test request. An impact has a `part` if only some
 * websites or pools fail. One that was measured in client traffic only shows a share of failures, so nothing is "down".
 */
function nameImpact(impacts: readonly ClientImpact[], tested: readonly ClientImpact['target'][]): string {
  const { websites = [], pools = [] } = joinAbout(impacts.map(({ part }) => part))
  const downCount: number = websites.length || pools.length
  if (impacts.every(({ part, problem }) => part !== undefined && !isMeasured(problem)) && downCount > 0)
    return downCount === 1 ? 'A website is down' : 'Websites are down'
  // An impact is seen if a request through the VIP has shown it. Otherwise a check only expects it.
  const seen = impacts.filter(({ isSeen }) => isSeen)
  if (seen.length === 0) return 'Clients are at risk'
  if (seen.every(({ problem }) => problem.clients === 'slow')) return 'Clients wait too long'
  const lost = new Set(
    seen.flatMap(({ problem, target }) => (problem.clients === 'all fail' ? [target] : [])),
  )
  return tested.every(target => lost.has(target)) ? 'Clients are not served' : 'Some requests fail'
}

/**
 * Returns the verdict on redundancy: the first case that applies, from unknown over reduced to ready. Each OK verdict is
 * qualified, except the last one. `outlook` has the simulated failures: what they could not predict (`unseen`), and whether
 * somebody works on a director (`isChanging`). It is undefined if nothing was simulated.
 */
function judgeRedundancy(
  answer: AlarmReport,
  clients: Verdict,
  summary: Summary,
  forecasts: readonly Forecast[],
): Verdict {
  const { cluster, outlook } = summary
  const { directors, isOneHost, planned } = cluster
  const state = answer.stateOf(answer.levels)
  const makeVerdict = (title: string, text: string, isQualified = state === 'OK'): Verdict => ({
    state,
    isQualified,
    title,
    text,
  })
  const faultCount = count(summary.causes.length, 'fault')
  if (state === 'UNKNOWN') return makeVerdict('Redundancy: unknown', 'A part of the cluster was not checked')
  if (isOneHost || directors.length === 0)
    return state === 'OK'
      ? makeVerdict('Redundancy is not tested', 'This run has not seen all directors')
      : makeVerdict('Redundancy is reduced', `This run has found ${faultCount}`)
  const standbys = listStandbys(cluster)
  // In an active-active cluster, each standby has VIPs of its own.
  const areActive: boolean =
    standbys.length > 1 && standbys.every(name => cluster.findDirector(name)?.isActive)
  const standbyText: string = areActive
    ? `${joinWords(standbys, 3)} back each other up`
    : `${withVerb(standbys, 'stands', 'stand', 3)} by`
  const hasSeveral = directors.length > 1
  const noStandby: Verdict = makeVerdict('No redundancy', 'No other director is ready to take over')
  if (state !== 'OK') {
    if (summary.causes.length === 0) return makeVerdict('Failover is not safe', 'Nothing is broken yet')
    if (standbys.length === 0 && hasSeveral) return noStandby
    const text = hasSeveral
      ? `${standbyText}, but the cluster has ${faultCount}`
      : `The cluster has ${faultCount}`
    return makeVerdict('Redundancy is reduced', text)
  }
  if (!hasSeveral) return makeVerdict('No standby', `${directors[0]?.name} is the only known director`)
  if (planned.length > 0) return makeVerdict('In maintenance', answer.allClear)
  if (standbys.length === 0) return noStandby
  if (clients.state !== 'OK')
    return makeVerdict(
      'Standby is running',
      `${standbyText}. Nothing else is broken${mentionUnchecked(cluster, outlook?.unseen)}`,
    )
  if (listUntestedStandbys(cluster).length > 0 || outlook?.unseen.length)
    return makeVerdict('Redundancy is not tested', answer.allClear)
  if ((outlook === undefined || outlook.isChanging) && hasConfiguration(cluster))
    return makeVerdict('Redundancy is not tested', `${answer.allClear}, but a director is changing`)
  // No failover risk alarms, but a failure may still affect clients, such as that of the only real server.
  const harmfulCount = sumBy(forecasts, forecast => (forecast.state === 'CRITICAL' ? forecast.failures : 0))
  const rest =
    harmfulCount === 0
      ? answer.allClear
      : `${answer.allClear}, but ${count(harmfulCount, 'single failure')} would affect clients`
  return makeVerdict('Standby is ready', `${standbyText}. ${rest}`, false)
}

/** Lists the directors that are BACKUP of an instance, and that would serve what the MASTER serves. */
function listStandbys({ directors, problems, services }: Cluster): string[] {
  return directors.flatMap(({ name, instances, isPlanned }) => {
    const roles = instances.or([]).map(findRole)
    // `isHarmful`: the standby lacks the certificate of a website, or that has expired.
    const isUnready = problems.some(
      problem =>
        problem.host === name &&
        (hasTrait(problem.rule, 'cannot take over') || lacksPool(problem) || problem.values.isHarmful),
    )
    // The standby fails the test request at its own address (`direct`), or lacks a website that the MASTER serves.
    const fails = services.some(
      service =>
        (service.direct.length > 0 && !service.answersOn(name).or(true) && !failsAlike(service, name)) ||
        listMissingWebsites(service, name, directors).length > 0,
    )
    return roles.includes('BACKUP') && !roles.includes('FAULT') && !isPlanned && !isUnready && !fails
      ? name
      : []
  })
}

/**
 * True if the request through the VIP fails too, and the standby has a pool without a server, which the
 * MASTER then lacks as well.
 */
function failsAlike({ answers, branches }: Service, standby: string): boolean {
  const hasEmptyPool = ({ pools }: ServiceBranch): boolean => pools.some(pool => hasServer(pool) === 'no')
  return !answers.or(true) && branches.some(branch => branch.director === standby && hasEmptyPool(branch))
}
