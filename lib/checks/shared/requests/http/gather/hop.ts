/** Builds the first request of an attempt, and the one that a redirect asks for. */

import { formatEndpoint, parseEndpoint, parseHost } from '@lvs/host/addresses'
import type { HttpReply, HttpRequest, Target, TlsRequest } from '@lvs/host/requests'
import { redactForeignUrl } from '@lvs/host/secrets'
import { mayHoldSecret, quote } from '@lvs/plugin/text'
import { normalizeName, proxyVersionOf } from '../../options.ts'
import { buildTlsRequest } from '../../tls/gather.ts'
import type { HttpGiven } from '../options.ts'
import { followsRedirects, isRedirect, isWholeUrl, pathOf, usesTls, virtualHostOf } from '../request.ts'
import type { Secrets } from './secrets.ts'

/** One request of an attempt: the first one, or one for a redirect. */
export interface HttpHop {
  readonly target: Target
  readonly secure: boolean
  /** The host of the URL, for the Host header, SNI and the certificate. */
  readonly host: string
  /** The port in the Host header. It differs from the port of the connection if -H names another. */
  readonly namedPort: number
  readonly path: string
  readonly method: string
  readonly body: string | undefined
  /** The first request. Each later one for the same site goes to its address. */
  readonly first?: HttpHop
  /** False after a redirect to another host or port. Such a request gets no credentials. */
  readonly trusted: boolean
}

export function firstStep(options: HttpGiven, target: Target, query?: string): HttpHop {
  const path = pathOf(options)
  const method = options.method ?? (options.post === undefined ? 'GET' : 'POST')
  return {
    target,
    secure: usesTls(options),
    host: virtualHostOf(options),
    namedPort: options.hostname?.port ?? target.port,
    path: query === undefined ? path : `${path}${path.includes('?') ? '&' : '?'}${query}`,
    method,
    body: options.post,
    trusted: true,
  }
}

/** The request that a redirect asks for, or why it cannot be sent. */
export function nextStep(
  options: HttpGiven,
  from: HttpHop,
  location: string,
  status: number,
): HttpHop | string {
  // The header has one character for each byte, in whatever charset.
  const encoded = location.replace(
    /[\x80-\xff]/g,
    byte => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`,
  )
  const url = URL.parse(encoded, formatUrl(from))
  if (url === null) return 'redirects to an invalid URL'
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    return `redirects to ${quote(redactForeignUrl(url.href))}, expected http: or https:`
  const keepsMethod = ![301, 302, 303].includes(status) || from.method === 'HEAD'
  const request = keepsMethod ? { method: from.method, body: from.body } : { method: 'GET', body: undefined }
  // A proxy also gets the other pages of the same site.
  if (isWholeUrl(from.path) && url.origin === new URL(from.path).origin)
    return { ...from, ...request, path: `${url.origin}${url.pathname}${url.search}` }
  const { first = from } = from
  const host = parseHost(url.hostname) ?? url.hostname
  const secure = url.protocol === 'https:'
  const urlPort = Number(url.port) || (secure ? 443 : 80)
  const isOwnSite = isNameOfSite(options, host)
  // The port in the first Host header stands for the port of the first connection, which -p may have changed.
  const isFirstPort = isOwnSite && urlPort === first.namedPort
  const isSticky = options.onredirect === 'stickyport'
  const port = isFirstPort || isSticky ? first.target.port : urlPort
  // Another port is another service. But from port 80 to https: on port 443, credentials are only safer.
  const isUpgrade = secure && from.namedPort === 80 && urlPort === 443
  const samePlace = isOwnSite && (secure === from.secure ? port === from.target.port : isUpgrade)
  return {
    first,
    target: {
      ...first.target,
      // With -f sticky and stickyport, each request goes to the first address.
      host: isOwnSite || options.onredirect !== 'follow' ? first.target.host : host,
      port,
    },
    secure,
    host,
    namedPort: isSticky && !isFirstPort ? port : urlPort,
    path: `${url.pathname}${url.search}`,
    ...request,
    trusted: from.trusted && samePlace,
  }
}

/** True if a redirect would send a secret body to another service, or a part of a secret query without TLS. */
export function exposesSecret(options: HttpGiven, from: HttpHop, to: HttpHop): boolean {
  if (!to.trusted && mayHoldSecret(to.body ?? '')) return true
  if (!from.secure || to.secure || !(options['query-file'] || mayHoldSecret(pathOf(options)))) return false
  const values: string[] = from.path
    .split(/[?&]/)
    .slice(1)
    .map(field => field.replace(/^[^=]*=/, ''))
  return values.some(value => value.length > 3 && to.path.includes(value))
}

/** True for each spelling of a name that the call gives to the site: in -H, --server-name or a Host header. */
function isNameOfSite(options: HttpGiven, host: string): boolean {
  const header = options.header.find(([name]) => name.toLowerCase() === 'host')?.[1] ?? ''
  // A URL has no zone of an IPv6 address.
  const names = [
    virtualHostOf(options).replace(/%.*/, ''),
    options['server-name'],
    parseEndpoint(header)?.host,
  ]
  return names.some(
    name => name !== undefined && normalizeName(name) === normalizeName(host.replace(/%.*/, '')),
  )
}

/** Returns a key that identifies a request. A POST and then a GET of the same URL are no redirect loop. */
export function describeStep(step: HttpHop): string {
  return `${step.method} ${formatUrl(step)}`
}

export function formatUrl(step: HttpHop): string {
  if (isWholeUrl(step.path)) return step.path
  const scheme = step.secure ? 'https' : 'http'
  return `${scheme}://${authorityOf(step)}${step.path}`
}

function authorityOf(step: HttpHop): string {
  const usual = step.namedPort === (step.secure ? 443 : 80)
  const host = step.host.replace(/%.*/, '')
  if (usual) return host.includes(':') ? `[${host}]` : host
  return formatEndpoint(host, step.namedPort)
}

export function buildRequest(
  options: HttpGiven,
  step: HttpHop,
  secrets: Secrets,
  { maxKept, maxHead }: Pick<HttpRequest, 'maxKept' | 'maxHead'> = {},
): HttpRequest {
  const defaults: (readonly [string, string])[] = [
    ['Host', authorityOf(step)],
    ['User-Agent', options.useragent ?? 'check_vip_service (nagios-plugins-lvs)'],
    ['Accept', '*/*'],
  ]
  if (step.body !== undefined) {
    defaults.push(['Content-Type', options['content-type'] ?? 'application/x-www-form-urlencoded'])
  }
  if (step.trusted) defaults.push(...secrets.headers)
  // Another host gets none of the headers from the command line: any of them may be a secret.
  // The probe sends `Connection: close` by itself.
  const givenHeaders = step.trusted
    ? options.header.filter(([name]) => name.toLowerCase() !== 'connection')
    : []
  const isReplaced = (name: string) =>
    givenHeaders.some(([given]) => given.toLowerCase() === name.toLowerCase())
  return {
    target: {
      ...step.target,
      tls: step.secure ? buildHttpsRequest(options, step.host, secrets) : undefined,
      proxyProtocol: proxyVersionOf(options),
    },
    version: options['http-version'],
    method: step.method,
    path: step.path,
    headers: defaults
      .filter(header => !isReplaced(header[0]))
      .concat(givenHeaders)
      // A header has one character for each byte.
      .map(([name, value]) => [name, Buffer.from(value).toString('latin1')]),
    body: step.body,
    readBody: !options['no-body'],
    maxBody: options['max-body'],
    maxKept,
    maxHead,
    sought:
      (options.regex ?? options.eregi) === undefined
        ? [...options.string, ...options['not-string']]
        : undefined,
  }
}

export function buildHttpsRequest(options: HttpGiven, host: string, { tls }: Secrets): TlsRequest {
  const serverName = (isNameOfSite(options, host) ? options['server-name'] : undefined) ?? host
  const protocols = options['http-version'] === '2' ? ['h2', 'http/1.1'] : ['http/1.1']
  return { ...buildTlsRequest(options, serverName, tls), protocols }
}

/** Returns the location of a redirect, if the check follows it. A redirect that -e expects is the final response. */
export function findRedirect(reply: HttpReply, options: HttpGiven): string | undefined {
  if (!followsRedirects(options) || !isRedirect(reply.status)) return undefined
  if (options.expect?.some(text => reply.statusLine.includes(text))) return undefined
  return reply.headers.find(([name]) => name === 'location')?.[1]
}
