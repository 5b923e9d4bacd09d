/** Returns the same CRC-32 as node:zlib, for short texts. Loading that module would cost a small check a tenth of its time. */
export function checksum(text: string): number {
  let sum: number = -1
  for (const byte of Buffer.from(text)) sum = (sum >>> 8) ^ divideByte((sum ^ byte) & 255)
  return ~sum >>> 0
}

/** The CRC table, filled on demand: many texts need it for speed, but a check with few must not pay for all 256 entries. */
const remainders = new Int32Array(256)

function divideByte(byte: number): number {
  let rest: number = remainders[byte] ?? 0
  if (rest !== 0) return rest
  rest = byte
  for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (0xedb88320 & -(rest & 1))
  remainders[byte] = rest
  return rest
}

/**
 * Returns a weak checksum of a secret: one of 251 values.
 * Every 251st of all passwords has the same, so it cannot confirm a guess.
 * It changes if one ASCII character is wrong, or if two neighbours are swapped.
 * It has no salt: each salt would reveal another eight bits.
 */
export function checksumOfSecret(secret: string): string {
  return String(Buffer.from(secret).reduce((sum, byte) => (sum * 6 + byte) % 251, 1))
}
