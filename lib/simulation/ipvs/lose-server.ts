import type { ServiceCourse } from './course.ts'
import type { Placed } from './holders.ts'
import { countEntries, failChecks, isOverloaded, serve } from './outcome.ts'
import { addressesOf, countOpen, isServing, type Member } from './pool.ts'
import { timeToNotice } from './timing.ts'

/** What happens to a virtual server if the real server with these addresses stops answering. */
export function loseServer({ director, pool }: Placed, addresses: ReadonlySet<string>): ServiceCourse {
  const isLost = ({ address }: Member) => addresses.has(address)
  const isChecked = ({ real }: Member) => (real?.checkers.length ?? 0) > 0
  const lost = pool.members.filter(isLost)
  const serving = lost.filter(isServing)
  const { after: before, outcome: was } = serve(pool)
  const { pool: rest, quorum } = failChecks(pool, each => isLost(each) && isChecked(each))
  const result = serve(rest)
  const course: ServiceCourse = {
    key: pool.key,
    vip: pool.vip,
    director: director.name,
    before,
    was,
    ...result,
    quorum,
    noticed: timeToNotice(serving),
    broken: director.kernel?.services && countOpen(lost),
  }
  // A sorry server has no health check either.
  const unnoticed = rest.members.filter(each => isLost(each) && isServing(each))
  if (unnoticed.length > 0) {
    const after = result.after.filter(each => !addresses.has(each))
    const outcome = after.length > 0 ? 'some fail' : 'no server'
    return {
      ...course,
      after,
      outcome,
      cause: 'no health check',
      wrong: addressesOf(unnoticed),
      noticed: undefined,
    }
  }
  if (result.outcome !== 'served' || serving.length === 0) return course
  const keepsClients =
    pool.block.persistence !== undefined && director.kernel?.settings.expire_quiescent_template === 0
  if (keepsClients && serving.some(({ real }) => real?.inhibitOnFailure))
    return { ...course, outcome: 'some fail', cause: 'persistence', wrong: addressesOf(serving) }
  const entries = countEntries(pool)
  const isFull = isOverloaded(rest, entries) && !isOverloaded(pool, entries)
  return isFull ? { ...course, outcome: 'some refused', cause: 'threshold' } : course
}
