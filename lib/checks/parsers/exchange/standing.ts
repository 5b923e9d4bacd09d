import { admit, withheld } from '../foreign/admit.ts'
import type { Condition } from './condition.ts'

export const protocols = ['postgresql', 'mysql', 'redis', 'smtp'] as const
export type Protocol = (typeof protocols)[number]

export const productNames: Readonly<Record<Protocol, string>> = {
  postgresql: 'PostgreSQL',
  mysql: 'MySQL',
  redis: 'Redis',
  smtp: 'SMTP',
}

/** What the first exchange shows about a server. */
export interface Standing {
  /** `refuses us`: the error only concerns our login or host. `unclear`: it may concern all clients. `foreign`: another protocol. */
  readonly kind: 'serves' | 'rejects clients' | 'refuses us' | 'unclear' | 'foreign'
  /** The known parts of the error of the server. */
  readonly words?: string
  /** Absent if the server does not show it. */
  readonly isReadOnly?: boolean
  /** Only if the exchange asks for it, and the server lets the check in. */
  readonly condition?: Condition
}

/** Gets all that the server has sent since the last request. Returns undefined while that is incomplete. */
export type Reader<T = Standing> = (heard: Buffer) => T | undefined

export const serves: Standing = { kind: 'serves' }

/** @param code names an error whose words are unknown, for example because they are translated */
export function describeError(kind: Standing['kind'], words: string, code = ''): Standing {
  const shown: string = admit(words)
  return { kind, words: shown === withheld && /^[\dA-Z]{4,5}$/.test(code) ? `error ${code}` : shown }
}

export function describeForeign(heard: Buffer): Standing {
  return describeError('foreign', heard.toString('utf8', 0, 100))
}

/** Behind a proxy, an error names the address of the proxy, which all clients share. */
export function namesAddress(words: string, address: string): boolean {
  return words.split(/[^\w.:]+/).some(word => word.replace(/[.:]$/, '') === address)
}
