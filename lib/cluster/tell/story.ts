import { describeSkipped } from '../../balancers/program.ts'
import { type About, aboutAll } from '../../core/finding.ts'
import { type Folded, longestFirstLine } from '../../core/fold.ts'
import type { NonEmpty } from '../../core/group-alike.ts'
import type { Phrase } from '../../core/phrase.ts'
import type { Impact } from '../../core/rule.ts'
import { type State, worst } from '../../core/state.ts'
import { count, withVerb } from '../../core/text.ts'
import type { KnownValues } from '../../core/values.ts'
import { foreseeAtRest, type RestingOutlook } from '../diagnose/at-rest.ts'
import type { Details } from '../diagnose/details.ts'
import { findFaults } from '../diagnose/diagnose.ts'
import { type Inquiry, inquire, listCutOff } from '../diagnose/settings/suspects.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Fault } from '../model/fault.ts'
import { isGuess, isUnexplained } from '../model/group/group-faults.ts'
import { isDoubt, listAsked } from '../model/group/harms.ts'
import { aboutOf, type Concern, type Problem } from '../model/problem.ts'
import { followClients } from '../predict/way/follow.ts'
import { lowerFirst } from '../predict/words.ts'
import type { ConcernValues } from '../rules/concerns.ts'
import { isMistakeInFile } from '../rules/rule-index.ts'
import { describeBrief, describeHarms, describeServed, isMeasured } from './words/clients.ts'
import { type Brief, summarizeConsequences } from './words/consequences.ts'
import { usualRoom, writeFirstLine } from './words/first-line.ts'
import { describeUnchecked, describeUnknown, describeUnreadProxies } from './words/gaps.ts'
import { adviseHealthCheck, describeDisagreement } from './words/health-checks.ts'
import { describeHealthy, describeShares } from './words/healthy.ts'
import { describeUntested } from './words/local-services.ts'
import { describeOutlook } from './words/outlook.ts'
import { describeCause, describeEvidence, describeFullDisks, describeVacancy } from './words/sentence.ts'
import { adviseStay, describeStay } from './words/stay.ts'
import { listSteps, listStepsForSymptoms, type NextStep } from './words/steps.ts'
import {
  adviseOnConsole,
  adviseOnLead,
  adviseOnMore,
  describeLead,
  describeSuspect,
  describeUnchanged,
  describeWeak,
} from './words/suspects.ts'
import { describeBasis } from './words/traffic.ts'
import { adviseOnServices } from './words/unchecked-services.ts'
import { describeWebsites } from './words/websites.ts'

/** What is wrong with a cluster. */
export interface Story {
  readonly cluster: Cluster
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  /** The traffic on which good news about clients rests. Empty if they are hurt. */
  readonly basis: readonly string[]
  readonly causes: readonly ToldFault[]
  /** What follows from planned work. It does not change the state. */
  readonly planned: readonly ToldFault[]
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
  readonly cause: Pick<Concern<Phrase, KnownValues | ConcernValues>, 'rule' | 'about' | 'values'>
  /** With its consequences. */
  readonly state: State
  readonly clients: Impact
  /** What the cause is about, on all hosts that have it. */
  readonly about: About
  /** For a reader who has just been told what clients get: the whole cause, then shorter wordings. */
  readonly reason: NonEmpty<string>
  /** More sentences, such as why the VIP stays. */
  readonly explanation?: readonly string[]
  readonly steps: readonly NextStep[]
}

export interface ToldFault extends Fault, Details, Omit<Account, 'cause'> {
  /** The first line: who is affected, then the cause. */
  readonly sentence: string
  /** The sentences that follow it. */
  readonly lines: readonly string[]
  /** Both again, with room for these words at the end of the first line. */
  write(end: string): Folded
  /** The main consequence. */
  readonly headline: Brief | undefined
  /** The changes and differences that may explain it. */
  readonly inquiry?: Inquiry | undefined
  /** All other consequences. */
  readonly follows: readonly string[]
}

const mostPlanned = 10
const mostInquiries: number = 10

/** @param foresees also play each single failure, if the cluster is at rest */
export function tellStory(cluster: Cluster, foresees = true): Story {
  const faults = findFaults(cluster)
  const { causes = [], planned = [] } = Object.groupBy(
    faults.map((each, at) =>
      explain(
        { ...each, inquiry: at < mostInquiries ? inquire(each, cluster) : undefined },
        cluster,
        at === 0 && !each.isPlanned ? describeWell(cluster, faults) : undefined,
      ),
    ),
    ({ isPlanned }) => (isPlanned ? 'planned' : 'causes'),
  )
  const outlook = foresees ? foreseeAtRest(cluster, faults) : undefined
  return {
    cluster,
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence: causes[0]?.sentence ?? describeBrief(cluster) ?? describeHealthy(cluster),
    basis: causes.some(({ hurtsUsers }) => hurtsUsers) ? [] : describeBasis(cluster),
    causes,
    planned,
    outlook,
    alarms: cluster.results.filter(({ state }) => state !== 'OK').length,
    remarks: [
      ...describePlanned(cluster, planned),
      ...describeOutlook(outlook, cluster),
      ...describeUntested(cluster),
      ...describeShares(cluster),
      ...adviseOnServices(cluster),
      ...describeUnchecked(cluster),
      ...describeWebsites(cluster),
      ...describeSkipped(cluster.directors.flatMap(({ programs }) => programs)),
      ...(causes.every(({ cause }) => isUnexplained(cause)) ? describeUnreadProxies(cluster) : []),
    ],
    unknowns: describeUnknown(cluster),
  }
}

/** @param served the sentence about clients if none is hurt */
export function explain(
  fault: Fault & Details & Pick<ToldFault, 'inquiry'>,
  cluster: Cluster,
  served?: string,
): ToldFault {
  const { inquiry, alike, consequences, uncertain, stay, disagreement, harms } = fault
  const isTold = (each: Problem): boolean =>
    isMeasured(each) && harms.some(({ statement }) => statement === each)
  const [certain = [], possible = []] = [false, true].map(is =>
    summarizeConsequences(
      consequences.filter(each => uncertain.has(each) === is && !isTold(each)),
      cluster,
    ),
  )
  const [result, guess] = [certain, possible].map(all =>
    all.find(({ isHeadline }) => isHeadline && fault.cause.place !== 'service'),
  )
  // The sentence about clients covers the services that fail.
  const isNews = ({ statements }: Brief): boolean =>
    statements.some(each => each.place !== 'service' || !fault.hurting.includes(each))
  const [who] = describeHarms(harms)
  const others: string[] = describeHarms(harms.filter(({ isSeen }) => isSeen)).flatMap(({ text }) =>
    text === who?.text ? [] : text,
  )
  const ofRule: NonEmpty<string> = describeCause(
    inquiry?.weak ? { ...fault, uncertain: new Set() } : fault,
    cluster,
  )
  const reason: NonEmpty<string> = inquiry?.weak
    ? [result && isNews(result) ? result.text : describeLead(inquiry)]
    : ofRule
  const effects: string[] = [
    ...(result && isNews(result) ? [`As a result, ${result.text}`] : []),
    ...(guess && (isNews(guess) || !isGuess(fault))
      ? [`This may ${result ? 'also ' : ''}be why ${guess.text}`]
      : []),
  ]
  const suspects: string[] = inquiry?.suspects.map(each => describeSuspect(each, cluster)) ?? []
  // "As a result" must not seem to follow from a change.
  const nearest: string[] = inquiry?.weak
    ? [...suspects, ...describeWeak(inquiry, ofRule[0])]
    : [...effects, ...suspects]
  const details: string[] = [
    ...describeEvidence(fault, cluster),
    ...describeFullDisks(fault, cluster),
    ...describeStay(stay),
    ...describeVacancy(fault, cluster),
    ...(disagreement ? [describeDisagreement(disagreement)] : []),
    ...(inquiry ? describeUnchanged(inquiry, cluster) : []),
  ]
  // After the word CRITICAL, good news must not come first.
  const relief: string | undefined = fault.state === 'CRITICAL' ? served : undefined
  const start: string[] = (who === undefined ? [relief ? undefined : served] : [who.text, who.brief]).flatMap(
    each => (each === undefined ? [] : lowerFirst(each)),
  )
  const room: number = Math.min(
    usualRoom,
    longestFirstLine - `${cluster.name.slice(0, 50)} is CRITICAL: `.length,
  )
  const write = (end: string): Folded => {
    const { line, rest } = writeFirstLine(start, reason, [end], room)
    const middle: string[] = suspects.length > 0 ? [...nearest, ...others] : [...others, ...nearest]
    const whole: string = `${line}. ${relief}`
    if (relief && rest.length + effects.length === 0 && whole.length <= room)
      return { line: whole, rest: [...middle, ...details] }
    return { line, rest: [...rest, ...middle, ...(relief ? [relief] : []), ...details] }
  }
  const { line, rest } = write('')
  return {
    ...fault,
    sentence: line,
    lines: rest,
    write,
    reason,
    explanation: [...nearest, ...details],
    about: aboutAll(alike.map(aboutOf)),
    headline: result ?? guess,
    follows: [
      ...certain
        .filter(each => each !== result && (!each.isHeadline || isNews(each)))
        .map(({ text }) => text),
      ...possible.filter(each => each !== guess).map(({ text }) => `perhaps: ${text}`),
    ],
    steps: [
      // Nobody should load a file before its mistake is fixed.
      ...(inquiry && (inquiry.weak || !isMistakeInFile(fault.cause.check, fault.cause.rule))
        ? adviseOnLead(inquiry, cluster)
        : []),
      ...(inquiry?.weak ? listStepsForSymptoms(fault, cluster) : listSteps(fault, cluster)),
      ...adviseStay(stay),
      ...(disagreement ? [adviseHealthCheck(disagreement)] : []),
      ...adviseOnConsole(listCutOff(fault, cluster), cluster),
      ...(inquiry ? adviseOnMore(inquiry, cluster) : []),
    ],
  }
}

/** At night, this decides how urgent it is. undefined unless the services are known, and each that was asked has answered. */
function describeWell(cluster: Cluster, faults: readonly Fault[]): string | undefined {
  const isWell: boolean =
    listAsked(cluster).length > 0 &&
    !faults.some(({ hurtsUsers, harms }) => hurtsUsers || harms.length > 0) &&
    !cluster.problems.some(isDoubt) &&
    followClients(cluster).ways.every(({ service, vip }) => service || vip)
  return isWell ? describeServed(cluster, faults[0]?.state === 'CRITICAL') : undefined
}

function describePlanned({ planned: hosts }: Cluster, planned: readonly ToldFault[]): string[] {
  const lines = planned.slice(0, mostPlanned).map(({ sentence }) => `planned: ${sentence}`)
  if (planned.length > mostPlanned)
    lines.push(`planned: ${count(planned.length - mostPlanned, 'more fault')}`)
  return hosts.length === 0 ? [] : [`${withVerb(hosts)} in maintenance`, ...lines]
}
