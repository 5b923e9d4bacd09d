/**
 * Writes the text for one fault: who is affected, the cause, its effects, the changes and the next steps. A fault has a `cause`
 * and `consequences`, of which it only may cause the `uncertain` ones. `hurting` are its problems that affect clients
 * (`hurtsUsers`), and `impacts` says how. With `isUnproven`, clients are affected, but perhaps for another reason. A problem with
 * the place `service` was seen through the VIP. `inquiry` has the settings that have changed or differ.
 */

import type { NonEmpty } from '@lvs/host/data'
import { type Folded, maxFirstLineLength } from '@lvs/plugin/text'
import { findCutOff } from '#diagnose/cut-off.ts'
import type { FaultDetails } from '#diagnose/details.ts'
import { findDisagreement } from '#diagnose/health-checks.ts'
import { findMissedFailover } from '#diagnose/missed-failover/missed-failover.ts'
import { findRootCause, type RootCause } from '#diagnose/root-cause.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { inquire, listCutOffHosts } from '#model/group/changes/inquiry.ts'
import { addStandbys } from '#model/group/changes/standbys.ts'
import { isOfWebsite, type Problem } from '#model/problem.ts'
import { lowerFirst } from '#predict/sentences.ts'
import { listTexts, makeCauseLines, makeLines, type OutputLine } from './sentences/budget.ts'
import {
  describeCause,
  describeEvidence,
  describeFullDisks,
  describeMissingMaster,
} from './sentences/cause-sentence.ts'
import {
  adviseOnConsole,
  adviseOnMore,
  adviseReload,
  describeDoubt,
  describeSettings,
  describeUnchanged,
  describeUnknownCause,
} from './sentences/changes.ts'
import { describeImpacts, isMeasured } from './sentences/clients.ts'
import { type ConsequenceSummary, summarizeConsequences } from './sentences/consequences.ts'
import { usualFreeLength, writeFirstLine } from './sentences/first-line.ts'
import { adviseHealthCheck, describeDisagreement } from './sentences/health-checks.ts'
import { adviseStay, describeStay } from './sentences/missed-failover.ts'
import { adviseOnShared, describeShared } from './sentences/shared-cause.ts'
import { listSteps, listStepsForSymptoms, type NextStep } from './sentences/steps.ts'

/** The text for one fault. */
export interface FaultExplanation {
  /** The first line: who is affected, then the cause. */
  readonly sentence: string
  /** The sentences that follow the first line. */
  readonly lines: readonly string[]
  /** The same as `lines`, each with its kind. */
  readonly body: readonly OutputLine[]
  /** Writes the first line and the following ones again, with `end` appended to the first. */
  write(end: string): Folded
  /** The cause for a reader who already knows what clients get: the full wording, then shorter ones. */
  readonly reason: NonEmpty<string>
  /** The sentences that follow the reason, such as why the VIP stays. */
  readonly background: readonly OutputLine[]
  /** The main consequence. */
  readonly headline: ConsequenceSummary | undefined
  /** All other consequences. */
  readonly follows: readonly string[]
  readonly steps: readonly NextStep[]
  readonly details: FaultDetails
  readonly rootCause: RootCause
}

/**
 * Finds further details about a fault: why the VIP stays (`stay`), why a health check misses the fault (`disagreement`), and
 * whether a silent host is running (`cutOff`). With `inquires`, it also compares the settings, which takes the most time.
 */
export function findDetails(fault: Fault, cluster: Cluster, inquires: boolean): FaultDetails {
  // The evidence contradicts the impact, so nothing should be changed, but each detail would advise a change.
  if (fault.hurtsUsers && fault.hurting.every(({ isDoubted }) => isDoubted)) return {}
  return {
    stay: findMissedFailover(fault, cluster),
    disagreement: findDisagreement(fault, cluster),
    cutOff: findCutOff(fault, cluster),
    inquiry: inquires ? inquire(fault, cluster) : undefined,
  }
}

const unprovenReason: string =
  'That lies on the path of these clients, but no check proves that it is the cause'

/**
 * Writes the text for a fault. `served` is the sentence about clients if none is affected.
 * It summarizes the consequences, words the cause, collects the further lines, and fits all that into a first line and a body.
 */
export function explainFault(
  fault: Fault,
  cluster: Cluster,
  details: FaultDetails,
  served?: string,
): FaultExplanation {
  const { consequences, uncertain, impacts } = fault
  const { stay, disagreement, inquiry } = details
  const rootCause: RootCause = findRootCause(fault, details)
  // The sentence about clients quotes an impact that was measured in their traffic, so that is not listed as a consequence.
  const isInFirstLine = (each: Problem): boolean =>
    isMeasured(each) && impacts.some(({ problem }) => problem === each)
  const [certain = [], possible = []] = [false, true].map(is =>
    summarizeConsequences(
      consequences.filter(consequence => uncertain.has(consequence) === is && !isInFirstLine(consequence)),
      cluster,
    ),
  )
  // The most important consequence that is certain, and the most important one that is only possible.
  // There are none if the cause itself is only a failure at the VIP.
  const [mainEffect, possibleEffect] = [certain, possible].map(all =>
    all.find(({ isHeadline }) => isHeadline && fault.cause.place !== 'service'),
  )
  // True if a consequence adds something to the sentence about clients. That covers the services that fail, and the empty pools
  // of a cause that several pools share.
  const isNew = ({ problems }: ConsequenceSummary): boolean =>
    problems.some(problem =>
      problem.place === 'service'
        ? !fault.hurting.includes(problem)
        : !(fault.shared && problem.shows === 'pool' && impacts.length > 0),
    )
  const isWebsiteRequest = (problem: Problem): boolean => isOfWebsite(problem) && !isMeasured(problem)
  const [who] = describeImpacts(impacts)
  // Further sentences about clients. An impact that is only expected gets none, unless it has a shared cause (`allWebsites`).
  const moreAboutClients: string[] = describeImpacts(
    impacts.filter(({ isSeen, allWebsites }) => isSeen || allWebsites),
  ).flatMap(({ text }) => (text === who?.text ? [] : text))
  const causeWordings: NonEmpty<string> = describeShared(fault) ?? describeCause(fault, cluster, stay)
  // With `doubt`, the settings show that the finding of the rule is not the cause. Only a suspected cause has a `finding`.
  const reason: NonEmpty<string> = inquiry?.doubt
    ? [describeUnknownCause(inquiry)]
    : 'finding' in rootCause && fault.isUnproven
      ? (causeWordings.map(text => `Probably the cause: ${text}`) as [string])
      : causeWordings
  const effects: OutputLine[] = [
    ...(mainEffect && isNew(mainEffect)
      ? [{ kind: 'effect' as const, text: `As a result, ${mainEffect.text}`, standalone: mainEffect.text }]
      : []),
    ...makeLines('reason', fault.isUnproven ? [unprovenReason] : []),
    // `unprovenReason` already says that the fault may be why clients fail.
    ...(possibleEffect && (isNew(possibleEffect) || !fault.isUnproven)
      ? makeLines('effect', [`This may ${mainEffect ? 'also ' : ''}be why ${possibleEffect.text}`])
      : []),
  ]
  const mainSteps: NextStep[] = listMainSteps(fault, cluster, details, rootCause)
  const changes: OutputLine[] = makeLines('change', inquiry ? describeSettings(inquiry, cluster) : [])
  // The effects come before the changes, so that "As a result" does not seem to follow from a change.
  const causeLines: OutputLine[] = inquiry?.doubt
    ? [...changes, ...makeLines('effect', describeDoubt(inquiry, causeWordings[0]))]
    : [...effects, ...changes]
  const laterLines: OutputLine[] = [
    ...makeLines('evidence', describeEvidence(fault, cluster, rootCause)),
    ...makeLines('reason', details.cutOff ? ['The cause is unknown'] : []),
    ...makeLines('reason', describeFullDisks(fault, cluster)),
    ...makeLines('reason', describeStay(stay)),
    ...makeLines('evidence', describeMissingMaster(fault, cluster)),
    ...makeLines('reason', disagreement ? [describeDisagreement(disagreement)] : []),
    ...makeLines(
      changes.length > 0 ? 'detail' : 'remark',
      inquiry ? describeUnchanged(inquiry, cluster) : [],
    ),
  ]
  // After the word CRITICAL, the sentence that clients are served follows the cause instead of preceding it.
  const servedAfterCause: string | undefined = fault.state === 'CRITICAL' ? served : undefined
  const clientWordings: string[] = (
    who === undefined ? [servedAfterCause ? undefined : served] : [who.text, who.brief]
  ).flatMap(each => (each === undefined ? [] : lowerFirst(each)))
  const maxLength: number = Math.min(
    usualFreeLength,
    maxFirstLineLength - `${cluster.name.slice(0, 50)} is CRITICAL: `.length,
  )
  // Fits the first line, with `end` appended, and orders the body.
  // Changes of settings come before further sentences about clients.
  const arrange = (end: string): { line: string; body: OutputLine[] } => {
    const { line, rest } = writeFirstLine(clientWordings, reason, [end], maxLength)
    const clientLines: OutputLine[] = makeLines('clients', moreAboutClients)
    const middle: OutputLine[] =
      changes.length > 0 ? [...causeLines, ...clientLines] : [...clientLines, ...causeLines]
    // That clients are served only joins the first line if no rest of the cause and no effect must come before it.
    const whole: string = `${line}. ${servedAfterCause}`
    if (servedAfterCause && rest.length + effects.length === 0 && whole.length <= maxLength)
      return { line: whole, body: [...middle, ...laterLines] }
    const well: OutputLine[] = makeLines('clients', servedAfterCause ? [servedAfterCause] : [])
    return {
      line,
      body: [...makeCauseLines(rest, fault.cause.values.comparison), ...middle, ...well, ...laterLines],
    }
  }
  const { line, body } = arrange('')
  return {
    details,
    rootCause,
    sentence: line,
    lines: listTexts(body),
    body,
    write(end) {
      const again = arrange(end)
      return { line: again.line, rest: listTexts(again.body) }
    },
    reason,
    background: [...causeLines, ...laterLines],
    headline: mainEffect ?? possibleEffect,
    // Omit what the sentence about clients covers, if it is a main consequence or consists of test requests to websites.
    follows: [
      ...certain
        .filter(
          summary =>
            summary !== mainEffect &&
            (isNew(summary) || !(summary.isHeadline || summary.problems.every(isWebsiteRequest))),
        )
        .map(({ text }) => text),
      ...possible.filter(summary => summary !== possibleEffect).map(({ text }) => `perhaps: ${text}`),
    ],
    steps: [
      ...mainSteps,
      ...adviseStay(stay),
      ...(disagreement ? [adviseHealthCheck(disagreement)] : []),
      ...adviseOnConsole(listCutOffHosts(fault, cluster), cluster),
      ...(inquiry ? adviseOnMore(inquiry, cluster) : []),
    ],
  }
}

/**
 * Lists the main steps for a fault. A proven cause gets the fix of its rule, and a suspected one usually only inspections.
 * If the cause is unknown, the fix of a problem in client `traffic` is labelled as a workaround.
 */
function listMainSteps(
  fault: Fault,
  cluster: Cluster,
  { cutOff, inquiry }: FaultDetails,
  rootCause: RootCause,
): NextStep[] {
  if (inquiry?.doubt) return listStepsForSymptoms(fault, cluster)
  const steps: NextStep[] = [
    ...(inquiry ? adviseReload(inquiry, cluster) : []),
    ...(adviseOnShared(fault) ??
      listSteps(addStandbys(fault, inquiry?.changes ?? [], cluster), cluster, cutOff)),
  ]
  if (rootCause.certainty === 'proven') return steps
  if (rootCause.certainty === 'unknown')
    return steps.map(step => (fault.cause.traffic ? asWorkaround(step) : step))
  const safe: NextStep[] = steps.filter(({ kind }) => kind !== 'fix')
  // A suspected cause also gets a step to inspect the failing service, unless the evidence contradicts it (`isDoubted`).
  // A doubted cause only keeps its fix if that is certain to end the problem (`hasOwnFix`).
  if (!fault.cause.isDoubted) return [...safe, ...listStepsForSymptoms(fault, cluster).slice(0, 1)]
  return fault.cause.hasOwnFix ? steps : safe
}

/** A drain spares the clients of a failing server, but it repairs nothing. */
function asWorkaround(step: NextStep): NextStep {
  return { ...step, label: step.label.replace(/^fix it/, 'workaround') }
}
