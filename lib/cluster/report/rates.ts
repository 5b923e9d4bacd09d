/**
 * Computes the rates of the present traffic, for the picture, the page, perfdata and metrics.
 * Each website, pool and server may have `traffic` from several sources: a log, counters, or the `connections` of IPVS.
 * Parts that share a log have the same `Traffic` object, so these objects are compared by identity.
 */

import { listPoolNames, listServing, type Pool, type Server, type Website } from '@lvs/balancers/pools'
import {
  chooseTraffic,
  maxRunIntervalSeconds,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
} from '@lvs/balancers/traffic'
import { presentSeconds } from '@lvs/host/network'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { ClusterParts, DirectorTree } from '#model/parts.ts'
import { listActiveTrees, listPoolTraffic, listTreeTraffic, mergeServiceTraffic } from '#model/traffic.ts'

/** The present traffic as numbers. A value that is unknown is absent, never 0. */
export interface Rates {
  /** What is counted. Connections show neither a status nor a response time. */
  readonly unit: 'request' | 'connection'
  /** The number that have ended within `seconds`. */
  readonly count: number
  readonly seconds: number
  readonly perSecond?: number | undefined
  /** The number of virtual servers that share these numbers, because no log distinguishes them. Only the first has `perSecond`. */
  readonly sharedBy?: number | undefined
  readonly failed?: number | undefined
  /** The share of failed requests, from 0 to 1. Absent without a request, and if only some servers of a pool show theirs. */
  readonly failedShare?: number | undefined
  /** True if many requests have got a 4xx that has not counted as a failure. */
  readonly hasRejected?: true | undefined
  /** The usual time until a response began. */
  readonly ms?: number | undefined
}

/**
 * Measures the traffic of a program, a website, a pool or a server from its best source.
 * Only a pool has `servers`. Its best source is its own, or the sum of theirs.
 */
export function measureTraffic(part: DirectorTree | Website | Pool | Server): Rates | undefined {
  if (!('servers' in part)) return measureSource(chooseTraffic(part.traffic))
  const sources: Traffic[] = listPoolTraffic(part)
  const sum: Rates | undefined = sumRates(sources.map(measureSource))
  const isCounted = ({ traffic }: Pool | Server): boolean =>
    traffic?.some(traffic => sources.includes(traffic)) === true
  const isWhole: boolean = isCounted(part) || listServing(part).every(isCounted)
  // If a server lacks this source, its requests are missing, so the rate and the share of the pool are unknown.
  return sum && (isWhole ? sum : { ...sum, perSecond: undefined, failedShare: undefined })
}

/**
 * Measures about the last minute of one source. Returns undefined if the source covers no time, or if its newest numbers are old.
 */
function measureSource(traffic: Traffic | undefined): Rates | undefined {
  if (traffic === undefined) return undefined
  const { age, seconds, requests: count, failed, ms }: TimeBucket = sumPresent(traffic)
  if (seconds === 0 || age >= presentSeconds) return undefined
  // Counters without a failure may reach back for weeks, and that mean is not the present rate.
  const perSecond: number | undefined = seconds > maxRunIntervalSeconds ? undefined : round(count / seconds)
  if (traffic.source === 'connections') return { unit: 'connection', count, seconds, perSecond }
  const hasRejected = traffic.rejected && true
  return {
    unit: 'request',
    count,
    seconds,
    perSecond,
    failed,
    failedShare: divide(failed, count),
    hasRejected,
    ms,
  }
}

/** Adds up the known rates. Connections only count if no source shows requests. */
export function sumRates(all: readonly (Rates | undefined)[]): Rates | undefined {
  const { request, connection } = Object.groupBy(
    all.flatMap(each => each ?? []),
    ({ unit }) => unit,
  )
  const known: Rates[] | undefined = request ?? connection
  if (known === undefined) return undefined
  const {
    requests: count,
    seconds,
    failed,
    ms,
  } = sumBuckets(known.map(each => ({ ...each, age: 0, requests: each.count, failed: each.failed ?? 0 })))
  // NaN makes the sum unknown if one of its rates is.
  const rate: number = sumBy(known, each => each.perSecond ?? NaN)
  const perSecond: number | undefined = Number.isNaN(rate) ? undefined : round(rate)
  if (request === undefined) return { unit: 'connection', count, seconds, perSecond }
  const isWhole: boolean = request.every(each => each.count === 0 || each.failedShare !== undefined)
  const failedShare: number | undefined = isWhole ? divide(failed, count) : undefined
  const hasRejected = request.some(each => each.hasRejected) || undefined
  return {
    unit: 'request',
    count,
    seconds,
    perSecond,
    failed,
    failedShare,
    hasRejected,
    ms,
    sharedBy: request[0]?.sharedBy,
  }
}

function divide(failed: number, count: number): number | undefined {
  return count === 0 ? undefined : round(failed / count)
}

function round(value: number): number {
  return Number(value.toPrecision(4))
}

/** Measures all traffic that the sources show. `connections` are those whose requests no source shows. */
export function measureCluster(cluster: ClusterParts): Record<'requests' | 'connections', Rates | undefined> {
  const { request = [], connection = [] } = Object.groupBy(
    mergeServiceTraffic(listActiveTrees(cluster).flatMap(listTreeTraffic)).flatMap(
      ({ traffic }) => measureSource(traffic) ?? [],
    ),
    ({ unit }) => unit,
  )
  return { requests: sumRates(request), connections: sumRates(connection) }
}

export type RatesOfParts = ReadonlyMap<Website | Pool | Server, Rates | undefined>

/**
 * Returns the rates of each website, pool and server. A standby only gets test requests, so it has none.
 * A website without a source of its own gets the sum of its pools.
 */
export function indexRates({ trees, services }: ClusterParts): RatesOfParts {
  const branches = services.flatMap(service => service.branches).filter(({ isActive }) => isActive)
  const active = new Set<Website | Pool>(branches.flatMap(({ websites, pools }) => [...websites, ...pools]))
  const rates = new Map<Website | Pool | Server, Rates | undefined>()
  const findSharing = indexSharing(uniq(branches.flatMap(({ pools }) => pools)))
  for (const { websites, pools } of trees) {
    const own: Pool[] = pools.filter(pool => active.has(pool))
    for (const pool of own)
      for (const part of [pool, ...pool.servers]) rates.set(part, measureOnce(part, pool, findSharing(part)))
    const findPools = indexOwnPools(websites, own)
    for (const website of websites.filter(website => active.has(website)))
      rates.set(website, measureTraffic(website) ?? sumRates(findPools(website).map(pool => rates.get(pool))))
  }
  return rates
}

/**
 * Returns a function that finds the pools with the same logs as a pool or a server, in the given order.
 * None unless there are several.
 */
export function indexSharing(pools: readonly Pool[]): (part: Pool | Server) => readonly Pool[] {
  const users = new Map<Traffic | undefined, Pool[]>()
  for (const pool of pools)
    for (const traffic of new Set(listPoolTraffic(pool))) users.getOrInsert(traffic, []).push(pool)
  return part => {
    const sources = 'servers' in part ? listPoolTraffic(part) : [chooseTraffic(part.traffic)]
    return sources.map(source => users.get(source) ?? []).find(({ length }) => length > 1) ?? []
  }
}

/** Measures a part, but gives a shared rate to the first pool only. Readers add up rates, but neither shares nor times. */
function measureOnce(part: Pool | Server, pool: Pool, sharing: readonly Pool[]): Rates | undefined {
  const rates: Rates | undefined = measureTraffic(part)
  if (rates === undefined || sharing.length === 0) return rates
  return { ...rates, sharedBy: sharing.length, perSecond: sharing[0] === pool ? rates.perSecond : undefined }
}

/** Returns a function that finds the pools of a website. It finds none if another website shares one of them. */
function indexOwnPools(websites: readonly Website[], pools: readonly Pool[]): (website: Website) => Pool[] {
  const owners = new Map<string, Set<string | undefined>>()
  for (const website of websites.filter(({ names }) => names.length > 0))
    for (const pool of listPoolNames([website])) owners.getOrInsert(pool, new Set()).add(website.names[0])
  // All pools of IPVS have the same empty name.
  const byPlace = new Map(pools.flatMap(pool => pool.services.map(key => [`${key} ${pool.name}`, pool])))
  return website => {
    const names: string[] = listPoolNames([website])
    // `owners` only has the websites with a name. So one owner is this website if it has a name, and another one if it has none.
    const isShared = (pool: string): boolean =>
      (owners.get(pool)?.size ?? 0) > Math.min(1, website.names.length)
    const found = names.flatMap(name => website.services.flatMap(key => byPlace.get(`${key} ${name}`) ?? []))
    return names.some(isShared) ? [] : uniq(found)
  }
}
