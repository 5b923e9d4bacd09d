import { mentionGaps } from '../../../core/gap.ts'
import type { NonEmpty } from '../../../core/group-alike.ts'
import type { State } from '../../../core/state.ts'
import { joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Harm, Target } from '../../model/fault.ts'
import { isDoubt, listAsked } from '../../model/group/harms.ts'
import { isOfWebsite } from '../../model/problem.ts'
import { findEnd, followClients, type Way } from '../../predict/way/follow.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import { findWorst, joinLevels, type Levels } from '../../wire/levels.ts'
import type { Account, Story, ToldFault } from '../story.ts'
import { describeAsked, describeHarms, describeServed, listTargets, type Who } from '../words/clients.ts'
import { beginSentence } from '../words/first-line.ts'
import type { Present } from './news.ts'

/** One thing to notify about. */
export interface Alarm {
  /** The same in each run, as long as it lasts. */
  readonly key: string
  readonly level: State
  /** undefined if the check cannot tell, although nothing has failed. */
  readonly cause: ToldFault | Account | undefined
  readonly harm?: Harm
}

/** The answer to `--about`, before anybody knows what is new in it. */
export interface PagerAnswer extends Present {
  readonly alarms: readonly Alarm[]
  /** A sentence for each fault that needs no mail, or none yet. */
  readonly held?: readonly string[]
  /** Who is affected by some of these alarms. The first sentence begins the notification. */
  describeWho(alarms: readonly Alarm[]): NonEmpty<Who>
  describeCause(cause: Account | undefined): NonEmpty<string>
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
const mostParts: number = 20
const keyOfService = (key: string): string => key.split(' for ', 1)[0] ?? key
const keyOfTarget = (target: Target): string => (typeof target === 'string' ? target : target.key)

/** Do clients get their service? */
export function askAboutClients(story: Story): PagerAnswer {
  const { cluster } = story
  const alarms = listClientAlarms(story)
  const levels = listLevels(alarms)
  const unproven = alarms.length === 0 ? listUnproven(cluster) : []
  const targets = Map.groupBy(
    [...cluster.vips.map(({ address }) => address), ...cluster.services],
    keyOfTarget,
  )
  return {
    alarms,
    levels,
    stateOf: some => findWorst(some.values()),
    isHidden: key => levels.has(wholeCluster) || levels.get(keyOfService(key)) === 'UNKNOWN',
    describeWho: some => describeWho(some, cluster),
    describeCause: cause => describeCause(cause, cluster),
    allClear:
      describeAsked(cluster) +
      mentionGaps(unproven.length === 0 ? [] : [`the way to ${listTargets(unproven)}`]),
    describeEnd(keys, who) {
      const parts = [...new Set(keys.flatMap(key => key.split(forPart)[1] ?? []))]
      const back = keys.flatMap(key => targets.get(key.replace(forAll, '')) ?? [])
      const names: string = parts.length > 0 ? joinWords(parts, 2) : back.length > 0 ? listTargets(back) : ''
      return names === ''
        ? describeMove(who)
        : `Clients get answers from ${names} again. Not over yet: ${who}`
    },
  }
}

/** What both questions need to know: the harms to clients, and what leaves them in doubt. */
export function listClientAlarms({ cluster, causes, planned }: Story): Alarm[] {
  const harms = causes.flatMap(cause =>
    cause.harms.flatMap(harm => {
      const key = keyOfTarget(harm.target)
      const { clients: impact, values } = harm.statement
      // Some clients accept any certificate.
      const isTotal =
        harm.isSeen &&
        impact === 'all fail' &&
        !hasTrait(values.reason, 'certificate') &&
        !isOfWebsite(harm.statement)
      const parts = harm.part?.websites ?? harm.part?.pools?.map(name => `the pool ${name}`) ?? []
      const keys = [
        key,
        ...(isTotal ? [key + forAll] : []),
        ...parts.slice(0, mostParts).map(each => key + forPart + each),
      ]
      return keys.map(each => ({ key: each, level: harm.state, cause, harm }))
    }),
  )
  const doubts = [...causes, ...planned].flatMap(cause =>
    [...cause.alike, ...cause.consequences].filter(isDoubt).flatMap(({ services }) => {
      const keys = services?.size ? [...services].map(({ key }) => key) : [wholeCluster]
      return keys.map((key): Alarm => ({ key, level: 'UNKNOWN', cause }))
    }),
  )
  const alarms: Alarm[] = [...harms, ...doubts]
  if (alarms.length > 0) return alarms
  const cause = causes.find(({ state }) => state === 'UNKNOWN')
  const { ways } = followClients(cluster)
  if (ways.some(({ service, vip }) => !service && !vip))
    return [{ key: wholeCluster, level: 'UNKNOWN', cause: explainUndescribed(cause) }]
  return hasWitness(ways, cluster) ? [] : [{ key: wholeCluster, level: 'UNKNOWN', cause }]
}

function explainUndescribed(cause: ToldFault | undefined): Account {
  const reason: string = 'no director has described itself, so VIPs and services may be missing'
  return {
    ...{ state: 'UNKNOWN', clients: 'unknown', about: {}, steps: cause?.steps ?? [] },
    cause: cause?.cause ?? { rule: 'description-missing', about: {} },
    reason: [cause === undefined ? reason : `${reason}. ${beginSentence(cause.reason[0])}`],
  }
}

/** The clients of one service pass each hop, or those of one VIP if no service is known. */
function hasWitness(ways: readonly Way[], { isOneHost, directors, services }: Cluster): boolean {
  if (listAsked({ services }).length > 0) return true
  if (isOneHost) return false
  if (ways.length === 0) return directors.some(({ isActive }) => isActive)
  return ways.some(way => (way.service !== undefined || services.length === 0) && findEnd(way) === undefined)
}

/** The services and VIPs with a hop that lacks evidence. Nobody is paged for them, but no good news covers them. */
export function listUnproven(cluster: Cluster): Target[] {
  const { ways } = followClients(cluster)
  return ways.flatMap(way => (findEnd(way) === undefined ? [] : (way.service ?? way.vip ?? [])))
}

export function describeMove(who: string): string {
  return `Not over yet, the main service keeps this alarm: ${who}`
}

export function listLevels(alarms: readonly Alarm[]): Levels {
  return joinLevels([alarms.map(({ key, level }) => [key, level] as const)])
}

export function describeWho(
  alarms: readonly Alarm[],
  cluster: Cluster,
): ReturnType<PagerAnswer['describeWho']> {
  const doubt = { state: 'UNKNOWN', text: 'The check cannot tell whether clients are served' } as const
  const harms = describeHarms(alarms.flatMap(({ harm }) => harm ?? []))
  const [first, ...others] = alarms.some(({ harm }) => harm === undefined) ? [...harms, doubt] : harms
  return [first ?? { state: 'OK', text: describeServed(cluster) }, ...others]
}

export function describeCause(cause: Account | undefined, { isOneHost }: Cluster): NonEmpty<string> {
  if (cause !== undefined) return cause.reason
  return [
    isOneHost
      ? 'One host alone does not show it: use --site FILE on the monitoring host'
      : 'No check connects to a service, and no director shows that it forwards: name a service in the site file',
  ]
}
