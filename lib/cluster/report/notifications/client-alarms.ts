/**
 * Computes the alarms of the service Clients (`--about clients`) from the faults of a cluster, and defines the result type that
 * the redundancy service shares. An alarm is a key with a state, and a new or worse key notifies.
 * The key is that of a service or a VIP, perhaps with a suffix: `TCP 192.0.2.10:80 for part shop.example.com`.
 * A fault is one cause with its consequences. Each of its `impacts` names a service or a VIP (`target`) whose clients it affects.
 */

import type { NonEmpty } from '@lvs/host/data'
import { joinWords, mentionGaps } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { ClientImpact, ClientTarget, Fault } from '#model/fault.ts'
import { isDoubt } from '#model/group/impacts.ts'
import { hostsOf, isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { listTestedServices } from '#model/services.ts'
import { listTargets } from '#model/target-names.ts'
import { findClaim } from '#model/weigh/claim.ts'
import { findEnd, followClients, type ServicePath } from '#predict/path/follow.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { type AlarmLevels, findWorst, joinLevels, toLevels } from '#wire/levels.ts'
import { type ClientSentence, describeImpacts } from '../sentences/clients.ts'
import { beginSentence } from '../sentences/first-line.ts'
import { listHiddenTraffic } from '../sentences/gaps.ts'
import { describeServed, describeTestResults } from '../sentences/served.ts'
import type { Summary } from '../summary.ts'
import type { CurrentAlarms } from './assign-alarms.ts'
import { type Cause, dropEmpty, isFault, type LevelsByCause, rankByLevel, selectKeys } from './causes.ts'

/** The result for one value of `--about`, before it is compared with what has been notified. */
export interface AlarmReport extends CurrentAlarms {
  /** A sentence for each fault that needs no notification yet. */
  readonly held?: readonly string[]
  /** A sentence for each fault that is over. */
  readonly traces?: readonly string[]
  /** Describes which clients these alarms affect. The first sentence begins the notification. */
  describeWho(alarms: LevelsByCause, notified?: AlarmLevels): NonEmpty<ClientSentence>
  /** True if clients are affected, but not by this cause. */
  isUnrelated?(cause: Cause): boolean
  /** The second sentence if nothing is wrong. */
  readonly allClear: string
  /** Returns the beginning of the notification that these alarms have ended while another one lasts. */
  describeEnd(keys: readonly string[], who: string): string
}

/** The key of an UNKNOWN that concerns all services. */
const wholeCluster = 'cluster'
/**
 * The suffix of a second alarm key of a service.
 * Failures of many clients are CRITICAL already, but it notifies again if all of them fail.
 */
const forAll = ' for all'
/** The infix of a further alarm key for each website or pool that fails. */
const forPart = ' for part '
const maxParts: number = 20
const keyOfService = (key: string): string => key.split(' for ', 1)[0] ?? key
const keyOfTarget = (target: ClientTarget): string => (typeof target === 'string' ? target : target.key)

/** Computes the alarms about whether clients get their service. */
export function reportClientAlarms(summary: Summary): AlarmReport {
  const { cluster } = summary
  const alarms = listClientAlarms(summary)
  // The saved state lists all client impacts before the UNKNOWN alarms.
  const levels = joinLevels([...listImpacts(alarms).map(levelsOfImpact), ...alarms.values()])
  // An OK result names what it does not cover: the targets with a hop that lacks evidence, and the hosts without results.
  const unproven = alarms.size === 0 ? listUnproven(cluster) : []
  const uncheckedHosts: string[] = listUncheckedHosts(cluster)
  const targets = Map.groupBy(
    [...cluster.vips.map(({ address }) => address), ...cluster.services],
    keyOfTarget,
  )
  return {
    alarms,
    levels,
    stateOf: some => findWorst(some.values()),
    // No alarm ends while the whole cluster or its own service cannot be tested.
    isHidden: key => levels.has(wholeCluster) || levels.get(keyOfService(key)) === 'UNKNOWN',
    describeWho: (some, notified) => describeAffectedClients(some, cluster, notified),
    allClear:
      describeTestResults(cluster) +
      mentionGaps([
        ...(unproven.length === 0 ? [] : [`the way to ${listTargets(unproven)}`]),
        ...(uncheckedHosts.length === 0 ? [] : [`the state of ${joinWords(uncheckedHosts, 3)}`]),
        ...findClaim(cluster).uncheckedWebsites,
        ...listHiddenTraffic(cluster).map(({ subject }) => subject),
      ]),
    describeEnd(keys, who) {
      // Name the websites or pools that work again, or else the services and VIPs.
      const parts = uniq(keys.flatMap(key => key.split(forPart)[1] ?? []))
      const back = keys.flatMap(key => targets.get(key.replace(forAll, '')) ?? [])
      const names: string = parts.length > 0 ? joinWords(parts, 2) : back.length > 0 ? listTargets(back) : ''
      return names === '' ? describeMove(who) : `Clients get answers from ${names} again. Still open: ${who}`
    },
  }
}

/**
 * Lists the hosts with an UNKNOWN check, which may have missed an impact on clients. A lost source alone does not count.
 * A director that is known to be down has no clients, and is left out.
 */
function listUncheckedHosts(cluster: Cluster): string[] {
  const isUnseen = (problem: Problem): boolean =>
    problem.state === 'UNKNOWN' &&
    !isBlindSpot(problem) &&
    (problem.place === 'real server' || cluster.findDirector(problem.host)?.isUp.or(true) === true)
  return hostsOf(cluster.problems.filter(isUnseen))
}

/** True if the monitoring has lost a source, although the checks of its host still run. */
export function isBlindSpot({ rule, state }: Problem): boolean {
  return state === 'UNKNOWN' && hasTrait(rule, 'of monitoring')
}

/**
 * Lists the impacts on clients, and the faults that leave the state of clients unknown. Planned work has only the latter.
 * Without any, the whole cluster is still UNKNOWN if services may be missing, or if nothing shows that clients are served.
 * The first UNKNOWN fault, if any, is then the cause. The client and the redundancy service both use this function.
 */
export function listClientAlarms({ cluster, causes, planned, explain }: Summary): LevelsByCause {
  const alarms: LevelsByCause = dropEmpty(
    [...causes, ...planned].map(fault => {
      const impacts: readonly ClientImpact[] = fault.isPlanned ? [] : fault.impacts
      return [fault, joinLevels([...impacts.map(levelsOfImpact), toLevels(listDoubtKeys(fault), 'UNKNOWN')])]
    }),
  )
  if (alarms.size > 0) return alarms
  const unknownFault = causes.find(({ state }) => state === 'UNKNOWN')
  const doubt: AlarmLevels = toLevels([wholeCluster], 'UNKNOWN')
  const { ways: paths } = followClients(cluster)
  // A path without a service and a VIP stands for those that no director has described.
  if (paths.some(({ service, vip }) => !service && !vip))
    return new Map([[reportUndescribed(unknownFault, explain), doubt]])
  return new Map(hasClientEvidence(paths, cluster) ? [] : [[unknownFault, doubt]])
}

/** Returns the keys of one impact: that of its target, one more for a total outage, and one for each failing website or pool. */
function levelsOfImpact({ target, state, part, problem, isSeen }: ClientImpact): AlarmLevels {
  const key: string = keyOfTarget(target)
  const { clients, values } = problem
  // A total outage needs a request through the VIP that has shown it (`isSeen`). A bad certificate is none, because some clients
  // accept any. Nor is the failed request for one website.
  const isTotal: boolean =
    isSeen && clients === 'all fail' && !hasTrait(values.reason, 'certificate') && !isOfWebsite(problem)
  const parts = part?.websites ?? part?.pools?.map(name => `the pool ${name}`) ?? []
  const ofParts: string[] = parts.slice(0, maxParts).map(part => key + forPart + part)
  return toLevels([key, ...(isTotal ? [key + forAll] : []), ...ofParts], state)
}

/** Returns the keys of the services that could not be tested because of a fault. A problem that names none concerns them all. */
function listDoubtKeys(fault: Fault): string[] {
  return problemsOf(fault)
    .filter(isDoubt)
    .flatMap(({ services }) => (services?.size ? [...services].map(({ key }) => key) : wholeCluster))
}

/** Lists the client impacts that have a key of these alarms. With `notified`, those of each fault are ranked. */
export function listImpacts(
  alarms: Iterable<readonly [Cause | undefined, AlarmLevels]>,
  notified?: AlarmLevels,
): ClientImpact[] {
  return [...alarms].flatMap(([cause, levels]) => {
    if (!isFault(cause) || cause.isPlanned) return []
    const own = selectKeys(new Map(cause.impacts.map(impact => [impact, levelsOfImpact(impact)])), levels)
    return [...(notified ? rankByLevel(own, notified) : own).keys()]
  })
}

/** Returns the cause for an unknown configuration. `fault` may explain it, and then adds its rule, its reason and its steps. */
function reportUndescribed(fault: Fault | undefined, explain: Summary['explain']): Cause {
  const text: string = 'no director has reported its configuration, so VIPs and services may be missing'
  const concern: Cause = { rule: 'description-missing', state: 'UNKNOWN', about: {}, text, actions: [] }
  if (fault === undefined) return concern
  const { rule, values } = fault.cause
  const { reason, steps } = explain(fault)
  const actions = steps.map(({ action }) => action)
  return { ...concern, rule, values, text: `${text}. ${beginSentence(reason[0])}`, actions }
}

/**
 * True if a service got a test request, or evidence covers each hop of one service (of one VIP if no service is known). `findEnd`
 * returns the hop that lacks evidence. Without any path, an active director is enough. A run on one host shows too little.
 */
function hasClientEvidence(
  paths: readonly ServicePath[],
  { isOneHost, directors, services }: Cluster,
): boolean {
  if (listTestedServices({ services }).length > 0) return true
  if (isOneHost) return false
  if (paths.length === 0) return directors.some(({ isActive }) => isActive)
  return paths.some(
    path => (path.service !== undefined || services.length === 0) && findEnd(path) === undefined,
  )
}

/** Lists the services and VIPs with a hop that lacks evidence. They cause no notification, but an OK result does not cover them. */
export function listUnproven(cluster: Cluster): ClientTarget[] {
  const { ways: paths } = followClients(cluster)
  return paths.flatMap(path => (findEnd(path) === undefined ? [] : (path.service ?? path.vip ?? [])))
}

/** Returns the text with which a numbered service recovers, because the main service takes over its alarm. */
export function describeMove(who: string): string {
  return `Still open, the main service keeps this alarm: ${who}`
}

export function listLevels(alarms: LevelsByCause): AlarmLevels {
  return joinLevels([...alarms.values()])
}

/** Describes which clients these alarms affect, in at least one sentence. */
export function describeAffectedClients(
  alarms: LevelsByCause,
  cluster: Cluster,
  notified?: AlarmLevels,
): NonEmpty<ClientSentence> {
  const doubt = { state: 'UNKNOWN', text: 'The check cannot tell whether clients are served' } as const
  const impacts: ClientSentence[] = describeImpacts(listImpacts(alarms, notified))
  const hasDoubt: boolean = [...alarms].some(
    ([cause, own]) =>
      own.has(wholeCluster) || (isFault(cause) && listDoubtKeys(cause).some(key => own.has(key))),
  )
  const [first, ...others] = hasDoubt ? [...impacts, doubt] : impacts
  return [first ?? { state: 'OK', text: describeServed(cluster) }, ...others]
}
