/** Predicts what a failover does to the virtual servers, and which real servers the new director uses. */

import { findNamed, undefinedIfEmpty } from '#data/lists.ts'
import type { DescribedModel } from '#keepalived-conf/configuration.ts'
import { gatewaysOf } from '#keepalived-conf/gateways.ts'
import type { SecondsRange, SimulatedCluster, SimulatedDirector } from '../cluster-state.ts'
import type { FailoverResult, VipFailoverResult } from '../vrrp/failover-result.ts'
import { countLosses } from './connection-losses.ts'
import { translateKey } from './matching-marks.ts'
import { failChecks, isOverloaded, predictOutcome } from './outcome.ts'
import {
  countOpen,
  type DirectorPool,
  hasAlpha,
  hasHealthCheck,
  isDown,
  isServing,
  listServerAddresses,
  poolsOf,
  type SimulatedPool,
  type SimulatedServer,
} from './pool.ts'
import type { PredictedServiceImpact } from './service-impact.ts'
import { timeToAdmit, timeToNotice } from './timing.ts'
import type { ServiceAnchors } from './vip-owners.ts'

/** A move of clients from one director to another. `course` is the result of the VRRP simulation for their VIPs. */
interface Move {
  readonly from?: SimulatedDirector
  readonly to: SimulatedDirector
  readonly course: VipFailoverResult
}

/**
 * Predicts the effect on the virtual servers whose clients get another director, and on those that lose the gateway of their
 * real servers. `anchors` maps a service to the VIP or instance that it follows, where keepalived.conf does not show that.
 */
export function moveServices(
  before: SimulatedCluster,
  course: FailoverResult,
  anchors: ServiceAnchors = new Map(),
): PredictedServiceImpact[] {
  const moves = course.vips.flatMap(vip => findMove(vip, before, course.after) ?? [])
  if (moves.length === 0) return []
  const found = new Map<string, PredictedServiceImpact>()
  const add = (key: string, move: Move, mayStay?: true) => {
    if (!found.has(key)) found.set(key, { ...moveService(key, move, before), mayStay })
  }
  const keysByAnchor = Map.groupBy(anchors.keys(), key => anchors.get(key))
  for (const move of moves) {
    const { vips, instance } = move.course
    // A director that only has the virtual server afterwards has not had clients for it.
    const owner = move.from ?? move.to
    const pools = poolsOf(owner)
    for (const vip of vips) for (const key of listKeys(owner.model, vip)) add(key, move)
    for (const anchor of [...vips, instance])
      for (const key of keysByAnchor.get(anchor) ?? []) if (pools.has(key)) add(key, move)
  }
  // A firewall mark without an anchor only moves for certain if all VIPs go to one director. Otherwise it gets `mayStay`.
  for (const [from, own] of Map.groupBy(moves, move => move.from)) {
    const [move] = own
    if (move === undefined) continue
    const keeps = course.vips.some(({ after }) => from !== undefined && after.includes(from.name))
    const isSure = !keeps && own.every(({ to }) => to === move.to)
    for (const key of listKeys((from ?? move.to).model, undefined))
      if (!anchors.has(key)) add(key, move, isSure ? undefined : true)
  }
  for (const parted of listSeparatedFromGateway(course, anchors, found)) found.set(parted.key, parted)
  return [...found.values()]
}

/** Returns the move of the VIPs of an instance, if they get a new owner. Of several owners afterwards, the new one counts. */
function findMove(
  course: VipFailoverResult,
  before: SimulatedCluster,
  after: SimulatedCluster,
): Move | undefined {
  const name = course.after.find(each => !course.before.includes(each))
  if (name === undefined) return undefined
  const to = findNamed(after.directors, name)
  const from = before.directors.find(director => course.before.includes(director.name))
  return to && { from, to, course }
}

function moveService(
  key: string,
  { from, to, course }: Move,
  before: SimulatedCluster,
): PredictedServiceImpact {
  const earlier = findNamed(before.directors, to.name)
  const own = translateKey(key, to, before)
  // A reload adds this virtual server, so the table cannot have it yet.
  const isNew = earlier !== undefined && earlier.model !== to.model && !poolsOf(earlier).has(own)
  const old = from && poolsOf(from).get(key)
  const pool = poolsOf(isNew ? { model: to.model } : to).get(own)
  const place = { key, vip: (old ?? pool)?.vip, director: to.name }
  if (pool === undefined) {
    const { after = [], outcome: was } = old ? predictOutcome(old) : {}
    const broken = old && from?.kernel && countOpen(old.members)
    const lost = { outcome: 'missing', cause: 'not configured' } as const
    return { ...place, from: from?.name, before: after, was, after: [], ...lost, broken }
  }
  const isStarting = earlier?.keepalived === 'stopped' || earlier?.keepalived === 'host down'
  const started = isStarting ? (course.settled ?? { least: 0, most: 0 }) : undefined
  return {
    ...place,
    ...takeOver(from && old && { director: from, pool: old }, { director: to, pool }, started),
  }
}

const knownKeys = new WeakMap<DescribedModel, ReadonlyMap<string | undefined, readonly string[]>>()

/** Lists the keys of the virtual servers on a VIP, or those of the firewall marks if `vip` is undefined. */
function listKeys(model: DescribedModel, vip: string | undefined): readonly string[] {
  const byVip = knownKeys.getOrInsertComputed(model, () => {
    const pools = poolsOf({ model })
    return Map.groupBy(pools.keys(), key => pools.get(key)?.vip)
  })
  return byVip.get(vip) ?? []
}

/**
 * Lists the NAT services whose VIP and gateway end up on different directors.
 * With NAT, the responses must pass the director that has the VIP, so the gateway of the real servers must be there too.
 */
function listSeparatedFromGateway(
  { after, vips }: FailoverResult,
  anchors: ServiceAnchors,
  moved: ReadonlyMap<string, PredictedServiceImpact>,
): PredictedServiceImpact[] {
  if (after.directors.every(({ model }) => gatewaysOf(model).size === 0)) return []
  const resultOf = new Map(vips.flatMap(vip => [vip.instance, ...vip.vips].map(name => [name, vip])))
  return after.directors.flatMap(director =>
    [...gatewaysOf(director.model)].flatMap(([key, gateways]) => {
      const pool = poolsOf(director).get(key)
      const result = resultOf.get(anchors.get(key) ?? pool?.vip ?? '')
      if (pool === undefined || result?.after.length !== 1 || result.after[0] !== director.name) return []
      const gateway = findGateway(result, gateways, resultOf)
      return gateway === undefined ? [] : cutOff(pool, director.name, gateway, moved.get(key))
    }),
  )
}

/**
 * Returns the gateway that is separated from the VIP, or undefined if one is still with it.
 * Of several addresses, the real servers use one that was with the VIP before.
 */
function findGateway(
  result: VipFailoverResult,
  gateways: readonly string[],
  resultOf: ReadonlyMap<string, VipFailoverResult>,
): PredictedServiceImpact['gateway'] {
  let parted: PredictedServiceImpact['gateway']
  for (const address of gateways) {
    const { before = [], after = [] } = resultOf.get(address) ?? {}
    if (result.before.length > 0 && !before.some(name => result.before.includes(name))) continue
    if (after.some(name => result.after.includes(name))) return undefined
    if (after[0] !== undefined) parted ??= { address, director: after[0] }
  }
  return parted
}

function cutOff(
  pool: SimulatedPool,
  director: string,
  gateway: PredictedServiceImpact['gateway'],
  moved: PredictedServiceImpact | undefined,
): PredictedServiceImpact {
  const { after, outcome } = predictOutcome(pool)
  const { from, before = after, was = outcome } = moved ?? {}
  // The other director can translate the answers of connections that it has copies of, so their number is unknown.
  return { key: pool.key, vip: pool.vip, director, from, before, after, was, outcome: 'no way back', gateway }
}

type Effects = Omit<PredictedServiceImpact, 'key' | 'vip' | 'director'>

/**
 * Predicts what the clients of a virtual server get from another director. `old` is undefined if no director had them.
 * `started` is set if the new keepalived has only just started: the seconds from then until it gets the clients.
 */
function takeOver(
  old: DirectorPool | undefined,
  next: DirectorPool,
  started: SecondsRange | undefined,
): Effects {
  const { after: before = [], outcome: was } = old ? predictOutcome(old.pool) : {}
  const isUnchecked = started !== undefined || next.pool.block.haSuspend
  const { pool, ...first } = isUnchecked
    ? beginChecks(old?.pool, next, started)
    : findUndrainedServers(old?.pool, next.pool)
  const result = predictOutcome(pool)
  const isFull =
    result.outcome === 'served' && old && isOverloaded(pool, old.pool) && !isOverloaded(old.pool, old.pool)
  const losses = old === undefined ? { broken: 0 } : countLosses(old, next, started !== undefined)
  const isLost = result.outcome === 'missing' && old?.director.kernel !== undefined
  return {
    from: old?.director.name,
    before,
    was,
    ...first,
    ...result,
    ...(isFull && { outcome: 'some refused', cause: 'threshold' }),
    ...(isLost ? { broken: countOpen(old.pool.members) } : losses),
  }
}

type PoolAtTakeover = { readonly pool: SimulatedPool } & Pick<
  PredictedServiceImpact,
  'wrong' | 'noticed' | 'cause' | 'quorum'
>

/**
 * Lists the drained real servers that the new director would use. It runs its own health checks, so its table counts.
 * But it does not know that somebody has drained a real server.
 */
function findUndrainedServers(old: SimulatedPool | undefined, pool: SimulatedPool): PoolAtTakeover {
  const isDrained = (member: SimulatedServer) =>
    old !== undefined && member.real !== undefined && member.weight === 0 && !isDown(member, old)
  const drained = new Set(listServerAddresses(old?.members.filter(isDrained) ?? []))
  for (const { address } of old?.members.filter(isServing) ?? []) drained.delete(address)
  const wrong = listServerAddresses(
    pool.members.filter(member => isServing(member) && drained.has(member.address)),
  )
  return { pool, wrong: undefinedIfEmpty(wrong) }
}

/**
 * Predicts the pool of a director whose health checks have not run yet.
 * They will find what those of the other director have found. `wrong` are dead servers that get clients until `noticed`.
 */
function beginChecks(
  old: SimulatedPool | undefined,
  next: DirectorPool,
  started: SecondsRange | undefined,
): PoolAtTakeover {
  const configured = poolsOf({ model: next.director.model }).get(next.pool.key) ?? next.pool
  if (next.pool.isMissing && started === undefined) return { pool: next.pool }
  const dead = new Set(old && listServerAddresses(old.members.filter(member => isDown(member, old))))
  const isDead = (member: SimulatedServer) => dead.has(member.address) && hasHealthCheck(member)
  const settled = failChecks(configured, isDead)
  const isAdmitted = (member: SimulatedServer) => !hasAlpha(member)
  const isGuessed = started !== undefined || next.director.table === undefined
  const early = (isGuessed ? configured.members.filter(isAdmitted) : next.pool.members).filter(
    server => isServing(server) && !server.isSorry,
  )
  // With ha_suspend, the checks only begin with the VIP.
  const isSuspended = next.pool.block.haSuspend
  const [first, lead] = isSuspended ? (['delayLoop', 0] as const) : (['warmup', started?.least ?? 0] as const)
  const cause = isSuspended ? 'ha_suspend' : 'start'
  const wrong = early.filter(isDead)
  const waiting = settled.pool.members.filter(member => isServing(member) && !member.isSorry)
  const isEmpty = early.length === 0 && waiting.length > 0
  if (wrong.length === 0 && !isEmpty) return settled
  const time = isEmpty ? timeToAdmit(waiting, first) : timeToNotice(wrong, first)
  if (time !== undefined && time.most <= lead) return settled
  const noticed = time && { least: Math.max(0, time.least - lead), most: time.most - lead }
  return isEmpty
    ? { ...settled, noticed, cause: waiting.some(isAdmitted) ? cause : 'alpha' }
    : { ...settled, noticed, cause, wrong: listServerAddresses(wrong) }
}
