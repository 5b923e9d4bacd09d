/**
 * Writes and parses the messages at the start of a PostgreSQL session.
 * PostgreSQL logs nothing if a client leaves when its password is requested.
 */

import { describeError, describeForeign, type HandshakeResult, handshakeOk } from './handshake-result.ts'

export const tlsRequest: Buffer = Buffer.from('0000000804d2162f', 'hex')
export const terminate: string = 'X\0\0\0\x04'
const version = 0x30000

/** Returns whether the server offers TLS. If it cannot start a process, it sends an error as plain text instead. */
export function readTlsOffer(heard: Buffer): boolean | HandshakeResult | undefined {
  const text: string = heard.toString()
  if (text === 'S' || text === 'N') return text === 'S'
  if (!/^E[^\0]*\0?$/.test(text)) return readLoginAnswer(heard)
  return text.length > 2 && text.endsWith('\0')
    ? describeError('rejects clients', text.slice(1, -1))
    : undefined
}

export function writeStartup(user: string, database: string): Buffer {
  const fields: string[] = ['user', user, 'database', database, 'application_name', 'lvs-checks']
  const message: Buffer = Buffer.from(`${'\0'.repeat(8)}${fields.join('\0')}\0\0`)
  message.writeUInt32BE(message.length)
  message.writeUInt32BE(version, 4)
  return message
}

/** Parses the first response to the startup message: a request for the password, an error, or an accepted login. */
export function readLoginAnswer(heard: Buffer): HandshakeResult | undefined {
  if (!/^(?:[RE]\0{0,2}$|[RE]\0\0|$)/.test(heard.toString('latin1', 0, 3))) return describeForeign(heard)
  const [first] = listMessages(heard)
  return first && (first.type === 'E' ? readError(first.body) : handshakeOk)
}

/** True if the server has accepted the login without a password. */
export function isLoggedIn(heard: Buffer): boolean {
  return heard.toString('latin1', 0, 9) === 'R\0\0\0\x08\0\0\0\0'
}

/** Parses the messages after an accepted login. Since version 14, they show whether the server is a standby. */
export function readSession(heard: Buffer): HandshakeResult | undefined {
  let isReadOnly: boolean | undefined
  // default_transaction_read_only may concern only the role of the check. So it turns "writable" into "unknown".
  let forbidsWrites: boolean = false
  for (const { type, body } of listMessages(heard)) {
    if (type === 'E') return readError(body)
    if (type === 'Z')
      return { ...handshakeOk, isReadOnly: forbidsWrites ? isReadOnly || undefined : isReadOnly }
    if (type === 'S' && body === 'default_transaction_read_only\0on\0') forbidsWrites = true
    if (type === 'S' && body.startsWith('in_hot_standby\0')) isReadOnly = body.endsWith('\0on\0')
  }
  return undefined
}

function* listMessages(heard: Buffer): Generator<{ readonly type: string; readonly body: string }> {
  for (let at = 0; at + 5 <= heard.length; ) {
    const end: number = at + 1 + Math.max(4, heard.readUInt32BE(at + 1))
    if (end > heard.length) return
    yield { type: heard.toString('latin1', at, at + 1), body: heard.toString('utf8', at + 5, end) }
    at = end
  }
}

function readError(body: string): HandshakeResult {
  const find = (letter: string): string =>
    body
      .split('\0')
      .find(part => part[0] === letter)
      ?.slice(1) ?? ''
  return classifyPostgresql(find('C'), find('M'))
}

/** Patterns for the errors of PgBouncer. It uses one SQLSTATE for all of them, so only their texts distinguish them. */
const pgBouncerErrors = {
  code: '08P01',
  ours: /no such (?:user|database)|authentication failed|for this user|max_user_/,
  general:
    /no more connections|cannot connect|wait_timeout|login has been failing|server_login_retry|shutting down|is disabled|server down|connections exceeded/,
} as const

/** Classifies an error of PostgreSQL or PgBouncer by its SQLSTATE (`code`) and its text. */
export function classifyPostgresql(code: string, words: string): HandshakeResult {
  return describeError(findKind(code, words), words, code)
}

function findKind(code: string, words: string): HandshakeResult['kind'] {
  // PgBouncer repeats the error of its own login to the server. That concerns all its clients.
  if (code === pgBouncerErrors.code && /server_login_retry/.test(words)) return 'rejects clients'
  // The limit of one role has the same code as a full server.
  // SQLSTATE 28: login, 3D: no such database, 42501: privilege. 53, 55, 57, 58 and XX: resources, shutdown, internal errors.
  if (/^(?:28|3D|42501)/.test(code) || /too many connections for role/.test(words)) return 'refuses us'
  if (/^(?:5[3578]|XX)/.test(code)) return 'rejects clients'
  return pgBouncerErrors.ours.test(words)
    ? 'refuses us'
    : pgBouncerErrors.general.test(words)
      ? 'rejects clients'
      : 'unclear'
}
