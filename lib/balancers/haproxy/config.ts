/**
 * Reads from haproxy.cfg which ports lead to which pools (configuration.txt of HAProxy, chapters 4 and 5).
 * A line is a list of words. One inside a conditional block has the extra first word `.if`, because it may not apply.
 */

import { formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { asksForActiveVault, findAskedRole } from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import type { Pool } from '#pools/tree.ts'
import { patroniPort } from '#proxy/patroni.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  type ProxyConfig,
  type ProxyListener,
  type ProxyTestRequest,
  parseListening,
} from '#proxy/proxy.ts'
import { addAccess, listCertificateFiles, readCertificateList } from './access.ts'
import { type Follow, followChains } from './chains.ts'
import type { Bind } from './conditions.ts'
import { readRequestLog } from './log-format.ts'
import {
  findValue,
  type HaproxyLine,
  type HaproxySection,
  inherit,
  listFollowing,
  readSections,
  select,
  usesEnvironment,
} from './sections.ts'
import { readInterval, readTimeouts, type Timeouts, timeToNotice } from './timeouts.ts'
import {
  answersAll,
  type Detours,
  type HaproxyRouting,
  listDetours,
  showsStatistics,
  type Targets,
} from './websites.ts'

/** Parses haproxy.cfg. `lists` holds the texts of the maps and lists that listNameFiles() has named. */
export function parseHaproxyConfig(
  text: string,
  lists: ReadonlyMap<string, string> = new Map(),
): ProxyConfig {
  const written: HaproxySection[] = readSections(text)
  const sections: HaproxySection[] = written.filter(isEnabled)
  const global: HaproxyLine[] = sections.flatMap(({ kind, lines }) => (kind === 'global' ? lines : []))
  const fronts: HaproxySection[] = sections.filter(({ kind }) => kind === 'frontend' || kind === 'listen')
  const backs: HaproxySection[] = sections.filter(({ kind }) => kind === 'backend' || kind === 'listen')
  const detours: Detours = listDetours(fronts)
  const pools = backs.flatMap(back => readPool(back, detours))
  const poolNames = new Set(pools.map(({ name }) => name))
  const targets: Targets = {
    all: new Set(written.flatMap(({ kind, name }) => (kind === 'backend' || kind === 'listen' ? name : []))),
    pools: poolNames,
    empty: new Set(
      pools.flatMap(({ name, servers, isPartial }) => (servers.length > 0 || isPartial ? [] : name)),
    ),
    statistics: new Set(
      backs.flatMap(({ name, lines }) => (lines.some(showsStatistics) && !poolNames.has(name) ? name : [])),
    ),
    lists,
  }
  const follow = followChains(fronts, pools, targets)
  const sockets = select(global, 'stats', 'socket').map(([address = '', ...options]) => ({
    address: toTarget(address),
    isAdmin: options.includes('admin') && address.includes('/'),
  }))
  // With these keywords, the log does not show each server that is down.
  const isQuiet: boolean = global.some(([key]) => key === 'quiet' || key === 'server-state-file')
  return {
    entrances: fronts.flatMap(front => readEntrances(front, follow, lists)),
    pools,
    needs: uniq(sections.flatMap(({ lines }) => lines.flatMap(line => listRequiredFiles(line, global)))),
    certificates: listCertificates(fronts, global, lists),
    lists: lists.size === 0 ? undefined : [...lists.keys()],
    statistics: [...fronts.flatMap(readPages), ...sockets],
    isQuiet: isQuiet || undefined,
    requestLog: readRequestLog(fronts, sections),
    keepsCounters: global.some(([key]) => key === 'stats-file') || undefined,
    usesEnvironment: usesEnvironment(text) || undefined,
  }
}

function isEnabled(section: HaproxySection): boolean {
  return inherit(section).findLast(([key]) => key === 'disabled' || key === 'enabled')?.[0] !== 'disabled'
}

/** The keywords with which a backend can respond itself, and so needs no server. */
const respondingKeywords =
  /^(?:error(?:files?|loc\d*)|http-error|http-request|tcp-request|redirect|stats|dispatch)$/

/** The maximum for `noticeSeconds`. A longer time says nothing about a failover. */
const maxNoticeSeconds: number = 86_400

/** What all servers of a pool have in common. */
interface PoolDefaults {
  /** The database role that the health check asks for, or `any`. */
  readonly needs: Pool['needs']
  /** True with `option redispatch`. */
  readonly triesOthers: boolean
  readonly isHttp: boolean
  readonly hasSource: boolean
  readonly isRedis: boolean
  readonly isVault: boolean
  readonly check: ProxyTestRequest | undefined
  /** The servers to which use-server sends clients, even with weight 0. */
  readonly chosen: ReadonlySet<string | undefined>
}

/** Reads a backend or listen section as a pool. A backend that responds itself is not a pool. */
function readPool(section: HaproxySection, detours: Detours): ConfiguredPool | [] {
  const lines: HaproxyLine[] = inherit(section)
  const findOption = (name: string): HaproxyLine | undefined => {
    const last = lines.findLast(line => line.includes('option') && line.includes(name))
    return last?.[0] === 'no' ? undefined : last
  }
  const redispatch: HaproxyLine | undefined = findOption('redispatch')
  const isVault: boolean = asksVault(lines)
  const shared: PoolDefaults = {
    needs: isVault ? 'leader' : findNeed(lines),
    isVault,
    check: findOption('httpchk') && readHttpCheck(lines),
    isHttp: select(lines, 'mode').at(-1)?.[0] === 'http',
    triesOthers: redispatch !== undefined && redispatch[2] !== '0',
    hasSource: select(lines, 'source').length > 0,
    isRedis: select(lines, 'tcp-check', 'expect').some(line => /^role:/.test(line.at(-1) ?? '')),
    chosen: new Set(select(lines, 'use-server').map(([name]) => name)),
  }
  const servers: ConfiguredBackend[] = []
  const timeouts: Timeouts = readTimeouts(lines)
  let usual: HaproxyLine = []
  let slowest: number = 0
  for (const [key, ...words] of lines) {
    if (key === 'default-server') usual = [...usual, ...words].slice(-200)
    if (key !== 'server') continue
    servers.push(readServer(words, usual, shared))
    slowest = Math.max(slowest, timeToNotice([...usual, ...words.slice(2)], timeouts))
  }
  const isPartial: boolean = lines.some(
    ([key, next]) => key === 'server-template' || (key === '.if' && next?.startsWith('server')),
  )
  const needsServer: boolean =
    section.kind === 'backend' && !section.lines.some(([key = '']) => respondingKeywords.test(key))
  if ((servers.length === 0 && !isPartial && !needsServer) || answersAll(section)) return []
  return {
    name: section.name,
    servers,
    needs: shared.needs,
    usesAllBackups: findOption('allbackups') && true,
    isPartial: isPartial || undefined,
    detours: detours.get(section.name),
    noticeSeconds: slowest > 0 && slowest < maxNoticeSeconds ? slowest : undefined,
  }
}

/**
 * True if the health check only passes on the active Vault server.
 * An expected status other than 200 may let its standbys pass too.
 */
function asksVault(lines: readonly HaproxyLine[]): boolean {
  const words: HaproxyLine = [
    ...select(lines, 'option', 'httpchk'),
    ...select(lines, 'http-check', 'send'),
  ].flat()
  const expected: HaproxyLine[] = select(lines, 'http-check', 'expect')
  return words.some(asksForActiveVault) && expected.every(each => each.join(' ') === 'status 200')
}

/**
 * Returns the database role that the health check of a pool tests for.
 * Only its path, its command, or the response that it expects can name a role.
 */
function findNeed(lines: readonly HaproxyLine[]): Pool['needs'] {
  const request: HaproxyLine | undefined = select(lines, 'option', 'httpchk').at(-1)
  const paths: string[] = [
    ...(request ?? []).filter(word => word.startsWith('/')).slice(0, 1),
    ...select(lines, 'http-check', 'send').flatMap(line => findValue(line, 'uri') ?? []),
  ].map(path => path.replace(/[?\s].*/s, ''))
  for (const words of [...select(lines, 'http-check', 'expect'), ...select(lines, 'tcp-check', 'expect')]) {
    const role = findAskedRole(findValue(words, 'string') ?? findValue(words, 'rstring') ?? '')
    if (role !== undefined) return words.includes('!') ? 'follower' : role
  }
  const sent: string[] = select(lines, 'tcp-check', 'send').flatMap(
    ([text = '']) => /^[A-Z]+ (\/\S*)/.exec(text)?.[1] ?? [],
  )
  const commands: string[] = select(lines, 'external-check', 'command').map(([path = '']) =>
    path.replace(/.*\//, ''),
  )
  const named = [...paths, ...sent, ...commands].map(findAskedRole).findLast(Boolean)
  // Patroni answers on port 8008. At its root, only the primary has the status 200.
  const isPatroni: boolean =
    request !== undefined && lines.some(line => findValue(line, 'port') === `${patroniPort}`)
  if (named !== undefined || !isPatroni) return named ?? 'any'
  if (paths.every(path => path === '/')) return 'leader'
  return paths.some(path => /^\/(?:a?sync|quorum|read-only)/.test(path)) ? 'follower' : 'any'
}

/** Reads the words after `server`. `usual` are the options of default-server. */
function readServer(
  [name = '', address = '', ...own]: HaproxyLine,
  usual: HaproxyLine,
  pool: PoolDefaults,
): ConfiguredBackend {
  const words: HaproxyLine = [...usual, ...own]
  const has = (word: string, opposite = `no-${word}`): true | undefined =>
    words.lastIndexOf(word) > words.lastIndexOf(opposite) || undefined
  const weight: number = Math.min(256, Number(/^\d+$/.exec(findValue(words, 'weight') ?? '')?.[0] ?? 1))
  const hasHealthCheck = has('check') ?? has('track') ?? has('agent-check')
  const checkPort: string | undefined = findValue(words, 'port')
  // A database may have a health check with HTTP at another port, but must get no such request itself.
  const isRepeatable: boolean = (pool.isHttp || checkPort === undefined) && !has('addr') && !has('track')
  const isDrained: boolean = weight === 0 && !pool.chosen.has(name)
  const whyUnused = has('disabled', 'enabled') ? 'maintenance' : isDrained ? 'draining' : undefined
  return {
    name,
    address: toTarget(address),
    // The file cannot prove that a server is in use, because an operator may change that while HAProxy runs.
    inUse: whyUnused === undefined ? 'unknown' : 'no',
    whyUnused,
    alive: 'unknown',
    role: pool.needs === 'any' ? 'none' : 'unknown',
    weight,
    isBackup: has('backup'),
    // True if HAProxy keeps sending clients to this server after it has failed.
    isUnchecked: (!hasHealthCheck && (!pool.triesOthers || pool.needs !== 'any')) || undefined,
    link: {
      checkSeconds: hasHealthCheck && readInterval(words),
      isCheckedElsewhere: (checkPort !== undefined && !address.endsWith(`:${checkPort}`)) || undefined,
      check: pool.check && isRepeatable ? { ...pool.check, port: checkPort } : undefined,
      roleCheck:
        pool.check && pool.needs !== 'any' && !has('addr') && !has('track')
          ? {
              ...pool.check,
              port: checkPort,
              usesTls: has('check-ssl') ?? (checkPort ? undefined : has('ssl')),
            }
          : undefined,
      triesOthers: pool.triesOthers || undefined,
      isUntestable: pool.hasSource || (has('source') ?? has('namespace') ?? has('crt')),
      isRedis: pool.isRedis || undefined,
      isVault: pool.isVault || undefined,
      isPatroni:
        (pool.needs !== 'any' && checkPort === `${patroniPort}` && !has('check-ssl') && !has('addr')) ||
        undefined,
      usesTls: has('ssl'),
      proxyProtocol: words.some(word => word.startsWith('send-proxy-v2')) ? 2 : has('send-proxy') && 1,
    },
  }
}

/** Converts an address of haproxy.cfg to one to connect to: `ipv4@*:80` becomes `127.0.0.1:80`, and `unix@/run/a.sock` its path. */
function toTarget(written: string): string {
  const address: string = written.replace(/^(?:ipv[46]|tcp[46]?|unix|uxst)@/, '')
  const [, host, port] = /^\[?([^/]{0,255}?)\]?:(\d{1,5})$/.exec(address) ?? []
  if (host === undefined) return address
  const isAny: boolean = /^(?:|\*|0\.0\.0\.0|::)$/.test(host)
  return formatEndpoint(isAny ? '127.0.0.1' : (parseAddress(host)?.text ?? host), Number(port))
}

/** Lists the TCP addresses and ports on which a frontend listens, each with its websites. */
function readEntrances(section: HaproxySection, follow: Follow, lists: Targets['lists']): ProxyListener[] {
  const paths = new Map<string, HaproxyRouting>()
  const unknownRouting: HaproxyRouting = {
    websites: [],
    forAcme: [],
    gaps: [
      {
        subject: `the websites of ${section.name}`,
        reason: 'the environment of HAProxy decides about its ports',
      },
    ],
  }
  const conditional = listBinds({ ...section, lines: select(section.lines, '.if') })
  return [...listBinds(section), ...conditional].flatMap(line => {
    const { address, options } = line
    const listening = /^(?:quic|udp|abns|fd|sockpair|unix)|^\//.test(address)
      ? undefined
      : parseListening(address.replace(/^\w+@/, ''))
    if (listening === undefined) return []
    if (conditional.includes(line)) return { name: section.name, ...listening, ...unknownRouting }
    const bind: Bind = { ports: listening.ports, usesTls: options.includes('ssl') }
    const path: HaproxyRouting = paths.getOrInsertComputed(JSON.stringify([bind, options]), () => {
      const certificates = uniq(listCertificateFiles(options)).flatMap(file =>
        readCertificateList(lists.get(file) ?? ''),
      )
      const found: HaproxyRouting = follow(
        section,
        bind,
        certificates.map(({ names }) => names),
      )
      return { ...found, websites: addAccess(found.websites, section, options, certificates) }
    })
    return { name: section.name, ...listening, ...path }
  })
}

function listBinds({ lines }: HaproxySection): { readonly address: string; readonly options: HaproxyLine }[] {
  return select(lines, 'bind').flatMap(([list = '', ...options]) =>
    list.split(',', 20).map(address => ({ address, options })),
  )
}

/**
 * Lists the addresses of the stats page of a section, only if it has no access rules: a refused request would be an error in
 * the log.
 */
function readPages(section: HaproxySection): ProxyConfig['statistics'] {
  const { lines } = section
  const page: string | undefined =
    select(lines, 'stats', 'uri')[0]?.[0] ?? (select(lines, 'stats', 'enable')[0] && '/haproxy?stats')
  const isGuarded: boolean = inherit(section).some(
    ([key, next]) =>
      (key === 'stats' && /^(?:auth|http-request|scope)$/.test(next ?? '')) ||
      (/^(?:http-request|tcp-request|redirect)$/.test(key ?? '') && next !== 'use-service'),
  )
  if (page === undefined || isGuarded || !/^\/[\w/?.=-]*$/.test(page)) return []
  return listBinds(section).flatMap(({ address, options }) =>
    options.includes('ssl') || options.includes('accept-proxy') ? [] : { address: toTarget(address), page },
  )
}

/** Lists the files in a line that HAProxy needs for a start. A relative path only counts with crt-base or ca-base. */
function listRequiredFiles(line: HaproxyLine, global: readonly HaproxyLine[]): string[] {
  return line.flatMap((word, at) => {
    const key: string = line[0] === 'errorfile' && at === 2 ? 'errorfile' : (line[at - 1] ?? '')
    if (!/^(?:crt|crt-list|ca-file|errorfile|-f|lua-load)$/.test(key)) return []
    const base = word.startsWith('/')
      ? undefined
      : global.find(([each]) => each === `${key.split('-')[0]}-base`)
    return base === undefined ? (word.startsWith('/') ? word : []) : `${base[1]}/${word}`
  })
}

function listCertificates(
  fronts: readonly HaproxySection[],
  global: readonly HaproxyLine[],
  lists: Targets['lists'],
): string[] {
  const options: HaproxyLine = fronts.flatMap(({ lines }) => select(lines, 'bind').flat())
  const named: string[] = listFollowing(options, 'crt')
  const listed: string[] = uniq(listCertificateFiles(options)).flatMap(
    file => lists.get(file)?.match(/^[^\s#]+/gm) ?? [],
  )
  const bases: HaproxyLine[] = global.filter(([key]) => key === 'crt-base')
  return uniq([...named, ...listed]).flatMap(path => listRequiredFiles(['crt', path], bases))
}

/**
 * Reads the request of `option httpchk` (configuration.txt of HAProxy, chapter 4.2).
 * Returns undefined unless the agent can send the same request, and that changes nothing on a server.
 */
function readHttpCheck(lines: readonly HaproxyLine[]): ProxyTestRequest | undefined {
  const option: HaproxyLine | undefined = select(lines, 'option', 'httpchk').at(-1)
  const [send = [], ...more] = select(lines, 'http-check', 'send')
  const hasOwnConnection: boolean = select(lines, 'http-check', 'connect').some(({ length }) => length > 0)
  if (option === undefined || more.length > 0 || hasOwnConnection) return undefined
  const [usualMethod = 'OPTIONS', usualPath = '/', rest = 'HTTP/1.0', usualHost] =
    option.length === 1 ? [undefined, ...option] : option
  // Old files append headers to the version. splitLine() has removed the backslashes of their \r\n.
  const [, version, appendedHost] =
    /^HTTP\/(1\.[01])(?:rnHost: ?([\w.-]+))?$/i.exec(findValue(send, 'ver') ?? rest) ?? []
  const headers: HaproxyLine[] = send.flatMap((word, at) =>
    word === 'hdr' ? [send.slice(at + 1, at + 3)] : [],
  )
  const method: string = findValue(send, 'meth') ?? usualMethod
  const path: string = findValue(send, 'uri') ?? usualPath
  const host: string | undefined = headers[0]?.[1] ?? appendedHost ?? usualHost
  const isPlain: boolean =
    /^(?:GET|HEAD|OPTIONS)$/.test(method) &&
    /^\/[!-#%-~]*$/.test(path) &&
    /^[\w.:-]{0,100}$/.test(host ?? '') &&
    headers.every(([name]) => name?.toLowerCase() === 'host') &&
    !send.some(word => /^(?:uri-lf|body)/.test(word))
  return isPlain && (version === '1.0' || version === '1.1') ? { method, path, version, host } : undefined
}
