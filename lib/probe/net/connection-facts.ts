import type { Socket } from 'node:net'
import type { Hint } from '../../core/action.ts'
/** A connection. Times in ms. */
export interface ConnectionFacts {
  readonly address: string
  readonly port: number
  readonly connectMs: number
  readonly tlsMs?: number
  readonly tls?: TlsFacts
}

export interface TlsFacts {
  readonly version: string
  readonly cipher: string
  readonly subject: string
  readonly issuer: string
  readonly names: readonly string[]
  /** RFC 3339, in UTC. */
  readonly validFrom: string
  readonly validTo: string
  /** Days until the certificate expires, with fractions; negative if it has expired. */
  readonly daysLeft: number
  /** Why the certificate cannot be trusted. */
  readonly problem?: string
  readonly hint?: Hint
}

export interface Connection {
  /** An open socket from which nothing was read. The caller must destroy it. */
  readonly socket: Socket
  readonly facts: ConnectionFacts
}
