import { type About, aboutAll } from '../../core/finding.ts'
import type { Impact } from '../../core/rule.ts'
import { type State, worst } from '../../core/state.ts'
import { count, withVerb } from '../../core/text.ts'
import { foreseeAtRest, type RestingOutlook } from '../diagnose/at-rest.ts'
import { listAsked } from '../diagnose/clients.ts'
import { type Fault, findFaults } from '../diagnose/diagnose.ts'
import type { Cluster } from '../model/cluster.ts'
import { aboutOf, type Problem } from '../model/problem.ts'
import { type Brief, summarizeConsequences } from './words/consequences.ts'
import { describeUnchecked, describeUnknown } from './words/gaps.ts'
import { adviseHealthCheck, describeDisagreement } from './words/health-checks.ts'
import { describeHealthy, describeShares } from './words/healthy.ts'
import { describeUntested } from './words/local-services.ts'
import { describeOutlook } from './words/outlook.ts'
import { describeCauseAlone, describeIncident, describeVacancy } from './words/sentence.ts'
import { adviseStay } from './words/stay.ts'
import { listSteps, type NextStep } from './words/steps.ts'
import { adviseOnServices } from './words/unchecked-services.ts'

/** What is wrong with a cluster. */
export interface Story {
  readonly cluster: Cluster
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  readonly causes: readonly Cause[]
  /** What follows from planned work. It does not change the state. */
  readonly planned: readonly Cause[]
  /** The number of checks that are not OK. */
  readonly alarms: number
  /** What else the reader should know, each a sentence. */
  readonly remarks: readonly string[]
  /** More remarks, about the directors whose configuration is unknown. */
  readonly unknowns: readonly string[]
  /** The next failover. Only for a cluster at rest: otherwise it would repeat a fault. */
  readonly outlook: RestingOutlook | undefined
}

/** What a reader is told about one problem, whether it was found or predicted. */
export interface Account {
  readonly cause: Pick<Problem, 'rule' | 'about' | 'values'>
  /** With its consequences. */
  readonly state: State
  readonly clients: Impact
  /** What the cause is about, on all hosts that have it. */
  readonly about: About
  /** For a reader who has just been told what clients get. */
  readonly reason: string
  readonly steps: readonly NextStep[]
}

/** The account of a fault. */
export interface Cause extends Fault, Omit<Account, 'cause'> {
  readonly sentence: string
  /** The consequence that the sentence names. */
  readonly headline: Brief | undefined
  /** All other consequences. */
  readonly follows: readonly string[]
}

const mostPlanned = 10

/** @param foresees also play each single failure, if the cluster is at rest */
export function tellStory(cluster: Cluster, foresees = true): Story {
  const faults = findFaults(cluster)
  const { causes = [], planned = [] } = Object.groupBy(
    faults.map(each => explain(each, cluster)),
    ({ isPlanned }) => (isPlanned ? 'planned' : 'causes'),
  )
  const outlook = foresees ? foreseeAtRest(cluster, faults) : undefined
  return {
    cluster,
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence: causes[0]?.sentence ?? describeHealthy(cluster),
    causes,
    planned,
    outlook,
    alarms: cluster.results.filter(({ state }) => state !== 'OK').length,
    remarks: [
      ...describePlanned(cluster, planned),
      ...describeOutlook(outlook, cluster),
      ...describeServices(cluster, causes),
      ...describeUntested(cluster),
      ...describeShares(cluster),
      ...adviseOnServices(cluster),
      ...describeUnchecked(cluster),
    ],
    unknowns: describeUnknown(cluster),
  }
}

function explain(fault: Fault, cluster: Cluster): Cause {
  const { cause, alike, consequences, uncertain, stay, disagreement } = fault
  const [certain = [], possible = []] = [false, true].map(is =>
    summarizeConsequences(
      consequences.filter(each => uncertain.has(each) === is),
      cluster,
    ),
  )
  // The sentence about a service already says what clients get.
  const [result, guess] = [certain, possible].map(all =>
    all.find(({ isHeadline }) => isHeadline && cause.place !== 'service'),
  )
  // A port without a back end obviously fails.
  const isObvious: boolean =
    cause.rule === 'no-back-end' &&
    cause.clients === 'all fail' &&
    result?.statements.every(({ services }) => services?.isSubsetOf(cause.services ?? new Set())) === true
  return {
    ...fault,
    sentence:
      describeIncident(fault, isObvious ? undefined : result?.text, guess?.text, cluster) +
      describeVacancy(fault, cluster) +
      (disagreement ? `. ${describeDisagreement(disagreement)}` : ''),
    reason: describeCauseAlone(fault, cluster),
    about: aboutAll(alike.map(aboutOf)),
    headline: result ?? guess,
    follows: [
      ...certain.filter(each => each !== result).map(({ text }) => text),
      ...possible.filter(each => each !== guess).map(({ text }) => `perhaps: ${text}`),
    ],
    steps: [
      ...listSteps(fault, cluster),
      ...adviseStay(stay),
      ...(disagreement ? [adviseHealthCheck(disagreement)] : []),
    ],
  }
}

/** At night, this decides how urgent it is. */
function describeServices(cluster: Cluster, causes: readonly Cause[]): string[] {
  const asked = listAsked(cluster)
  if (causes.length === 0 || asked.length === 0 || causes.some(({ hurtsUsers }) => hurtsUsers)) return []
  if (!asked.every(({ answers }) => answers.or(false))) return []
  return [
    asked.length === 1
      ? 'the checked service still answers'
      : `all ${asked.length} checked services still answer`,
  ]
}

function describePlanned({ planned: hosts }: Cluster, planned: readonly Cause[]): string[] {
  const lines = planned.slice(0, mostPlanned).map(({ sentence }) => `planned: ${sentence}`)
  if (planned.length > mostPlanned)
    lines.push(`planned: ${count(planned.length - mostPlanned, 'more fault')}`)
  return hosts.length === 0 ? [] : [`${withVerb(hosts)} in maintenance`, ...lines]
}
