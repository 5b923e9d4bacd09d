/** The addresses and ports of the servers. Each server has all its listeners on each of its addresses. */
import type { SecureVersion } from 'node:tls'

export const servers = ['raw', 'nginx', 'haproxy'] as const
export type Server = (typeof servers)[number]

/** `elsewhere` is another site, such as a CDN. The names lead to it if a call has -I. */
export type Addresses = Readonly<Record<'vip' | 'realServer' | 'elsewhere', string>>

export function addressesOf(server: Server): Addresses {
  const net = servers.indexOf(server) + 1
  return {
    vip: `127.0.${net}.10`,
    realServer: `127.0.${net}.11`,
    elsewhere: `127.0.${net}.80`,
  }
}

/** Only the raw server has IPv6, because the loopback has one such address. */
export const vip6 = '::1'

export const allAddresses: string[] = [vip6, ...servers.flatMap(server => Object.values(addressesOf(server)))]

/** The names in a sound certificate. The last one is 商店.example.com. */
export const siteNames = ['shop.example.com', 'other.example.net', 'xn--czrs0t.example.com'] as const

/** A proxy sends its requests to this port of 127.0.0.1. */
export const originPort = 7000
/** This port of 127.0.0.1 repeats the response that curl has received, for check_curl and check_tcp. */
export const replayPort = 7001

const chainNames = [
  ...['sound', 'rsa', 'with-root', 'unordered', 'expired-cross-signature', 'no-intermediate', 'self-signed'],
  ...[
    'expiring',
    'expiring-issuer',
    'expired',
    'not-yet-valid',
    'expired-issuer',
    'issuer-is-no-ca',
    'wrong-signature',
  ],
  ...['short-key', 'wrong-name', 'wildcard', 'partial-wildcard', 'capital-name', 'common-name'],
  'only-addresses',
] as const
export type ChainName = (typeof chainNames)[number]

export interface Listener {
  readonly port: number
  /** Absent: no TLS. */
  readonly chain?: ChainName
  /** The only version of TLS. Absent: 1.2 and 1.3. */
  readonly version?: SecureVersion
  /** What a client must do. Only nginx and HAProxy know `proxy`, `h2c` and `sni`. */
  readonly demands?: 'client certificate' | 'proxy' | 'h2c' | 'sni'
}

const versions = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const

const listeners: readonly Listener[] = [
  { port: 80 },
  { port: 8080 },
  { port: 8081, demands: 'proxy' },
  { port: 8082, demands: 'h2c' },
  { port: 443, chain: 'sound' },
  { port: 8443, chain: 'sound' },
  { port: 8444, chain: 'sound', demands: 'proxy' },
  { port: 8445, chain: 'sound', demands: 'client certificate' },
  { port: 8446, chain: 'sound', demands: 'sni' },
  ...versions.map((version, at): Listener => ({ port: 8450 + at, chain: 'rsa', version })),
  ...chainNames.map((chain, at) => ({ port: 9000 + at, chain })),
]

export function listenersOf(server: Server): readonly Listener[] {
  return listeners.filter(({ demands }) => server !== 'raw' || !demands || demands === 'client certificate')
}

/** Lets OpenSSL use old versions of TLS and short keys. */
export const anyCipher = 'DEFAULT@SECLEVEL=0'

export function bracket(host: string): string {
  return host.includes(':') ? `[${host}]` : host
}
