/**
 * Groups the requests of an access log by page, and adds what earlier runs have saved about each.
 * A status or a time may be normal for one page, but a fault for another.
 */

import { checksum, groupAlike } from '@lvs/host/data'
import { presentSeconds } from '@lvs/host/network'
import { poolOf } from '../keys.ts'
import type { LoggedRequest } from '../logged-request.ts'

/** What a host saves about a page that has worked. Its times are milliseconds since the epoch. */
export interface SavedPage {
  /** The checksum of the path. */
  readonly checksum: number
  readonly scopes: readonly string[]
  /** `time` is that of the last success, and `first` that of the first. */
  readonly time: number
  readonly first?: number | undefined
  readonly isLost?: true | undefined
  /** The size of the configuration with which the page has worked. */
  readonly size?: LoadedConfig['size'] | undefined
  /** The time at which the page last had many clients. */
  readonly busy?: number | undefined
  readonly isQuick?: boolean | undefined
  readonly isSlowByDesign?: boolean | undefined
}

/** When a proxy has loaded its configuration, and how large that is. A smaller one shows that something was removed. */
export interface LoadedConfig {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly size: { readonly websites: number; readonly pools: number }
}

export interface LoggedPage {
  readonly name: string
  /** The successful requests and the others, each the oldest first. Neither has a request that has failed for another reason. */
  readonly served: readonly LoggedRequest[]
  readonly unserved: readonly LoggedRequest[]
  /** The scopes (see `scopeOf`) in which the page has worked. */
  readonly scopes: readonly string[]
  readonly known: SavedPage | undefined
}

/** The minimum number of clients that proves anything. Fewer may have habits of their own, or be banned. */
export const minClients: number = 3
/** A busy page has so many requests in a minute. */
export const minRequestsOfBusyPage: number = 10
const max = { pages: 300, scopes: 20 }
/** How long a page is saved after its last success. A lost page stays until it works again, or its alarm would end without a repair. */
const keptMs: number = 86_400_000

export function selectValidSavedPages(stored: readonly SavedPage[] | undefined, now: number): SavedPage[] {
  return (Array.isArray(stored) ? stored : []).filter(
    each => Array.isArray(each?.scopes) && (each.isLost || Math.abs(now - each.time) < keptMs),
  )
}

/** Groups the requests by page. `known` are the pages that the last run has saved. */
export function listPages(
  requests: readonly LoggedRequest[],
  known: readonly SavedPage[],
  config?: LoadedConfig,
): LoggedPage[] {
  const byChecksum = new Map(known.map(page => [page.checksum, page]))
  const hasFewer = (part: keyof LoadedConfig['size'], page: SavedPage | undefined): boolean =>
    Number(config?.size[part]) < Number(page?.size?.[part])
  const hasShrunk: boolean = known.some(page => hasFewer('pools', page) || hasFewer('websites', page))
  const usable = requests.filter(({ failure }) => !failure).sort((one, other) => one.time - other.time)
  return [...Map.groupBy(usable, namePage)].map(([name, own]) => {
    const served: LoggedRequest[] = own.filter(isServed)
    const earlier: SavedPage | undefined = byChecksum.get(checksum(name))
    // If the configuration has shrunk, the page may be gone on purpose, so its saved scopes are dropped. A typo shrinks nothing.
    // The exception is a 503 with as many pools as before: a pool that has only lost its website is more likely a mistake.
    const isRemoved: boolean =
      hasFewer('pools', earlier) || (hasFewer('websites', earlier) && own.at(-1)?.status !== 503)
    // The lines from before a reload were assigned to pools by the new routes, so they do not show where a page has worked.
    const begin: number = earlier || hasShrunk ? (config?.time ?? 0) : 0
    const present: string[] = served.filter(({ time }) => time >= begin).map(scopeOf)
    const scopes: string[] = [...new Set([...present, ...(isRemoved ? [] : (earlier?.scopes ?? []))])]
    return { name, served, unserved: own.filter(request => !isServed(request)), scopes, known: earlier }
  })
}

/** Returns the path of a request with its ids replaced, so that `/orders/17` and `/orders/18` are one page. */
export function namePage({ path = '' }: LoggedRequest): string {
  return path.replace(/\/(?:\d+|[\da-f-]{16,})(?=\/|$)/g, '/0')
}

/** True for a 2xx or a 304. A request without `keys` belongs to no website or pool, and never counts as served. */
function isServed({ status = 0, keys }: LoggedRequest): boolean {
  return keys.length > 0 && (status === 304 || (status >= 200 && status < 300))
}

/** Returns the pool of a request, or else the smallest subject that the log shows. */
export function scopeOf({ keys }: Pick<LoggedRequest, 'keys'>): string {
  return poolOf(keys.at(-1) ?? '')
}

export function collectClients(requests: readonly LoggedRequest[]): Set<string | undefined> {
  return new Set(requests.map(({ client }) => client))
}

export function findFirstSuccess({ known, served }: LoggedPage): number {
  return (known ? known.first : served[0]?.time) ?? 0
}

export function findLastSuccess({ known, served }: LoggedPage): number {
  return served.at(-1)?.time ?? known?.time ?? 0
}

/**
 * Returns the pages to save for the next run. An affected page comes first and keeps its age.
 * The pages with the most requests follow.
 */
export function selectPagesToSave(
  pages: readonly LoggedPage[],
  affected: ReadonlySet<LoggedPage>,
  isQuick: ReadonlyMap<LoggedPage, boolean>,
  known: readonly SavedPage[],
  now: number,
  config?: LoadedConfig,
): SavedPage[] {
  const describe = (page: LoggedPage): SavedPage => {
    const { name, served, known: earlier } = page
    const present: number = served.filter(({ time }) => now - time < presentSeconds * 1000).length
    const isLost: boolean = affected.has(page) && Number(page.unserved.at(-1)?.time) > findLastSuccess(page)
    return {
      checksum: checksum(name),
      scopes: page.scopes.slice(0, max.scopes),
      time: affected.has(page) && !isLost ? (earlier?.time ?? now) : findLastSuccess(page) || now,
      first: findFirstSuccess(page),
      isLost: isLost || undefined,
      size: config?.size,
      busy: affected.has(page) || present >= minRequestsOfBusyPage ? now : earlier?.busy,
      isQuick: isQuick.get(page),
      isSlowByDesign: isQuick.get(page) === false || undefined,
    }
  }
  const hasWorked = ({ name, scopes, served, unserved, known: earlier }: LoggedPage): boolean => {
    const rejected: number = earlier?.isLost ? 0 : unserved.filter(({ status = 0 }) => status >= 400).length
    return name !== '' && scopes.length > 0 && served.length > 10 * rejected
  }
  const working: LoggedPage[] = pages
    .filter(hasWorked)
    .sort((one, other) => other.served.length - one.served.length)
  const all: SavedPage[] = [...[...affected, ...working].slice(0, max.pages / 2).map(describe), ...known]
  return groupAlike(all, page => page.checksum)
    .map(([first]) => first)
    .slice(0, max.pages)
}
