/** Derives the address, port, path and TLS of the HTTP request from the options. */

import { formatEndpoint } from '@lvs/host/addresses'
import type { State } from '@lvs/plugin'
import { parseState } from '@lvs/plugin/runner'
import { hideUrl, mayHoldSecret } from '@lvs/plugin/text'
import type { HttpGiven } from './options.ts'

/** The address or name to connect to. */
export function addressOf(options: HttpGiven): string {
  return options['IP-address'] ?? options.hostname?.host ?? ''
}

/** The host name in the request. */
export function virtualHostOf(options: HttpGiven): string {
  return options.hostname?.host ?? options['IP-address'] ?? ''
}

/** The port to connect to. As in check_http, the port in -H is used if -p is not given. */
export function portOf(options: HttpGiven): number {
  return options.port ?? options.hostname?.port ?? (usesTls(options) ? 443 : 80)
}

export function pathOf({ url, hostname }: HttpGiven): string {
  return url ?? hostname?.path ?? '/'
}

/** The options that give a login or a token. Only one of them may be used. */
export const loginOptions = ['authorization', 'auth-file', 'auth-env', 'bearer-file', 'bearer-env'] as const

/** The name of the first option that puts credentials into the request, or a text that looks like them. */
export function findCredential(options: HttpGiven): string | undefined {
  const texts = {
    header: options.header.map(([name, value]) => `${name}: ${value}`),
    post: [options.post ?? ''],
    [options.url === undefined ? 'hostname' : 'url']: [pathOf(options)],
  }
  return (
    [...loginOptions, 'proxy-authorization' as const, 'query-file' as const].find(name => options[name]) ??
    Object.entries(texts).find(([, values]) => values.some(mayHoldSecret))?.[0]
  )
}

/** True for the URL that a proxy gets instead of a path. */
export function isWholeUrl(path: string): boolean {
  return !path.startsWith('/')
}

/** The URL of the page without the parts that may be secret. */
export function formatLink(options: HttpGiven): string {
  const path: string = hideUrl(pathOf(options))
  if (isWholeUrl(path)) return path
  const authority = formatEndpoint(virtualHostOf(options), options.hostname?.port ?? portOf(options))
  const origin = usesTls(options)
    ? `https://${authority.replace(/:443$/, '')}`
    : `http://${authority.replace(/:80$/, '')}`
  return origin + path
}

/** The options of the HTTP mode and of --tcp that turn on TLS. Only the HTTP mode has `onredirect`, which tells them apart. */
export type TlsChoice = Pick<
  HttpGiven,
  'hostname' | 'ssl' | 'certificate' | 'port' | 'ca-cert' | 'client-cert'
> &
  Partial<Pick<HttpGiven, 'server-name' | 'onredirect' | 'verify-cert' | 'certificate-server'>> & {
    readonly sni?: string | boolean | undefined
  }

/** True if --tcp makes a plain connection, and its TLS options only apply to the handshakes of --certificate-server. */
export function hasTlsOnlyForHandshakes(options: Pick<TlsChoice, 'ssl' | 'certificate-server'>): boolean {
  const { ssl, 'certificate-server': servers = [] } = options
  return !('onredirect' in options) && ssl === undefined && servers.length > 0
}

export function usesTls(options: TlsChoice): boolean {
  if (hasTlsOnlyForHandshakes(options)) return false
  const {
    hostname,
    ssl,
    certificate,
    sni,
    port = hostname?.port ?? (followsRedirects(options) ? 80 : 443),
  } = options
  if (ssl !== undefined || certificate !== undefined || hostname?.secure || typeof sni === 'string')
    return true
  // These options only imply TLS on a TLS port: a site file may give them to plain services too, and a redirect may need them.
  const hasTlsOption = (options['ca-cert'] ?? options['client-cert'] ?? options['server-name']) !== undefined
  // check_http uses TLS with -J on any port. Ports such as 8443 need it.
  const isTlsPort =
    port === 443 || (port % 1000 === 443 && 'onredirect' in options && options['client-cert'] !== undefined)
  return hasTlsOption && isTlsPort
}

/**
 * Returns a usage error if an option suggests TLS, but the call would send credentials without it.
 * `credential` is the name of the option that has them.
 */
export function checkPlainCredentials(
  options: TlsChoice,
  credential: string | undefined,
): string | undefined {
  const names = ['client-cert', 'ca-cert', 'server-name', 'verify-cert'] as const
  const suggesting: string | undefined = hasTlsOnlyForHandshakes(options)
    ? 'certificate-server'
    : names.find(name => options[name])
  if (credential === undefined || suggesting === undefined || usesTls(options)) return undefined
  return `--${suggesting} does not turn on TLS in this call, so --${credential} could send a secret in clear: use -S, or remove --${suggesting}`
}

/**
 * True if the check requests a page.
 * False if -C checks only the certificate, because no option names a page or expects something of it.
 */
export function asksForPage(options: HttpGiven): boolean {
  if (options.certificate === undefined || options['continue-after-certificate']) return true
  const { method, post, expect, regex, eregi, pagesize } = options
  const singles = [options['query-file'], method, post, expect, regex, eregi, pagesize, options['max-age']]
  const texts = [...options.string, ...options['not-string'], ...options['header-string']]
  return (
    pathOf(options) !== '/' ||
    singles.some(single => single !== undefined) ||
    texts.length > 0 ||
    options['show-body'] ||
    findRedirectState(options) !== undefined
  )
}

/** The state of a redirect, if -f makes it a problem. */
export function findRedirectState({ onredirect }: HttpGiven): State | undefined {
  return onredirect === 'ok' ? undefined : parseState(onredirect)
}

export function followsRedirects({ onredirect = 'ok' }: Pick<TlsChoice, 'onredirect'>): boolean {
  return ['follow', 'sticky', 'stickyport'].includes(onredirect)
}

/** True for a 3xx status, except 304 Not Modified. */
export function isRedirect(status: number): boolean {
  return status >= 300 && status < 400 && status !== 304
}
