/** Reads from nginx.conf which ports lead to which servers. */
import { formatEndpoint, parseEndpoint } from '../../core/endpoint.ts'
import {
  type ConfiguredServer,
  type Entrance,
  forCertificates,
  type Pool,
  type ProxyConfig,
  parseListening,
} from './proxy.ts'

export interface Directive {
  readonly words: readonly string[]
  /** undefined unless it has a block. */
  readonly block?: Directive[]
}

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

/** @param top with the directives of the included files in their places */
export function readNginxConfig(top: readonly Directive[]): ProxyConfig {
  const pools = new Map<string, Pool<ConfiguredServer>>()
  const entrances: Entrance[] = []
  const modules: Directive[] = [...select(top, 'http'), ...select(top, 'stream')]
  for (const module of modules) {
    const { block = [] } = module
    const upstreams = new Map(select(block, 'upstream').map(each => [each.words[1], each.block ?? []]))
    const hasSource: boolean = select(block, 'proxy_bind').length > 0
    for (const server of select(block, 'server')) {
      const all: Directive[] = flatten(server.block ?? [])
      const isUntestable = hasSource || select(all, 'proxy_bind').length > 0 || undefined
      const isOn = (key: string): boolean => select(all, key).some(({ words }) => words[1] === 'on')
      const [hasTls, proxyProtocol] = [isOn('proxy_ssl'), isOn('proxy_protocol') ? (1 as const) : undefined]
      const names: string[] = all.flatMap(({ words: [key = '', target = ''] }) => {
        if (!/^(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass$/.test(key)) return []
        const [, scheme = '', name = ''] =
          /^(?:(\w+):\/\/)?(?:[^@/]*@)?(unix:[^:]+|[^/$]*)/.exec(target) ?? []
        const usesTls = hasTls || /^(?:http|grpc)s$/.test(scheme) || undefined
        const listed = upstreams.get(name)?.filter(({ words }) => words[0] === 'server')
        // A variable chooses the server for each request.
        if (listed === undefined && (name === '' || target.includes(`${name}$`))) return []
        const lines = listed?.map(({ words }) => words.slice(1)) ?? [[name]]
        const usual: number = usesTls && listed === undefined ? 443 : 80
        const read = () => ({
          name,
          servers: lines.map(words => ({
            ...readServer(words, usual),
            isUntestable,
            isHttp: (scheme === 'http' && !usesTls) || undefined,
            usesTls,
            proxyProtocol,
          })),
        })
        return pools.getOrInsertComputed(name, read).name
      })
      entrances.push(...listEntrances(server, module, [...new Set(names)]))
    }
  }
  const logs = [...modules.map(({ block = [] }) => block), top].flatMap(each => select(each, 'error_log'))
  const needs: string[] = flatten(top).flatMap(({ words: [key = '', path = ''] }) =>
    /^ssl_(?:certificate|certificate_key|dhparam)$/.test(key) && /^\/[^$]*$/.test(path) ? path : [],
  )
  return {
    entrances,
    pools: [...pools.values()],
    needs: [...new Set(needs)],
    statistics: [],
    errorLog: logs[0]?.words[1] ?? '/var/log/nginx/error.log',
  }
}

function select(directives: readonly Directive[], key: string): Directive[] {
  return directives.filter(({ words }) => words[0] === key)
}

function flatten(directives: readonly Directive[]): Directive[] {
  return directives.flatMap(each =>
    each.words[0] === 'location' && forCertificates.test(each.words.join())
      ? []
      : [each, ...flatten(each.block ?? [])],
  )
}

function readServer([written = '', ...options]: readonly string[], usualPort: number): ConfiguredServer {
  const endpoint = written.startsWith('unix:') ? undefined : parseEndpoint(written)
  const address: string =
    endpoint === undefined
      ? written.replace(/^unix:/, '')
      : formatEndpoint(endpoint.host, endpoint.port ?? usualPort)
  const [, weight = '1'] = /(?:^| )weight=(\d{1,6})\b/.exec(options.join(' ')) ?? []
  return {
    name: address,
    address,
    state: options.includes('down') ? 'maintenance' : 'unknown',
    weight: Number(weight),
    isBackup: options.includes('backup') || undefined,
  }
}

function listEntrances({ block = [] }: Directive, module: Directive, pools: readonly string[]): Entrance[] {
  const given: (readonly string[])[] = select(block, 'listen').map(({ words }) => words.slice(1))
  const lines = given.length === 0 && module.words[0] === 'http' ? [['80']] : given
  return lines.flatMap(([written = '', ...options]) => {
    if (written.startsWith('unix:') || options.includes('udp') || options.includes('quic')) return []
    const listening = parseListening(/^[\d-]+$/.test(written) ? `:${written}` : written)
    const own = listening ?? parseListening(`${written}:80`)
    return own === undefined ? [] : { name: '', pools, ...own }
  })
}
