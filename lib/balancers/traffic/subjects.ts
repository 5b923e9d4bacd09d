/** Sums the last minutes of a log for each subject: a program, a website, a pool or a server. */

import { groupAlike } from '@lvs/host/data'
import { type AttachedNetwork, presentSeconds } from '@lvs/host/network'
import { keyOfAll } from './keys.ts'
import type { LoggedRequest } from './logged-request.ts'
import { memoizeByItems } from './memoize-lists.ts'
import { sumPast } from './past.ts'
import {
  bucketBorders,
  bucketRangeSeconds,
  defaultFailureThreshold,
  findMostFrequentFailure,
  type HistoryBucket,
  minFailures,
  roundSeconds,
  slowMs,
  type TimeBucket,
  type Traffic,
} from './traffic.ts'
import { listRemoteAges, type ServedClient } from './visitors/remote.ts'

export interface LogContext {
  /** For each subject, the time since which none of its requests is missing. */
  readonly since: ReadonlyMap<string, number>
  readonly pasts: ReadonlyMap<string, readonly HistoryBucket[]>
  /** `slow`: the slow responses that are not slow by design. `slowed`: those of them whose pages were fast before. */
  readonly slow: ReadonlySet<LoggedRequest>
  readonly slowed: ReadonlySet<LoggedRequest>
  /** The clients that get pages successfully. Empty unless this is the log of a real server. */
  readonly regulars: ReadonlySet<string | undefined>
  readonly networks: readonly AttachedNetwork[] | undefined
  readonly now: number
}

export interface SubjectSummary {
  readonly buckets: readonly TimeBucket[]
  readonly details: Pick<Traffic, 'lone' | 'rejected' | 'slowShare' | 'remote'>
}

/** Returns the time buckets and details of each subject in `context.since`, by its key. A request counts for all its `keys`. */
export function summarizeSubjects(
  requests: readonly LoggedRequest[],
  context: LogContext,
): Map<string, SubjectSummary> {
  const { since, pasts, now } = context
  const summaries = new Map<string, SubjectSummary>()
  const summarize = memoizeByItems((requests: readonly LoggedRequest[], reach: number, isLone: boolean) =>
    summarizeSubject(requests, reach, isLone, context),
  )
  for (const [key, own] of groupBySubject(requests, context))
    summaries.set(
      key,
      summarize(own, (now - (since.get(key) ?? now)) / 1000, hasLoneFailures(pasts.get(key))),
    )
  return summaries
}

function groupBySubject(
  requests: readonly LoggedRequest[],
  { since, now }: LogContext,
): Map<string, LoggedRequest[]> {
  const recent: LoggedRequest[] = requests.filter(({ time }) => now - time < bucketRangeSeconds * 1000)
  const byKey = new Map<string, LoggedRequest[]>(since.keys().map(key => [key, []]))
  for (const request of recent) for (const key of request.keys) byKey.get(key)?.push(request)
  // The whole program gets every request, also one for a lost page whose pool is gone.
  const start: number | undefined = since.get(keyOfAll)
  if (start !== undefined)
    byKey.set(
      keyOfAll,
      recent.filter(({ time }) => time >= start),
    )
  return byKey
}

/**
 * Returns the time buckets and details of one subject.
 * @param reach seconds that the log reaches back
 * @param isLone the failures are those of one or two visitors. They then count in `lone`, and not in the buckets.
 */
function summarizeSubject(
  requests: readonly LoggedRequest[],
  reach: number,
  isLone: boolean,
  context: LogContext,
): SubjectSummary {
  const present = requests.filter(({ time }) => context.now - time < presentSeconds * 1000)
  const lone: number = isLone ? present.filter(request => request.failure).length : 0
  return {
    buckets: listBuckets(isLone ? requests.filter(request => !request.failure) : requests, reach, context),
    details: {
      lone: lone || undefined,
      rejected: summarizeRejected(present),
      slowShare: measureSlowShare(requests, context.slowed),
      remote: listRemoteAges(listServed(requests, context.now), context.networks),
    },
  }
}

function* listServed(requests: readonly LoggedRequest[], now: number): Generator<ServedClient> {
  for (const { client, time, failure, status = 0 } of requests.toSorted(
    (one, other) => other.time - one.time,
  ))
    if (client !== undefined && !failure && status < 400) yield { client, age: (now - time) / 1000 }
}

/**
 * True if all failures of the last minutes belong to one or two visitors, such as a crawler.
 * `equal` only exists if at least three are affected. `main` has the addresses that stand for all clients, such as a CDN.
 */
function hasLoneFailures(past: readonly HistoryBucket[] = []): boolean {
  const { failed, visitors } = sumPast(past.filter(({ age }) => age < bucketRangeSeconds))
  return failed >= minFailures && !visitors?.main?.failed && !visitors?.equal
}

/** Returns the share of slow requests for pages that were fast before, counted from the first of them. */
function measureSlowShare(
  requests: readonly LoggedRequest[],
  slowed: ReadonlySet<LoggedRequest>,
): number | undefined {
  const late: LoggedRequest[] = slowed.size === 0 ? [] : requests.filter(request => slowed.has(request))
  if (late.length < minFailures) return undefined
  const since: number = late.reduce((min, { time }) => Math.min(min, time), Infinity)
  const share: number = late.length / requests.filter(({ time }) => time >= since).length
  return share >= defaultFailureThreshold ? share : undefined
}

function listBuckets(requests: readonly LoggedRequest[], reach: number, context: LogContext): TimeBucket[] {
  const groups: LoggedRequest[][] = bucketBorders.map(() => [])
  for (const [time, own] of Map.groupBy(requests, request => request.time)) {
    const age: number = Math.max(0, Math.min((context.now - time) / 1000, reach - 0.01))
    const group: LoggedRequest[] | undefined = groups[bucketBorders.findIndex(border => border > age)]
    for (const request of own) group?.push(request)
  }
  return bucketBorders.slice(1).flatMap((begin, at): TimeBucket | [] => {
    const age: number = bucketBorders[at] ?? 0
    if (age >= reach) return []
    return {
      age,
      seconds: roundSeconds(Math.min(begin, reach) - age),
      ...sumRequests(groups[at + 1] ?? [], context),
    }
  })
}

function sumRequests(
  requests: readonly LoggedRequest[],
  { slow, regulars }: LogContext,
): Omit<TimeBucket, 'age' | 'seconds'> {
  const failures: Pick<TimeBucket, 'failure' | 'failed'>[] = []
  const times: number[] = []
  let late: number = 0
  let denied: number = 0
  for (const request of requests) {
    const { failure, ms } = request
    if (failure) failures.push({ failure, failed: 1 })
    if (regulars.size > 0 && isUncountedClientError(request) && regulars.has(request.client)) denied++
    if (ms === undefined || (ms >= slowMs && !slow.has(request))) continue
    times.push(ms)
    if (ms >= slowMs) late++
  }
  return {
    requests: requests.length,
    failed: failures.length,
    failure: findMostFrequentFailure(failures),
    denied: denied || undefined,
    late: late || undefined,
    ms: new Float64Array(times).sort()[Math.floor((times.length - 1) / 2)],
  }
}

/**
 * When a 4xx counts as widespread: so many clients get it, and none has more than this share.
 * With persistence, the habits of a few clients meet only one real server.
 */
const wide = { clients: 8, mostOfOne: 1 / 3 }

/** True for a 4xx that no lost page explains. Only a comparison with another real server can make a fault of it. */
function isUncountedClientError({ failure, status = 0 }: LoggedRequest): boolean {
  return !failure && status >= 400 && status < 500
}

function summarizeRejected(requests: readonly LoggedRequest[]): Traffic['rejected'] {
  const [own = []] = listGroups(requests.filter(isUncountedClientError), 'status')
  const share: number = own.length / requests.length
  if (own.length < minFailures || share < defaultFailureThreshold / 2) return undefined
  const clients: LoggedRequest[][] = listGroups(own, 'client')
  const isWide: boolean =
    clients.length >= wide.clients && Number(clients[0]?.length) < own.length * wide.mostOfOne
  return { code: Number(own[0]?.status), share: Number(share.toFixed(3)), isWide: isWide || undefined }
}

/** Groups requests by status or client, the largest group first. */
function listGroups(requests: readonly LoggedRequest[], key: 'status' | 'client'): LoggedRequest[][] {
  return groupAlike(requests, request => request[key]).sort((one, other) => other.length - one.length)
}
