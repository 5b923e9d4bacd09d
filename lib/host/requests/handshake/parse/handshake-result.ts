/** The result of a protocol handshake with PostgreSQL, MySQL, Redis or SMTP, and helpers for the parsers that produce it. */

import { redactText, withheld } from '#secrets/redact.ts'
import type { DatabaseHealth } from './condition.ts'

/** The protocols whose handshake a check can run. */
export const protocols = ['postgresql', 'mysql', 'redis', 'smtp'] as const
/** A protocol whose handshake a check can run. */
export type HandshakeProtocol = (typeof protocols)[number]

/** The name of each protocol in a sentence. */
export const productNames: Readonly<Record<HandshakeProtocol, string>> = {
  postgresql: 'PostgreSQL',
  mysql: 'MySQL',
  redis: 'Redis',
  smtp: 'SMTP',
}

/** What the protocol handshake shows about a server. */
export interface HandshakeResult {
  /**
   * `refuses us`: the error only concerns the login or the host of the check. `unclear`: it may concern all clients.
   * `foreign`: the server speaks another protocol.
   */
  readonly kind: 'serves' | 'rejects clients' | 'refuses us' | 'unclear' | 'foreign'
  /** The known parts of the server's error text. */
  readonly words?: string
  /** Whether the server is read-only. Absent if it does not show that. */
  readonly isReadOnly?: boolean
  /** The health of the database. Set only if it was requested, and the server has accepted the login. */
  readonly condition?: DatabaseHealth
}

/** Parses all that the server has sent since the last request. Returns undefined while that is incomplete. */
export type HandshakeParser<T = HandshakeResult> = (heard: Buffer) => T | undefined

export const handshakeOk: HandshakeResult = { kind: 'serves' }

/** Builds the result for an error of the server. `code` is shown if the text is unknown, for example because it is translated. */
export function describeError(kind: HandshakeResult['kind'], words: string, code = ''): HandshakeResult {
  const shown: string = redactText(words)
  return { kind, words: shown === withheld && /^[\dA-Z]{4,5}$/.test(code) ? `error ${code}` : shown }
}

export function describeForeign(heard: Buffer): HandshakeResult {
  return describeError('foreign', heard.toString('utf8', 0, 100))
}

/**
 * True if an error text contains this address.
 * Behind a proxy, an error names the address of the proxy, which all clients share.
 */
export function namesAddress(words: string, address: string): boolean {
  return words.split(/[^\w.:]+/).some(word => word.replace(/[.:]$/, '') === address)
}
