/** Judges whether clients reach each VIP after a simulated event. */

import { familyOf } from '@lvs/host/addresses'
import { findNamed, groupAlike, orderBy } from '@lvs/host/data'
import { daemon, elsewhere, fix, joinCommands, repeatFor, rollOut } from '@lvs/host/findings'
import type { FailoverObstacle } from '@lvs/host/simulation'
import type { State } from '@lvs/plugin'
import { joinWords, plural, quoteWord, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { type DoubtExplanation, explainDoubt } from './doubts.ts'
import { explainStandby } from './leaders.ts'
import { findOutageSeconds, findSimulated, hasMoved, listNames, type Move } from './moves.ts'
import { explainStay } from './no-failover.ts'
import {
  describeUnknownVipOwner,
  findCause,
  fitToHost,
  formatPlace,
  formatSeconds,
  unpredictable,
} from './sentences.ts'

/**
 * Thresholds for the seconds without a response: WARNING above `slow`, CRITICAL above `harmful`.
 * A usual tracked script needs less than `slow`, and clients give up before `harmful`.
 */
const outageThresholds = { slow: 30, harmful: 120 }
/** The seconds for which two directors may share a VIP. With preemption, both have it until the next advert. */
const usualOverlap = 1.5

/** A concern that several VIPs with the same outcome can share. */
interface SharedVipConcern
  extends Partial<DoubtExplanation>,
    Pick<Concern, 'rule' | 'state' | 'isByDesign' | 'values'> {
  describe(names: readonly string[]): string
}

/**
 * Returns the concerns about VIPs that end without an owner, with several, on a failed director, or that move slowly.
 * In a move, `before` and `after` are the directors with the VIPs, and `shared` is the time for which several have them.
 */
export function judgeVips(moves: readonly Move[], cluster: Cluster): Concern[] {
  const outcomes = moves.flatMap(move => {
    const outcome = findSharedVipConcern(move, cluster)
    return outcome === undefined ? [] : { move, fate: outcome }
  })
  const alike = groupAlike(
    outcomes,
    ({ fate: outcome }) => `${outcome.state} ${outcome.describe(['VIP'])} ${outcome.because}`,
  )
  return alike.map(same => {
    const all = same.map(({ move }) => move)
    const trackers = new Set(all.flatMap(({ failed }) => failed.map(({ tracker }) => tracker.name)))
    const about = {
      vips: all.flatMap(({ vips }) => vips),
      instances: all.map(({ instance }) => instance),
      ...(trackers.size > 0 && { trackers: [...trackers] }),
    }
    const { describe, actions = [], ...outcome } = same[0].fate
    return { ...outcome, text: describe(all.flatMap(listNames)), actions, about }
  })
}

/**
 * Returns the first concern that applies to the VIPs of one instance: an unknown result, no owner, several owners,
 * an owner whose tracker has failed, a long overlap of two owners, the end of a split brain, or a slow failover.
 */
function findSharedVipConcern(move: Move, cluster: Cluster): SharedVipConcern | undefined {
  const { doubt, after, isRestless: keepsMoving, shared } = move
  if (doubt !== undefined)
    return {
      ...unpredictable,
      describe: names => describeUnknownVipOwner(joinWords(names, 3)),
      values: { reason: doubt.kind, director: doubt.director },
      ...explainDoubt(doubt, cluster),
    }
  if (after.length === 0) return judgeVacancy(move, cluster)
  const split = (state: State, describe: SharedVipConcern['describe']): SharedVipConcern => ({
    rule: 'vip-would-split',
    state,
    describe,
    ...explainNoTakeover(move, cluster),
  })
  const vipOwners = joinWords(after)
  if (keepsMoving)
    return split('CRITICAL', names => `${withVerb(names, 'keeps', 'keep', 3)} moving between ${vipOwners}`)
  if (after.length > 1) {
    const verb = `${hasMoved(move) ? '' : 'still '}${after.length === 2 ? 'both' : 'all'} have`
    return split('CRITICAL', names => `${vipOwners} ${verb} ${joinWords(names, 3)}: a split brain`)
  }
  const stay = judgeStay(move, cluster)
  if (stay !== undefined) return stay
  if (shared !== undefined && shared.least > usualOverlap)
    return split(
      'WARNING',
      names => `two directors have ${joinWords(names, 3)} for up to ${formatSeconds(shared.most)}`,
    )
  return judgeEndOfSplit(move, cluster) ?? judgeOutageTime(move, cluster)
}

/**
 * Returns a doubt if a split brain ends.
 * Clients follow the last gratuitous ARP, and it is unknown which director has sent that.
 */
function judgeEndOfSplit(
  { before, after: [holder = ''], vips, instance }: Move,
  cluster: Cluster,
): SharedVipConcern | undefined {
  const others: string[] = before.filter(each => each !== holder)
  // A split brain ends if the remaining owner had the VIPs before, and another director had them too.
  if (vips.length === 0 || others.length === 0 || others.length === before.length) return undefined
  const { instances = [] } = findSimulated(cluster.situation, holder)?.model ?? {}
  const instanceOfOwner = findNamed(instances, instance)
  const deviceOf = (vip: string) =>
    instanceOfOwner?.vips.find(({ address }) => address === vip)?.device ?? instanceOfOwner?.interface?.value
  const commands = [...Map.groupBy(vips, deviceOf)].map(([device, same]) =>
    repeatFor(same, vip => `arping -A -c 3 -I ${quoteWord(device)} ${vip}`),
  )
  // arping needs an interface, and only announces IPv4 addresses.
  const announce = vips.some(vip => deviceOf(vip) === undefined || familyOf(vip) === 6)
    ? fitToHost(cluster, holder, fix(`Afterwards, restart keepalived on ${holder}`, daemon.restart))
    : elsewhere(fix(`Afterwards, announce each VIP on ${holder}`, joinCommands(commands)))
  return {
    ...unpredictable,
    describe: names => `clients of ${joinWords(names, 3)} may keep sending to ${joinWords(others)}`,
    because: `${holder} is MASTER already, so it may send no gratuitous ARP when the split brain ends`,
    actions: [announce],
    values: { reason: 'stale ARP', director: holder },
  }
}

/**
 * Explains why no other director takes over: by an obstacle that the simulation has found, or else by the lack of directors.
 * Having a single director counts as a decision (`isByDesign`), not as a fault.
 */
function explainNoTakeover(
  move: Move,
  cluster: Cluster,
): Partial<DoubtExplanation> & Pick<SharedVipConcern, 'isByDesign' | 'values'> {
  const obstacle = chooseObstacle(move, cluster)
  if (obstacle !== undefined)
    return {
      ...explainMove(obstacle, move, cluster),
      values: { reason: obstacle.kind, director: obstacle.director },
    }
  const [only, other] = cluster.situation.directors
  if (only === undefined || other !== undefined)
    return hasMoved(move) || move.failed.length > 0
      ? { because: 'no intact director is left' }
      : { actions: [elsewhere(findCause)] }
  return {
    because: `${only.name} is the only director`,
    actions: [elsewhere(fix('Add a second director'))],
    isByDesign: true,
  }
}

/** The obstacles that are chosen last, in this order: any other has the index -1. An absent director says the least. */
const lastResorts: readonly FailoverObstacle['kind'][] = ['FAULT', 'stopped', 'no such instance', 'host down']

function chooseObstacle({ obstacles }: Move, { situation }: Cluster): FailoverObstacle | undefined {
  // A director that the simulated event itself has removed is no obstacle to report.
  const isRemovedByEvent = ({ kind, director }: FailoverObstacle) =>
    (kind === 'host down' || kind === 'stopped') &&
    situation.directors.some(({ name, keepalived }) => name === director && keepalived === 'running')
  return obstacles
    .filter(obstacle => !isRemovedByEvent(obstacle))
    .toSorted(orderBy(each => lastResorts.indexOf(each.kind)))[0]
}

function explainMove(obstacle: FailoverObstacle, move: Move, cluster: Cluster): DoubtExplanation {
  const trackers = move.failed.slice(-1).map(({ tracker }) => tracker)
  const [because, action] = explainStay(obstacle, { ...move, trackers })
  const place = action.kind === 'fix' ? obstacle.place : undefined
  return {
    because,
    actions: [elsewhere(action)],
    location: place && formatPlace(cluster, place.director, place.mark),
    ...explainStandby(obstacle, [elsewhere(action)], cluster),
  }
}

function judgeVacancy(move: Move, cluster: Cluster): SharedVipConcern {
  const start = move.before.length === 0 ? 'still no director has' : 'no director has'
  return {
    rule: 'vip-would-vanish',
    state: 'CRITICAL',
    describe: names => `${start} ${joinWords(names, 3)}, and clients get no answer`,
    ...explainNoTakeover(move, cluster),
  }
}

/**
 * Reports a VIP that ends on a director whose tracker has failed. `move.failed` lists the failed trackers of all directors.
 * That is OK if the user has declared each of them a preference: its weight only says which director is preferred.
 */
function judgeStay(move: Move, cluster: Cluster): SharedVipConcern | undefined {
  const failedOnOwner = move.failed.filter(({ director }) => move.after.includes(director))
  if (failedOnOwner.length === 0) return undefined
  const lastRealFailure = failedOnOwner.findLast(({ tracker }) => !cluster.preferences.includes(tracker.name))
  const place = failedOnOwner.length < move.failed.length ? `on ${move.after[0]}` : 'there'
  const describeStay = (names: readonly string[]) =>
    hasMoved(move)
      ? `${withVerb(names, 'moves', 'move', 3)} to ${move.after[0]}`
      : `${withVerb(names, 'stays', 'stay', 3)} ${place}`
  if (lastRealFailure === undefined) {
    const names = failedOnOwner.map(({ tracker }) => tracker.name)
    const because = `you have declared ${joinWords(names)} as ${plural(names.length, 'a preference', 'preferences')}`
    return { rule: 'weight-is-preference', state: 'OK', describe: describeStay, because }
  }
  const reason = explainNoTakeover(move, cluster)
  const { kind, name } = lastRealFailure.tracker
  const declare = `If the weight is only a preference, add ${name} to preferences: in the site file, or use --preference`
  const { instances = [] } = findSimulated(cluster.situation, lastRealFailure.director)?.model ?? {}
  const { trackers = [] } = findNamed(instances, move.instance)?.candidate ?? {}
  // The weight is too small to move the VIP, and a fix exists. The only tracker of an instance is hardly a mere preference.
  const mayBePreference =
    reason.values?.reason === 'weight' &&
    reason.actions?.[0]?.kind === 'fix' &&
    trackers.some(tracker => tracker.name !== name)
  return {
    rule: 'vip-would-stay',
    state: 'CRITICAL',
    describe: names => `${describeStay(names)}${kind === 'interface' ? '' : ', and clients get no answer'}`,
    ...reason,
    ...(mayBePreference && { actions: [...(reason.actions ?? []), elsewhere(fix(declare))] }),
  }
}

/** Reports a failover that takes too long. If only trackers that are declared as preferences fail, clients have no outage. */
function judgeOutageTime(move: Move, cluster: Cluster): SharedVipConcern | undefined {
  const { most: max = 0 } = findOutageSeconds(move) ?? {}
  const isPreferred =
    move.failed.length > 0 && move.failed.every(({ tracker }) => cluster.preferences.includes(tracker.name))
  if (max <= outageThresholds.slow || isPreferred) return undefined
  const delay = move.obstacles.find(({ kind }) => kind === 'preempt delay')
  return {
    rule: 'failover-slow',
    state: max > outageThresholds.harmful ? 'CRITICAL' : 'WARNING',
    describe: names => `clients of ${joinWords(names, 3)} get no answer for up to ${formatSeconds(max)}`,
    values: { seconds: Math.round(max) },
    ...(delay === undefined ? explainTimers(move) : explainMove(delay, move, cluster)),
  }
}

function explainTimers({ failed }: Move): DoubtExplanation & Pick<SharedVipConcern, 'isByDesign'> {
  const tracker = failed.at(-1)?.tracker.name
  const [event, setting] =
    tracker === undefined
      ? ['that the MASTER is gone', 'advert_int']
      : [`the failure of ${tracker}`, 'its interval or fall']
  const actions = [
    elsewhere(fix(`If that is too slow, lower ${setting}`)),
    ...(tracker === undefined ? [rollOut] : []),
  ]
  return { because: `keepalived needs so long to notice ${event}`, actions, isByDesign: true }
}
