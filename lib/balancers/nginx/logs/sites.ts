/** Reads from nginx.conf where the requests of each website are logged, and what nginx does with them. */

import { posix } from 'node:path'
import type { ListedWebsite, ProxyConfig, ProxyListener } from '#proxy/proxy.ts'
import { freshSeconds } from '#traffic/traffic.ts'
import { type Directive, flatten, select } from '../directives.ts'
import type { LogFormat } from './layout.ts'
import type { AccessLogObstacle } from './obstacles.ts'

export interface NginxConfig extends ProxyConfig {
  readonly sites?: readonly NginxSite[]
}

export interface AccessLog {
  readonly path: string
  readonly format: LogFormat
  /** True if the log is buffered, so its lines are not in the order of their times. */
  readonly isBuffered: boolean
  /** True if its lines may wait in the buffer for more than a few seconds. */
  readonly isDelayed: boolean
  /** True if the path has a variable. nginx only opens such a path for a request. */
  readonly hasVariable: boolean
}

/** One website of a server block. */
export interface NginxSite {
  readonly website: ListedWebsite
  /** The value of `$server_name`. */
  readonly serverName: string
  readonly listens: readonly Pick<ProxyListener, 'address' | 'ports'>[]
  /** True if the website may get the requests for names that no website has. */
  readonly takesOthers: boolean
  /** The locations. The server block itself comes first. */
  readonly places: readonly NginxLocation[]
  /** The names of the pools, by the `location` of a place. An unknown pool has an empty name. */
  readonly pools: ReadonlyMap<string, readonly string[]>
}

/** A location, or a server block for the requests that match none. */
export interface NginxLocation {
  /** The words after `location`, joined with spaces. */
  readonly location: string
  /** How the location matches. `final`: no regular expression takes its requests. */
  readonly match: 'exact' | 'final' | 'prefix' | 'pattern' | 'name'
  /** The beginning of all its paths. */
  readonly path: string
  /** The access logs that a check can use. */
  readonly logs: readonly AccessLog[]
  /** Why a check cannot use the first of its other logs. */
  readonly obstacle: AccessLogObstacle | undefined
  /** The status with which the location answers each request, if it has a `return`. */
  readonly returns: number | undefined
  /** The statuses of `return` under a condition. */
  readonly mayReturn: readonly number[]
  /** The rate limit: the location answers 503 if one client sends too many requests, or if all together do. */
  readonly limit: 'each client' | 'all' | undefined
  /** True if the error log does not show whom the limit has rejected. */
  readonly limitsQuietly: boolean
}

const combined: string =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'
const inherited: RegExp = /^(?:access_log|limit_(?:req|conn)(?:_status|_log_level)?)$/
/**
 * The variables of a harmless `if=` condition, which skips health checks or images.
 * Any other one may only let the errors through.
 */
const harmlessVariables: RegExp = /^\$(?:request|request_uri|uri|http_user_agent|remote_addr)$/

/** The directives that apply to a block, by their names. */
type Settings = ReadonlyMap<string | undefined, readonly Directive[]>

/**
 * Returns a function that lists the locations of a server block of `http`.
 * `prefix` is the directory of an nginx that was built from its source.
 */
export function preparePlaces(
  http: readonly Directive[],
  prefix: string | undefined,
): (server: readonly Directive[]) => NginxLocation[] {
  const findLog = prepareLogs(http, prefix ?? '/usr/share/nginx')
  const usual: string = prefix === undefined ? '/var/log/nginx/access.log' : 'logs/access.log'
  const outer: Settings = inherit(new Map([['access_log', [{ words: ['access_log', usual] }]]]), http)
  const zones: Directive[] = [...select(http, 'limit_req_zone'), ...select(http, 'limit_conn_zone')]
  // The key of such a zone does not depend on the client, so its limit applies to all clients together.
  const sharedZones = new Set<string | undefined>(
    zones.flatMap(({ words: [, key = '', ...rest] }) =>
      /\$(?!server_|host\b)/.test(key) ? [] : /zone=([^:]*)/.exec(rest.join(' '))?.[1],
    ),
  )
  return server => {
    const serverName: string = findServerName(server)
    const ofServer: number[] = listConditional(server)
    const list = (
      block: readonly Directive[],
      location: readonly string[],
      above: Settings,
    ): NginxLocation[] => {
      const settings: Settings = inherit(above, block)
      const [returns] = select(block, 'return').map(readStatus)
      const nested: Directive[] = select(block, 'location')
      const logs = (settings.get('access_log') ?? []).map(({ words }) => findLog(words, serverName))
      const place: NginxLocation = {
        ...readLocation(location, nested.length > 0),
        logs: logs.includes('off') ? [] : logs.filter(log => typeof log !== 'string'),
        obstacle: logs.includes('off') ? 'off' : logs.find(log => typeof log === 'string'),
        returns,
        mayReturn: [...ofServer, ...listConditional(block)],
        ...readLimits(settings, sharedZones),
      }
      if (block === server && returns !== undefined) return [place]
      return [
        place,
        ...nested.flatMap(directive => list(directive.block ?? [], directive.words.slice(1), settings)),
      ]
    }
    return list(server, [], outer)
  }
}

export function findServerName(server: readonly Directive[]): string {
  return select(server, 'server_name')[0]?.words[1]?.replace(/^\./, '').toLowerCase() ?? ''
}

function inherit(outer: Settings, block: readonly Directive[]): Settings {
  const directives: Directive[] = block.filter(({ words: [key = ''] }) => inherited.test(key))
  return directives.length === 0
    ? outer
    : new Map([...outer, ...Map.groupBy(directives, ({ words }) => words[0])])
}

/** Returns a function that finds the log of an `access_log` line. It gives the same object for the same log. */
function prepareLogs(
  http: readonly Directive[],
  prefix: string,
): (words: readonly string[], serverName: string) => AccessLog | AccessLogObstacle {
  const formats = new Map(select(http, 'log_format').map(({ words }) => [words[1], readFormat(words)]))
  formats.set('combined', { name: 'combined', text: combined, escaping: 'default' })
  const harmless = new Set(
    select(http, 'map').flatMap(directive => (skipsFew(directive) ? `if=${directive.words[2]}` : [])),
  )
  const known = new Map<string, AccessLog>()
  return ([, written = '', name = 'combined', ...options], serverName) => {
    const path: string = posix.resolve(prefix, written.replace(/\$\{?server_name\b\}?/, serverName))
    const format: LogFormat | undefined = formats.get(name)
    const isUsable = (option: string): boolean => /^(?:buffer|flush)=/.test(option) || harmless.has(option)
    const others: string[] = options.filter(option => !isUsable(option))
    if (written === 'off') return 'off'
    if (written.startsWith('syslog:')) return 'syslog'
    if (/^\/(?:dev|proc|sys)\//.test(path)) return 'device'
    if (path.includes('$')) return 'variable'
    if (others.some(other => other.startsWith('gzip'))) return 'gzip'
    if (others.some(other => other.startsWith('if='))) return 'condition'
    if (format === undefined || others.length > 0) return 'unknown'
    const isBuffered: boolean = options.some(option => option.startsWith('buffer='))
    const isDelayed: boolean = isBuffered && !options.some(flushesSoon)
    return known.getOrInsert(`${path} ${name}`, {
      path,
      format,
      isBuffered,
      isDelayed,
      hasVariable: written.includes('$'),
    })
  }
}

function flushesSoon(option: string): boolean {
  const [, number, unit] = /^flush=(\d+)(ms|s)?$/.exec(option) ?? []
  return Number(number) / (unit === 'ms' ? 1000 : 1) <= freshSeconds
}

function readFormat([, name = '', ...words]: readonly string[]): LogFormat {
  const escaping: string | undefined = /^escape=(.*)/.exec(words[0] ?? '')?.[1]
  const controls: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r' }
  const text: string = words
    .slice(escaping === undefined ? 0 : 1)
    .map(word => word.replace(/\\(["'\\tnr])/g, (_, letter: string) => controls[letter] ?? letter))
    .join('')
  return { name, text, escaping: escaping ?? 'default' }
}

/** True if a map for `if=` tests a harmless variable, and logs by default. */
function skipsFew({ words: [, source = ''], block = [] }: Directive): boolean {
  return harmlessVariables.test(source) && /^[1-9a-z]/.test(select(block, 'default')[0]?.words[1] ?? '')
}

function readStatus({ words: [, status = ''] }: Directive): number {
  return /^\d{3}$/.test(status) ? Number(status) : 302
}

function listConditional(block: readonly Directive[]): number[] {
  return [...new Set(select(flatten(select(block, 'if')), 'return').map(readStatus))].slice(0, 10)
}

function readLocation(
  words: readonly string[],
  hasNested: boolean,
): Pick<NginxLocation, 'location' | 'match' | 'path'> {
  const location: string = words.join(' ')
  const [, modifier, path = ''] = /^(=|\^~|~\*?|@)? ?(.*)/s.exec(location) ?? []
  if (modifier === '@') return { location, match: 'name', path: '' }
  if (modifier?.startsWith('~')) return { location, match: 'pattern', path: findBeginning(path) }
  const match = modifier === '=' ? 'exact' : modifier === '^~' && !hasNested ? 'final' : 'prefix'
  return { location, match, path }
}

/** Returns the fixed beginning of a location pattern. The check evaluates no regular expression, but `^/api/` needs none. */
function findBeginning(pattern: string): string {
  const [, plain = '', rest = ''] = /^\^(\/[\w/-]*)(.*)/s.exec(pattern) ?? []
  if (rest.replace(/\([^()]*\)/g, '').includes('|')) return ''
  return /^[?*{]/.test(rest) ? plain.slice(0, -1) : plain
}

function readLimits(
  settings: Settings,
  sharedZones: ReadonlySet<string | undefined>,
): Pick<NginxLocation, 'limit' | 'limitsQuietly'> {
  const isUsual = (key: string, usual: string): boolean =>
    (settings.get(key)?.[0]?.words[1] ?? usual) === usual
  const keys: string[] = ['limit_req', 'limit_conn'].filter(
    key => settings.has(key) && isUsual(`${key}_status`, '503'),
  )
  const isShared = ({ words }: Directive): boolean =>
    words.some(word => sharedZones.has(word.replace(/^zone=/, '')))
  const isForAll: boolean = keys.length > 0 && keys.every(key => settings.get(key)?.every(isShared))
  return {
    limit: keys.length === 0 ? undefined : isForAll ? 'all' : 'each client',
    limitsQuietly: keys.some(key => !isUsual(`${key}_log_level`, 'error')),
  }
}
