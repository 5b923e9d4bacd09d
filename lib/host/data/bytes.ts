/**
 * Files are read as bytes (latin1: one character for each byte), because keepalived compares bytes and our columns count
 * them. People read text. A byte that is not UTF-8 becomes a lone surrogate, from U+DC80 on, as in Python: so two
 * texts are equal only if their bytes are.
 */
const invalidByteBase = 0xdc00

/** A run of ASCII, another character in UTF-8 (RFC 3629), or a byte that belongs to none. */
const character =
  /[\x00-\x7f]+|[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]|\xed[\x80-\x9f])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}|[\x80-\xff]/g

/** The parts of a text, each with the offset of its first byte: runs of ASCII, and single other characters. */
export function* decodeParts(bytes: string): Generator<{ readonly start: number; readonly text: string }> {
  for (const { 0: part, index: start } of bytes.matchAll(character)) {
    const isStrange = part.length === 1 && part > '\x7f'
    const text = isStrange
      ? String.fromCharCode(invalidByteBase + part.charCodeAt(0))
      : Buffer.from(part, 'latin1').toString()
    yield { start, text }
  }
}

/** The text of these bytes. */
export function decodeBytes(bytes: string): string {
  if (!/[\x80-\xff]/.test(bytes)) return bytes
  return Array.from(decodeParts(bytes), ({ text }) => text).join('')
}

/** The bytes of a text from decodeBytes(). */
export function encodeBytes(text: string): string {
  if (/^[\x00-\x7f]*$/.test(text)) return text
  return Array.from(text, each =>
    /^[\udc80-\udcff]$/u.test(each)
      ? String.fromCharCode(each.charCodeAt(0) - invalidByteBase)
      : Buffer.from(each).toString('latin1'),
  ).join('')
}

/** How many bytes a text has. keepalived limits the lengths of names in bytes. */
export function countBytes(text: string): number {
  return encodeBytes(text).length
}

/** The first bytes of a text. keepalived cuts names and passwords like this, also inside a character. */
export function cutBytes(text: string, count: number): string {
  return text.length * 3 <= count ? text : decodeBytes(encodeBytes(text).slice(0, count))
}
