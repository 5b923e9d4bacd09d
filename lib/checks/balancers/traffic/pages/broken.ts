/** The pages that have failed or were slow again and again. Only their success shows a repair. */
import { checksum } from '#core/checksum.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { maxHarmAge } from '../traffic.ts'
import { namePage } from './page.ts'

/** The time is that of its last harm, in milliseconds since the epoch. */
export type HarmedPage = readonly [checksum: number, time: number, harms: number]

/** Nobody may ever ask again for a page with fewer harms. */
const minHarms: number = 3
const maxPages: number = 100

/** Adds the harms that no earlier run has counted. The pages of an earlier fault drop out. */
export function countHarms(earlier: readonly HarmedPage[], harmed: readonly LoggedRequest[]): HarmedPage[] {
  const all = new Map<number, HarmedPage>(earlier.map(each => [each[0], each]))
  const pages = [...Map.groupBy(harmed, namePage)].sort(([, one], [, other]) => other.length - one.length)
  for (const [name, own] of pages.slice(0, maxPages)) {
    const id: number = checksum(name)
    const [, counted = 0, harms = 0] = all.get(id) ?? []
    const last: number = own.reduce((max, { time }) => Math.max(max, time), counted)
    all.set(id, [id, last, harms + own.filter(({ time }) => time > counted).length])
  }
  const newest: number = findLastBreak([...all.values()])
  return [...all.values()]
    .filter(([, time]) => newest - time < maxHarmAge * 1000)
    .sort((one, other) => Number(other[2] >= minHarms) - Number(one[2] >= minHarms) || other[1] - one[1])
    .slice(0, maxPages)
}

export function findLastBreak(pages: readonly HarmedPage[]): number {
  return pages.reduce((max, [, time, harms]) => Math.max(max, harms < minHarms ? 0 : time), 0)
}

export function matchBroken(pages: readonly HarmedPage[]): (name: string) => boolean {
  const broken = new Set(pages.flatMap(([id, , harms]) => (harms < minHarms ? [] : id)))
  return name => broken.size > 0 && broken.has(checksum(name))
}
