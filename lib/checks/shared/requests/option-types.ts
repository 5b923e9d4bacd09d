/** The types of the option values of check_vip_service. `whyNeverTriggers` explains a valid value that can never alarm. */

import { type Endpoint, parseEndpoint, parseHost, toAsciiName } from '@lvs/host/addresses'
import type { TlsVersion } from '@lvs/host/requests'
import { choice, type OptionValueType, parseRange, type Range, range, text } from '@lvs/plugin'
import { canAlert, whyRangeNeverTriggers } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { adviseHost } from '#runtime/address-kinds.ts'
import { compilePattern, matchesEverything, matchesNothing } from './http/posix-pattern.ts'

/** A threshold for the response time. */
export function responseTime(example: string): OptionValueType<Range> {
  return {
    ...range('seconds', example),
    whyNeverTriggers: (value, { timeout, 'no-reply-needed': isOneWay }) => {
      if (isOneWay) return 'without an answer, the check measures no time'
      return canAlert(value, Number(timeout)) ? undefined : `the check ends after ${timeout} s (-t)`
    },
  }
}

/** A text that a response must contain. Only an empty one can never trigger, and the runtime notes that for each pattern. */
export function expectedText(example: string): OptionValueType<string> {
  return { ...text('TEXT', example), whyNeverTriggers: () => undefined }
}

/** `30` or `30,14`: the days a certificate must still be valid, for WARNING and CRITICAL. */
export const certificateDays: OptionValueType<{ readonly warning: Range; readonly critical: Range }> = {
  placeholder: 'WARN[,CRIT]',
  expected: 'days such as 30 or 30,14',
  example: '30,14',
  parse: text => {
    const [, first = '', second = '0'] = /^(\d{1,5})(?:,(\d{1,5}))?$/.exec(text) ?? []
    const warning = parseRange(`${first}:`)
    const critical = parseRange(`${second}:`)
    return first === '' || warning === undefined || critical === undefined ? undefined : { warning, critical }
  },
}

const versions: ReadonlyMap<string, TlsVersion> = new Map([
  ['1', 'TLSv1'],
  ['1.0', 'TLSv1'],
  ['1.1', 'TLSv1.1'],
  ['1.2', 'TLSv1.2'],
  ['1.3', 'TLSv1.3'],
])

/** `1.2` for only this version, `1.2+` for this version and later ones. */
export const tlsVersion: OptionValueType<{ readonly min: TlsVersion; readonly max: TlsVersion }> = {
  placeholder: 'VERSION[+]',
  expected: 'a TLS version: 1, 1.1, 1.2 or 1.3, with + for later versions too',
  example: '1.2+',
  parse: text => {
    // For check_http, 2+ and 3+ mean SSL 2 or 3, and all later versions.
    const min = versions.get(text.replace(/^[23]\+$/, '1').replace(/\+$/, ''))
    return min === undefined ? undefined : { min, max: text.endsWith('+') ? 'TLSv1.3' : min }
  },
}

/** Headers that the check sets itself, or that would change how the response is transferred. */
const reserved = new Set([
  'connection',
  'content-length',
  'expect',
  'keep-alive',
  'transfer-encoding',
  'upgrade',
])

/** `Name: value` (RFC 9110, field-line). */
export const header: OptionValueType<readonly [name: string, value: string]> = {
  placeholder: 'NAME: VALUE',
  expected:
    'a header such as "Accept: text/html" (Connection, Content-Length, Expect, Keep-Alive, Transfer-Encoding and Upgrade are set by the check)',
  example: 'Accept: text/html',
  mayBeSecret: true,
  parse: text => {
    const [, name = '', value = ''] =
      /^([!#$%&'*+.^_`|~0-9A-Za-z-]+):[ \t]*([\t\x20-\x7e\x80-\xff\p{L}\p{M}]*)$/u.exec(text) ?? []
    const isReserved = reserved.has(name.toLowerCase()) && !/^connection:\s*close\s*$/i.test(text)
    return name === '' || isReserved ? undefined : [name, value.trim()]
  },
}

/** What -H names: a host with an optional port, or a whole URL. */
interface HostOrUrl extends Endpoint {
  /** True for https:. */
  readonly secure?: boolean
  readonly path?: string
}

/** The host of a URL with an optional port, like -H of check_http, or the URL itself. */
export const site: OptionValueType<HostOrUrl> = {
  placeholder: 'HOST|URL',
  expected:
    'a host, an endpoint or a URL such as www.example.com, 192.0.2.10:8080 or https://www.example.com/health',
  example: 'www.example.com',
  parse: text => parseEndpoint(toAsciiName(text)) ?? parseUrl(text),
  advise: text => {
    if (text.includes('@')) return 'use --auth-file for the password'
    if (text.startsWith('/') && !text.endsWith('.conf')) return 'use -u for the path of a page'
    return /^[^/]+\/(?!\d*$|\/)/.test(text)
      ? 'begin a URL with http:// or https://'
      : adviseHost(text, parseEndpoint)
  },
}

function parseUrl(text: string): HostOrUrl | undefined {
  const url = /^https?:\/\//i.test(text) ? URL.parse(text) : null
  const host = parseHost(url?.hostname ?? '')
  // Credentials in a URL would appear in the output: they have their own options.
  if (url === null || host === undefined || url.username !== '' || url.password !== '') return undefined
  const secure = url.protocol === 'https:'
  const port = Number(url.port) || (secure ? 443 : 80)
  return { host, port, secure, path: url.pathname + url.search }
}

/** A text to send over TCP. It may contain a login. */
export const sentText: OptionValueType<string> = { ...text('TEXT', 'QUIT'), mayBeSecret: true }

/** The body of a POST, which can be empty. */
export const postData: OptionValueType<string> = {
  placeholder: 'DATA',
  expected: 'a text without NUL',
  example: 'a=1',
  mayBeSecret: true,
  parse: text => (text.includes('\0') ? undefined : text),
}

const meanings = choice('ok', 'warning', 'critical', 'unknown', 'follow', 'sticky', 'stickyport')

/** What to do with a redirect. For check_curl, `curl` means that libcurl follows it. */
export const redirectMeaning: typeof meanings = {
  ...meanings,
  parse: text => (text === 'curl' ? 'follow' : meanings.parse(text)),
}

/** A state for -r and -M. check_tcp reads only the beginning of the word, so `warning` works too. */
export function stateWord<T extends string>(...words: readonly T[]): OptionValueType<T> {
  return { ...choice(...words), parse: text => words.find(word => text.startsWith(word)) }
}

const httpVersions = choice('1.1', '1.0', '2')

/** The help of check_curl writes 2 as `2.0`. */
export const httpVersion: typeof httpVersions = {
  ...httpVersions,
  parse: text => httpVersions.parse(text === '2.0' ? '2' : text),
}

/** The path and query of a URL, percent-encoded. Letters outside ASCII, such as Chinese, may be written as they are. */
export const path: OptionValueType<string> = {
  placeholder: 'PATH',
  expected: 'a path that begins with / and is percent-encoded, such as /health?full=1',
  example: '/health',
  parse: text =>
    /^\/[\x21-\x7e\p{L}\p{M}]*$/u.test(text) ? text.replace(/\P{ASCII}/gu, encodeURI) : undefined,
}

/** The target of a request. A proxy gets the whole URL (RFC 9112, absolute-form). */
export const pathOrUrl: OptionValueType<string> = {
  ...path,
  parse: text => (/^[\x21-\x7e]+$/.test(text) && parseUrl(text) !== undefined ? text : path.parse(text)),
}

/** An HTTP method (RFC 9110, token). */
export const method: OptionValueType<string> = {
  placeholder: 'METHOD',
  expected: 'an HTTP method such as GET, HEAD or POST',
  example: 'HEAD',
  // CONNECT would open a tunnel: there is no response to evaluate.
  parse: text =>
    /^[\w-]{1,20}$/.test(text) && text.toUpperCase() !== 'CONNECT' ? text.toUpperCase() : undefined,
  advise: text => (/^CONNECT/i.test(text) ? 'to test a proxy, use -u http://HOST/' : undefined),
}

/** Comma-separated texts: the status line must contain one of them. */
export const statusTexts: OptionValueType<readonly string[]> = {
  placeholder: 'TEXT[,TEXT]',
  expected: 'one or more parts of a status line such as 200 or 200,301',
  example: '200,301',
  parse: text => {
    const parts = text.split(',').map(part => part.trim())
    return parts.some(part => part === '') ? undefined : parts
  },
  whyNeverTriggers: (texts, options) => {
    const version: string = options['http-version'] === '2' ? 'HTTP/2' : 'HTTP/1.1'
    for (let status = 200; status < 600; status++)
      if (!texts.some(text => `${version} ${status}`.includes(text))) return undefined
    return `each status line of ${version} matches ${quote(texts.join())}`
  },
}

/** `MIN` or `MIN:MAX` bytes, as in check_http. A MAX of 0 is none, but `0:0` demands an empty page. */
export const pageSize: OptionValueType<Range> = {
  placeholder: 'MIN[:MAX]',
  expected: 'bytes such as 1000 (at least) or 1000:50000',
  example: '1000:50000',
  parse: text => {
    const [, min, max = ''] = /^(\d{1,12})(?:(?<!^0):0|:(\d{1,12}))?$/.exec(text) ?? []
    return min === undefined ? undefined : parseRange(`${min}:${max}`)
  },
  whyNeverTriggers: value => whyRangeNeverTriggers(value),
}

const ageUnits: Readonly<Record<string, number>> = { m: 60, h: 3600, d: 86_400 }

/** An age in seconds, or in minutes, hours or days with `m`, `h`, `d`. */
export const age: OptionValueType<number> = {
  placeholder: 'SECONDS',
  expected: 'an age such as 600, 10m, 10h or 10d',
  example: '10d',
  parse: text => {
    const [, digits, unit = ''] = /^(\d{1,9})([smhd]?)$/.exec(text) ?? []
    return digits === undefined ? undefined : Number(digits) * (ageUnits[unit] ?? 1)
  },
}

export const credentials: OptionValueType<string> = {
  placeholder: 'USER:PASSWORD',
  expected: 'USER:PASSWORD',
  example: 'user:secret',
  parse: text => (text.includes(':') && !/[\r\n\0]/.test(text) ? text : undefined),
}

/** A regular expression. It stays a text because its meaning depends on -l. */
export const pattern: OptionValueType<string> = {
  placeholder: 'REGEX',
  expected: 'a regular expression of at most 1000 characters',
  example: 'sign(ed)? in',
  parse: text =>
    text === '' || text.length > 1_000 || compilePattern(text, {}) === undefined ? undefined : text,
  whyNeverTriggers: (value, options) => {
    if (options['invert-regex']) return matchesNothing(value) ? 'no page matches it' : undefined
    return matchesEverything(value) ? 'every page matches it' : undefined
  },
}
