/** Merges faults whose requests fail at the same time and in the same way, if they share their service or their servers. */

import type { NonEmpty } from '@lvs/host/data'
import { hasTrait } from '#rules/rule-index.ts'
import type { Fault } from '../../fault.ts'
import type { Problem } from '../../problem.ts'
import { findOutliers } from '../../traffic.ts'
import type { FaultContext } from '../context.ts'
import { findOnset, type OnsetWindow } from './losses.ts'
import { absorbFaults } from './merge.ts'

/** A failure that test requests or real clients get: an HTTP status, no response or a slow response. */
interface Symptom {
  readonly problem: Problem
  readonly answer: number | 'none' | 'slow'
  /** The servers that the problem blames. Empty if they are unknown. */
  readonly servers: ReadonlySet<string>
}

interface MergeCandidate {
  readonly fault: Fault
  readonly symptoms: readonly Symptom[]
  readonly onset: OnsetWindow
  /** True if a rule knows more about the fault than the response that clients get. */
  readonly hasCause: boolean
}

/** Limits the work, because each fault is compared with every other one. */
const maxFaults: number = 50
/** Client traffic may need this much longer than a test request to prove a failure. */
const trafficLagMs: number = 60_000

/** Makes each fault without a known cause a consequence of the first fault that has the same symptoms. */
export function joinSymptoms(context: FaultContext): readonly Fault[] {
  const { faults } = context
  const affectingClients: Fault[] = faults.filter(
    fault => fault.hurtsUsers && !fault.isUnproven && !fault.cause.isDoubted,
  )
  if (affectingClients.length < 2) return faults
  const candidates: MergeCandidate[] = affectingClients
    .slice(0, maxFaults)
    .map(fault => describeFault(fault, context))
    .sort((one, other) => rank(other) - rank(one))
  const groups = new Map<MergeCandidate, NonEmpty<Fault>>()
  for (const candidate of candidates) {
    const leader: MergeCandidate = groups.keys().find(other => follows(candidate, other)) ?? candidate
    groups.set(leader, [...(groups.get(leader) ?? []), candidate.fault])
  }
  return absorbFaults([...groups.values()], context)
}

/**
 * Returns the priority of a fault as the leader of a group. A known cause comes first, because it has the best next step.
 * Client traffic comes second, because it shows more about the servers than one test request.
 */
function rank({ hasCause, fault: { cause } }: MergeCandidate): number {
  return hasCause ? 2 : Number(cause.traffic !== undefined)
}

function describeFault(fault: Fault, context: FaultContext): MergeCandidate {
  const { cause, hurting: affecting } = fault
  const seen: Problem[] = affecting.filter(({ place }) => place === 'service')
  const symptoms: Symptom[] = seen.flatMap(problem => {
    const answer = findAnswer(problem)
    return answer === undefined ? [] : { problem, answer, servers: listBlamed(problem) }
  })
  const { from, until } = findOnset(fault, context)
  // `hasCause`: its cause is neither a failed request nor client traffic, or one of its requests says more than a symptom.
  const isSymptom: boolean = cause.place === 'service' || cause.traffic !== undefined
  return {
    fault,
    symptoms,
    onset: { from: cause.traffic ? from - trafficLagMs : from, until },
    hasCause: !isSymptom || symptoms.length === 0 || symptoms.length < seen.length,
  }
}

/**
 * Returns the response that clients get.
 * Returns undefined if the problem says more than that, such as about a certificate or a database.
 */
function findAnswer({ traffic, values, clients }: Problem): Symptom['answer'] | undefined {
  // `namesCause`: the server has explained the failure. `held`: this run only repeats an open alarm.
  if (values.namesCause || traffic?.held) return undefined
  if (clients === 'slow') return 'slow'
  if (traffic !== undefined) {
    const { kind, code } = traffic.impact.failure ?? {}
    return kind === 'timeout' ? 'none' : code
  }
  // `reason` is the rule of the failed test request.
  if (hasTrait(values.reason, 'error answer')) return Number(values.status) || undefined
  return hasTrait(values.reason, 'no reply') || hasTrait(values.reason, 'no answer') ? 'none' : undefined
}

/** Returns the servers that a problem blames: its outliers, or with IPVS and no outlier, all real servers of the pool. */
function listBlamed({ traffic, servers }: Problem): ReadonlySet<string> {
  if (traffic === undefined) return new Set(servers)
  const { pool, tree } = traffic
  const ofPool = tree.balancer.proxy ? [] : (pool?.servers ?? [])
  const blamed = findOutliers(traffic) ?? ofPool
  return new Set(blamed.map(({ name, host = name }) => host))
}

/** True if the candidate has no cause of its own, began together with the leader, and has only symptoms of the leader. */
function follows(candidate: MergeCandidate, leader: MergeCandidate): boolean {
  // A CRITICAL fault must not vanish behind a milder symptom. The user may have lowered the state of its rule.
  if (!leader.hasCause && candidate.fault.state === 'CRITICAL' && leader.fault.state !== 'CRITICAL')
    return false
  const isTogether: boolean =
    candidate.onset.from < leader.onset.until && leader.onset.from < candidate.onset.until
  const { servers, about } = leader.fault.cause
  // A dead backend does not explain the errors of a website that has other ones.
  const isOfPart: boolean = leader.hasCause && (servers ?? about.pools ?? about.websites) !== undefined
  return (
    !candidate.hasCause &&
    isTogether &&
    candidate.symptoms.every(symptom => isSymptomCovered(symptom, leader.symptoms, isOfPart))
  )
}

/**
 * True if symptoms in `all` have the same response as this one, and the same servers. If it blames none, they must cover its
 * services. They must cover its websites instead if the leader only concerns a part of a service (`isOfPart`), or blames servers.
 */
function isSymptomCovered(
  { answer, servers, problem }: Symptom,
  all: readonly Symptom[],
  isOfPart: boolean,
): boolean {
  const others: Symptom[] = all.filter(symptom => symptom.answer === answer)
  if (servers.size > 0) return others.some(other => servers.symmetricDifference(other.servers).size === 0)
  const key = isOfPart || others.some(other => other.servers.size > 0) ? 'websites' : 'services'
  const own = new Set(problem.about[key])
  return own.size > 0 && own.isSubsetOf(new Set(others.flatMap(other => other.problem.about[key] ?? [])))
}
