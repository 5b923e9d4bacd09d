/** The CRC-32 of node:zlib, for short texts. To load that module would cost a small check a tenth of its time. */
export function checksum(text: string): number {
  let sum: number = -1
  for (const byte of Buffer.from(text)) {
    sum ^= byte
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (0xedb88320 & -(sum & 1))
  }
  return ~sum >>> 0
}
