import { type Endpoint, formatEndpoint, parseAddress, parseEndpoint, shortenKey } from '@lvs/host/addresses'

/**
 * The parts of a service key in the site file: `192.0.2.10:80`, `[2001:db8::10]:53/udp`.
 * A firewall mark has the key `fwmark 1`.
 */
export interface KeyParts extends Endpoint {
  /** Absent for TCP. */
  readonly protocol?: 'UDP'
}

/** Converts a key as formatService() writes it to its spelling in the site file. */
export function toSiteKey(key: string): string {
  return shortenKey(key).replace('FWM', 'fwmark')
}

/** Returns the key of a service in its usual form. `[2001:DB8::10]:80` and `192.0.2.10 80` are accepted too. */
export function normalizeSiteKey(key: string): string {
  const [, host = '', port = '', protocol = ''] =
    /^(\[.+\](?=:)|[\d.]+(?=:)|\S+(?= ))[: ](\d+)(\/\w+)?$/.exec(key) ?? []
  const address = parseAddress(host.replace(/^\[|\]$/g, ''))
  const suffix = protocol.toLowerCase().replace(/^\/tcp$/, '')
  return address === undefined ? key : `${formatEndpoint(address.text, Number(port))}${suffix}`
}

/** Parses a service key. Returns undefined for a firewall mark, and for SCTP. */
export function parseSiteKey(key: string): KeyParts | undefined {
  const endpoint = parseEndpoint(key.replace(/\/udp$/, ''))
  return endpoint && key.endsWith('/udp') ? { ...endpoint, protocol: 'UDP' } : endpoint
}

/** Formats a service as the site file names it, such as `192.0.2.10:53/udp`. */
export function formatSiteKey({ host, port, protocol }: KeyParts): string {
  return `${formatEndpoint(host, port)}${protocol === undefined ? '' : '/udp'}`
}
