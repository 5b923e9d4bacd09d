import { formatEndpoint } from '../../../core/endpoint.ts'
import type { HttpGiven } from './options.ts'

/** The address or name to connect to. */
export function addressOf(options: HttpGiven): string {
  return options['IP-address'] ?? options.hostname?.host ?? ''
}

/** The name in the request. */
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

/** The URL of the page without its query, which may be secret. */
export function formatLink(options: HttpGiven): string {
  const authority = formatEndpoint(virtualHostOf(options), options.hostname?.port ?? portOf(options))
  const origin = usesTls(options)
    ? `https://${authority.replace(/:443$/, '')}`
    : `http://${authority.replace(/:80$/, '')}`
  return origin + pathOf(options).replace(/[?#;].*/s, '')
}

/** The options of both modes that turn on TLS. */
export type TlsChoice = Pick<HttpGiven, 'hostname' | 'ssl' | 'certificate'>

export function usesTls({ hostname, ssl, certificate }: TlsChoice): boolean {
  return ssl !== undefined || certificate !== undefined || hostname?.secure === true
}

/** False if -C asks only for the certificate. */
export function asksForPage(options: HttpGiven): boolean {
  return options.certificate === undefined || options['continue-after-certificate']
}

export function followsRedirects({ onredirect }: HttpGiven): boolean {
  return ['follow', 'sticky', 'stickyport'].includes(onredirect)
}

/** 304 Not Modified is not a redirect. */
export function isRedirect(status: number): boolean {
  return status >= 300 && status < 400 && status !== 304
}
