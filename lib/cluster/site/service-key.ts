/** The keys of services in the site file: `192.0.2.10:80`, `[2001:db8::10]:53/udp`, `fwmark 1`. */
import { type Endpoint, formatEndpoint, parseEndpoint } from '../../core/endpoint.ts'
import { shortenKey } from '../../core/service.ts'

export interface KeyParts extends Endpoint {
  /** Absent for TCP. */
  readonly protocol?: 'UDP'
}

/** @param key as formatService() writes it */
export function toSiteKey(key: string): string {
  return shortenKey(key).replace('FWM', 'fwmark')
}

/** undefined for a firewall mark, and for SCTP. */
export function parseSiteKey(key: string): KeyParts | undefined {
  const endpoint = parseEndpoint(key.replace(/\/udp$/, ''))
  return endpoint && key.endsWith('/udp') ? { ...endpoint, protocol: 'UDP' } : endpoint
}

export function formatSiteKey({ host, port, protocol }: KeyParts): string {
  return `${formatEndpoint(host, port)}${protocol === undefined ? '' : '/udp'}`
}
