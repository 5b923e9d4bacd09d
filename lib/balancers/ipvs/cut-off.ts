/** Detects from the IPVS connection list that the clients of a real server are cut off. */

import { keyOfServer } from '#traffic/keys.ts'
import { maxRunIntervalSeconds, shareOf, sumBuckets, type TimeBucket } from '#traffic/traffic.ts'
import { isUnanswered, listBorders, listBuckets } from './counts.ts'
import type { Entry, PoolEntries } from './entries.ts'

/** The answered connections per second of a virtual server, and when a run has last confirmed them. */
export type UsualRate = readonly [key: string, perSecond: number, time: number]

/** A cut-off needs so many unanswered connections and clients. A usual rate only counts from `perSecond`. */
const min = { connections: 10, clients: 3, perSecond: 0.5 }

/** The share of unanswered connections below which a rate counts as usual, and from which clients count as cut off. */
const shares = { calm: 0.2, cutOff: 0.7 }

/**
 * Returns the time buckets of the real servers whose clients are cut off, and the usual rates for the next run.
 * @param oneIn the list is a sample of one in so many connections
 */
export function findCutOff(
  pools: readonly PoolEntries[],
  stored: readonly UsualRate[] | undefined,
  now: number,
  oneIn: number = 1,
): { readonly buckets: Map<string, TimeBucket[]>; readonly rates: UsualRate[] } {
  const isRecent = (each: UsualRate): boolean => now - each?.[2] < maxRunIntervalSeconds * 1000
  const known = new Map((Array.isArray(stored) ? stored : []).filter(isRecent).map(each => [each[0], each]))
  const buckets = new Map<string, TimeBucket[]>()
  const rates = pools.flatMap(({ key, reach, servers }): [UsualRate] | [] => {
    const all: Entry[] = servers.flatMap(({ entries }) => entries)
    const timeline: TimeBucket[] = listConnectionBuckets(all, reach)
    const [, earlier] = known.get(key) ?? []
    const { size: clients } = new Set(all.filter(isUnanswered).map(({ client }) => client))
    const lost: number | undefined =
      clients < min.clients ? undefined : findLostRate(timeline, earlier && earlier / oneIn)
    for (const { endpoint, entries } of lost === undefined ? [] : servers)
      buckets.set(keyOfServer(key, endpoint), listConnectionBuckets(entries, reach))
    const rate: number | undefined = lost ?? findCalmRate(timeline)
    return rate === undefined ? [] : [[key, rate * oneIn, now]]
  })
  return { buckets, rates }
}

function listConnectionBuckets(entries: readonly Entry[], reach: number): TimeBucket[] {
  const answered: Entry[] = entries.filter(entry => !isUnanswered(entry))
  return listBuckets(answered, entries.filter(isUnanswered), listBorders(reach))
}

/**
 * Returns the rate of connections before the clients were cut off, or undefined if they are not cut off.
 * They are if fewer than a quarter of the usual connections get a response. `timeline` has the newest bucket first.
 */
function findLostRate(timeline: readonly TimeBucket[], saved: number | undefined): number | undefined {
  return timeline.flatMap((_, at) => {
    const since: TimeBucket = sumBuckets(timeline.slice(0, at + 1))
    const { requests, failed, seconds } = since
    const usual: number | undefined = saved ?? findCalmRate(timeline.slice(at + 1))
    if (usual === undefined || failed < min.connections || shareOf(since) < shares.cutOff) return []
    const expected: number = usual * seconds
    return expected >= min.connections && requests - failed < expected / 4 ? usual : []
  })[0]
}

function findCalmRate(timeline: readonly TimeBucket[]): number | undefined {
  const sum: TimeBucket = sumBuckets(timeline)
  const answered: number = sum.requests - sum.failed
  const isBusy: boolean = answered >= Math.max(2 * min.connections, min.perSecond * sum.seconds)
  return isBusy && shareOf(sum) < shares.calm ? answered / sum.seconds : undefined
}
