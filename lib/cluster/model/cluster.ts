/**
 * Builds the model of a cluster from a snapshot: normalizes it, evaluates the rules, weighs the problems against the
 * evidence, and groups them by cause.
 */

import { type SimulatedCluster, simulateHealthyStart } from '@lvs/host/simulation'
import { toSiteKey } from '@lvs/objects/site'
import { type Gap, type State, worst } from '@lvs/plugin'
import type { Measured } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import type { Certificate } from '#wire/certificate.ts'
import type { Occurrence, TakeoverTimes } from '#wire/occurrences.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listAllCertificates } from './certificates.ts'
import { evaluate } from './evaluate/rules.ts'
import type { Evidence } from './evidence/evidence.ts'
import type { Facts } from './facts.ts'
import { type GroupedProblems, groupByCause } from './group/group.ts'
import { joinByChange } from './group/shared/changes.ts'
import { joinSharedCauses } from './group/shared/join.ts'
import { joinSymptoms } from './group/shared/symptoms.ts'
import { normalize } from './normalize/normalize.ts'
import { continueOccurrences } from './occurrences/continue.ts'
import type { ClusterParts, Service } from './parts.ts'
import { isBrief, type Problem } from './problem.ts'
import { ClusterSettings } from './settings/settings.ts'
import { addFollowers, makeSituation } from './situation.ts'
import { findChosenState, weigh } from './weigh/weigh.ts'

/** The model of a cluster. Diagnosis, prediction, notifications, the status page and the metrics read nothing else. */
export interface Cluster
  extends ClusterParts,
    GroupedProblems,
    Pick<
      Snapshot,
      | 'began'
      | 'ended'
      | 'skipped'
      | 'isOnlyConfiguration'
      | 'isLate'
      | 'isStarved'
      | 'hasNoStore'
      | 'savedState'
      | 'age'
      | 'websites'
      | 'usedPools'
      | 'observer'
    >,
    Required<Pick<Snapshot, 'unusedPools' | 'preferences' | 'accepted' | 'naming' | 'notes' | 'grace'>> {
  /** Why nothing was checked. */
  readonly failure: Snapshot['problem']
  readonly evidence: Evidence
  /** The problems before they were grouped. Those that the evidence has dismissed have the state OK. */
  readonly weighed: readonly Problem[]
  /** From `withoutBriefFailures`: the failures that are too new for a notification. */
  readonly brief?: readonly Problem[]
  /**
   * True if the model is for a service of the monitoring system, and not for a person.
   * Then a lost server gets its grace period, and the log lines of an earlier incident cause no alarm.
   */
  readonly isForNotification?: boolean
  /** The state and the perfdata of each check. */
  readonly results: readonly (Measured & Pick<Report, 'host' | 'check' | 'target' | 'protocol'>)[]
  readonly certificates: readonly Certificate[]
  /** When this run and the earlier ones have first and last seen each problem. */
  readonly occurrences: readonly Occurrence[]
  /** For each value of `--about`: when this monitoring node has taken the service over from another node. */
  readonly terms: TakeoverTimes | undefined
  readonly settings: ClusterSettings
  /** What the checks could not check. */
  readonly gaps: readonly (Gap & { readonly host: string; readonly check: string })[]
  /** True if the site file lists this service or its VIP under `failover-tested`. */
  readonly isVouched: (target: Service | string | undefined) => boolean
  /** The state from which the failover simulation starts. */
  readonly situation: SimulatedCluster
  /** True if no host was queried. `situation` is then the state after a healthy start with these files. */
  readonly isFilesOnly: boolean
  /** True if it comes from a saved snapshot, so the same prediction gives the same result later. */
  readonly isSaved?: boolean
  /** The files of this host that a prediction lets a director load, such as `lvs1:new.conf`. */
  readonly ownFiles?: ReadonlySet<string>
}

/** The default grace period in seconds: enough for the reboot of a server. */
const usualGrace: number = 300

/** A snapshot, and its model if the run has built that already. Code that changes the snapshot must omit `cluster`. */
export interface TakenSnapshot {
  readonly snapshot: Snapshot
  readonly cluster?: Cluster | undefined
}

/** Builds the model of a snapshot. `states` come from --state, and override those that the snapshot has saved. */
export function makeCluster(taken: Snapshot, states: ReadonlyMap<string, State> = new Map()): Cluster {
  const saved = (taken.states ?? []).map(({ rule, state }) => [rule, state] as const)
  return withSharedCauses(buildCluster(taken, new Map([...saved, ...states])))
}

/** Joins the faults that share a cause, a symptom or a change. This last step of grouping reads the whole model. */
function withSharedCauses(cluster: Cluster): Cluster {
  let joined: Cluster = cluster
  for (const join of [joinSharedCauses, joinSymptoms, joinByChange])
    joined = { ...joined, faults: join(joined) }
  return joined
}

/** Runs the four stages: normalize, evaluate, weigh and group. `chosen` are the states that the user has given to rules. */
function buildCluster(taken: Snapshot, chosen: ReadonlyMap<string, State>): Cluster {
  const facts: Facts = normalize(taken)
  const { snapshot, roles: _roles, findings: _findings, ...parts } = facts
  const { began, ended, skipped, isOnlyConfiguration, isLate, age, reports } = snapshot
  const { preferences = [], accepted = [], naming = [], notes = [] } = snapshot
  const vouched = new Set<string | undefined>(snapshot.failoverTested)
  const evaluated: Problem[] = evaluate(facts)
  const weighed: Problem[] = weigh(evaluated, facts, chosen)
  const certificates: Certificate[] = listAllCertificates(snapshot, chosen.get('certificate-expires'))
  const grouped: GroupedProblems = groupByCause(weighed, parts)
  const grace: number = snapshot.grace ?? usualGrace
  const occurrences: Occurrence[] = continueOccurrences(taken, { ...facts, ...grouped, evaluated, grace })
  return {
    ...parts,
    ...{ began, ended, skipped, isOnlyConfiguration, isLate, preferences, accepted, naming, notes },
    age,
    isStarved: snapshot.isStarved,
    hasNoStore: snapshot.hasNoStore,
    savedState: snapshot.savedState,
    occurrences,
    terms: snapshot.occurrences?.terms,
    observer: snapshot.observer,
    usedPools: snapshot.usedPools,
    grace,
    websites: snapshot.websites,
    unusedPools: snapshot.unusedPools ?? [],
    failure: snapshot.problem,
    weighed,
    ...grouped,
    results: rateResults(facts, evaluated),
    certificates,
    settings: new ClusterSettings(snapshot, parts, certificates, occurrences),
    gaps: reports.flatMap(({ host, check, unchecked = [] }) =>
      unchecked.map(gap => ({ ...gap, host, check })),
    ),
    isVouched: target =>
      vouched.size > 0 &&
      (typeof target === 'object' ? [toSiteKey(target.key), target.vip] : [target]).some(each =>
        vouched.has(each),
      ),
    situation: makeSituation(parts),
    isFilesOnly: false,
  }
}

/**
 * Returns the result of each check. It keeps its state, unless the cluster has interpreted one of its findings in another way.
 * `reported` are the findings as each check has sent them, and `interpreted` is what the rules of the cluster have made of them.
 */
function rateResults({ snapshot, findings }: Facts, evaluated: readonly Problem[]): Report[] {
  const reported = Map.groupBy(findings, ({ report }) => report)
  const interpreted = Map.groupBy(evaluated, ({ report }) => report)
  const rate = (problems: readonly Problem[] = []): State =>
    worst(['OK', ...problems.map(problem => findChosenState(problem) ?? problem.state)])
  return snapshot.reports.map(report => {
    const state: State = rate(interpreted.get(report))
    return state === rate(reported.get(report)) ? report : { ...report, state }
  })
}

/** Regroups the faults without the client failures that are too new for a notification. These move to `brief`. */
export function withoutBriefFailures(cluster: Cluster): Cluster {
  const brief: Problem[] = cluster.problems.filter(isBrief)
  if (brief.length === 0) return cluster
  const lasting: Problem[] = cluster.weighed.filter(problem => !isBrief(problem))
  return withSharedCauses({ ...cluster, ...groupByCause(lasting, cluster), brief })
}

/**
 * True if the snapshot has the configuration of the directors, which predictions need. A snapshot of one host has none.
 * A director counts if it has sent a `description`, has a `copy` of its file here, or was asked in vain (`silence`).
 */
export function hasConfiguration({ directors }: Cluster): boolean {
  return directors.some(({ description, copy, silence }) => (description ?? copy ?? silence) !== undefined)
}

/** Returns the model for a prediction without any host. It starts from the state to which the files lead. */
export function assumeHealthyHosts(cluster: Cluster): Cluster {
  const directors = cluster.directors.map(({ name, model }) => ({
    name,
    model,
    addresses: uniq(model.instances.flatMap(({ unicastSource }) => unicastSource?.value ?? [])),
  }))
  return {
    ...cluster,
    situation: addFollowers(simulateHealthyStart(directors).after, cluster.leaderships),
    isFilesOnly: true,
  }
}
