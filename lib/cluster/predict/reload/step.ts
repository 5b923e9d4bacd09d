/**
 * Predicts what happens when one director loads its new file.
 * `plan` is the comparison of the `loaded` and the `next` configuration, and `plan.result` says whether keepalived accepts it.
 * `health` has the results of trying the new health checks. `waiting` is set if the new file is on the director already.
 */

import { keysOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import type { VipFailoverResult } from '@lvs/host/simulation'
import { count, joinWords, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import type { Concern } from '#model/problem.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import { assess, assessStart, changeDirector } from '../assess.ts'
import { listGeneralGaps } from '../gaps.ts'
import { findLeaders, findSimulated, simulateEvents } from '../moves.ts'
import {
  countBroken,
  makePrediction,
  type SimulatedPrediction,
  sortConcerns,
  type WhatIfQuestion,
} from '../prediction.ts'
import { doubtCure } from '../present-problems.ts'
import { joinServices } from '../sentences.ts'
import { listPrograms } from '../services/places.ts'
import { listUntriedSchedulers } from '../services/schedulers.ts'
import { listReloadChanges } from './changes.ts'
import { judgeScripts, listDoubts, listGaps } from './gaps.ts'
import type { PlannedReload } from './health.ts'
import { judgeEdits, judgeMistakes, judgeRejection } from './judge-file.ts'
import {
  judgeNewAddresses,
  judgeNewMethods,
  judgeVirtualMacs,
  listUntriedPorts,
  listUntriedVirtualMacs,
} from './judge-network.ts'
import { judgeNewServers } from './judge-new-servers.ts'
import {
  applyFailingChecks,
  hasClients,
  judgeServices,
  listCourses,
  type ReloadContext,
} from './judge-services.ts'
import { isStopped, listHeld } from './pending.ts'
import { hasTest, type ReloadPlan } from './simulation/plan.ts'
import { applyServices } from './simulation/services.ts'

/** Simulates the reload of one director, or its start if keepalived is stopped. `earlier` are the directors before it. */
export function simulateReload(
  reload: PlannedReload,
  cluster: Cluster,
  earlier: readonly string[],
): SimulatedPrediction {
  const { host, plan, health } = reload
  const isStart = isStopped(cluster, host)
  const action = isStart ? `start keepalived on ${host}` : `reload ${host}`
  const result = isStart ? findStartResult(reload) : plan.result
  const withResult: PlannedReload = { ...reload, plan: { ...plan, result } }
  const played = result === 'loaded' ? playLoad(withResult, cluster) : playRejection(withResult, cluster)
  // Skip the mistakes that a concern of the simulation reports already. Its `values.rule` or `values.reason` is their rule.
  const mistakes = judgeMistakes(reload).filter(
    ({ values }) =>
      !played.concerns.some(concern => (concern.values?.rule ?? concern.values?.reason) === values?.rule),
  )
  return {
    ...played,
    condition: `you ${action}${earlier.length === 0 ? '' : ` after ${joinWords(earlier)}`}`,
    concerns: sortConcerns([
      ...played.concerns,
      ...(result === 'loaded' ? mistakes : []),
      ...listDoubts(reload),
    ]),
    changes: listReloadChanges(withResult),
    notes: [...describeState(reload), ...played.notes],
    unseen: [
      ...health.gaps,
      ...listGaps(reload),
      ...listUntriedPorts(reload, cluster),
      ...listUntriedSchedulers(cluster, host, reload.next.model),
      ...played.unseen,
    ],
  }
}

/** Returns the result of a start with the new file. If that has reload_check_config, a failed test ends keepalived (`strict`). */
function findStartResult({ mistakes, next, testFailure }: PlannedReload): ReloadPlan['result'] {
  if (mistakes.some(({ isFatal }) => isFatal)) return 'fatal'
  return hasTest(next) && testFailure !== undefined ? 'strict' : 'loaded'
}

function* describeState({ host, waiting, health: { passed } }: PlannedReload): Generator<string> {
  const verb = waiting?.refusedFor === undefined ? 'has not loaded it' : 'has refused it at its last reload'
  if (waiting !== undefined) yield `the new file is on ${host}, but keepalived ${verb}`
  if (passed.length > 0) yield `${withVerb(passed, 'passes', 'pass', 3)} the new health checks from ${host}`
}

/**
 * Predicts a reload, or a start, in which keepalived accepts the new file.
 * For a reload, assess() simulates the election. This function adds what the edits do to the IPVS table and to the network.
 */
function playLoad(reload: PlannedReload, cluster: Cluster): SimulatedPrediction {
  const { host, plan, next } = reload
  // The models of all directors must be comparable. With files alone, all have their passwords (`whole`), otherwise checksums.
  const model = (cluster.isFilesOnly && next.whole) || next.model
  if (isStopped(cluster, host))
    return addNewServers(assessStart(cluster, { kind: 'reload', host }, model), reload, cluster)
  const played = assess(cluster, { kind: 'reload', host }, [{ kind: 'reloads', director: host, model }])
  const director = findSimulated(cluster.situation, host)
  const isActive = findActive(played.vips, host, cluster)
  const context: ReloadContext = { ...reload, isLive: director?.table !== undefined, isActive }
  const impacts = listCourses(context)
  const pools = plan.services.flatMap(({ after }) =>
    after === undefined ? [] : applyFailingChecks(after, reload).pool,
  )
  const keysOfImpacts = new Set(keysOf(impacts))
  // `isPresent` marks a concern about clients that are affected already.
  const { present = [], caused = [] } = Object.groupBy(played.concerns, ({ values }) =>
    values?.isPresent ? 'present' : 'caused',
  )
  const prediction: SimulatedPrediction = {
    ...played,
    outcome: `keepalived applies ${count(plan.edits.length, 'change')}; ${played.outcome}`,
    concerns: [
      ...caused.map(each => judgeIntended(each, reload, played, cluster)),
      ...present.map(each => judgeRepair(each, context, cluster)),
      ...judgeServices(context),
      ...judgeNewAddresses(context, cluster),
      ...judgeVirtualMacs(host, played.vips, cluster),
      ...judgeEdits(reload),
      ...judgeScripts(reload, cluster),
    ],
    services: [
      ...played.services.filter(({ key, director }) => director !== host || !keysOfImpacts.has(key)),
      ...impacts,
    ],
    unseen: [...played.unseen, ...listUntriedVirtualMacs(host, played.vips, cluster)],
    broken: countBroken([played, ...impacts]),
    after: changeDirector(played.after, host, applyServices(director ?? {}, pools)),
  }
  return addNewServers(prediction, reload, cluster)
}

/** Adds what is known about the servers that get clients for the first time. */
export function addNewServers(
  played: SimulatedPrediction,
  { newServers, health }: Pick<PlannedReload, 'newServers'> & Partial<Pick<PlannedReload, 'health'>>,
  cluster: Cluster,
): SimulatedPrediction {
  const { host } = played.question
  const isActive = findActive(played.vips, host, cluster)
  const { concerns, notes, unseen } = judgeNewServers(newServers, { host, isActive, health }, cluster)
  return {
    ...played,
    concerns: [...played.concerns, ...concerns, ...judgeNewMethods(newServers, { host, isActive }, cluster)],
    notes: [...played.notes, ...notes],
    unseen: [...unseen, ...played.unseen],
  }
}

/**
 * Returns a test for whether a director has the clients of a service.
 * If no instance has its VIP, any MASTER may have them, and so may a director without instances.
 */
function findActive(
  moves: readonly VipFailoverResult[],
  host: string,
  cluster: Cluster,
): ReloadContext['isActive'] {
  // Maps a firewall mark to its VIP, and a floating address to its instance. Below: a VIP that loses its only owner still counts.
  const anchors = findLeaders(cluster)
  const isHeld = ({ before, after }: VipFailoverResult) =>
    after.includes(host) || (after.length === 0 && before.includes(host))
  const held = new Map(
    moves.flatMap(move => [move.instance, ...move.vips].map(name => [name, isHeld(move)] as const)),
  )
  const mayHold = moves.length === 0 || moves.some(isHeld)
  return ({ key, vip }) => held.get(anchors.get(key) ?? vip ?? '') ?? mayHold
}

/**
 * Turns the concern about a present outage into a doubt, if the director with its clients loads an edit.
 * The edit may be the repair, and the model does not know every cause, so it cannot predict whether the outage lasts.
 */
function judgeRepair(concern: Concern, { plan, isActive }: ReloadContext, { services }: Cluster): Concern {
  const { services: keys = [] } = concern.about
  const failing = services.filter(({ key }) => keys.includes(key))
  if (plan.edits.length === 0 || !failing.every(isActive)) return concern
  return { ...concern, ...doubtCure(failing.map(nameService)) }
}

/** Rewords the concern about a VIP that has no owner on purpose: it is new, or the new file removes it. */
function judgeIntended(
  concern: Concern,
  { loaded, next, plan }: PlannedReload,
  { vips: moves }: SimulatedPrediction,
  cluster: Cluster,
): Concern {
  const { vips = [] } = concern.about
  const isVacant: boolean = moves.some(move => move.after.length === 0 && move.vips.includes(vips[0] ?? ''))
  if (concern.state !== 'CRITICAL' || !isVacant) return concern
  const has = ({ instances }: DescribedModel, vip: string) =>
    instances.some(instance => instance.vips.some(({ address }) => address === vip))
  const names = joinWords(vips, 3)
  const wasHeld = moves.some(move => move.before.length > 0 && move.vips.some(vip => vips.includes(vip)))
  if (!wasHeld && vips.every(vip => has(next.model, vip) && !has(loaded.model, vip)))
    return {
      ...concern,
      state: 'OK',
      text: `no director has the new VIP ${names} yet`,
      because: 'the MASTER does not have it in its file',
      actions: [],
      location: undefined,
    }
  if (!wasHeld || vips.some(vip => has(next.model, vip))) return concern
  const isUsed = plan.services.some(
    ({ vip = '', before }) => vips.includes(vip) && before !== undefined && hasClients(before),
  )
  // Only IPVS keeps a record of clients, so nothing shows that those of a program have gone.
  const programs: string = joinServices(listPrograms(cluster, new Set(vips)))
  const use: string = isUsed ? 'clients still use it' : programs && `a program still serves ${programs}`
  return {
    rule: 'vip-would-be-removed',
    state: use ? 'CRITICAL' : 'WARNING',
    text: `no director has ${names}, and ${use ? 'its' : 'any'} clients get no answer`,
    because: `the new file lacks it${use && `, but ${use}`}`,
    actions: [fix('Keep the VIP until its clients have gone')],
    about: concern.about,
  }
}

/** Predicts a reload in which keepalived keeps the loaded file (`refused`, `test fails`), or exits (`fatal`, `strict`). */
function playRejection(reload: PlannedReload, cluster: Cluster): SimulatedPrediction {
  const { host, plan, mistakes } = reload
  const question: WhatIfQuestion = { kind: 'reload', host }
  const concerns = judgeRejection(reload, listHeld(cluster, host))
  const unseen = listGeneralGaps(cluster)
  const base = makePrediction(question, { outcome: 'nothing changes', concerns, unseen })
  if (plan.result === 'refused' || plan.result === 'test fails') {
    const hasOthers = plan.edits.some(({ effect }) => effect !== 'refused')
    const notes = hasOthers ? ['none of these changes has an effect until keepalived accepts the file'] : []
    return { ...base, notes, after: cluster.situation }
  }
  const { vips, after } = simulateEvents(cluster, [{ kind: 'stops', director: host }])
  // If the VRRP process hits the mistake, it exits and leaves its VIPs behind. If another process exits first, they are removed.
  const isCertain =
    plan.result === 'fatal' &&
    mistakes.every(({ rule, isFatal }) => !isFatal || findConfigRule(rule)?.breaks?.includes('keepalived'))
  const keepVips = (move: VipFailoverResult): VipFailoverResult => {
    if (!move.before.includes(host)) return move
    const { vips, instance, before, obstacles } = move
    const doubt = isCertain ? move.doubt : ({ director: host, kind: 'not modelled' } as const)
    return { vips, instance, before, obstacles, after: [host, ...move.after], doubt }
  }
  return { ...base, outcome: 'keepalived ends', vips: vips.map(keepVips), after }
}
