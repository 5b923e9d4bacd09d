import { brotliDecompressSync, inflateSync, type Zlib } from 'node:zlib'

/** The same words come again and again, and each failed attempt costs an exception. */
const contents = new Map<string, string | undefined>()

/**
 * Replaces each packed part of a text with its content. Answers and stored files contain compressed data in Base64.
 * Its letters hide a real secret, and they spell any short word by chance.
 */
export function unpackAll(text: string): string {
  return text.replace(/[\w+/-]{12,}={0,2}/g, word => {
    const content: string | undefined = contents.getOrInsertComputed(word, decompress)
    return content === undefined ? word : unpackAll(content)
  })
}

function decompress(word: string): string | undefined {
  const bytes: Buffer = Buffer.from(word, 'base64')
  for (const method of [inflateSync, brotliDecompressSync]) {
    try {
      const { buffer, engine } = method(bytes, { info: true }) as unknown as { buffer: Buffer; engine: Zlib }
      // The first letters of a plain word may be a whole stream of Brotli. The rest of the word must not vanish.
      if (engine.bytesWritten === bytes.length && buffer.length > 0) return buffer.toString()
    } catch {
      // Most words are not packed.
    }
  }
  return undefined
}
