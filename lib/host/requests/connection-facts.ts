import type { Socket } from 'node:net'
import type { Hint } from '#findings/action.ts'
/** The endpoint, the timing and the TLS details of a connection. Times are in ms. */
export interface ConnectionFacts {
  readonly address: string
  readonly port: number
  readonly connectMs: number
  readonly tlsMs?: number
  readonly tls?: TlsFacts
}

/** When a certificate expires. */
export interface TlsCertificateExpiry {
  readonly subject: string
  /** RFC 3339, in UTC. */
  readonly validTo: string
  /** Days until the certificate expires, with fractions; negative if it has expired. */
  readonly daysLeft: number
}

/** The TLS connection, and the certificate of the server itself. */
export interface TlsFacts extends TlsCertificateExpiry {
  readonly version: string
  readonly cipher: string
  /** The protocol that the server has chosen with ALPN, such as `h2`. */
  readonly protocol?: string
  readonly issuer: string
  readonly names: readonly string[]
  /** RFC 3339, in UTC. */
  readonly validFrom: string
  /** An issuer that clients need, and that expires before the certificate of the server. */
  readonly expiringIssuer?: TlsCertificateExpiry & { readonly kind: 'intermediate' | 'root' }
  /** The request has accepted the certificate although this host does not trust its issuer. */
  readonly hasUnknownIssuer?: true
  /** Why the certificate cannot be trusted. */
  readonly problem?: string
  readonly hint?: Hint
}

export interface Connection {
  /** An open socket from which nothing was read. The caller must end it with a function of hang-up.ts. */
  readonly socket: Socket
  readonly facts: ConnectionFacts
}

/** The time that a response took. */
export interface Timed {
  readonly totalMs: number
  /** Time that was subtracted from `totalMs` because this host was overloaded. The server may have needed it too. */
  readonly lostMs?: number
}

/** Returns the expiry of the certificate in the chain that expires first. */
export function findEarliestExpiry(tls: TlsFacts): TlsCertificateExpiry {
  return tls.expiringIssuer ?? tls
}
