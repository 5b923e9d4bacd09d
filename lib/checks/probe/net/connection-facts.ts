import type { Socket } from 'node:net'
import type { Hint } from '#core/action.ts'
/** A connection. Times in ms. */
export interface ConnectionFacts {
  readonly address: string
  readonly port: number
  readonly connectMs: number
  readonly tlsMs?: number
  readonly tls?: TlsFacts
}

/** When a certificate expires. */
export interface Expiry {
  readonly subject: string
  /** RFC 3339, in UTC. */
  readonly validTo: string
  /** Days until the certificate expires, with fractions; negative if it has expired. */
  readonly daysLeft: number
}

/** The TLS connection, and the certificate of the server itself. */
export interface TlsFacts extends Expiry {
  readonly version: string
  readonly cipher: string
  /** The protocol that the server has chosen with ALPN, such as `h2`. */
  readonly protocol?: string
  readonly issuer: string
  readonly names: readonly string[]
  /** RFC 3339, in UTC. */
  readonly validFrom: string
  /** An issuer that clients need, and that expires before the certificate of the server. */
  readonly expiringIssuer?: Expiry & { readonly kind: 'intermediate' | 'root' }
  /** Why the certificate cannot be trusted. */
  readonly problem?: string
  readonly hint?: Hint
}

export interface Connection {
  /** An open socket from which nothing was read. The caller must end it with a function of hang-up.ts. */
  readonly socket: Socket
  readonly facts: ConnectionFacts
}

/** How long an answer has taken. */
export interface Timed {
  readonly totalMs: number
  /** An overloaded host has taken this time from `totalMs`, but the server may have needed it too. */
  readonly lostMs?: number
}

/** The certificate of the chain that expires first. */
export function endOf(tls: TlsFacts): Expiry {
  return tls.expiringIssuer ?? tls
}
