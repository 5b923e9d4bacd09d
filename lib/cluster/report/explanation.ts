/** Writes the text for one fault: who is affected, the cause, its effects, the suspect changes and the next steps. */

import type { NonEmpty } from '@lvs/checks/core'
import { type Folded, maxFirstLineLength } from '@lvs/plugin/text'
import { findCutOff } from '#diagnose/cut-off.ts'
import type { FaultDetails } from '#diagnose/details.ts'
import { findDisagreement } from '#diagnose/health-checks.ts'
import { findMissedFailover } from '#diagnose/missed-failover/missed-failover.ts'
import { findRootCause, type RootCause } from '#diagnose/root-cause.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { addStandbys } from '#model/group/suspects/standbys.ts'
import { listCutOffHosts, selectSuspects } from '#model/group/suspects/suspects.ts'
import { isOfWebsite, type Problem } from '#model/problem.ts'
import { lowerFirst } from '#predict/sentences.ts'
import { isMistakeInFile } from '#rules/rule-index.ts'
import { listTexts, makeCauseLines, makeLines, type OutputLine } from './sentences/budget.ts'
import {
  describeCause,
  describeEvidence,
  describeFullDisks,
  describeMissingMaster,
} from './sentences/cause-sentence.ts'
import { describeImpacts, isMeasured } from './sentences/clients.ts'
import { type ConsequenceSummary, summarizeConsequences } from './sentences/consequences.ts'
import { usualFreeLength, writeFirstLine } from './sentences/first-line.ts'
import { adviseHealthCheck, describeDisagreement } from './sentences/health-checks.ts'
import { adviseStay, describeStay } from './sentences/missed-failover.ts'
import { adviseOnShared, describeShared } from './sentences/shared-cause.ts'
import { listSteps, listStepsForSymptoms, type NextStep } from './sentences/steps.ts'
import {
  adviseOnConsole,
  adviseOnLead,
  adviseOnMore,
  describeLead,
  describeSuspect,
  describeUnchanged,
  describeWeakSuspect,
} from './sentences/suspects.ts'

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

/** Finds further details about a fault. With `inquires`, it also compares the settings, which takes the most time. */
export function findDetails(fault: Fault, cluster: Cluster, inquires: boolean): FaultDetails {
  // Each detail would advise a change.
  if (fault.hurtsUsers && fault.hurting.every(({ isDoubted }) => isDoubted)) return {}
  return {
    stay: findMissedFailover(fault, cluster),
    disagreement: findDisagreement(fault, cluster),
    cutOff: findCutOff(fault, cluster),
    inquiry: inquires ? selectSuspects(fault, cluster) : undefined,
  }
}

const unprovenReason: string =
  'That lies on the path of these clients, but no check proves that it is the cause'

/** Writes the text for a fault. `served` is the sentence about clients if none is affected. */
export function explainFault(
  fault: Fault,
  cluster: Cluster,
  details: FaultDetails,
  served?: string,
): FaultExplanation {
  const { consequences, uncertain, impacts } = fault
  const { stay, disagreement, inquiry } = details
  const rootCause: RootCause = findRootCause(fault, inquiry)
  const isInFirstLine = (each: Problem): boolean =>
    isMeasured(each) && impacts.some(({ problem }) => problem === each)
  const [certain = [], possible = []] = [false, true].map(is =>
    summarizeConsequences(
      consequences.filter(consequence => uncertain.has(consequence) === is && !isInFirstLine(consequence)),
      cluster,
    ),
  )
  const [result, guess] = [certain, possible].map(all =>
    all.find(({ isHeadline }) => isHeadline && fault.cause.place !== 'service'),
  )
  // The sentence about clients covers the services that fail.
  const isNew = ({ problems }: ConsequenceSummary): boolean =>
    problems.some(problem =>
      problem.place === 'service'
        ? !fault.hurting.includes(problem)
        : !(fault.shared && problem.shows === 'pool' && impacts.length > 0),
    )
  const isVisit = (problem: Problem): boolean => isOfWebsite(problem) && !isMeasured(problem)
  const [who] = describeImpacts(impacts)
  const others: string[] = describeImpacts(
    impacts.filter(({ isSeen, allWebsites }) => isSeen || allWebsites),
  ).flatMap(({ text }) => (text === who?.text ? [] : text))
  const ofRule: NonEmpty<string> = describeShared(fault, inquiry) ?? describeCause(fault, cluster, stay)
  const reason: NonEmpty<string> =
    inquiry?.isWeak || ('change' in rootCause && namesNoPlace(fault))
      ? [describeLead(rootCause, inquiry)]
      : 'finding' in rootCause && fault.isUnproven
        ? (ofRule.map(text => `Probably the cause: ${text}`) as [string])
        : ofRule
  const effects: OutputLine[] = [
    ...(result && isNew(result)
      ? [{ kind: 'effect' as const, text: `As a result, ${result.text}`, standalone: result.text }]
      : []),
    ...makeLines('reason', fault.isUnproven ? [unprovenReason] : []),
    ...(guess && (isNew(guess) || !fault.isUnproven)
      ? makeLines('effect', [`This may ${result ? 'also ' : ''}be why ${guess.text}`])
      : []),
  ]
  const mainSteps: NextStep[] = listMainSteps(fault, cluster, details, rootCause)
  const suspects: OutputLine[] = (inquiry?.suspects ?? []).map((suspect, at) => ({
    kind: 'change',
    text: describeSuspect(suspect, cluster),
    isForStep: at === 0 && mainSteps[0]?.isUndo,
  }))
  // "As a result" must not seem to follow from a change.
  const nearest: OutputLine[] = inquiry?.isWeak
    ? [...suspects, ...makeLines('effect', describeWeakSuspect(inquiry, ofRule[0]))]
    : [...effects, ...suspects]
  const further: OutputLine[] = [
    ...makeLines('evidence', describeEvidence(fault, cluster, rootCause)),
    ...makeLines('reason', describeFullDisks(fault, cluster)),
    ...makeLines('reason', describeStay(stay)),
    ...makeLines('evidence', describeMissingMaster(fault, cluster)),
    ...makeLines('reason', disagreement ? [describeDisagreement(disagreement)] : []),
    ...makeLines(
      suspects.length > 0 ? 'detail' : 'remark',
      inquiry ? describeUnchanged(inquiry, cluster) : [],
    ),
  ]
  // After the word CRITICAL, the sentence that clients are served must not come first.
  const relief: string | undefined = fault.state === 'CRITICAL' ? served : undefined
  const start: string[] = (who === undefined ? [relief ? undefined : served] : [who.text, who.brief]).flatMap(
    each => (each === undefined ? [] : lowerFirst(each)),
  )
  const maxLength: number = Math.min(
    usualFreeLength,
    maxFirstLineLength - `${cluster.name.slice(0, 50)} is CRITICAL: `.length,
  )
  const arrange = (end: string): { line: string; body: OutputLine[] } => {
    const { line, rest } = writeFirstLine(start, reason, [end], maxLength)
    const affected: OutputLine[] = makeLines('clients', others)
    const middle: OutputLine[] = suspects.length > 0 ? [...nearest, ...affected] : [...affected, ...nearest]
    const whole: string = `${line}. ${relief}`
    if (relief && rest.length + effects.length === 0 && whole.length <= maxLength)
      return { line: whole, body: [...middle, ...further] }
    const well: OutputLine[] = makeLines('clients', relief ? [relief] : [])
    return {
      line,
      body: [...makeCauseLines(rest, fault.cause.values.comparison), ...middle, ...well, ...further],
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
    background: [...nearest, ...further],
    headline: result ?? guess,
    follows: [
      ...certain
        .filter(
          summary =>
            summary !== result &&
            (isNew(summary) || !(summary.isHeadline || summary.problems.every(isVisit))),
        )
        .map(({ text }) => text),
      ...possible.filter(summary => summary !== guess).map(({ text }) => `perhaps: ${text}`),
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

/** True if the sentence of the rule would only repeat that a service fails. */
function namesNoPlace({ cause, shared }: Fault): boolean {
  return (
    isUnexplained(cause) && cause.place === 'service' && !(shared ?? cause.servers ?? cause.values.comparison)
  )
}

/** Lists the main steps for a fault. Undoing a change comes first, but a known fix replaces that if the change is only a guess. */
function listMainSteps(
  fault: Fault,
  cluster: Cluster,
  { cutOff, inquiry }: FaultDetails,
  rootCause: RootCause,
): NextStep[] {
  const { cause } = fault
  // The rule for a mistake in a file has the exact fix. But that need not restore a service that the same edit has cut off.
  const hasCutOff: boolean = Boolean(inquiry?.isClear && fault.absorbed?.some(({ hurtsUsers }) => hurtsUsers))
  const ofChange: NextStep[] =
    inquiry && (inquiry.isWeak || hasCutOff || !isMistakeInFile(cause.check, cause.rule))
      ? adviseOnLead(inquiry, rootCause, cluster)
      : []
  if (inquiry?.isWeak) return [...ofChange, ...listStepsForSymptoms(fault, cluster)]
  const steps: NextStep[] =
    adviseOnShared(fault, inquiry) ??
    listSteps(addStandbys(fault, inquiry?.suspects[0], cluster), cluster, cutOff)
  // A fix needs a proven cause. A workaround, such as a drain, is only offered if no change points to the cause.
  const hasSuspect: boolean =
    'finding' in rootCause || (rootCause.certainty !== 'proven' && ofChange.length > 0)
  const safe: NextStep[] = hasSuspect ? steps.filter(({ kind }) => kind !== 'fix') : steps
  if ('finding' in rootCause && !cause.isDoubted)
    return [...ofChange, ...safe, ...listStepsForSymptoms(fault, cluster).slice(0, 1)]
  const undoes: boolean = Boolean(inquiry?.isClear) && ofChange.length > 0 && !correctsHealthCheck(cause)
  if (undoes) return [...ofChange, ...safe.map(asAlternative)]
  if (!(cause.hasOwnFix ?? correctsHealthCheck(cause))) return [...ofChange, ...safe]
  return [...steps, ...ofChange.filter(({ kind }) => kind === 'fix').map(asAlternative)]
}

function asAlternative(step: NextStep): NextStep {
  return step.label.startsWith('fix it') ? { ...step, label: `or ${step.label}` } : step
}

/**
 * True if the fix of a problem is known to be a correction of the health check, because a request that differs from it has
 * shown that.
 */
function correctsHealthCheck({ values, actions }: Problem): boolean {
  return actions[0]?.kind === 'fix' && (values.checkDiffers !== undefined || values.defect === 'status')
}
