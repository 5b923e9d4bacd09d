/** Writes the commands of the Redis handshake, and parses their responses. A parser returns undefined until it has all bytes. */

import { describeError, describeForeign, type HandshakeResult, handshakeOk } from './handshake-result.ts'

export function writeCommand(...words: readonly string[]): string {
  return `*${words.length}\r\n${words.map(word => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`
}

/** Parses the response to AUTH or PING. Redis also refuses PING while it loads its data, or cannot save them. */
export function readRedisStatus(heard: Buffer): HandshakeResult | undefined {
  const [line = '', rest] = heard.toString().split('\r\n', 2)
  if (/^[^+-]/.test(line)) return describeForeign(heard)
  if (rest === undefined) return undefined
  if (line === '+OK' || line === '+PONG') return handshakeOk
  if (!line.startsWith('-')) return describeForeign(heard)
  const words: string = line.slice(1)
  if (/^(?:LOADING|MISCONF|MASTERDOWN|CLUSTERDOWN|BUSY|DENIED|OOM|ERR max number of clients)/.test(words))
    return describeError('rejects clients', words)
  return describeError(/^(?:NOAUTH|NOPERM|WRONGPASS)|password/.test(words) ? 'refuses us' : 'unclear', words)
}

/** Parses the role in the response to INFO replication. A Sentinel has no role, and a server may forbid the command. */
export function readRedisRole(heard: Buffer): HandshakeResult | undefined {
  const text: string = heard.toString('latin1')
  if (!text.includes('\n')) return undefined
  const [head = '', length = 0] = /^\$(\d+)\r\n/.exec(text) ?? []
  if (text.length < head.length + Number(length)) return undefined
  const [, role] = /^role:(\S+)/m.exec(text) ?? []
  return role === undefined
    ? handshakeOk
    : { ...handshakeOk, isReadOnly: role === 'slave' || role === 'replica' }
}
