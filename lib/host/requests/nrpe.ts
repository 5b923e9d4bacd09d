import { crc32 } from 'node:zlib'
import type { Target } from './target.ts'

/**
 * Builds the request that queries an NRPE agent for its version, as check_nrpe does without -c.
 * NRPE logs an error if a client connects and sends nothing.
 * Its TLS usually has no certificates, which TLS 1.3 does not support.
 */
export function buildNrpeVersionRequest(target: Target): { target: Target; send: Buffer; expect: string[] } {
  const tls = {
    serverName: target.host,
    verify: false,
    maxVersion: 'TLSv1.2',
    ciphers: 'ALL:@SECLEVEL=0',
  } as const
  return { target: { ...target, tls }, send: versionPacket(), expect: ['NRPE'] }
}

/**
 * Builds the query in version 2 of the protocol: version, type, checksum, result, a text of 1024 bytes, and two bytes of
 * padding.
 */
function versionPacket(): Buffer {
  const packet = Buffer.alloc(1036)
  packet.writeInt16BE(2, 0)
  packet.writeInt16BE(1, 2)
  packet.write('_NRPE_CHECK', 10)
  packet.writeUInt32BE(crc32(packet), 4)
  return packet
}
