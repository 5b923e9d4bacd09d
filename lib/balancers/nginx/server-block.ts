/** Reads the websites of one server block, and the pools that they lead to. */

import { formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { removeLogin } from '@lvs/host/secrets'
import { uniq } from 'es-toolkit/array'
import { maxDetours, type Server, type WebsitePage, type WebsiteRoute } from '#pools/tree.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  choosePages,
  isForAcme,
  type ListedWebsite,
  type ProxyListener,
  readHostName,
  readPath,
} from '#proxy/proxy.ts'
import { type Directive, flatten, select } from './directives.ts'
import { expandTarget, findMap, type ValueMap, type ValueMaps } from './maps.ts'

/** A `*_pass` directive. */
interface Pass {
  /** The words after `location`. */
  readonly location: readonly string[]
  readonly target: string
  /** The location that gets the request if the pool fails. */
  readonly detour?: string | undefined
}

/** Lists the `*_pass` directives that requests can reach. A `return` ends each request before its block passes it on. */
export function listPasses(
  directives: readonly Directive[],
  outer: Omit<Pass, 'target'> = { location: [] },
): Pass[] {
  const { location } = outer
  const isAnswered: boolean = select(directives, 'return').length > 0
  if (isAnswered && location.length === 0) return []
  const pages: Directive[] = select(directives, 'error_page')
  const detour =
    pages.length === 0 ? outer.detour : pages.find(({ words }) => words.includes('502'))?.words.at(-1)
  return directives.flatMap(({ words: [key = '', ...rest], block }): Pass | Pass[] => {
    if (block !== undefined)
      return listPasses(block, { location: key === 'location' ? rest : location, detour })
    const isPass: boolean = /^(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass$/.test(key)
    return isPass && !isAnswered ? { location, target: rest[0] ?? '', detour } : []
  })
}

export type NginxRouting = Pick<
  ProxyListener,
  'websites' | 'namePatterns' | 'forAcme' | 'foreign' | 'gaps'
> & {
  /** For each website: the pools of each location. */
  readonly byLocation: readonly ReadonlyMap<string, readonly string[]>[]
}

/** What the server blocks of one `http` or `stream` block share. */
export interface Module {
  readonly upstreams: ReadonlyMap<string | undefined, readonly Directive[]>
  readonly hasSource: boolean
  /** The pools of `http`. An upstream of `stream` may have the same name. */
  readonly taken: ReadonlySet<string>
  readonly maps: ValueMaps
  /** The maps whose names a server block has taken. Only the first block that uses a map takes them. */
  readonly named: Set<ValueMap>
}

/** The names in the maps that choose the target of a server block. */
function takeMappedNames(passes: readonly Pass[], { maps, named }: Module): string[] {
  return passes.flatMap(({ target }) => {
    const map: ValueMap | undefined = findMap(target, maps)
    if (!map?.isByName || named.has(map)) return []
    named.add(map)
    return [...map.values.keys()].filter(key => key !== 'default')
  })
}

/** How a server block connects to its pools. */
interface Connecting extends Module {
  readonly usesTls: boolean
  readonly usesProxyProtocol: boolean
}

/** Reads the websites of a server block, and adds its pools to `pools`. */
export function readServerBlock(
  block: readonly Directive[],
  module: Module,
  pools: Map<string, ConfiguredPool>,
): NginxRouting {
  const all: Directive[] = flatten(block)
  const written: string[] = select(block, 'server_name').flatMap(({ words }) => words.slice(1))
  const names: string[] = readNames(written)
  const passes: Pass[] = listPasses(block)
  if (passes.length === 0 && onlyShowsStatistics(all))
    return { websites: [], byLocation: [], forAcme: [], gaps: [] }
  const isOn = (key: string): boolean => select(all, key).some(({ words }) => words[1] === 'on')
  const connecting: Connecting = {
    ...module,
    hasSource: module.hasSource || select(all, 'proxy_bind').length > 0,
    usesTls: isOn('proxy_ssl'),
    usesProxyProtocol: isOn('proxy_protocol'),
  }
  // A block without a fixed name takes the names of its websites from the map that chooses its target.
  const keys: string[] = names.every(name => name.includes('*')) ? takeMappedNames(passes, module) : []
  const patterns: string[] = [...written, ...keys].filter(word => word.startsWith('~'))
  const groups: Group[] = groupByTargets(names, readNames(keys), passes, module.maps)
  const found: WebsiteWithPools[] = groups.map(group => readWebsite(group, connecting, pools))
  return {
    websites: found.map(({ website }) => website),
    byLocation: found.map(({ byLocation }) => byLocation),
    namePatterns: patterns.length === 0 ? undefined : patterns,
    forAcme: found.flatMap(({ forAcme }) => forAcme),
    foreign: found.flatMap(({ foreign }) => foreign),
    gaps: found
      .flatMap(({ website, isUnknown }) =>
        isUnknown
          ? {
              subject: `the backends of ${website.names[0] ?? 'a server block of nginx'}`,
              reason: 'a variable or a script chooses them for each request',
            }
          : [],
      )
      .slice(0, 1),
  }
}

function readNames(words: readonly string[]): string[] {
  return words.flatMap(word => readHostName(word.replace(/^\./, '')) ?? [])
}

/** The limit on names times locations. Beyond it, the check does not follow the maps of a server block. */
const maxExpanded: number = 10_000

/** Names whose requests get the same targets. */
interface Group {
  readonly names: readonly string[]
  /** `isOneOfSeveral`: a map chooses among the passes of this location. */
  readonly passes: readonly (Pass & { readonly isOneOfSeveral?: boolean })[]
}

/** Groups the names of a server block by the targets that their requests get. Each name in `mapped` is a website of its own. */
function groupByTargets(
  names: readonly string[],
  mapped: readonly string[],
  passes: readonly Pass[],
  maps: ValueMaps,
): Group[] {
  const usesMap: boolean = passes.some(({ target }) => findMap(target, maps) !== undefined)
  const isTooLarge: boolean = (1 + names.length + mapped.length) * passes.length > maxExpanded
  if (!usesMap || isTooLarge)
    return (mapped.length === 0 ? [names] : [names, mapped]).map(each => ({ names: each, passes }))
  const expand = (name: string | undefined): Group['passes'] =>
    passes.flatMap(pass =>
      expandTarget(pass.target, name, maps).map((target, _, all) => ({
        ...pass,
        target,
        isOneOfSeveral: all.length > 1,
      })),
    )
  const own: string[][] = groupAlike(names, name =>
    expand(name)
      .map(({ target }) => target)
      .join(' '),
  )
  return [...(own.length === 0 ? [[]] : own), ...mapped.map(name => [name])].map(each => ({
    names: each,
    passes: expand(each[0]),
  }))
}

interface WebsiteWithPools {
  readonly website: ListedWebsite
  readonly byLocation: ReadonlyMap<string, readonly string[]>
  readonly forAcme: readonly string[]
  readonly foreign: readonly string[]
  /** True if the file does not show all pools of the website. */
  readonly isUnknown: boolean
}

/**
 * Builds one website with a route for each pass, and adds its pools to `pools`. Pools for ACME or of other companies get none.
 */
function readWebsite(
  { names, passes }: Group,
  connecting: Connecting,
  pools: Map<string, ConfiguredPool>,
): WebsiteWithPools {
  const targets = new Map<string | undefined, ConfiguredPool | undefined>()
  const findPool = (target: string) =>
    targets.getOrInsertComputed(target, () => readTarget(target, connecting))
  const detours = new Map(passes.map(({ location, target }) => [location.at(-1), target]))
  const addPool = (pool: ConfiguredPool, other: ConfiguredPool | undefined): void => {
    const known: ConfiguredPool = pools.getOrInsert(pool.name, pool)
    if (other === undefined || other.name === pool.name) return
    pools.set(pool.name, {
      ...known,
      detours: uniq([...(known.detours ?? []), other.name]).slice(0, maxDetours),
    })
  }
  const domains = new Set<string>(names.map(findDomain))
  const byLocation = new Map<string, string[]>()
  const routes: WebsiteRoute[] = []
  const pages: WebsitePage[] = []
  const forAcme: string[] = []
  const foreign: string[] = []
  let isUnknown: boolean = false
  for (const { location, target, detour, isOneOfSeveral } of passes) {
    const pool: ConfiguredPool | undefined = findPool(target)
    const path: string = location.at(-1) ?? ''
    byLocation.getOrInsert(location.join(' '), []).push(pool?.name ?? '')
    if (isForAcme(path)) forAcme.push(pool?.name ?? 'ACME')
    else if (pool === undefined) isUnknown = true
    else if (/^[^@]./.test(path) && isForeign(pool, domains)) foreign.push(pool.name)
    else {
      const other: ConfiguredPool | undefined =
        detour === undefined ? undefined : findPool(detours.get(detour) ?? '')
      addPool(pool, other)
      if (other !== undefined) addPool(other, pool)
      routes.push({ path: location[0]?.startsWith('~') ? undefined : readPath(path), pool: pool.name })
      if (!location[0]?.startsWith('~') && !isOneOfSeveral) pages.push({ path, pool: pool.name })
    }
  }
  // If each route has a path, nginx answers the other requests itself. The empty route `{}` stands for that.
  const servesRest: boolean = !isUnknown && routes.every(({ path }) => path !== undefined)
  const access = { protocol: 'http', pages: choosePages([...pages, { path: '/' }]) } as const
  return {
    website: { names, routes: servesRest ? [...routes, {}] : routes, access },
    byLocation,
    forAcme,
    foreign,
    isUnknown,
  }
}

/** Names with these endings are not in the public DNS. */
const privateEnding: RegExp =
  /\.(?:local|localdomain|localhost|internal|intern|intranet|lan|home|corp|private|arpa|test|example|svc|consul|\d+)$/

/**
 * True if a pool seems to belong to another company, such as a public object store: its servers have a public name in
 * another domain than the website, and the usual port. The check must not connect there in each run.
 */
function isForeign({ servers }: ConfiguredPool, domains: ReadonlySet<string>): boolean {
  const isElsewhere = ({ address }: Server): boolean => {
    const [, host] = /^([\w-]+\.[\w.-]+):(?:80|443)$/.exec(address) ?? []
    return host !== undefined && !privateEnding.test(host) && !domains.has(findDomain(host))
  }
  return domains.size > 0 && servers.length > 0 && servers.every(isElsewhere)
}

function findDomain(name: string): string {
  return name.toLowerCase().split('.').slice(-2).join('.')
}

/** True if a server block that passes nothing on only shows statistics. `all` holds its directives. */
function onlyShowsStatistics(all: readonly Directive[]): boolean {
  const servesClients = ({ words: [key = '', status = ''] }: Directive): boolean =>
    /^(?:root|alias|try_files|rewrite)$/.test(key) || (key === 'return' && !/^[45]/.test(status))
  const showsStatistics = ({ words: [key] }: Directive): boolean =>
    key === 'stub_status' || key === 'vhost_traffic_status_display'
  return all.some(showsStatistics) && !all.some(servesClients)
}

/** Returns the pool for the target of a `*_pass`, or undefined if the file does not name its servers. */
function readTarget(target: string, block: Connecting): ConfiguredPool | undefined {
  const [, scheme = '', name = '', rest = ''] =
    /^(?:(\w+):\/\/)?(unix:[^:]+|[^/$]*)(.*)/s.exec(removeLogin(target) ?? '') ?? []
  const upstream = block.upstreams.get(name)
  const isFixed: boolean = name !== '' && (!rest.startsWith('$') || /^\$\{?(?:request_)?uri\b/.test(rest))
  if (upstream === undefined ? !isFixed : upstream.some(({ words }) => words[0]?.startsWith('balancer_by_')))
    return undefined
  const usesTls = block.usesTls || /^(?:http|grpc)s$/.test(scheme) || undefined
  const link: ConfiguredBackend['link'] = {
    isUntestable: block.hasSource || undefined,
    isHttp: (scheme === 'http' && !usesTls) || undefined,
    usesTls,
    proxyProtocol: block.usesProxyProtocol ? 1 : undefined,
  }
  const lines =
    upstream === undefined ? [[name]] : select(upstream, 'server').map(({ words }) => words.slice(1))
  const usualPort: number = usesTls && upstream === undefined ? 443 : 80
  const servers = lines.map(words => ({
    ...readServer(words, usualPort),
    link: words.includes('max_fails=0') ? { ...link, isNeverSuspended: true as const } : link,
  }))
  const own: string = usualPort === 443 ? (servers[0]?.address ?? name) : name
  return { name: block.taken.has(own) ? `stream/${own}` : own, servers, needs: 'any', usesAllBackups: true }
}

function readServer([written = '', ...options]: readonly string[], usualPort: number): Server {
  const endpoint = written.startsWith('unix:') ? undefined : parseEndpoint(written)
  const address: string =
    endpoint === undefined
      ? written.replace(/^unix:/, '')
      : formatEndpoint(endpoint.host, endpoint.port ?? usualPort)
  const [, weight = '1'] = /(?:^| )weight=(\d{1,6})\b/.exec(options.join(' ')) ?? []
  return {
    name: address,
    address,
    ...(options.includes('down') ? { inUse: 'no', whyUnused: 'maintenance' } : { inUse: 'yes' }),
    alive: 'unknown',
    role: 'none',
    weight: Number(weight),
    isBackup: options.includes('backup') || undefined,
  }
}
