/** The keys of services in the site file: `192.0.2.10:80`, `[2001:db8::10]:53/udp`, `fwmark 1`. */
import { type Endpoint, formatEndpoint, parseAddress, parseEndpoint, shortenKey } from '@lvs/checks/core'

export interface KeyParts extends Endpoint {
  /** Absent for TCP. */
  readonly protocol?: 'UDP'
}

/** @param key as formatService() writes it */
export function toSiteKey(key: string): string {
  return shortenKey(key).replace('FWM', 'fwmark')
}

/** The key of a service in its usual form: `[2001:DB8::10]:80` and `192.0.2.10 80` are accepted too. */
export function normalizeSiteKey(key: string): string {
  const [, host = '', port = '', protocol = ''] =
    /^(\[.+\](?=:)|[\d.]+(?=:)|\S+(?= ))[: ](\d+)(\/\w+)?$/.exec(key) ?? []
  const address = parseAddress(host.replace(/^\[|\]$/g, ''))
  const suffix = protocol.toLowerCase().replace(/^\/tcp$/, '')
  return address === undefined ? key : `${formatEndpoint(address.text, Number(port))}${suffix}`
}

/** undefined for a firewall mark, and for SCTP. */
export function parseSiteKey(key: string): KeyParts | undefined {
  const endpoint = parseEndpoint(key.replace(/\/udp$/, ''))
  return endpoint && key.endsWith('/udp') ? { ...endpoint, protocol: 'UDP' } : endpoint
}

export function formatSiteKey({ host, port, protocol }: KeyParts): string {
  return `${formatEndpoint(host, port)}${protocol === undefined ? '' : '/udp'}`
}
