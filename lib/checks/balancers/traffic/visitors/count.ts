/** Turns the visits of one subject into its past. Each visitor has one vote, however much it asks. */

import {
  borders,
  findFrequent,
  type PastBucket,
  roundSeconds,
  type Sample,
  usualLimit,
  type Visitors,
} from '../traffic.ts'
import { type MainShares, minMainShare } from './main.ts'
import { countRequests, type Outcome, splitIntoSlots, type Visit } from './visits.ts'

export interface CountContext {
  readonly main: MainShares
  /** The host still knows broken pages, although their visits may have left a busy past. */
  readonly hasBrokenPages: boolean
}

interface Vote {
  requests: number
  harmed: number
  /** A visitor that only gets 4xx shows nothing. */
  counts: boolean
}

/** So many of the worst visitors only count as much as the next one. */
const maxLone: number = 2
/** Older harms than so many may belong to another fault. */
const lastHarms: number = 40

/** A Tally counts one kind of harm, from the newest visit backwards. */
class Tally {
  readonly #harm: Outcome
  readonly #context: CountContext
  readonly #votes = new Map<number, Vote>()
  readonly #hurt: Vote[] = []
  /** The visitors of the last harms, each with the number of its buckets, and the sum of those. */
  readonly #harms = new Map<number, number>()
  #allHarms: number = 0
  readonly #everHurt = new Set<number>()
  readonly #returned = { requests: 0, failed: 0, harms: 0, regulars: 0 }
  readonly #brokenPages = { requests: 0, failed: 0 }
  #count: number = 0
  /** The sum of 1 / requests of all votes. */
  #variance: number = 0

  constructor(harm: Outcome, slots: readonly (readonly Visit[])[], context: CountContext) {
    this.#harm = harm
    this.#context = context
    for (const slot of slots) {
      const hurt = new Set(slot.filter(({ outcome }) => outcome === harm).map(({ visitor }) => visitor))
      for (const visitor of hurt) this.#everHurt.add(visitor)
      if (this.#allHarms >= lastHarms) continue
      for (const visitor of hurt) this.#harms.set(visitor, (this.#harms.get(visitor) ?? 0) + 1)
      this.#allHarms += hurt.size
    }
  }

  add({ visitor, outcome, requests, isOfBrokenPage }: Visit): void {
    const vote: Vote = this.#votes.getOrInsert(visitor, { requests: 0, harmed: 0, counts: false })
    const harmed: number = outcome === this.#harm ? requests : 0
    const earlier: number | undefined = this.#harms.get(visitor)
    if (earlier !== undefined) {
      this.#returned.requests += requests
      this.#returned.failed += harmed
      if (vote.requests === 0) this.#returned.harms += earlier
      if (vote.requests === 0 && earlier > 1) this.#returned.regulars++
    }
    if (isOfBrokenPage) {
      this.#brokenPages.requests += requests
      this.#brokenPages.failed += harmed
    }
    if (harmed > 0 && vote.harmed === 0) this.#hurt.push(vote)
    this.#weigh(vote, -1)
    vote.requests += requests
    vote.harmed += harmed
    vote.counts ||= outcome !== 'rejected'
    this.#weigh(vote, 1)
  }

  #weigh({ counts, requests }: Vote, sign: number): void {
    if (!counts) return
    this.#count += sign
    this.#variance += sign / requests
  }

  summarize(): Visitors {
    const count: number = this.#count
    const hurt: number = this.#hurt.length
    if (this.#allHarms === 0)
      return { count, hurt, brokenPages: this.#context.hasBrokenPages ? { ...this.#brokenPages } : undefined }
    const { requests, failed, harms, regulars } = this.#returned
    // Most hurt visitors may never come again. Several that were hurt repeatedly show as much.
    const areBack: boolean = harms > this.#allHarms / 2 || regulars > maxLone
    const returned = areBack ? { requests, failed } : { requests: 0, failed: 0 }
    const rejected: number | undefined = this.#votes.size - count || undefined
    return {
      count,
      hurt,
      rejected,
      returned,
      brokenPages: { ...this.#brokenPages },
      equal: this.#rateEqually(),
      main: this.#rateMain(),
    }
  }

  #rateEqually(): Visitors['equal'] {
    const shares: number[] = this.#hurt.map(each => each.harmed / each.requests)
    const highest: number | undefined = new Float64Array(shares).sort().at(-1 - maxLone)
    if (highest === undefined) return undefined
    const sum: number = shares.reduce((total, each) => total + Math.min(each, highest), 0)
    return toSample(sum, this.#count, this.#variance)
  }

  #rateMain(): Visitors['main'] {
    const sums = { ofHurt: 0, weight: 0, harm: 0, variance: 0 }
    for (const [visitor, weight] of this.#context.main) {
      const vote: Vote | undefined = this.#votes.get(visitor)
      if (vote === undefined || !this.#everHurt.has(visitor)) continue
      if (vote.harmed > 0) sums.ofHurt += weight
      sums.weight += weight
      sums.harm += (weight * vote.harmed) / vote.requests
      sums.variance += weight ** 2 / vote.requests
    }
    return (sums.ofHurt || sums.weight) < minMainShare
      ? undefined
      : toSample(sums.harm, sums.weight, sums.variance)
  }
}

/** A weighted mean proves as much as so many independent requests (the effective size of Kish). */
function toSample(harm: number, weight: number, variance: number): Sample {
  const requests: number = Math.max(1, Math.round(weight ** 2 / variance))
  return { requests, failed: Math.round((100 * requests * harm) / weight) / 100 }
}

/** @param visits the newest first */
export function countVisits(visits: readonly Visit[], context: CountContext, now: number): PastBucket[] {
  const slots: Visit[][] = [...splitIntoSlots(visits, now, time => findBorder(time, now))]
  const ofFailures = new Tally('failed', slots, context)
  const ofWaits = new Tally('slow', slots, context)
  const hasTimes: boolean = visits.some(isTimed)
  return slots.map(own => {
    for (const visit of own) {
      ofFailures.add(visit)
      if (isTimed(visit)) ofWaits.add(visit)
    }
    return {
      ...sumVisits(own, now),
      visitors: ofFailures.summarize(),
      waiting: hasTimes ? ofWaits.summarize() : undefined,
    }
  })
}

function isTimed({ outcome }: Visit): boolean {
  return outcome === 'quick' || outcome === 'slow'
}

/** The last minutes have shorter buckets than the file has, so that a change shows soon. */
function findBorder(time: number, now: number): number | undefined {
  const age: number | undefined = borders.find(each => each > Math.max(0, now - time) / 1000)
  return age && now - 1000 * age + 1
}

function sumVisits(own: readonly Visit[], now: number): PastBucket {
  const newest: number = Math.min(now, own[0]?.time ?? now)
  const timed: Visit[] = own.filter(isTimed).sort((one, other) => other.ms - one.ms)
  const late: number = countRequests(timed.filter(({ outcome }) => outcome === 'slow'))
  const failures: Visit[] = own.filter(each => each.failure)
  const count: number = countRequests(timed)
  return {
    age: roundSeconds((now - newest) / 1000),
    seconds: roundSeconds(Math.max(0, newest - Number(own.at(-1)?.time)) / 1000),
    requests: countRequests(own),
    failed: countRequests(failures),
    failure: findFrequent(failures.map(({ failure, requests }) => ({ failure, failed: requests }))),
    timed: count || undefined,
    ms: findTime(timed, count / 2),
    late: late || undefined,
    lateMs: late > 0 ? findTime(timed, Math.min(late, usualLimit * count)) : undefined,
  }
}

/** Returns the time that so many requests have needed at least. @param timed the slowest first */
function findTime(timed: readonly Visit[], requests: number): number | undefined {
  let left: number = requests
  for (const visit of timed) {
    left -= visit.requests
    if (left <= 0) return Math.round(visit.ms)
  }
  return undefined
}
