/** Finds the websites, locations and pools that a logged request may have passed in nginx, as exactly as its line allows. */
import { posix } from 'node:path'
import type { AccessLine } from './format.ts'
import type { NginxLocation, NginxSite } from './sites.ts'

/** A route through nginx that a request may have taken. It is not the path of a URL. */
export interface RequestPath {
  readonly site: NginxSite
  readonly place: NginxLocation
  /** The pool. undefined if the location passes nothing on. */
  readonly pool: string | undefined
}

/** The names under which a pool and its servers appear in a log. */
export type PoolNames = ReadonlyMap<string, ReadonlySet<string>>

/** The websites that remain for a name and a port. */
interface Scope<Result> {
  readonly sites: readonly NginxSite[]
  /** The URL prefixes of their locations. `exact` has the paths of those with `=`. */
  readonly beginnings: ReadonlySet<string>
  /** The lengths of `beginnings`, the longest first. */
  readonly lengths: readonly number[]
  readonly exact: ReadonlySet<string>
  /** Caches: the routes by the shortened URL path, and the results by all that `conclude` may use. */
  readonly ways: Map<string, RequestPath[]>
  readonly results: Map<string, Result>
}

/** The limit on combinations of a website and a line. Beyond it, a line that is not in the cache gets no result. */
const maxWork: number = 2_000_000

/**
 * Returns a function that finds the possible paths of a line, and passes them to `conclude`. `sites` are those of one log. A
 * busy log has few different paths, so the results are cached, and `conclude` may only use the status, the port and the
 * upstream of the line.
 */
export function preparePaths<Result>(
  sites: readonly NginxSite[],
  poolNames: PoolNames,
  conclude: (paths: readonly RequestPath[], line: AccessLine) => Result,
): (line: AccessLine) => Result | undefined {
  const byName = groupSites(sites, ({ website }) => website.names)
  const byServerName = groupSites(sites, ({ serverName }) => [serverName || '-', serverName])
  const others: NginxSite[] = sites.filter(({ takesOthers }) => takesOthers)
  const scopes = new Map<readonly NginxSite[], Map<string | undefined, Scope<Result>>>()
  const findSites = ({ host, serverName }: AccessLine): readonly NginxSite[] => {
    const ofBlock = serverName === undefined ? undefined : byServerName.get(serverName)
    if (sites.length === 1 || host === undefined || ofBlock?.length === 1) return ofBlock ?? sites
    return findByName(host, byName) ?? (others.length > 0 ? others : sites)
  }
  let work: number = 0
  return line => {
    const { port, status, upstream, proxyHost } = line
    const named: readonly NginxSite[] = findSites(line)
    const scope: Scope<Result> = scopes
      .getOrInsertComputed(named, () => new Map())
      .getOrInsertComputed(port, () => makeScope(narrow(named, site => listensOn(site, port))))
    const path: string | undefined = line.path === undefined ? undefined : shortenPath(line.path, scope)
    const key: string = `${status} ${upstream} ${proxyHost} ${path}`
    const known: Result | undefined = scope.results.get(key)
    if (known !== undefined) return known
    work += scope.sites.length
    if (work > maxWork) return undefined
    const ofPath = (own: string | undefined): RequestPath[] =>
      scope.ways.getOrInsertComputed(`${own}`, () => scope.sites.flatMap(site => listRequestPaths(site, own)))
    return scope.results.getOrInsert(key, conclude(narrowPaths(ofPath, path, line, poolNames), line))
  }
}

function groupSites(
  sites: readonly NginxSite[],
  listNames: (site: NginxSite) => readonly string[],
): Map<string, NginxSite[]> {
  const groups = new Map<string, NginxSite[]>()
  for (const site of sites)
    for (const name of new Set(listNames(site))) groups.getOrInsertComputed(name, () => []).push(site)
  return groups
}

/**
 * Finds the websites for a host name.
 * nginx prefers the name itself, then the longest wildcard at the beginning, then that at the end.
 */
function findByName(written: string, byName: ReadonlyMap<string, NginxSite[]>): NginxSite[] | undefined {
  const exact: NginxSite[] | undefined = byName.get(written)
  if (exact !== undefined) return exact
  const labels: string[] = written
    .slice(0, 260)
    .toLowerCase()
    .replace(/\.?(?::\d+)?$/, '')
    .split('.', 10)
  const endings: string[] = labels.slice(1).map((_, at) => labels.slice(at + 1).join('.'))
  const names: string[] = [
    labels.join('.'),
    ...endings.map(ending => `*.${ending}`),
    ...endings.map((_, at) => `${labels.slice(0, -at - 1).join('.')}.*`),
  ]
  return byName.get(names.find(name => byName.has(name)) ?? '')
}

export function listensOn({ listens }: NginxSite, port: string | undefined): boolean {
  return listens.some(({ ports: [from, to] }) => from <= Number(port) && Number(port) <= to)
}

/** Filters a list, but returns all of it if nothing fits. That would only show that the files say less than nginx does. */
function narrow<Each>(all: readonly Each[], fits: (each: Each) => boolean): readonly Each[] {
  const some: Each[] = all.filter(fits)
  return some.length > 0 ? some : all
}

function makeScope<Result>(sites: readonly NginxSite[]): Scope<Result> {
  const places: NginxLocation[] = [...new Set(sites.map(site => site.places))].flat()
  const { exact = [], others = [] } = Object.groupBy(places, ({ match }) =>
    match === 'exact' ? match : 'others',
  )
  const beginnings = new Set(others.map(({ path }) => path))
  return {
    sites,
    beginnings,
    lengths: [...new Set(others.map(({ path }) => path.length))].toSorted((one, other) => other - one),
    exact: new Set(exact.map(({ path }) => path)),
    ways: new Map(),
    results: new Map(),
  }
}

/** Reduces a URL path to a short one that matches the same locations. The final NUL keeps it from matching an exact location. */
function shortenPath(written: string, { exact, beginnings, lengths }: Scope<unknown>): string {
  const decode = (code: string): string => String.fromCharCode(Number.parseInt(code.slice(1), 16))
  const path: string = /%|\/[/.]/.test(written)
    ? posix.normalize(written.replace(/%[\da-f]{2}/gi, decode))
    : written
  if (exact.has(path)) return path
  const length = lengths.find(length => length <= path.length && beginnings.has(path.slice(0, length)))
  return `${path.slice(0, length ?? 0)}\0`
}

/** Lists the locations and pools of a website that a request for `path` may reach, or all if it is undefined. */
function listRequestPaths(site: NginxSite, path: string | undefined): RequestPath[] {
  return (path === undefined ? site.places : listPlaces(site, path)).flatMap(place => {
    const pools: readonly (string | undefined)[] = site.pools.get(place.location) ?? [undefined]
    return pools.map(pool => ({ site, place, pool }))
  })
}

/** Lists the locations that may get a URL path: the longest match, and the regular expressions and named ones that may follow. */
function listPlaces({ places, pools }: NginxSite, path: string): NginxLocation[] {
  const fitting: NginxLocation[] = places.filter(place =>
    place.match === 'exact' ? place.path === path : path.startsWith(place.path),
  )
  const { pattern = [], name = [] } = Object.groupBy(fitting, ({ match }) => match)
  const rank = ({ match, path: own }: NginxLocation): number => own.length + Number(match === 'exact')
  const [best] = fitting
    .filter(({ match }) => match !== 'pattern' && match !== 'name')
    .toSorted((one, other) => rank(other) - rank(one))
  if (best === undefined) return []
  // try_files leads to a named location, or to one for scripts.
  const mayLeave: boolean = best.returns === undefined && !pools.has(best.location)
  return [best, ...(best.match === 'prefix' ? pattern : []), ...(mayLeave ? name : [])]
}

/** Keeps the routes that fit the status and the upstream of a line. `ofPath(undefined)` lists all routes. */
function narrowPaths(
  ofPath: (path: string | undefined) => readonly RequestPath[],
  path: string | undefined,
  { status, upstream, proxyHost }: AccessLine,
  poolNames: PoolNames,
): readonly RequestPath[] {
  const paths = narrow(ofPath(path), ({ place: { returns } }) => (returns ?? status) === status)
  const names: string[] = [upstream, proxyHost].flatMap(each => (each && each !== '-' ? each : []))
  if (names.length === 0) return paths
  const isNamed = ({ pool = '' }: RequestPath): boolean => names.every(name => poolNames.get(pool)?.has(name))
  // A rewrite may have led the request to another location.
  const named = [paths, ofPath(undefined)].map(each => each.filter(isNamed)).find(({ length }) => length > 0)
  return named ?? narrow(paths, ({ pool }) => pool !== undefined)
}
