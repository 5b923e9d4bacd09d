/** Parses the greeting of the MySQL protocol handshake, and classifies the errors of the server. */

import { readPacket } from '../../greeting/mysql.ts'
import { describeError, describeForeign, type HandshakeResult, namesAddress } from './handshake-result.ts'

/** The packet COM_QUIT. */
export const quit: string = '\x01\0\0\0\x01'
const tlsCapability = 0x800

/**
 * Errors that affect all clients: too many connections, no memory, a shutdown, no thread, a node of Galera that is not
 * ready, the offline mode, no backend of ProxySQL.
 */
const generalErrors: readonly number[] = [1040, 1037, 1041, 1053, 1135, 1047, 3032, 9001]
/** Errors that affect only this login: a wrong, locked or expired login, a limit of the account, or a demand for TLS. */
const loginErrors: readonly number[] = [1044, 1045, 1698, 1203, 1226, 1820, 1862, 3118, 3159, 4151]
const hostErrors = { blocked: 1129, unknown: 1130 }

/**
 * Returns whether the server offers TLS, or the error that it sends instead of a greeting; undefined while the packet is
 * incomplete.
 */
export function readMysqlGreeting(heard: Buffer, ownAddress: string): boolean | HandshakeResult | undefined {
  if (heard.subarray(2, 4).some(byte => byte !== 0)) return describeForeign(heard)
  const body: Buffer | undefined = readPacket(heard)?.body
  if (body === undefined) return undefined
  if (body[0] === 0xff && body.length >= 3)
    return classifyMysql(body.readUInt16LE(1), body.toString('utf8', 3).replace(/^#\w{5}/, ''), ownAddress)
  // The version, the number of the connection and a part of the salt come first.
  const at: number = body.indexOf(0) + 14
  if (body[0] !== 10 || at + 2 > body.length) return describeForeign(heard)
  return (body.readUInt16LE(at) & tlsCapability) !== 0
}

/** Classifies an error: `refuses us` if it only concerns the check, `rejects clients` if it concerns all, otherwise `unclear`. */
export function classifyMysql(code: number, words: string, ownAddress: string): HandshakeResult {
  const isOurHost: boolean = Object.values(hostErrors).includes(code) && namesAddress(words, ownAddress)
  if (isOurHost || loginErrors.includes(code)) return describeError('refuses us', words, `${code}`)
  const isGeneral: boolean = generalErrors.includes(code) || code === hostErrors.blocked
  return describeError(isGeneral ? 'rejects clients' : 'unclear', words, `${code}`)
}
