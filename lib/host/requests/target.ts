import type { HandshakeProtocol } from './handshake/parse/handshake-result.ts'
import type { ProxyVersion } from './proxy-header.ts'

/** Where to connect to, and with which TLS settings. */
export interface Target {
  /** An address or a name. */
  readonly host: string
  readonly port: number
  readonly family?: 4 | 6
  readonly tls?: TlsRequest
  /** The address of this host that the connection comes from. Absent: the kernel chooses. */
  readonly source?: string
  /** The connection begins with a header of the PROXY protocol, before TLS. */
  readonly proxyProtocol?: ProxyVersion
  /** The server speaks HTTP, so it sends no greeting. */
  readonly isHttp?: boolean
  /** Called when the server has accepted the connection. */
  readonly onOpen?: () => void
}

/** The settings for a protocol handshake with a database or a mail server. With a password, the probe logs in. */
export interface HandshakeRequest {
  readonly protocol: HandshakeProtocol
  readonly user?: string
  readonly password?: string
  /** True if the server may get the password itself. Otherwise the probe only answers a challenge. */
  readonly mayDisclose?: boolean
  readonly database?: string
  /** Also queries a database about its limits, its locks and its replication. */
  readonly asksCondition?: boolean
}

/** The TLS settings of one connection: the name to ask for, what to verify, and the client certificate. */
export interface TlsRequest {
  /** The name that the certificate must contain. It is sent as SNI unless it is an address. */
  readonly serverName: string
  /** False: any certificate is accepted. */
  readonly verify: boolean
  /** The certificate need not contain `serverName`. */
  readonly acceptsAnyName?: true
  /** An unknown issuer is no problem, and only sets `hasUnknownIssuer` of the facts. Without `ca`, it needs `usesAllRoots`. */
  readonly acceptsUnknownIssuer?: true
  /** Uses the root certificates of the system from the start. With `verify`, a second connection tries them anyway. */
  readonly usesAllRoots?: true
  readonly minVersion?: TlsVersion
  readonly maxVersion?: TlsVersion
  /** In the notation of OpenSSL. */
  readonly ciphers?: string
  /** PEM texts. */
  readonly ca?: string
  readonly certificate?: string
  readonly key?: string
  /** Protocols offered with ALPN. */
  readonly protocols?: readonly string[]
}

/** A version of TLS, as Node.js names it. */
export type TlsVersion = 'TLSv1' | 'TLSv1.1' | 'TLSv1.2' | 'TLSv1.3'
