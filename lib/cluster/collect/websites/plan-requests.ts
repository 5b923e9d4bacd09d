/**
 * Plans the test requests (visits) that show whether each website works. A website is listed (in the site file), or discovered
 * (in the proxy of a director). Discovered names and paths are untrusted. An offer is one website name on one port.
 * The protocol `tls` means that the proxy passes the connection on. A website without `names` gets all other host names.
 */

import { matchesName, type WebsitePage } from '@lvs/balancers/pools'
import { groupAlike, uniqueBy } from '@lvs/host/data'
import { type Site, type SiteWebsite, toSiteKey } from '@lvs/objects/site'
import { hidePath } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { clusterLimits } from '#wire/limits.ts'
import { identifyVisit } from '#wire/website-answers.ts'
import type { SkippedWebsite, WebsiteRequest, Websites } from '#wire/websites.ts'
import { findPool, findWebsite, type OfferedWebsite, type WebPort } from './ports.ts'

export interface PlannedVisit {
  readonly visit: WebsiteRequest
  /** The VIP, or the address of a standby. */
  readonly address: string
  /** The path with its query string. undefined for a mere TLS handshake. */
  readonly url: string | undefined
  readonly usesTls: boolean
  readonly usesProxyHeader: boolean
}

export interface PlannedVisits extends Omit<Websites, 'visits'> {
  readonly planned: readonly PlannedVisit[]
  /** The requests for the websites that only other directors have. */
  readonly missing: readonly PlannedVisit[]
}

/** One website name on one port. */
interface WebsiteOnPort {
  readonly name: string
  readonly port: WebPort
  readonly website: OfferedWebsite
  /** Set if the site file gives its URL, or if only the site file knows the website. */
  readonly isListed?: true
}

const validName: RegExp = /^[a-z\d_][a-z\d._-]{0,252}$/
const validPath: RegExp = /^\/[\w./-]{0,100}$/

/**
 * Plans the requests to the websites of the site file and of the proxies, and lists the skipped websites with their reasons.
 * It collects the offers, drops those with an obstacle and the pages that others cover, and then plans requests to the VIP and
 * to the standbys. `port.usual` is the test request of the service itself, which these requests do not repeat.
 */
export function planVisits(all: readonly WebPort[], site: Site): PlannedVisits {
  const ports: WebPort[] = all.filter(({ service }) => site.services[toSiteKey(service)]?.check !== 'none')
  const siteEntries = new Map(
    Object.entries(site.websites ?? {}).map(([name, each]) => [name.toLowerCase(), each]),
  )
  const excluded: string[] = [...siteEntries].flatMap(([name, { check }]) => (check === 'none' ? name : []))
  const listed = [...siteEntries].filter(([name, { check }]) => check === undefined && !name.includes('*'))
  const ofSite: WebsiteOnPort[] = listed.flatMap(([name, each]) => offerListed(name, each, ports))
  // Why a discovered website gets no request. With TLS, one without a page still gets a handshake.
  const findObstacle = ({ name, website }: WebsiteOnPort): SkippedWebsite['reason'] | undefined => {
    if (excluded.some(each => matchesName(each, name))) return 'excluded'
    if (name.includes('*')) return 'wildcard'
    if (website.names.length > 0 && !validName.test(name)) return 'unknown'
    return (
      website.obstacle ?? (website.protocol === 'http' && website.pages.length === 0 ? 'no page' : undefined)
    )
  }
  const isInSiteFile = (name: string): boolean =>
    siteEntries.has(name) && siteEntries.get(name)?.check === undefined
  const discovered: WebsiteOnPort[] = ports.flatMap(offerDiscovered).filter(({ name }) => !isInSiteFile(name))
  const usable: WebsiteOnPort[] = dropSharedPages(
    preferTls([...ofSite, ...discovered.filter(offer => findObstacle(offer) === undefined)]),
  )
  const planned: PlannedVisit[] = dropRepeated(
    usable.flatMap(offer => [...planPages(offer), ...planStandbys(offer)]),
  )
  // A website that is tested with TLS does not count as skipped because of its plain port, which often only redirects.
  const askedWithTls = new Set(
    usable.flatMap(({ name, website }) => (website.protocol === 'http' ? [] : name)),
  )
  const skipped: SkippedWebsite[] = [
    ...discovered.flatMap(offer => {
      const { name, website } = offer
      const reason = website.protocol === 'http' && askedWithTls.has(name) ? undefined : findObstacle(offer)
      return reason === undefined || website.names.length === 0 ? [] : { name, reason }
    }),
    ...ports.flatMap(({ namePatterns }) => namePatterns.map(name => ({ name, reason: 'pattern' as const }))),
    ...listed.flatMap(([name]) =>
      ofSite.some(offer => offer.name === name) ? [] : { name, reason: 'no service' as const },
    ),
    ...planned.slice(clusterLimits.visits).map(({ visit: { name } }) => ({ name, reason: 'limit' as const })),
  ]
  // Only on these ports would a standby get a handshake, so only there does it count as unreached.
  const tlsPorts = new Set(
    usable.flatMap(({ port, website }) =>
      website.protocol === 'http' || website.names.length === 0 ? [] : port,
    ),
  )
  const missing: WebsiteOnPort[] = ports
    .flatMap(port => offerDiscovered({ ...port, websites: port.missing, isCertain: false }))
    .filter(offer => !isInSiteFile(offer.name) && findObstacle(offer) === undefined)
  return {
    planned: planned.slice(0, clusterLimits.visits),
    missing: dropRepeated(missing.flatMap(planPages)),
    ofServices: uniq(ports.flatMap(({ usual }) => usual?.name ?? [])),
    skipped: uniqueBy(skipped, ({ name }) => name).slice(0, clusterLimits.visits),
    unreached: [...tlsPorts].flatMap(({ service, standbys }) =>
      standbys.flatMap(({ name, obstacle }) =>
        obstacle === undefined ? [] : { service, standby: name, reason: obstacle },
      ),
    ),
  }
}

/**
 * Lists the websites that the proxy has on a port.
 * The test request of the service covers the website without a name, except for the paths that lead to other pools.
 */
function offerDiscovered(port: WebPort): WebsiteOnPort[] {
  const { usual, vip, websites } = port
  const offers: WebsiteOnPort[] = websites.flatMap(website =>
    website.names.map(name => ({ name, port, website })),
  )
  const nameless: OfferedWebsite | undefined = websites.find(({ names }) => names.length === 0)
  const pages: WebsitePage[] = nameless?.pages.filter(({ path }) => path !== '/') ?? []
  if (nameless === undefined || usual === undefined || pages.length === 0)
    return offers.slice(0, clusterLimits.visits)
  return [
    ...offers.slice(0, clusterLimits.visits),
    { name: usual.name ?? vip, port, website: { ...nameless, pages } },
  ]
}

/**
 * Finds the ports for a website of the site file, among those that fit its `service`, or else the port of its URL.
 * The ports whose proxy knows the name win. Otherwise it takes the only web port, or else 80 and 443, if these are on one VIP.
 */
function offerListed(
  name: string,
  { url, service }: SiteWebsite,
  ports: readonly WebPort[],
): WebsiteOnPort[] {
  const [, scheme, urlPort = scheme === 'https' ? '443' : '80', path] =
    /^(?:(https?):\/\/[^/:]+(?::(\d+))?)?(\/.*)?$/.exec(url ?? '') ?? []
  const fitting: WebPort[] = ports.filter(port =>
    service === undefined
      ? scheme === undefined || port.port === Number(urlPort)
      : toSiteKey(port.service) === service,
  )
  const proxied: WebPort[] = fitting.filter(({ websites }) => findWebsite(websites, name))
  // A web port has a test request by HTTP, or the site file has selected it.
  const web: WebPort[] = fitting.filter(({ usual }) => (usual ?? scheme ?? service) !== undefined)
  const likely: WebPort[] = web.length === 1 ? web : web.filter(({ port }) => port === 80 || port === 443)
  const isOneVip: boolean = new Set(likely.map(({ vip }) => vip)).size === 1
  return (proxied.length > 0 ? proxied : isOneVip ? likely : []).map(port => {
    const known: OfferedWebsite | undefined = findWebsite(port.websites, name)
    const portProtocol = known?.protocol ?? port.usual?.protocol ?? (port.port === 80 ? 'http' : 'https')
    const pages: readonly WebsitePage[] =
      path === undefined && known?.pages.length
        ? known.pages
        : [{ path: path ?? '/', pool: known && findPool(known, path ?? '/') }]
    const website: OfferedWebsite = {
      names: [name],
      routes: [],
      protocol: (scheme ?? portProtocol) === 'http' ? 'http' : 'https',
      usesProxyHeader: known?.usesProxyHeader ?? port.usual?.usesProxyHeader,
      pages,
    }
    return { name, port, website, ...((url !== undefined || known === undefined) && { isListed: true }) }
  })
}

/**
 * Drops the plain HTTP requests of a website that has TLS on the same VIP: the plain port usually redirects.
 * A discovered page stays if it leads to a pool that no request with TLS reaches.
 */
function preferTls(offers: readonly WebsiteOnPort[]): WebsiteOnPort[] {
  const identify = ({ port, name }: WebsiteOnPort): string => `${port.vip} ${name}`
  const secure = Map.groupBy(
    offers.filter(({ website }) => website.protocol !== 'http'),
    identify,
  )
  return offers.flatMap(offer => {
    const tlsOffers: WebsiteOnPort[] | undefined = secure.get(identify(offer))
    if (tlsOffers === undefined || offer.website.protocol !== 'http') return offer
    const tlsPools = new Set(tlsOffers.flatMap(({ website }) => website.pages.map(({ pool }) => pool)))
    const pages: WebsitePage[] = offer.website.pages.filter(
      ({ pool }) => pool !== undefined && !tlsPools.has(pool),
    )
    return pages.length === 0 || offer.isListed ? [] : { ...offer, website: { ...offer.website, pages } }
  })
}

/** Drops repeated pages. A rule may send one path of all websites to the same pool, and one request is enough for that. */
function dropSharedPages(offers: readonly WebsiteOnPort[]): WebsiteOnPort[] {
  const seen = new Set<string>()
  return offers.map(offer => {
    // The set only grows if the page is new. Each website keeps its `/`.
    const isNew = ({ path, pool }: WebsitePage): boolean =>
      path === '/' || seen.size < seen.add(`${offer.port.service} ${path} ${pool}`).size
    const pages: WebsitePage[] = offer.website.pages.filter(isNew)
    // A listed website keeps all its pages. So does a named one that would lose them all.
    const keepsAll: boolean = offer.isListed || (pages.length === 0 && offer.website.names.length > 0)
    return keepsAll ? offer : { ...offer, website: { ...offer.website, pages } }
  })
}

/**
 * Plans a request to the VIP for each page of a website. A named TLS website without a page only gets a handshake.
 * `kind` says how much a failure proves: always (`listed`), with a 5xx (`discovered`), or only after a success (`doubtful`).
 * `isPaused`: the request is not sent, because its service (`isDown`) or its pool (`lostPools`) has an alarm of its own.
 */
function planPages(offer: WebsiteOnPort): PlannedVisit[] {
  const { name, port, website, isListed } = offer
  const { usual, isDown, lostPools, isCertain } = port
  const pages: WebsitePage[] = website.pages.filter(({ path }) => isListed || validPath.test(path))
  if (pages.length === 0) {
    const isPaused: boolean = isDown || (website.protocol === 'tls' && lostPools.has(findPool(website, '/')))
    return website.protocol === 'http' || website.names.length === 0
      ? []
      : [makeVisit(offer, { kind: 'doubtful', isPaused: isPaused || undefined })]
  }
  // Skip the page that the request of the service covers: the user has chosen its expected response.
  // For the host name of that request, a discovered `/` is skipped too.
  const uncovered: WebsitePage[] = pages.filter(
    ({ path }) => usual?.name !== name || (path !== usual.path && (isListed || path !== '/')),
  )
  return uncovered.map(({ path, pool }) => {
    // Only `/` with a pool must work. An application may have no page at another path, and a proxy may answer 503 on purpose.
    // `isCertain`: the proxy on the VIP owner is known to have loaded this website.
    const isSure: boolean = isCertain && path === '/' && pool !== undefined
    const kind: WebsiteRequest['kind'] = isListed ? 'listed' : isSure ? 'discovered' : 'doubtful'
    const isPaused = isDown || lostPools.has(pool) || undefined
    return { ...makeVisit(offer, { path: hidePath(path), pool, kind, isPaused }), url: path }
  })
}

/**
 * Plans the TLS handshakes with the reachable standbys, which read their certificates. A discovered name must exist there.
 * The test request of the service goes to the standbys too, so its host name needs no second one.
 */
function planStandbys(offer: WebsiteOnPort): PlannedVisit[] {
  const { name, port, website, isListed } = offer
  const isAsked: boolean = port.usual?.name === name && port.usual.protocol === 'https'
  if (website.protocol === 'http' || isAsked) return []
  const isPaused = (website.protocol === 'tls' && port.lostPools.has(findPool(website, '/'))) || undefined
  return port.standbys
    .filter(({ obstacle, names }) => obstacle === undefined && (isListed || names.has(name)))
    .map(({ name: standby, address, generation }) => ({
      ...makeVisit(offer, { standby, generation, kind: 'doubtful', isPaused }),
      address,
    }))
}

function makeVisit(
  { name, port: { service, vip, port, generation }, website }: WebsiteOnPort,
  own: Omit<WebsiteRequest, 'service' | 'vip' | 'port' | 'name'>,
): PlannedVisit {
  return {
    visit: { service, vip, port, name, generation, ...own },
    address: vip,
    url: undefined,
    usesTls: website.protocol !== 'http',
    usesProxyHeader: website.usesProxyHeader === true,
  }
}

/** Keeps the first of equal requests, because the first rule for a name decides. */
function dropRepeated(planned: readonly PlannedVisit[]): PlannedVisit[] {
  return groupAlike(planned, ({ visit }) => identifyVisit(visit)).map(([first]) => first)
}
