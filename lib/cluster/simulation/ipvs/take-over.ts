import type { Seconds } from '@lvs/checks/simulation'
import { countLosses } from './connections.ts'
import type { ServiceCourse } from './course.ts'
import { failChecks, isOverloaded, serve } from './outcome.ts'
import {
  addressesOf,
  countOpen,
  type DirectorPool,
  hasAlpha,
  hasHealthCheck,
  isDown,
  isServing,
  type Member,
  poolsOf,
  type SimulatedPool,
} from './pool.ts'
import { timeToAdmit, timeToNotice } from './timing.ts'

type Effects = Omit<ServiceCourse, 'key' | 'vip' | 'director'>

/**
 * What the clients of a virtual server get from another director.
 * @param old undefined if no director had them
 * @param started if its keepalived has only just started: the seconds from then until it gets the clients
 */
export function takeOver(
  old: DirectorPool | undefined,
  next: DirectorPool,
  started: Seconds | undefined,
): Effects {
  const { after: before = [], outcome: was } = old ? serve(old.pool) : {}
  const isUnchecked = started !== undefined || next.pool.block.haSuspend
  const { pool, ...first } = isUnchecked
    ? beginChecks(old?.pool, next, started)
    : compare(old?.pool, next.pool)
  const result = serve(pool)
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

type First = { readonly pool: SimulatedPool } & Pick<ServiceCourse, 'wrong' | 'noticed' | 'cause' | 'quorum'>

/** The director runs its own health checks, so its table counts. But it does not know that somebody has drained a real server. */
function compare(old: SimulatedPool | undefined, pool: SimulatedPool): First {
  const isDrained = (member: Member) =>
    old !== undefined && member.real !== undefined && member.weight === 0 && !isDown(member, old)
  const drained = new Set(addressesOf(old?.members.filter(isDrained) ?? []))
  for (const { address } of old?.members.filter(isServing) ?? []) drained.delete(address)
  const wrong = addressesOf(pool.members.filter(each => isServing(each) && drained.has(each.address)))
  return { pool, wrong: wrong.length > 0 ? wrong : undefined }
}

/** The health checks of the director have not run yet. They will find what those of the other director have found. */
function beginChecks(
  old: SimulatedPool | undefined,
  next: DirectorPool,
  started: Seconds | undefined,
): First {
  const configured = poolsOf({ model: next.director.model }).get(next.pool.key) ?? next.pool
  if (next.pool.isMissing && started === undefined) return { pool: next.pool }
  const dead = new Set(old && addressesOf(old.members.filter(each => isDown(each, old))))
  const isDead = (member: Member) => dead.has(member.address) && hasHealthCheck(member)
  const settled = failChecks(configured, isDead)
  const isAdmitted = (member: Member) => !hasAlpha(member)
  const isGuessed = started !== undefined || next.director.table === undefined
  const early = (isGuessed ? configured.members.filter(isAdmitted) : next.pool.members).filter(
    each => isServing(each) && !each.isSorry,
  )
  // With ha_suspend, the checks only begin with the VIP.
  const isSuspended = next.pool.block.haSuspend
  const [first, lead] = isSuspended ? (['delayLoop', 0] as const) : (['warmup', started?.least ?? 0] as const)
  const cause = isSuspended ? 'ha_suspend' : 'start'
  const wrong = early.filter(isDead)
  const waiting = settled.pool.members.filter(each => isServing(each) && !each.isSorry)
  const isEmpty = early.length === 0 && waiting.length > 0
  if (wrong.length === 0 && !isEmpty) return settled
  const time = isEmpty ? timeToAdmit(waiting, first) : timeToNotice(wrong, first)
  if (time !== undefined && time.most <= lead) return settled
  const noticed = time && { least: Math.max(0, time.least - lead), most: time.most - lead }
  return isEmpty
    ? { ...settled, noticed, cause: waiting.some(isAdmitted) ? cause : 'alpha' }
    : { ...settled, noticed, cause, wrong: addressesOf(wrong) }
}
