/** Counts the affected visitors of one subject in each time bucket. A visitor has one vote, however many requests it sends. */

import { sumBy } from 'es-toolkit/math'
import {
  bucketBorders,
  defaultFailureThreshold,
  findMostFrequentFailure,
  type HistoryBucket,
  roundSeconds,
  type TrafficSample,
  type VisitorCounts,
} from '../traffic.ts'
import { type MainAddressShares, minMainShare } from './main-addresses.ts'
import { countRequests, splitIntoSlots, type Visit, type VisitOutcome } from './visits.ts'

/** What `countVisits` needs besides the visits of a subject. */
interface CountContext {
  /** The addresses that stand for all clients, such as those of a CDN, with their shares of the usual traffic. */
  readonly main: MainAddressShares
  /** True if the host still knows broken pages, although their visits may have dropped out of a busy history. */
  readonly hasBrokenPages: boolean
}

/** The requests of one visitor. Each visitor has one vote, however many requests it sends. */
interface Vote {
  requests: number
  affected: number
  /** False for a visitor that only gets 4xx, because it shows nothing. */
  counts: boolean
}

/** So many of the worst affected visitors only count as much as the next one. So one or two crawlers prove nothing. */
const maxLone: number = 2

/** The number of most recent impacts that count. Older ones may belong to another fault. */
const lastImpacts: number = 40

/** A fault has spared the visitors that were only served within so many milliseconds before its last impact. */
const sparedMs: number = 900_000

/** Counts the visitors with one kind of impact, from the newest visit backwards. */
class VisitorTally {
  readonly #outcome: VisitOutcome
  readonly #context: CountContext
  readonly #votes = new Map<number, Vote>()
  readonly #affectedVotes: Vote[] = []
  /** The most recently affected visitors, each with the number of its buckets. `#allImpacts` is the sum of those. */
  readonly #impacts = new Map<number, number>()
  #allImpacts: number = 0
  readonly #everHurt = new Set<number>()
  readonly #returned = { requests: 0, failed: 0, impacts: 0, regulars: 0 }
  readonly #brokenPages = { requests: 0, failed: 0 }
  readonly #spared: ReadonlySet<number>
  #retried: number = 0
  #count: number = 0
  /** The sum of 1 / requests of all votes. */
  #variance: number = 0

  constructor(impact: VisitOutcome, slots: readonly (readonly Visit[])[], context: CountContext) {
    this.#outcome = impact
    this.#context = context
    for (const slot of slots) {
      const affected = new Set(slot.filter(({ outcome }) => outcome === impact).map(({ visitor }) => visitor))
      for (const visitor of affected) this.#everHurt.add(visitor)
      if (this.#allImpacts >= lastImpacts) continue
      for (const visitor of affected) this.#impacts.set(visitor, (this.#impacts.get(visitor) ?? 0) + 1)
      this.#allImpacts += affected.size
    }
    this.#spared = findSpared(this.#allImpacts > 0 ? slots.flat() : [], impact)
  }

  add({ visitor, outcome, requests, isOfBrokenPage }: Visit): void {
    const vote: Vote = this.#votes.getOrInsert(visitor, { requests: 0, affected: 0, counts: false })
    const affected: number = outcome === this.#outcome ? requests : 0
    const earlier: number | undefined = this.#impacts.get(visitor)
    if (earlier !== undefined) {
      this.#returned.requests += requests
      this.#returned.failed += affected
      if (vote.requests === 0) this.#returned.impacts += earlier
      if (vote.requests === 0 && earlier > 1) this.#returned.regulars++
    }
    if (!this.#spared.has(visitor) && (outcome !== 'rejected' || earlier)) this.#retried += requests
    if (isOfBrokenPage) {
      this.#brokenPages.requests += requests
      this.#brokenPages.failed += affected
    }
    if (affected > 0 && vote.affected === 0) this.#affectedVotes.push(vote)
    this.#weigh(vote, -1)
    vote.requests += requests
    vote.affected += affected
    vote.counts ||= outcome !== 'rejected'
    this.#weigh(vote, 1)
  }

  #weigh({ counts, requests }: Vote, sign: number): void {
    if (!counts) return
    this.#count += sign
    this.#variance += sign / requests
  }

  summarize(): VisitorCounts {
    const count: number = this.#count
    const affected: number = this.#affectedVotes.length
    if (this.#allImpacts === 0)
      return {
        count,
        hurt: affected,
        brokenPages: this.#context.hasBrokenPages ? { ...this.#brokenPages } : undefined,
      }
    const { requests, failed, impacts, regulars } = this.#returned
    // The affected visitors count as back if those with most of the impacts are, or several that were affected repeatedly.
    // The second case is needed because most affected visitors may never come again.
    const areBack: boolean = impacts > this.#allImpacts / 2 || regulars > maxLone
    const returned = areBack ? { requests, failed } : { requests: 0, failed: 0 }
    const rejected: number | undefined = this.#votes.size - count || undefined
    return {
      count,
      hurt: affected,
      rejected,
      returned,
      retried: this.#retried,
      brokenPages: { ...this.#brokenPages },
      equal: this.#rateEqually(),
      main: this.#rateMain(),
    }
  }

  /** Returns the impact if each visitor has the same weight. undefined if at most `maxLone` are affected. */
  #rateEqually(): VisitorCounts['equal'] {
    const shares: number[] = this.#affectedVotes.map(vote => vote.affected / vote.requests)
    const highest: number | undefined = new Float64Array(shares).sort().at(-1 - maxLone)
    if (highest === undefined) return undefined
    const sum: number = sumBy(shares, share => Math.min(share, highest))
    return toSample(sum, this.#count, this.#variance)
  }

  /** Returns the impact on the main addresses that were ever affected. undefined if they bring too little of the traffic. */
  #rateMain(): VisitorCounts['main'] {
    const sums = { ofHurt: 0, weight: 0, impact: 0, variance: 0 }
    for (const [visitor, weight] of this.#context.main) {
      const vote: Vote | undefined = this.#votes.get(visitor)
      if (vote === undefined || !this.#everHurt.has(visitor)) continue
      if (vote.affected > 0) sums.ofHurt += weight
      sums.weight += weight
      sums.impact += (weight * vote.affected) / vote.requests
      sums.variance += weight ** 2 / vote.requests
    }
    return (sums.ofHurt || sums.weight) < minMainShare
      ? undefined
      : toSample(sums.impact, sums.weight, sums.variance)
  }
}

/**
 * Returns the visitors that the last fault has spared, such as a monitor whose page still works.
 * @param visits the newest first
 */
function findSpared(visits: readonly Visit[], impact: VisitOutcome): Set<number> {
  const end: number = visits.find(({ outcome }) => outcome === impact)?.time ?? 0
  const during: Visit[] = visits.filter(({ time }) => time <= end && time > end - sparedMs)
  const spared = new Set(during.flatMap(({ visitor, outcome }) => (outcome === 'rejected' ? [] : visitor)))
  for (const { visitor, outcome } of during) if (outcome === impact) spared.delete(visitor)
  return spared
}

/** Converts a weighted mean to the number of independent requests that proves as much (Kish's effective sample size). */
function toSample(impact: number, weight: number, variance: number): TrafficSample {
  const requests: number = Math.max(1, Math.round(weight ** 2 / variance))
  return { requests, failed: Math.round((100 * requests * impact) / weight) / 100 }
}

/**
 * Converts the visits of one subject to its history buckets.
 * @param visits the newest first
 */
export function countVisits(visits: readonly Visit[], context: CountContext, now: number): HistoryBucket[] {
  const slots: Visit[][] = [...splitIntoSlots(visits, now, time => findBorder(time, now))]
  const ofFailures = new VisitorTally('failed', slots, context)
  const ofWaits = new VisitorTally('slow', slots, context)
  const hasTimes: boolean = visits.some(isTimed)
  return slots.map(visits => {
    for (const visit of visits) {
      ofFailures.add(visit)
      if (isTimed(visit)) ofWaits.add(visit)
    }
    return {
      ...sumVisits(visits, now),
      visitors: ofFailures.summarize(),
      waiting: hasTimes ? ofWaits.summarize() : undefined,
    }
  })
}

function isTimed({ outcome }: Visit): boolean {
  return outcome === 'quick' || outcome === 'slow'
}

/**
 * Returns the start of the bucket for a time in the last minutes.
 * These have shorter buckets than the state file, so that a change shows soon.
 */
function findBorder(time: number, now: number): number | undefined {
  const age: number | undefined = bucketBorders.find(border => border > Math.max(0, now - time) / 1000)
  return age && now - 1000 * age + 1
}

function sumVisits(visits: readonly Visit[], now: number): HistoryBucket {
  const newest: number = Math.min(now, visits[0]?.time ?? now)
  const timed: Visit[] = visits.filter(isTimed).sort((one, other) => other.ms - one.ms)
  const late: number = countRequests(timed.filter(({ outcome }) => outcome === 'slow'))
  const failures: Visit[] = visits.filter(visit => visit.failure)
  const count: number = countRequests(timed)
  return {
    age: roundSeconds((now - newest) / 1000),
    seconds: roundSeconds(Math.max(0, newest - Number(visits.at(-1)?.time)) / 1000),
    requests: countRequests(visits),
    failed: countRequests(failures),
    failure: findMostFrequentFailure(
      failures.map(({ failure, requests }) => ({ failure, failed: requests })),
    ),
    timed: count || undefined,
    ms: findTime(timed, count / 2),
    late: late || undefined,
    lateMs: late > 0 ? findTime(timed, Math.min(late, defaultFailureThreshold * count)) : undefined,
  }
}

/** Returns the response time that the slowest `requests` requests have needed at least. `timed` has the slowest first. */
function findTime(timed: readonly Visit[], requests: number): number | undefined {
  let left: number = requests
  for (const visit of timed) {
    left -= visit.requests
    if (left <= 0) return Math.round(visit.ms)
  }
  return undefined
}
