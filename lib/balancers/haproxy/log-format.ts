/** Reads the lines that HAProxy logs for requests (configuration.txt of HAProxy, chapters 8.2 and 8.5). */

import { getOwn } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { RequestLog } from '#proxy/proxy.ts'
import type { RequestFailure } from '#traffic/traffic.ts'
import { type HaproxyLine, type HaproxySection, inherit } from './sections.ts'

/** One logged request. Its client and its path must not leave the host. */
export interface RequestLine {
  readonly pool: string
  readonly server: string | undefined
  /** The HTTP status. undefined in TCP mode. -1 if the client has got none. */
  readonly status: number | undefined
  readonly failure: RequestFailure | undefined
  readonly ms: number | undefined
  readonly client: string | undefined
  readonly path: string | undefined
}

const tcplog: string = '%ci:%cp [%t] %ft %b/%s %Tw/%Tc/%Tt %B %ts %ac/%fc/%bc/%sc/%rc %sq/%bq'
/** The format of `option httplog`. httpslog only adds to its end. */
const httplog: string =
  '%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %B %CC %CS %tsc %ac/%fc/%bc/%sc/%rc %sq/%bq %hr %hs %{+Q}r'
const options: ReadonlyMap<string | undefined, string> = new Map([
  ['tcplog', tcplog],
  ['httplog', httplog],
  ['httpslog', httplog],
])
const maxFormats: number = 5
const maxFields: number = 60
const maxFormatLength: number = 8_000

/**
 * Returns the log formats of the frontends, and whether the configuration may keep some requests out of the log.
 * It returns no format unless each shows the pool before any text of a client. Otherwise a client could forge lines.
 */
export function readRequestLog(
  fronts: readonly HaproxySection[],
  all: readonly HaproxySection[],
): RequestLog {
  const formats: string[] = uniq(fronts.flatMap(front => findFormat(inherit(front)) ?? []))
  const isSafe: boolean =
    formats.length <= maxFormats && formats.every(format => toLinePattern(format).includes('(?<pool>'))
  const filters = /^(?:dontlog-normal|log-separate-errors|set-log-level|sample)$/
  return {
    formats: isSafe ? formats : [],
    isFiltered: all.some(({ lines }) => lines.some(line => line.some(word => filters.test(word)))),
  }
}

function findFormat(lines: readonly HaproxyLine[]): string | undefined {
  const [key, value = '', variant] =
    lines.findLast(([first, next]) => first === 'log-format' || (first === 'option' && options.has(next))) ??
    []
  if (key === 'log-format')
    return value.replace(/\$\{?HAPROXY_(HTTPS?|TCP)_LOG_FMT\}?/, (_, mode) =>
      mode === 'TCP' ? tcplog : httplog,
    )
  // In the common log format, the request comes before the pool.
  return variant === 'clf' ? '%ci %r' : options.get(value)
}

/** The log variables whose text no client can choose: `numbers` have a number, and `words` have a word. */
const numbers = /^(?:[BU]|ST|T[acdhiqrtuwsR]|[abfrs]c|[bs]q|[bcfs]p|rt|lc|ms|pid)$/
const words = /^(?:[bfsHt]|ft|[bcfs]i|tr[gl]?|T[l]?|tsc?|sslc|sslv)$/
const groups: Readonly<Record<string, string>> = {
  ci: 'client',
  b: 'pool',
  s: 'server',
  ST: 'status',
  Tr: 'ms',
  ts: 'state',
  tsc: 'state',
}

/**
 * Converts a log format to a regular expression, which ends before the first text that a client can choose.
 * Each field ends at one character, so it never backtracks far.
 */
function toTextPattern(format: string): string {
  const [start = '', ...rest] = format
    .replace(/%\{[^}]{0,20}\}o ?/, '')
    .replace(/%\([^()]{0,99}\)/g, '%')
    .replaceAll('"', '')
    .replace(/ +/g, ' ')
    .trim()
    .split(/%(?:\{[^}]{0,20}\})?([A-Za-z]*)/, 2 * maxFields + 1)
  const parts: string[] = [RegExp.escape(start)]
  const named = new Set<string>()
  const optional: string[] = []
  for (let at = 0; at < rest.length; at += 2) {
    const [name = '', after = ''] = rest.slice(at, at + 2)
    const field: string | undefined = toFieldPattern(name, after, rest[at + 2])
    if (field === undefined || (name === 'ci' && named.has('client'))) break
    const group: string | undefined = getOwn(groups, name)
    const isNew: boolean = group !== undefined && !named.has(group)
    if (group !== undefined) named.add(group)
    // A captured cookie may contain blanks, so the later fields only count without one.
    if (field === '-') optional.push(')?')
    parts.push(field === '-' ? '(?:' : '', isNew ? `(?<${group}>${field})` : field, RegExp.escape(after))
  }
  return `^${parts.join('')}${optional.join('')}`
}

/**
 * Returns the pattern for one log variable, or undefined if it cannot be matched safely.
 * `after` is the text between this variable and the next one.
 */
function toFieldPattern(name: string, after: string, next: string | undefined): string | undefined {
  if (name === 'CC' || name === 'CS') return '-'
  if (/^\d/.test(after) || (after === '' && next !== undefined)) return undefined
  if (numbers.test(name)) return String.raw`[+-]?\d{1,15}`
  // An address of IPv6 has colons itself.
  if (name === 'ci' && after === ':') return '[^ ]{1,45}'
  return words.test(name) ? `[^${RegExp.escape(after[0] ?? ' ')}]{1,200}` : undefined
}

const jsonFlag: RegExp = /%\{[^}]{0,20}\+json[^}]{0,20}\}o/
const namedField: RegExp = /%\(([^():]{1,99})(?::\w+)?\)(?:\{[^}]{0,20}\})?([A-Za-z]*)/g
const jsonText: string = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`
const jsonValue: string = String.raw`(?:${jsonText}|[\w.+-]+|\[(?:${jsonText}|[\w, -])*\])`
const jsonPath: string = '(?=(?:"(?:https?://[^ /"]{0,260})?(?<path>/[^ ?"]{0,200}))?)'
const maxJsonLength: number = 16_384

/**
 * Converts a log format with +json to a regular expression.
 * HAProxy then only writes the fields with a name, and escapes each text. So a text of a client may come first.
 */
function toJsonPattern(format: string): string {
  const named = new Set<string>()
  const fields = [...format.matchAll(namedField).take(maxFields)].map(([, key = '', name = '']) => {
    const group = /^H(?:U|PO?)$/.test(name) ? 'path' : getOwn(groups, name)
    const start: string = `"${RegExp.escape(key)}": `
    if (group === undefined || named.has(group)) return { start, rest: jsonValue }
    named.add(group)
    if (group === 'path') return { group, start: start + jsonPath, rest: jsonValue }
    return { group, start: `${start}(?:null|""|(?!null)"?(?<${group}>[^", }]{1,200})"?)(?=[,}])`, rest: '' }
  })
  // HAProxy cuts a long line, so the pattern ends with the last value that it needs.
  const last: number = fields.findLastIndex(({ group }) => group !== undefined)
  const needed: string[] = fields
    .slice(0, last + 1)
    .map(({ start, rest }, at) => (at < last ? start + rest : start))
  return `^\\{${needed.join(', ')}`
}

function toLinePattern(format: string): string {
  // A huge pattern does not compile.
  if (format.length > maxFormatLength) return ''
  return jsonFlag.test(format) ? toJsonPattern(format) : toTextPattern(format)
}

export interface LinePattern {
  readonly pattern: RegExp
  readonly isJson: boolean
}

export function compileFormats(formats: readonly string[]): LinePattern[] {
  return formats.map(format => ({
    pattern: new RegExp(toLinePattern(format)),
    isJson: jsonFlag.test(format),
  }))
}

const defaultFormats: readonly string[] = [httplog, tcplog]
let defaultPatterns: LinePattern[] | undefined

/** Parses the log line of a request. Returns undefined for any other message. */
export function parseRequestLine(
  message: string,
  patterns?: readonly LinePattern[],
): RequestLine | undefined {
  defaultPatterns ??= compileFormats(defaultFormats)
  // The parser of haproxy.cfg has removed the quotes from the format, so the line must lose them too.
  const text: string = message.slice(0, 1_000).replaceAll('"', '')
  let found: Partial<Record<string, string>> | undefined
  for (const { pattern, isJson } of patterns ?? defaultPatterns)
    found ??= pattern.exec(isJson ? message.slice(0, maxJsonLength) : text)?.groups
  if (found?.pool === undefined) return undefined
  const server: string | undefined = found.server?.startsWith('<') ? undefined : found.server
  const status: number | undefined = found.status === undefined ? undefined : Number(found.status)
  const ms = Number(found.ms)
  return {
    pool: found.pool,
    server,
    // The client has given up before the response. nginx logs that as 499.
    status: status !== undefined && /^C[QCH]/.test(found.state ?? '') ? 499 : status,
    failure: findFailure(found.state, status, server !== undefined, ms >= 0),
    ms: ms >= 0 ? ms : undefined,
    client: status === undefined ? undefined : found.client,
    path: found.path ?? /"[A-Z]{3,9} (?:https?:\/\/[^ /]{0,260})?(\/[^ ?"]{0,200})/.exec(message)?.[1],
  }
}

/**
 * Classifies the failure of a request, if it has one.
 * `state` is the termination state, such as `sH`: who has ended the request, and in which phase.
 */
function findFailure(
  state: string | undefined,
  status: number | undefined,
  hasServer: boolean,
  hasAnswer: boolean,
): RequestFailure | undefined {
  const code: number | undefined = status !== undefined && status >= 500 && status < 600 ? status : undefined
  if (code !== undefined && hasServer && hasAnswer) return { kind: 'status', code }
  // Without the termination state, a 503 does not count: it may belong to a client that gave up.
  if (state === undefined)
    return hasServer && code !== undefined && code !== 503 ? guessFailure(code) : undefined
  const end: string = state.slice(0, 2)
  if (end === 'sQ' || end === 'SQ') return { kind: 'queue', code }
  if (/^[sSRP]C/.test(end)) return { kind: hasServer ? 'no connection' : 'proxy', code }
  if (status === undefined) return undefined
  // A tunnel and a stream of events may end in any way.
  if (end === 'SD' || end === 'SL') return status === 101 ? undefined : { kind: 'broken off', code }
  if (code === undefined) return undefined
  if (end === 'sH') return { kind: 'timeout', code }
  if (end === 'SH' || end === 'PH') return { kind: 'broken off', code }
  if (end === '--' && hasServer) return { kind: 'status', code }
  return /^[RI]/.test(end) ? { kind: 'proxy', code } : undefined
}

function guessFailure(code: number): RequestFailure {
  return { kind: code === 504 ? 'timeout' : code === 502 ? 'broken off' : 'status', code }
}
