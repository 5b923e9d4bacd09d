/** Tracks the pages that have failed or were slow repeatedly. Only their success shows a repair. */
import { checksum } from '@lvs/host/data'
import type { LoggedRequest } from '../logged-request.ts'
import { maxImpactAge } from '../traffic.ts'
import { namePage } from './page.ts'

/**
 * A page with failed or slow requests: the checksum of its name, the time of the last one in milliseconds since the epoch,
 * and their number.
 */
export type AffectedPage = readonly [checksum: number, time: number, impacts: number]

/** The number of failed or slow requests that makes a page broken. Nobody may ever again request a page with fewer. */
const minImpacts: number = 3
const maxPages: number = 100

/**
 * Adds the failed or slow requests that no earlier run has counted, and returns the pages to save, the broken ones first.
 * A page drops out if its last impact is more than `maxImpactAge` seconds older than that of the newest broken page.
 */
export function countImpacts(
  earlier: readonly AffectedPage[],
  affected: readonly LoggedRequest[],
): AffectedPage[] {
  const all = new Map<number, AffectedPage>(earlier.map(each => [each[0], each]))
  const pages = [...Map.groupBy(affected, namePage)].sort(([, one], [, other]) => other.length - one.length)
  for (const [name, own] of pages.slice(0, maxPages)) {
    const id: number = checksum(name)
    const [, counted = 0, impacts = 0] = all.get(id) ?? []
    const last: number = own.reduce((max, { time }) => Math.max(max, time), counted)
    all.set(id, [id, last, impacts + own.filter(({ time }) => time > counted).length])
  }
  const newest: number = findLastBreak([...all.values()])
  return [...all.values()]
    .filter(([, time]) => newest - time < maxImpactAge * 1000)
    .sort((one, other) => Number(other[2] >= minImpacts) - Number(one[2] >= minImpacts) || other[1] - one[1])
    .slice(0, maxPages)
}

/** Returns the time of the last impact on a broken page, or 0 if no page is broken. */
export function findLastBreak(pages: readonly AffectedPage[]): number {
  return pages.reduce((max, [, time, impacts]) => Math.max(max, impacts < minImpacts ? 0 : time), 0)
}

export function matchBroken(pages: readonly AffectedPage[]): (name: string) => boolean {
  const broken = new Set(pages.flatMap(([id, , impacts]) => (impacts < minImpacts ? [] : id)))
  return name => broken.size > 0 && broken.has(checksum(name))
}
