import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

/** Enough for 20,000 real servers with a health check each. */
const limits = { bytes: 8_000_000, objects: 200_000 }

export function pack(text: string): string {
  return brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }).toString('base64')
}

/** @throws if it is damaged, or too large to parse */
export function unpack(packed: string): string {
  const text = brotliDecompressSync(Buffer.from(packed, 'base64'), {
    maxOutputLength: limits.bytes,
  }).toString()
  if (hasTooManyObjects(text)) throw new RangeError('the description is too large')
  return text
}

/** Each costs far more memory than its two characters. */
function hasTooManyObjects(json: string): boolean {
  return !json.matchAll(/[[{]/g).drop(limits.objects).next().done
}
