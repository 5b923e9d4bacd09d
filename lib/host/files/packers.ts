/** The first bytes of a compressed file, by the name of its program. */
const signatures = {
  gzip: '1f8b08',
  zstd: '28b52ffd',
  xz: 'fd377a585a00',
  bzip2: '425a683',
  lz4: '04224d18',
} as const

export type CompressionProgram = keyof typeof signatures

/** Returns the program that has compressed a file, from its first bytes. */
export function detectCompression(start: Buffer): CompressionProgram | undefined {
  const hex = start.toString('hex', 0, 6)
  return (Object.keys(signatures) as CompressionProgram[]).find(packer => hex.startsWith(signatures[packer]))
}
