/** Reads from nginx.conf which ports lead to which websites and pools. */

import { groupAlike } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { WebsiteAccess } from '#pools/tree.ts'
import { type ConfiguredPool, type ProxyListener, parseListening } from '#proxy/proxy.ts'
import { type Directive, flatten, select } from './directives.ts'
import { findServerName, type NginxConfig, type NginxSite, preparePlaces } from './logs/sites.ts'
import { readMaps } from './maps.ts'
import { listNeeds } from './needs.ts'
import { listPasses, type Module, type NginxRouting, readServerBlock } from './server-block.ts'

export const deepestBlock: number = 30

/** Parses the directives of one file. Returns undefined if its braces do not match, or are nested too deep. */
export function parseNginxFile(text: string, file?: string): Directive[] | undefined {
  const top: Directive[] = []
  const open: Directive[][] = [top]
  let words: string[] = []
  let line: number = 1
  let counted: number = 0
  const tokens =
    /#.*|"(?:\\.|[^"\\]){0,5000}"|'(?:\\.|[^'\\]){0,5000}'|[;{}]|(?:\$\{\w{1,99}\}|\\.|[^\s;{\\]){1,5000}/g
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if (words.length === 0) for (; counted < index; counted++) if (text[counted] === '\n') line++
    if (token === '}') open.pop()
    else if (token === ';') open.at(-1)?.push({ words, file, line })
    else if (token === '{') {
      const block: Directive[] = []
      open.at(-1)?.push({ words, block, file, line })
      open.push(block)
    } else {
      if (!token.startsWith('#')) words.push(token.replace(/^(["'])(.*)\1$/s, '$2'))
      continue
    }
    words = []
    if (open.length === 0 || open.length > deepestBlock + 1) return undefined
  }
  return open.length === 1 ? top : undefined
}

/**
 * Reads the ports, websites, pools and logs of nginx from its directives.
 * `top` has the directives of the included files in their places.
 * `prefix` is the directory of an nginx that was built from its source.
 */
export function readNginxConfig(top: readonly Directive[], prefix?: string): NginxConfig {
  const pools = new Map<string, ConfiguredPool>()
  const entrances: ProxyListener[] = []
  let sites: NginxSite[] = []
  const modules: Directive[] = [...select(top, 'http'), ...select(top, 'stream')]
  for (const module of modules) {
    const { block = [] } = module
    const shared: Module = {
      upstreams: new Map(
        select(block, 'upstream').map(directive => [directive.words[1], directive.block ?? []]),
      ),
      hasSource: select(block, 'proxy_bind').length > 0,
      taken: new Set(pools.keys()),
      maps: readMaps(block),
      named: new Set(),
    }
    const own = select(block, 'server').flatMap(server =>
      listEntrances(server, module, readServerBlock(server.block ?? [], shared, pools)),
    )
    entrances.push(...joinByPort(own, module))
    if (module.words[0] === 'http') sites = listSites(own, preparePlaces(block, prefix))
  }
  const all: Directive[] = flatten(top)
  const listPaths = (keys: RegExp): string[] =>
    uniq(
      all.flatMap(({ words: [key = '', path = ''] }) =>
        keys.test(key) && /^\/[^$]*$/.test(path) ? path : [],
      ),
    )
  return {
    entrances,
    pools: [...pools.values()],
    needs: listPaths(/^ssl_(?:certificate|certificate_key|dhparam)$/),
    certificates: listPaths(/^ssl_certificate$/),
    roots: all.flatMap(({ words: [key, path = ''] }) => (key === 'root' || key === 'alias' ? path : [])),
    statistics: [],
    resources: listNeeds(top),
    errorLogs: listErrorLogs(top, modules),
    sites,
  }
}

/**
 * Lists the paths of the error logs.
 * A block with an error_log of its own gets the errors of its upstreams, and the main log does not.
 */
function listErrorLogs(top: readonly Directive[], modules: readonly Directive[]): string[] {
  const blocks: Directive[][] = modules.map(({ block = [] }) => block)
  const main: Directive[] = [...blocks, top].flatMap(each => select(each, 'error_log'))
  const directives: Directive[] = select(blocks.flat(), 'server').flatMap(({ block = [] }) =>
    listPasses(block).length === 0 ? [] : select(flatten(block), 'error_log'),
  )
  const paths: string[] = [...main, ...directives].map(({ words }) => words[1] ?? '')
  const all = new Set(main.length === 0 ? ['/var/log/nginx/error.log', ...paths] : paths)
  return [...all].filter(path => /^\/(?!dev\/)/.test(path))
}

type Listening = ProxyListener &
  NginxRouting & { readonly server: Directive; readonly options: readonly string[] }

/** Lists the TCP addresses and ports of a server block. In `http`, one without `listen` has port 80. */
function listEntrances(server: Directive, module: Directive, path: NginxRouting): Listening[] {
  const { block = [] } = server
  const given: (readonly string[])[] = select(block, 'listen').map(({ words }) => words.slice(1))
  const lines = given.length === 0 && module.words[0] === 'http' ? [['80']] : given
  return lines.flatMap(([written = '', ...options]) => {
    if (written.startsWith('unix:') || options.includes('udp') || options.includes('quic')) return []
    const listening = parseListening(/^[\d-]+$/.test(written) ? `:${written}` : written)
    const listener = listening ?? parseListening(`${written}:80`)
    return listener === undefined ? [] : { name: '', ...listener, ...path, server, options }
  })
}

function groupByPort(all: readonly Listening[]): Listening[][] {
  return groupAlike(all, ({ address, ports }) => `${address} ${ports}`)
}

/**
 * Returns the server block that gets the requests for unknown names: that with default_server, or else the first one of the
 * port.
 */
function findDefault(same: readonly Listening[]): Directive | undefined {
  const named = same.find(({ options }) => options.includes('default_server') || options.includes('default'))
  return (named ?? same[0])?.server
}

/** Lists the websites of the `http` block with their locations and logs, which the reader of the access logs needs. */
function listSites(all: readonly Listening[], listPlaces: ReturnType<typeof preparePlaces>): NginxSite[] {
  const defaults = new Set(groupByPort(all).map(findDefault))
  return [...Map.groupBy(all, ({ server }) => server)].flatMap(([server, listens]) => {
    const { block = [] } = server
    const { websites = [], byLocation = [], namePatterns } = listens[0] ?? {}
    const common = { serverName: findServerName(block), listens, places: listPlaces(block) }
    return websites.map((website, at) => ({
      ...common,
      website,
      takesOthers: at === 0 && (defaults.has(server) || namePatterns !== undefined),
      pools: byLocation[at] ?? new Map(),
    }))
  })
}

/** Adds what depends on all server blocks of a port: which website is the default, and how a client must connect. */
function joinByPort(all: readonly Listening[], module: Directive): ProxyListener[] {
  const settings: Directive = {
    ...module,
    block: module.block?.filter(({ words }) => words[0]?.startsWith('ssl')),
  }
  // A server block may listen on thousands of ports.
  const accesses = new Map<Directive, Map<string, ReturnType<typeof findAccess>>>()
  return groupByPort(all).flatMap(same => {
    const chosen: Directive | undefined = findDefault(same)
    const options = new Set(same.flatMap(listening => listening.options)).intersection(accessOptions)
    return same.map(({ server, options: _, byLocation: _pools, ...each }) => {
      const common = accesses
        .getOrInsertComputed(server, () => new Map())
        .getOrInsertComputed([...options].join(), () => findAccess(server, settings, options))
      const websites = each.websites.map(({ access, ...website }, at) => ({
        ...website,
        ...(server === chosen && at === 0 && { isDefault: true as const }),
        ...(common && {
          access: { ...common, pages: common.protocol === 'tls' ? [] : (access?.pages ?? []) },
        }),
      }))
      return { ...each, websites }
    })
  })
}

/** The options of `listen` that matter for how a client connects. */
const accessOptions: ReadonlySet<string> = new Set(['ssl', 'http2', 'proxy_protocol'])

/**
 * Returns what a server block expects from a client, or undefined unless the port speaks HTTP or TLS.
 * `options` are those of all `listen` lines for this address and port: nginx applies them to each of its server blocks.
 */
function findAccess(
  { block: server = [] }: Directive,
  { block: outer = [], words: [module] }: Directive,
  options: ReadonlySet<string>,
): Omit<WebsiteAccess, 'service' | 'pages'> | undefined {
  const isOn = (key: string): boolean => (select(server, key)[0] ?? select(outer, key)[0])?.words[1] === 'on'
  const usesTls: boolean = options.has('ssl') || isOn('ssl')
  if (module !== 'http' && !usesTls && !isOn('ssl_preread')) return undefined
  const findObstacle = (): WebsiteAccess['obstacle'] => {
    if (usesTls && isOn('ssl_verify_client')) return 'client certificate'
    if ((usesTls && isOn('ssl_reject_handshake')) || dropsRequests(server)) return 'no answer'
    return !usesTls && options.has('http2') ? 'HTTP/2' : undefined
  }
  return {
    protocol: module !== 'http' ? 'tls' : usesTls ? 'https' : 'http',
    usesProxyHeader: options.has('proxy_protocol') || undefined,
    obstacle: findObstacle(),
  }
}

/** True if the server block has `return 444` for its root, with which nginx closes the connection. */
function dropsRequests(server: readonly Directive[]): boolean {
  const roots: Directive[] = select(server, 'location').filter(({ words }) => words.at(-1) === '/')
  const [root] = roots.length > 1 ? roots.filter(({ words }) => words[1] === '=') : roots
  const [first] = [...select(server, 'return'), ...select(root?.block ?? [], 'return')]
  return first?.words[1] === '444'
}
