/** Recognises a server by its greeting, and ends the connection in the shortest way that causes no error. */

import { isMysql, replyToMysql } from './mysql.ts'
import type { ClientTurn } from './turn.ts'

/** The protocols that greet with a line: how the greeting begins, its last line, and what a client sends to leave. */
const protocols: readonly { readonly begins: RegExp; readonly ends: RegExp; readonly send: string }[] = [
  // OpenSSH lets a client with this name go before the key exchange. It logs no error, and fail2ban counts no failure.
  { begins: /^SSH-/, ends: /\n/, send: 'SSH-2.0-Probe-lvs-checks\r\n' },
  // SMTP, FTP and NNTP. The postscreen of Postfix punishes a client that speaks before the last line.
  { begins: /^[245]\d\d[ \r-]/, ends: /^\d{3}(?: [^\n]{0,1000}|\r)\n/m, send: 'QUIT\r\n' },
  // POP3
  { begins: /^\+OK/, ends: /\n/, send: 'QUIT\r\n' },
  // IMAP
  { begins: /^\* OK/, ends: /\n/, send: 'a LOGOUT\r\n' },
]

/** The number of bytes needed to distinguish the protocols. */
const minGreetingBytes = 5

/** Returns what to send after a greeting; undefined while it is incomplete. For an unknown greeting, `{}` means: only close. */
export function replyToGreeting(heard: Buffer): ClientTurn | undefined {
  if (heard.length < minGreetingBytes) return heard.includes('\n') && !heard.includes(0) ? {} : undefined
  if (isMysql(heard)) return replyToMysql(heard)
  const text: string = heard.toString('latin1')
  const protocol = protocols.find(({ begins }) => begins.test(text))
  if (protocol === undefined) return {}
  return protocol.ends.test(text) ? { send: protocol.send } : undefined
}
