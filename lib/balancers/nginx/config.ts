/** Reads from nginx.conf which ports lead to which websites and pools. */
import { formatEndpoint, parseEndpoint } from '../../core/endpoint.ts'
import {
  type ConfiguredPool,
  choosePages,
  type Entrance,
  isForAcme,
  type ListedServer,
  type ProxyConfig,
  parseListening,
  readHostName,
  readPath,
} from '../proxy/proxy.ts'
import { mostDetours, type Page, type Route, type Server } from '../tree.ts'
import { findAccess } from './access.ts'
import { type Directive, select } from './directives.ts'

const deepest: number = 30

/** The directives of one file. undefined if its braces do not match. */
export function parseNginxFile(text: string): Directive[] | undefined {
  const top: Directive[] = []
  const open: Directive[][] = [top]
  let words: string[] = []
  const tokens =
    /#.*|"(?:\\.|[^"\\]){0,5000}"|'(?:\\.|[^'\\]){0,5000}'|[;{}]|(?:\$\{\w{1,99}\}|\\.|[^\s;{\\]){1,5000}/g
  for (const [token] of text.matchAll(tokens)) {
    if (token === '}') open.pop()
    else if (token === ';') open.at(-1)?.push({ words })
    else if (token === '{') {
      const block: Directive[] = []
      open.at(-1)?.push({ words, block })
      open.push(block)
    } else {
      if (!token.startsWith('#')) words.push(token.replace(/^(["'])(.*)\1$/s, '$2'))
      continue
    }
    words = []
    if (open.length === 0 || open.length > deepest) return undefined
  }
  return open.length === 1 ? top : undefined
}

/** A `*_pass` directive. */
interface Pass {
  /** The words after `location`. */
  readonly location: readonly string[]
  readonly target: string
  /** The location that gets the request if the pool fails. */
  readonly detour?: string | undefined
}

/** @param top with the directives of the included files in their places */
export function readNginxConfig(top: readonly Directive[]): ProxyConfig {
  const pools = new Map<string, ConfiguredPool>()
  const entrances: Entrance[] = []
  const modules: Directive[] = [...select(top, 'http'), ...select(top, 'stream')]
  for (const module of modules) {
    const { block = [] } = module
    const upstreams = new Map(select(block, 'upstream').map(each => [each.words[1], each.block ?? []]))
    const hasSource: boolean = select(block, 'proxy_bind').length > 0
    const taken = new Set(pools.keys())
    const mapped: Module['mapped'] = readNameMaps(block)
    const own = select(block, 'server').flatMap(server =>
      listEntrances(
        server,
        module,
        readServerBlock(server.block ?? [], { upstreams, hasSource, taken, mapped }, pools),
      ),
    )
    entrances.push(...joinByPort(own, module))
  }
  const needs: string[] = flatten(top).flatMap(({ words: [key = '', path = ''] }) =>
    /^ssl_(?:certificate|certificate_key|dhparam)$/.test(key) && /^\/[^$]*$/.test(path) ? path : [],
  )
  return {
    entrances,
    pools: [...pools.values()],
    needs: [...new Set(needs)],
    statistics: [],
    errorLogs: listErrorLogs(top, modules),
  }
}

/** A block with an error_log of its own gets the errors of its upstreams, and the main log does not. */
function listErrorLogs(top: readonly Directive[], modules: readonly Directive[]): string[] {
  const blocks: Directive[][] = modules.map(({ block = [] }) => block)
  const main: Directive[] = [...blocks, top].flatMap(each => select(each, 'error_log'))
  const own: Directive[] = select(blocks.flat(), 'server').flatMap(({ block = [] }) =>
    listPasses(block).length === 0 ? [] : select(flatten(block), 'error_log'),
  )
  const paths: string[] = [...main, ...own].map(({ words }) => words[1] ?? '')
  const all = new Set(main.length === 0 ? ['/var/log/nginx/error.log', ...paths] : paths)
  return [...all].filter(path => /^\/(?!dev\/)/.test(path))
}

function flatten(directives: readonly Directive[]): Directive[] {
  return directives.flatMap(each => [each, ...flatten(each.block ?? [])])
}

/** A `return` ends each request before its block passes it on. */
function listPasses(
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

type Way = Pick<Entrance, 'websites' | 'namePatterns' | 'forAcme' | 'gaps'>

interface Module {
  readonly upstreams: ReadonlyMap<string | undefined, readonly Directive[]>
  readonly hasSource: boolean
  /** The pools of `http`. An upstream of `stream` may have the same name. */
  readonly taken: ReadonlySet<string>
  /** The names in each map, by its variable. The first server block that uses a map takes them. */
  readonly mapped: Map<string, readonly string[]>
}

function readNameMaps(module: readonly Directive[]): Module['mapped'] {
  const maps: Directive[] = select(module, 'map').filter(({ words: [, source = ''] }) =>
    /^\$(?:host|http_host|ssl_(?:preread_)?server_name)$/.test(source),
  )
  const listKeys = (entries: readonly Directive[]): string[] =>
    entries.flatMap(({ words: [key = '', value] }) => (value === undefined || key === 'default' ? [] : key))
  return new Map(maps.map(({ words, block = [] }) => [words[2] ?? '', listKeys(block)]))
}

/** The names in the maps that choose the target of a server block. */
function takeMappedNames(passes: readonly Pass[], { mapped }: Module): string[] {
  return passes
    .flatMap(({ target }) => target.match(/\$\w+/g) ?? [])
    .flatMap(variable => {
      const keys: readonly string[] = mapped.get(variable) ?? []
      mapped.delete(variable)
      return keys
    })
}

/** How a server block connects to its pools. */
interface Connecting extends Module {
  readonly usesTls: boolean
  readonly usesProxyProtocol: boolean
}

/** Adds its pools to those that are known. */
function readServerBlock(
  block: readonly Directive[],
  module: Module,
  pools: Map<string, ConfiguredPool>,
): Way {
  const all: Directive[] = flatten(block)
  const readNames = (words: readonly string[]): string[] =>
    words.flatMap(word => readHostName(word.replace(/^\./, '')) ?? [])
  const written: string[] = select(block, 'server_name').flatMap(({ words }) => words.slice(1))
  const names: string[] = readNames(written)
  const passes: Pass[] = listPasses(block)
  if (passes.length === 0 && onlyShowsStatistics(all)) return { websites: [], forAcme: [], gaps: [] }
  const isOn = (key: string): boolean => select(all, key).some(({ words }) => words[1] === 'on')
  const connecting: Connecting = {
    ...module,
    hasSource: module.hasSource || select(all, 'proxy_bind').length > 0,
    usesTls: isOn('proxy_ssl'),
    usesProxyProtocol: isOn('proxy_protocol'),
  }
  const targets = new Map<string | undefined, ConfiguredPool | undefined>()
  const findPool = (target: string) =>
    targets.getOrInsertComputed(target, () => readTarget(target, connecting))
  const byLocation = new Map(passes.map(({ location, target }) => [location.at(-1), target]))
  const addPool = (pool: ConfiguredPool, other: ConfiguredPool | undefined): void => {
    const known: ConfiguredPool = pools.getOrInsert(pool.name, pool)
    if (other === undefined || other.name === pool.name) return
    pools.set(pool.name, {
      ...known,
      detours: [...new Set([...(known.detours ?? []), other.name])].slice(0, mostDetours),
    })
  }
  const routes: Route[] = []
  const pages: Page[] = []
  const forAcme: string[] = []
  const gaps: Way['gaps'][number][] = []
  for (const { location, target, detour } of passes) {
    const pool: ConfiguredPool | undefined = findPool(target)
    const path: string = location.at(-1) ?? ''
    if (isForAcme(path, pool?.name ?? '')) forAcme.push(pool?.name ?? 'ACME')
    else if (pool === undefined)
      gaps.push({
        subject: `the back ends of ${names[0] ?? 'a server block of nginx'}`,
        reason: 'a variable or a script chooses them for each request',
      })
    else {
      const other: ConfiguredPool | undefined =
        detour === undefined ? undefined : findPool(byLocation.get(detour) ?? '')
      addPool(pool, other)
      if (other !== undefined) addPool(other, pool)
      routes.push({ path: location[0]?.startsWith('~') ? undefined : readPath(path), pool: pool.name })
      if (!location[0]?.startsWith('~')) pages.push({ path, pool: pool.name })
    }
  }
  const servesRest: boolean = gaps.length === 0 && routes.every(({ path }) => path !== undefined)
  const access = { protocol: 'http', pages: choosePages([...pages, { path: '/' }]) } as const
  const keys: string[] = names.every(name => name.includes('*')) ? takeMappedNames(passes, module) : []
  const patterns: string[] = [...written, ...keys].filter(word => word.startsWith('~'))
  const own: Route[] = servesRest ? [...routes, {}] : routes
  return {
    websites: [names, ...readNames(keys).map(name => [name])].map(each => ({
      names: each,
      routes: own,
      access,
    })),
    namePatterns: patterns.length === 0 ? undefined : patterns,
    forAcme,
    gaps,
  }
}

/** @param all the directives of a server block that passes nothing on */
function onlyShowsStatistics(all: readonly Directive[]): boolean {
  const servesClients = ({ words: [key = '', status = ''] }: Directive): boolean =>
    /^(?:root|alias|try_files|rewrite)$/.test(key) || (key === 'return' && !/^[45]/.test(status))
  const showsStatistics = ({ words: [key] }: Directive): boolean =>
    key === 'stub_status' || key === 'vhost_traffic_status_display'
  return all.some(showsStatistics) && !all.some(servesClients)
}

/** undefined if the file does not name its servers. */
function readTarget(target: string, block: Connecting): ConfiguredPool | undefined {
  const [, scheme = '', name = '', rest = ''] =
    /^(?:(\w+):\/\/)?(?:[^@/]*@)?(unix:[^:]+|[^/$]*)(.*)/s.exec(target) ?? []
  const upstream = block.upstreams.get(name)
  const isFixed: boolean = name !== '' && (!rest.startsWith('$') || /^\$\{?(?:request_)?uri\b/.test(rest))
  if (upstream === undefined ? !isFixed : upstream.some(({ words }) => words[0]?.startsWith('balancer_by_')))
    return undefined
  const usesTls = block.usesTls || /^(?:http|grpc)s$/.test(scheme) || undefined
  const link: ListedServer['link'] = {
    isUntestable: block.hasSource || undefined,
    isHttp: (scheme === 'http' && !usesTls) || undefined,
    usesTls,
    proxyProtocol: block.usesProxyProtocol ? 1 : undefined,
  }
  const lines =
    upstream === undefined ? [[name]] : select(upstream, 'server').map(({ words }) => words.slice(1))
  const usualPort: number = usesTls && upstream === undefined ? 443 : 80
  const servers = lines.map(words => ({ ...readServer(words, usualPort), link }))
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

type Listening = Entrance & { readonly server: Directive; readonly options: readonly string[] }

function listEntrances(server: Directive, module: Directive, way: Way): Listening[] {
  const { block = [] } = server
  const given: (readonly string[])[] = select(block, 'listen').map(({ words }) => words.slice(1))
  const lines = given.length === 0 && module.words[0] === 'http' ? [['80']] : given
  return lines.flatMap(([written = '', ...options]) => {
    if (written.startsWith('unix:') || options.includes('udp') || options.includes('quic')) return []
    const listening = parseListening(/^[\d-]+$/.test(written) ? `:${written}` : written)
    const own = listening ?? parseListening(`${written}:80`)
    return own === undefined ? [] : { name: '', ...own, ...way, server, options }
  })
}

/** Without default_server, the first server block of a port gets the requests for unknown names. */
function joinByPort(all: readonly Listening[], module: Directive): Entrance[] {
  const settings: Directive = {
    ...module,
    block: module.block?.filter(({ words }) => words[0]?.startsWith('ssl')),
  }
  return [...Map.groupBy(all, ({ address, ports }) => `${address} ${ports}`).values()].flatMap(same => {
    const chosen =
      same.find(({ options }) => options.includes('default_server') || options.includes('default')) ?? same[0]
    const options = new Set(same.flatMap(each => each.options))
    return same.map(({ server, options: _, ...each }) => {
      const common = findAccess(server, settings, options)
      const websites = each.websites.map(({ access, ...website }, at) => ({
        ...website,
        ...(server === chosen?.server && at === 0 && { isDefault: true as const }),
        ...(common && {
          access: { ...common, pages: common.protocol === 'tls' ? [] : (access?.pages ?? []) },
        }),
      }))
      return { ...each, websites }
    })
  })
}
