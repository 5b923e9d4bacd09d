import { hasServer, matchesName, type Website, type WebsiteAccess } from '@lvs/balancers/pools'
import { parseEndpoint } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { type CheckCall, findHostName } from '@lvs/objects/plan'
import { type Site, toSiteKey } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import type { UntimedSnapshot } from '#agent/run-check.ts'
import { AddressIndex, groupRequests } from '#load/plan/address-index.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { indexCalls } from '#load/plan/plan-layout.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { HostView } from '#wire/answer.ts'
import type { SentProgram } from '#wire/program.ts'
import type { SentProblem } from '#wire/report.ts'

/** A port of a VIP that may have websites, with all that a run has learnt about it. */
export interface WebPort {
  /** As formatService() writes it. */
  readonly service: string
  readonly vip: string
  readonly port: number
  /** The websites of the proxy that serves the clients. Empty for IPVS. */
  readonly websites: readonly OfferedWebsite[]
  /** The websites that only other directors have on this port. They may be new, or lost by mistake. */
  readonly missing: readonly OfferedWebsite[]
  readonly namePatterns: readonly string[]
  /** True if the proxy that serves the clients is known to have these websites. */
  readonly isCertain: boolean
  /** The test request of the service. undefined unless that uses HTTP. */
  readonly usual: UsualRequest | undefined
  /** True if no request gets a response, and another problem reports that. */
  readonly isDown: boolean
  /** The pools whose requests get no response, which another problem reports. */
  readonly lostPools: ReadonlySet<string | undefined>
  readonly standbys: readonly Standby[]
  /** Identifies the director and the configuration that its proxy has loaded. See `WebsiteRequest`. */
  readonly generation: string | undefined
}

export interface OfferedWebsite
  extends Omit<WebsiteAccess, 'service'>,
    Pick<Website, 'names' | 'routes' | 'isDefault'> {}

export interface UsualRequest extends Pick<WebsiteAccess, 'protocol' | 'usesProxyHeader'> {
  readonly name: string | undefined
  readonly path: string
}

export interface Standby {
  readonly name: string
  readonly address: string
  readonly generation: string
  /** Why no request can reach its proxy. */
  readonly obstacle: string | undefined
  /** The names of its websites. A prediction reports those that it lacks. */
  readonly names: ReadonlySet<string>
}

/**
 * Lists the TCP ports of the VIPs, each with the websites of its proxy, its present failures, and its standbys.
 * The ports come from the test requests of the plan (`calls`), and from the services that the directors serve themselves.
 * A view is what the agent of one host has reported. `holder` is the view of the VIP owner.
 */
export function listWebPorts(gathered: UntimedSnapshot, plan: ClusterPlan, site: Site): WebPort[] {
  const { layout, views, reports } = gathered
  const calls: ReadonlyMap<string, CheckCall> = indexCalls(plan)
  const index = new AddressIndex(layout)
  const requests = groupRequests(gathered, index)
  const localKeys: string[] = views.flatMap(({ services = [] }) => services.map(({ key }) => key))
  return uniq([...calls.keys(), ...localKeys]).flatMap((service): WebPort | [] => {
    const { host: vip = '', port } = parseEndpoint(service.replace(/^TCP /, '')) ?? {}
    // Only known VIPs count, because an agent must not be able to choose the target of a request.
    if (!service.startsWith('TCP ') || port === undefined || !index.isVip(vip)) return []
    const isVipOwner = ({ services = [] }: HostView): boolean =>
      services.some(each => each.key === service && each.isHeld)
    const { holders = [], others = [] } = Object.groupBy(views, view =>
      isVipOwner(view) ? 'holders' : 'others',
    )
    const [holder] = holders
    // If the VIP owner reports no proxy, that of another director stands in for it.
    const proxy = [...holders, ...others].map(each => findProxy(each, service)).find(Boolean)
    const websites: OfferedWebsite[] = listOffered(proxy, service)
    const usual: UsualRequest | undefined = readUsual(calls.get(service))
    // The failures of the test request of the service. A bad certificate does not count: other websites have their own.
    // `values.reason` is the id of the rule behind a summarizing problem, such as that of most failed connections.
    const requestFailures: SentProblem[] = (requests.get(index.findServices(service)[0]?.key ?? '') ?? [])
      .flatMap(({ problems }) => problems)
      .filter(
        ({ state, rule, values }) => state === 'CRITICAL' && !hasTrait(values?.reason ?? rule, 'certificate'),
      )
    // `isConnected`: the connection has opened, and only the response is missing.
    const hasNoConnection = ({ rule, values }: SentProblem): boolean =>
      hasTrait(values?.reason ?? rule, 'no connection') && values?.isConnected !== true
    const isFailureOnVipOwner = ({ state, about, values }: SentProblem): boolean =>
      state === 'CRITICAL' && values?.role === 'holder' && about?.services?.includes(service) === true
    // The check of the VIP owner itself reports a CRITICAL problem of this service.
    const isBroken: boolean = reports.some(
      report => report.host === holder?.host && report.problems.some(isFailureOnVipOwner),
    )
    const emptyPools = (proxy?.pools ?? []).filter(pool => hasServer(pool) === 'no')
    const asksStandbys: boolean =
      holder !== undefined && site.services[toSiteKey(service)]?.['ask-real-servers'] !== false
    return {
      ...{ service, vip, port, websites, usual },
      generation: holder && nameGeneration(holder, service),
      missing: listMissing(websites, others, service),
      namePatterns: proxy?.namePatterns ?? [],
      isCertain: holder !== undefined && proxy === findProxy(holder, service) && !proxy?.isEdited,
      // Behind a proxy, an error may concern only one website, so the request must have got no connection.
      // The report of the VIP owner counts unless a test request contradicts it.
      isDown:
        requestFailures.some(each => proxy === undefined || hasNoConnection(each)) ||
        (isBroken && (!calls.has(service) || requestFailures.length > 0)),
      lostPools: new Set([
        ...namesOf(emptyPools),
        ...(requestFailures.length > 0 ? listAskedPool(websites, usual) : []),
      ]),
      standbys: asksStandbys ? others.flatMap(other => describeStandby(other, service, gathered, plan)) : [],
    }
  })
}

function findProxy({ programs = [] }: HostView, service: string): SentProgram | undefined {
  return programs.find(({ services, websites = [] }) => websites.length > 0 && services.includes(service))
}

function nameGeneration(view: HostView, service: string): string {
  return `${view.host} ${findProxy(view, service)?.load?.id ?? 0}`
}

function listOffered(proxy: SentProgram | undefined, service: string): OfferedWebsite[] {
  return (proxy?.websites ?? []).flatMap(({ names, routes, isDefault, access = [] }) => {
    const ofService: WebsiteAccess | undefined = access.find(each => each.service === service)
    return ofService === undefined ? [] : { ...ofService, names, routes, isDefault }
  })
}

/** Returns the websites of the other directors, with only the names that `websites` lacks. */
function listMissing(
  websites: readonly OfferedWebsite[],
  others: readonly HostView[],
  service: string,
): OfferedWebsite[] {
  const known = new Set(websites.flatMap(({ names }) => names))
  return others
    .flatMap(other => listOffered(findProxy(other, service), service))
    .map(each => ({ ...each, names: each.names.filter(name => !known.has(name)) }))
    .filter(({ names }) => names.length > 0)
}

/** Describes the test request of a service. A call with a `mode`, such as tcp or dns, does not use HTTP. */
function readUsual(call: CheckCall | undefined): UsualRequest | undefined {
  if (call === undefined || call.mode !== undefined) return undefined
  const { hostname, url = '/', ssl } = call.options
  return {
    protocol: ssl === undefined ? 'http' : 'https',
    usesProxyHeader: 'proxy-protocol' in call.options || 'haproxy-protocol' in call.options || undefined,
    name: typeof hostname === 'string' ? findHostName(hostname) : undefined,
    path: `${url}`,
  }
}

/** Returns the website that gets the requests for a name, if a rule names it. */
export function findWebsite(websites: readonly OfferedWebsite[], name: string): OfferedWebsite | undefined {
  return (
    websites.find(({ names }) => names.includes(name)) ??
    websites.find(({ names }) => names.some(each => matchesName(each, name)))
  )
}

/** Returns the pool of the first route that matches the path, or else that of the last route without a path. */
export function findPool({ routes }: OfferedWebsite, path: string): string | undefined {
  const ofPath = routes.find(route => route.path !== undefined && path.startsWith(route.path))
  return (ofPath ?? routes.findLast(route => route.path === undefined))?.pool
}

/** Returns the pool that the test request of the service reaches, if that is known. */
function listAskedPool(websites: readonly OfferedWebsite[], usual: UsualRequest | undefined): string[] {
  const website: OfferedWebsite | undefined =
    findWebsite(websites, usual?.name ?? '') ??
    websites.find(website => website.isDefault || website.names.length === 0)
  const pool: string | undefined = website && findPool(website, usual?.path ?? '/')
  return pool === undefined ? [] : [pool]
}

/**
 * Describes a standby as a target for requests. It skips one whose proxy does not run, which other problems and remarks cover.
 * The socket `open` listens on all addresses, and `VIP only` does not.
 */
function describeStandby(
  view: HostView,
  service: string,
  { direct = [] }: UntimedSnapshot,
  { hosts }: ClusterPlan,
): Standby | [] {
  const { socket } = view.services?.find(({ key }) => key === service) ?? {}
  const host = hosts.find(({ name, kind }) => kind === 'director' && name === view.host)
  if (host === undefined || (socket !== 'open' && socket !== 'VIP only')) return []
  // The test request of the service was also sent to this director, but no response has reached the monitoring host (`direct`).
  const isFiltered: boolean =
    host.local?.requests.some(({ key }) => key === service) === true &&
    !direct.some(each => each.host === host.name && each.key === service && each.from === 'monitoring host')
  const filtered = isFiltered ? 'the monitoring host does not reach this port there' : undefined
  return {
    name: host.name,
    address: host.address,
    generation: nameGeneration(view, service),
    obstacle: socket === 'VIP only' ? 'its proxy listens only on the VIP' : filtered,
    names: new Set(listOffered(findProxy(view, service), service).flatMap(({ names }) => names)),
  }
}
