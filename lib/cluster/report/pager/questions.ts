import { type NonEmpty, unique } from '@lvs/checks/core'
import { joinWords, mentionGaps } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Fault, Harm, Target } from '#model/fault.ts'
import { isDoubt } from '#model/group/harms.ts'
import { hostsOf, isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { listAsked } from '#model/services.ts'
import { findClaim } from '#model/weigh/claim.ts'
import { findEnd, followClients, type ServicePath } from '#predict/path/follow.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findWorst, joinLevels, type Levels, toLevels } from '#wire/levels.ts'
import type { Summary } from '../summary.ts'
import { describeAsked, describeHarms, describeServed, listTargets, type Who } from '../words/clients.ts'
import { beginSentence } from '../words/first-line.ts'
import { listHiddenTraffic } from '../words/gaps.ts'
import { type Cause, dropEmpty, isFault, type LevelsByCause, rank, selectKeys } from './causes.ts'
import type { Present } from './news.ts'

/** The answer to `--about`, before anybody knows what is new in it. */
export interface PagerAnswer extends Present {
  /** A sentence for each fault that needs no mail yet. */
  readonly held?: readonly string[]
  /** A sentence for each fault that is over. */
  readonly traces?: readonly string[]
  /** Who is affected by some of these alarms. The first sentence begins the notification. */
  describeWho(alarms: LevelsByCause, notified?: Levels): NonEmpty<Who>
  /** Clients are hurt, but not by this cause. */
  isUnrelated?(cause: Cause): boolean
  /** The second sentence if nothing is wrong. */
  readonly allClear: string
  /** The beginning of a notification about an end, while something else lasts. */
  describeEnd(keys: readonly string[], who: string): string
}

const wholeCluster = 'cluster'
/** A second key of a service. Many clients are CRITICAL already, but it is news if all of them fail. */
const forAll = ' for all'
/** The same for each website or pool that fails. */
const forPart = ' for part '
const maxParts: number = 20
const keyOfService = (key: string): string => key.split(' for ', 1)[0] ?? key
const keyOfTarget = (target: Target): string => (typeof target === 'string' ? target : target.key)

/** Do clients get their service? */
export function askAboutClients(summary: Summary): PagerAnswer {
  const { cluster } = summary
  const alarms = listClientAlarms(summary)
  // The memory lists all harms before the doubts.
  const levels = joinLevels([...listHarms(alarms).map(levelsOfHarm), ...alarms.values()])
  const unproven = alarms.size === 0 ? listUnproven(cluster) : []
  const unseen: string[] = listUnseenHosts(cluster)
  const targets = Map.groupBy(
    [...cluster.vips.map(({ address }) => address), ...cluster.services],
    keyOfTarget,
  )
  return {
    alarms,
    levels,
    stateOf: some => findWorst(some.values()),
    isHidden: key => levels.has(wholeCluster) || levels.get(keyOfService(key)) === 'UNKNOWN',
    describeWho: (some, notified) => describeWho(some, cluster, notified),
    allClear:
      describeAsked(cluster) +
      mentionGaps([
        ...(unproven.length === 0 ? [] : [`the way to ${listTargets(unproven)}`]),
        ...(unseen.length === 0 ? [] : [`the state of ${joinWords(unseen, 3)}`]),
        ...findClaim(cluster).uncheckedWebsites,
        ...listHiddenTraffic(cluster).map(({ subject }) => subject),
      ]),
    describeEnd(keys, who) {
      const parts = unique(keys.flatMap(key => key.split(forPart)[1] ?? []))
      const back = keys.flatMap(key => targets.get(key.replace(forAll, '')) ?? [])
      const names: string = parts.length > 0 ? joinWords(parts, 2) : back.length > 0 ? listTargets(back) : ''
      return names === '' ? describeMove(who) : `Clients get answers from ${names} again. Still open: ${who}`
    },
  }
}

/** A check without a result may have missed harm to clients. A director that is down has none. */
function listUnseenHosts(cluster: Cluster): string[] {
  const isUnseen = ({ rule, state, place, host }: Problem): boolean =>
    state === 'UNKNOWN' &&
    rule !== 'source-lost' &&
    (place === 'real server' || cluster.findDirector(host)?.isUp.or(true) === true)
  return hostsOf(cluster.problems.filter(isUnseen))
}

/** What both questions need to know: the harms to clients, and what leaves them in doubt. */
export function listClientAlarms({ cluster, causes, planned, explain }: Summary): LevelsByCause {
  const alarms: LevelsByCause = dropEmpty(
    [...causes, ...planned].map(fault => {
      const harms: readonly Harm[] = fault.isPlanned ? [] : fault.harms
      return [fault, joinLevels([...harms.map(levelsOfHarm), toLevels(listDoubtKeys(fault), 'UNKNOWN')])]
    }),
  )
  if (alarms.size > 0) return alarms
  const fault = causes.find(({ state }) => state === 'UNKNOWN')
  const doubt: Levels = toLevels([wholeCluster], 'UNKNOWN')
  const { ways } = followClients(cluster)
  if (ways.some(({ service, vip }) => !service && !vip))
    return new Map([[reportUndescribed(fault, explain), doubt]])
  return new Map(hasWitness(ways, cluster) ? [] : [[fault, doubt]])
}

function levelsOfHarm({ target, state, part, problem, isSeen }: Harm): Levels {
  const key: string = keyOfTarget(target)
  const { clients, values } = problem
  // Some clients accept any certificate.
  const isTotal: boolean =
    isSeen && clients === 'all fail' && !hasTrait(values.reason, 'certificate') && !isOfWebsite(problem)
  const parts = part?.websites ?? part?.pools?.map(name => `the pool ${name}`) ?? []
  const ofParts: string[] = parts.slice(0, maxParts).map(each => key + forPart + each)
  return toLevels([key, ...(isTotal ? [key + forAll] : []), ...ofParts], state)
}

function listDoubtKeys(fault: Fault): string[] {
  return problemsOf(fault)
    .filter(isDoubt)
    .flatMap(({ services }) => (services?.size ? [...services].map(({ key }) => key) : wholeCluster))
}

/** The harms that have a key of these alarms. With `notified`, those of each fault are ranked. */
export function listHarms(alarms: Iterable<readonly [Cause | undefined, Levels]>, notified?: Levels): Harm[] {
  return [...alarms].flatMap(([cause, levels]) => {
    if (!isFault(cause) || cause.isPlanned) return []
    const own = selectKeys(new Map(cause.harms.map(harm => [harm, levelsOfHarm(harm)])), levels)
    return [...(notified ? rank(own, notified) : own).keys()]
  })
}

function reportUndescribed(fault: Fault | undefined, explain: Summary['explain']): Cause {
  const text: string = 'no director has reported its configuration, so VIPs and services may be missing'
  const concern: Cause = { rule: 'description-missing', state: 'UNKNOWN', about: {}, text, actions: [] }
  if (fault === undefined) return concern
  const { rule, values } = fault.cause
  const { reason, steps } = explain(fault)
  const actions = steps.map(({ action }) => action)
  return { ...concern, rule, values, text: `${text}. ${beginSentence(reason[0])}`, actions }
}

/** The clients of one service pass each hop, or those of one VIP if no service is known. */
function hasWitness(paths: readonly ServicePath[], { isOneHost, directors, services }: Cluster): boolean {
  if (listAsked({ services }).length > 0) return true
  if (isOneHost) return false
  if (paths.length === 0) return directors.some(({ isActive }) => isActive)
  return paths.some(
    path => (path.service !== undefined || services.length === 0) && findEnd(path) === undefined,
  )
}

/** The services and VIPs with a hop that lacks evidence. Nobody is paged for them, but no good news covers them. */
export function listUnproven(cluster: Cluster): Target[] {
  const { ways } = followClients(cluster)
  return ways.flatMap(path => (findEnd(path) === undefined ? [] : (path.service ?? path.vip ?? [])))
}

export function describeMove(who: string): string {
  return `Still open, the main service keeps this alarm: ${who}`
}

export function listLevels(alarms: LevelsByCause): Levels {
  return joinLevels([...alarms.values()])
}

export function describeWho(alarms: LevelsByCause, cluster: Cluster, notified?: Levels): NonEmpty<Who> {
  const doubt = { state: 'UNKNOWN', text: 'The check cannot tell whether clients are served' } as const
  const harms: Who[] = describeHarms(listHarms(alarms, notified))
  const hasDoubt: boolean = [...alarms].some(
    ([cause, own]) =>
      own.has(wholeCluster) || (isFault(cause) && listDoubtKeys(cause).some(key => own.has(key))),
  )
  const [first, ...others] = hasDoubt ? [...harms, doubt] : harms
  return [first ?? { state: 'OK', text: describeServed(cluster) }, ...others]
}
