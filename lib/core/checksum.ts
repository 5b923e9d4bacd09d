/** The CRC-32 of node:zlib, for short texts. To load that module would cost a small check a tenth of its time. */
export function checksum(text: string): number {
  let sum: number = -1
  for (const byte of Buffer.from(text)) {
    sum ^= byte
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (0xedb88320 & -(sum & 1))
  }
  return ~sum >>> 0
}

/**
 * One of 251 values. Every 251st of all passwords has the same, so it cannot confirm a guess. It changes if one ASCII
 * character is wrong, or if two neighbours are swapped. It has no salt: each salt would reveal another eight bits.
 */
export function makeChecksum(secret: string): string {
  return String(Buffer.from(secret).reduce((sum, byte) => (sum * 6 + byte) % 251, 1))
}
