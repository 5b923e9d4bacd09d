/**
 * Finds the virtual servers whose clients get no answer from any real server, as after a wrong route back to them.
 * A SYN flood leaves the same entries, but beside the usual connections. Here, they have taken their place.
 */
import {
  keyOfServer,
  maxRunIntervalSeconds,
  shareOf,
  sumBuckets,
  type TimeBucket,
} from '@lvs/checks/balancers'
import { isUnanswered, listBorders, listBuckets } from './counts.ts'
import type { Entry, PoolEntries } from './entries.ts'

/** The answered connections per second of a virtual server, and when a look has last confirmed them. */
export type UsualRate = readonly [key: string, perSecond: number, time: number]

const min = { connections: 10, clients: 3, perSecond: 0.5 }
/** The shares of unanswered connections. */
const shares = { calm: 0.2, cutOff: 0.7 }

/**
 * Returns the buckets of the real servers, only for such virtual servers, and the rates for the next look.
 * @param oneIn the list is a sample of one in so many connections
 */
export function findCutOff(
  pools: readonly PoolEntries[],
  stored: readonly UsualRate[] | undefined,
  now: number,
  oneIn: number = 1,
): { readonly stretches: Map<string, TimeBucket[]>; readonly rates: UsualRate[] } {
  const isRecent = (each: UsualRate): boolean => now - each?.[2] < maxRunIntervalSeconds * 1000
  const known = new Map((Array.isArray(stored) ? stored : []).filter(isRecent).map(each => [each[0], each]))
  const buckets = new Map<string, TimeBucket[]>()
  const rates = pools.flatMap(({ key, reach, servers }): [UsualRate] | [] => {
    const all: Entry[] = servers.flatMap(({ entries }) => entries)
    const course: TimeBucket[] = listCourse(all, reach)
    const [, earlier] = known.get(key) ?? []
    const { size: clients } = new Set(all.filter(isUnanswered).map(({ client }) => client))
    const lost: number | undefined =
      clients < min.clients ? undefined : findLostRate(course, earlier && earlier / oneIn)
    for (const { endpoint, entries } of lost === undefined ? [] : servers)
      buckets.set(keyOfServer(key, endpoint), listCourse(entries, reach))
    const rate: number | undefined = lost ?? findCalmRate(course)
    return rate === undefined ? [] : [[key, rate * oneIn, now]]
  })
  return { stretches: buckets, rates }
}

function listCourse(entries: readonly Entry[], reach: number): TimeBucket[] {
  const answered: Entry[] = entries.filter(each => !isUnanswered(each))
  return listBuckets(answered, entries.filter(isUnanswered), listBorders(reach))
}

/** The rate of the clients before they were cut off. undefined if they are not. */
function findLostRate(course: readonly TimeBucket[], remembered: number | undefined): number | undefined {
  return course.flatMap((_, at) => {
    const since: TimeBucket = sumBuckets(course.slice(0, at + 1))
    const { requests, failed, seconds } = since
    const usual: number | undefined = remembered ?? findCalmRate(course.slice(at + 1))
    if (usual === undefined || failed < min.connections || shareOf(since) < shares.cutOff) return []
    const expected: number = usual * seconds
    return expected >= min.connections && requests - failed < expected / 4 ? usual : []
  })[0]
}

function findCalmRate(course: readonly TimeBucket[]): number | undefined {
  const sum: TimeBucket = sumBuckets(course)
  const answered: number = sum.requests - sum.failed
  const isBusy: boolean = answered >= Math.max(2 * min.connections, min.perSecond * sum.seconds)
  return isBusy && shareOf(sum) < shares.calm ? answered / sum.seconds : undefined
}
