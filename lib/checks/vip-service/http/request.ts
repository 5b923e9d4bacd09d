import type { HttpGiven } from './options.ts'

/** The address or name to connect to. */
export function addressOf(options: Pick<HttpGiven, 'hostname' | 'IP-address'>): string {
  return options['IP-address'] ?? options.hostname?.host ?? ''
}

/** The name in the request. */
export function virtualHostOf(options: Pick<HttpGiven, 'hostname' | 'IP-address'>): string {
  return options.hostname?.host ?? options['IP-address'] ?? ''
}

/** The port to connect to. As in check_http, the port in -H is used if -p is not given. */
export function portOf(options: Pick<HttpGiven, 'hostname' | 'port' | 'ssl' | 'certificate'>): number {
  return options.port ?? options.hostname?.port ?? (usesTls(options) ? 443 : 80)
}

export function pathOf({ url, hostname }: Pick<HttpGiven, 'hostname' | 'url'>): string {
  return url ?? hostname?.path ?? '/'
}

export function usesTls({
  hostname,
  ssl,
  certificate,
}: Pick<HttpGiven, 'hostname' | 'ssl' | 'certificate'>): boolean {
  return ssl !== undefined || certificate !== undefined || hostname?.secure === true
}

/** False if -C asks only for the certificate. */
export function asksForPage(options: Pick<HttpGiven, 'certificate' | 'continue-after-certificate'>): boolean {
  return options.certificate === undefined || options['continue-after-certificate']
}

export function followsRedirects({ onredirect }: Pick<HttpGiven, 'onredirect'>): boolean {
  return ['follow', 'sticky', 'stickyport'].includes(onredirect)
}

/** 304 Not Modified is not a redirect. */
export function isRedirect(status: number): boolean {
  return status >= 300 && status < 400 && status !== 304
}
