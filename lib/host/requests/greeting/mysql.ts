/**
 * Ends a MySQL handshake without getting the address of the check blocked.
 * MariaDB and MySQL block an address after max_connect_errors broken handshakes, but a refused login does not count.
 * So this client logs in without a password. It has no name either: fail2ban bans an address that fails with a name.
 */

import type { ClientTurn } from './turn.ts'

const protocolVersion = 10
const capabilities = { longPassword: 1, protocol41: 0x200, secureConnection: 0x8000, pluginAuth: 0x80000 }
const answers = { ok: 0, switchPlugin: 0xfe }
const quit = 1
const utf8 = 33

/** The length of the dummy response for each authentication plugin that takes an empty one for a broken handshake. */
export const answerBytes: ReadonlyMap<string, number> = new Map([
  ['client_ed25519', 64],
  ['mysql_old_password', 1],
  ['sha256_password', 1],
  ['mysql_clear_password', 1],
  ['dialog', 1],
])

/** True if the bytes begin like a MySQL greeting: the first packet has the number 0, and less than 256 bytes. */
export function isMysql(heard: Buffer): boolean {
  return heard.readUIntLE(1, 3) === 0 && heard[4] === protocolVersion
}

export function replyToMysql(heard: Buffer): ClientTurn | undefined {
  return readPacket(heard) && { send: writePacket(1, writeLogin()), next: replyToAnswer }
}

function replyToAnswer(heard: Buffer): ClientTurn | undefined {
  const packet = readPacket(heard)
  if (packet === undefined) return undefined
  const { number, body } = packet
  if (body[0] === answers.ok) return { send: writePacket(0, Buffer.of(quit)) }
  if (body[0] !== answers.switchPlugin) return {}
  const [plugin = ''] = body.toString('latin1', 1, 100).split('\0', 1)
  return { send: writePacket(number + 1, Buffer.alloc(answerBytes.get(plugin) ?? 0)), next: replyToAnswer }
}

/** Builds a HandshakeResponse41: capabilities, largest packet, character set, 23 zeros, user, password, plugin. */
function writeLogin(): Buffer {
  const head: Buffer = Buffer.alloc(32)
  head.writeUInt32LE(Object.values(capabilities).reduce((all, each) => all | each))
  head.writeUInt32LE(0x1000000, 4)
  head[8] = utf8
  return Buffer.concat([head, Buffer.from('\0\0mysql_native_password\0')])
}

export function readPacket(heard: Buffer): { readonly number: number; readonly body: Buffer } | undefined {
  if (heard.length < 4) return undefined
  const end: number = 4 + heard.readUIntLE(0, 3)
  return heard.length < end ? undefined : { number: heard.readUInt8(3), body: heard.subarray(4, end) }
}

function writePacket(number: number, body: Buffer): Buffer {
  return Buffer.concat([Buffer.of(body.length, 0, 0, number & 0xff), body])
}
