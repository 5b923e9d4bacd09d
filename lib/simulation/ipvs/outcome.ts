import type { ServiceCourse } from './course.ts'
import { addressesOf, isServing, type Member, type Pool } from './pool.ts'

type Result = Pick<ServiceCourse, 'after' | 'outcome' | 'cause'>

const known = new WeakMap<Pool, Result>()

/** What new clients get from a virtual server. */
export function serve(pool: Pool): Result {
  return known.getOrInsertComputed(pool, schedule)
}

function schedule(pool: Pool): Result {
  if (pool.isMissing) return { after: [], outcome: 'missing' }
  const serving = pool.members.filter(isServing)
  const after = addressesOf(serving)
  if (serving.length === 0) return { after, outcome: 'no server' }
  if (serving.every(({ isSorry }) => isSorry)) return { after, outcome: 'sorry server' }
  if (lacksFallback(pool) && pool.members.some(each => isHashedInVain(each, pool)))
    return { after, outcome: 'some refused', cause: 'hash' }
  return { after, outcome: 'served' }
}

/** sh and mh refuse the clients of a real server with weight 0, unless their fallback flag is set. */
export function lacksFallback({ scheduler, block }: Pool): boolean {
  return (scheduler === 'sh' || scheduler === 'mh') && !block.flags.includes(`${scheduler}-fallback`)
}

/** mh sends no clients to a real server that never had another weight than 0. */
function isHashedInVain({ weight, real, entries }: Member, { scheduler }: Pool): boolean {
  return weight === 0 && (scheduler === 'sh' || entries > 0 || (real?.weight ?? 0) > 0)
}

/** Whether so many connections fill all real servers up to their uthreshold. The kernel counts those that have ended too. */
export function isOverloaded({ members }: Pool, entries: number): boolean {
  const limits = members.filter(isServing).map(({ real }) => real?.upper ?? 0)
  return limits.length > 0 && !limits.includes(0) && entries >= limits.reduce((sum, each) => sum + each, 0)
}

export function countEntries({ members }: Pool): number {
  return members.reduce((sum, { entries }) => sum + entries, 0)
}

/**
 * The virtual server after the health checks of some real servers have failed (update_quorum_state in ipwrapper.c of keepalived).
 * @returns `quorum` if this loses it
 */
export function failChecks(
  pool: Pool,
  isFailing: (member: Member) => boolean,
): { readonly pool: Pool; readonly quorum?: ServiceCourse['quorum'] } {
  const withdraw = (member: Member): Member => ({
    ...member,
    weight: member.real?.inhibitOnFailure && member.weight !== undefined ? 0 : undefined,
  })
  const members = pool.members.map(each => (each.real && isFailing(each) ? withdraw(each) : each))
  const needed = Math.max(1, pool.block.quorum - pool.block.hysteresis)
  const weight = weigh(members)
  if (weight >= needed || weigh(pool.members) < needed) return { pool: { ...pool, members } }
  const replaced = members.map(each =>
    each.isSorry ? { ...each, weight: 1 } : each.real ? withdraw(each) : each,
  )
  return {
    pool: { ...pool, members: pool.block.sorryServer === undefined ? members : replaced },
    quorum: { weight, needed },
  }
}

/** keepalived counts its own weights, and does not see those that somebody has set with ipvsadm. */
function weigh(members: readonly Member[]): number {
  return members.reduce((sum, { real, weight }) => {
    if (real === undefined || weight === undefined || (weight === 0 && real.inhibitOnFailure)) return sum
    return sum + (real.dynamicWeight ? weight : real.weight)
  }, 0)
}
