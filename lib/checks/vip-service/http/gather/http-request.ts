import { quote } from '@lvs/plugin/text'
import { formatEndpoint } from '#core/endpoint.ts'
import { admitUrl } from '#parsers/foreign/admit.ts'
import type { HttpReply } from '#probe/http/http.ts'
import type { HttpRequest } from '#probe/http/request.ts'
import type { Target, TlsRequest } from '#probe/net/target.ts'
import { proxyVersionOf } from '../../options.ts'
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
  /** False after a redirect to another host: it gets no credentials. */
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
  if (!URL.canParse(location, formatUrl(from))) return 'redirects to an invalid URL'
  const url = new URL(location, formatUrl(from))
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    return `redirects to ${quote(admitUrl(url.href))}, expected http: or https:`
  const keepsMethod = status === 307 || status === 308 || from.method === 'HEAD'
  const request = keepsMethod ? { method: from.method, body: from.body } : { method: 'GET', body: undefined }
  // A proxy also gets the other pages of the same site.
  if (isWholeUrl(from.path) && url.origin === new URL(from.path).origin)
    return { ...from, ...request, path: `${url.origin}${url.pathname}${url.search}` }
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const secure = url.protocol === 'https:'
  const same = host === from.host
  const urlPort = Number(url.port) || (secure ? 443 : 80)
  const stayPort = options.onredirect === 'stickyport' || (same && urlPort === from.namedPort)
  const port = stayPort ? from.target.port : urlPort
  const stay = same || options.onredirect !== 'follow'
  // Another port is another service. From http: to https: on the same host, credentials are only safer.
  const samePlace = same && (secure === from.secure ? port === from.target.port : secure)
  return {
    target: { ...from.target, host: stay ? from.target.host : host, port },
    secure,
    host,
    namedPort: options.onredirect === 'stickyport' ? port : urlPort,
    path: `${url.pathname}${url.search}`,
    ...request,
    trusted: from.trusted && samePlace,
  }
}

/** Tells two requests apart: a POST and then a GET of the same URL are no circle. */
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
  const own = step.trusted ? options.header.filter(([name]) => name.toLowerCase() !== 'connection') : []
  const isReplaced = (name: string) => own.some(([given]) => given.toLowerCase() === name.toLowerCase())
  return {
    target: {
      ...step.target,
      tls: step.secure ? buildHttpsRequest(options, step.host, secrets) : undefined,
      proxyProtocol: proxyVersionOf(options),
    },
    version: options['http-version'],
    method: step.method,
    path: step.path,
    headers: defaults.filter(header => !isReplaced(header[0])).concat(own),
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
  const serverName = (host === virtualHostOf(options) ? options['server-name'] : undefined) ?? host
  const protocols = options['http-version'] === '2' ? ['h2', 'http/1.1'] : ['http/1.1']
  return { ...buildTlsRequest(options, serverName, tls), protocols }
}

/** The place an answer redirects to, if the check follows it. A redirect that -e expects is the answer itself. */
export function findRedirect(reply: HttpReply, options: HttpGiven): string | undefined {
  if (!followsRedirects(options) || !isRedirect(reply.status)) return undefined
  if (options.expect?.some(text => reply.statusLine.includes(text))) return undefined
  return reply.headers.find(([name]) => name === 'location')?.[1]
}
