/**
 * Counts the answered and unanswered connections of each real server in time buckets.
 * The IPVS connection list is also a log of the last minute: it shows when each connection ended, and which got no response.
 */

import { orderBy } from '@lvs/host/data'
import { keyOfServer } from '#traffic/keys.ts'
import type { TimeBucket } from '#traffic/traffic.ts'
import type { Entry, PoolEntries } from './entries.ts'

/** After so many seconds in SYN_RECV, a connection counts as unanswered. A client answers a SYN-ACK at once. */
const synAckWaitSeconds: number = 3
/** The ages in seconds at which the time buckets begin and end. */
const borders: readonly number[] = [0, synAckWaitSeconds, 6, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60]
/** The seconds of a bucket without unanswered connections. */
const calmBucketSeconds: number = 10
/** The name of this source. Later runs look for it, so it never changes. */
export const connectionList: string = 'the connections of IPVS'
/** How many connections two runs of the monitoring host send to each real server. */
export const ownConnections: number = 4

/**
 * Returns the time buckets of each real server. A virtual server that only has the connections of test requests gets none.
 * `isPinned`: each client stays with one real server. `reach`: the seconds for which the list keeps an ended connection.
 * @param isCompleteList false for a sample, which rarely contains a client twice
 * @param hasRemote true for the key of a virtual server with clients from other networks. It counts however few they are.
 */
export function countConnections(
  pools: readonly PoolEntries[],
  isCompleteList: boolean,
  hasRemote?: (key: string) => boolean,
): Map<string, TimeBucket[]> {
  const counted = pools.flatMap(({ key, isPinned, reach, servers }) => {
    const answered: Entry[] = servers.flatMap(({ entries }) => entries.filter(entry => !isUnanswered(entry)))
    const isThin: boolean =
      answered.filter(({ age }) => age < reach).length <= ownConnections * servers.length
    if (isThin && !hasRemote?.(key)) return []
    const hasUnanswered: boolean = servers.some(({ entries }) => entries.some(isUnanswered))
    // An unanswered connection only counts if its client also has an answered one: with lc and wlc, all the forged addresses
    // of a short flood may reach the same server. A sample cannot show that, unless clients are pinned.
    const clients = new Set(hasUnanswered ? answered.map(({ client }) => client) : [])
    const isClient = ({ client }: Entry): boolean => clients.has(client) || !(isCompleteList || isPinned)
    // A few buckets show whether the clients have stopped coming, or have only just begun.
    const oldest: number = answered.reduce((max, { age }) => (age < reach ? Math.max(max, age) : max), 0)
    const ages: number[] = listBorders(reach).filter(
      age =>
        hasUnanswered ||
        ((age % calmBucketSeconds === 0 || age === reach) && age <= oldest + calmBucketSeconds),
    )
    return servers.map(({ endpoint, entries }): [string, TimeBucket[]] => {
      const unanswered: Entry[] = entries.filter(entry => isUnanswered(entry) && isClient(entry))
      const own: Entry[] = entries.filter(entry => !isUnanswered(entry))
      const lost: Entry[] = isPinned ? keepNewestOfEachClient(unanswered) : unanswered
      return [keyOfServer(key, endpoint), listBuckets(own, lost, ages)]
    })
  })
  return new Map(counted)
}

export function listBorders(reach: number): number[] {
  return [...borders.filter(border => border < reach), reach]
}

export function isUnanswered({ state }: Pick<Entry, 'state'>): boolean {
  return state === 'SYN_RECV'
}

function keepNewestOfEachClient(entries: readonly Entry[]): Entry[] {
  const oldestFirst: Entry[] = entries.toSorted(orderBy(each => -each.age))
  return [...new Map(oldestFirst.map(entry => [entry.client, entry])).values()]
}

export function listBuckets(
  answered: readonly Entry[],
  unanswered: readonly Entry[],
  ages: readonly number[],
): TimeBucket[] {
  return ages.slice(1).flatMap((begin, at): TimeBucket | [] => {
    const age: number = ages[at] ?? 0
    const count = (all: readonly Entry[]): number =>
      all.filter(entry => entry.age >= age && entry.age < begin).length
    const failed: number = count(unanswered)
    // These connections may still get a response, so the bucket is dropped.
    // The answered ones alone would look like the end of a fault.
    if (failed > 0 && age < synAckWaitSeconds) return []
    const failure: TimeBucket['failure'] = failed > 0 ? { kind: 'no connection' } : undefined
    return { age, seconds: begin - age, requests: count(answered) + failed, failed, failure }
  })
}
