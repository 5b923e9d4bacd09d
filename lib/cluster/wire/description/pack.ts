import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { formatCount, formatSize } from '../../../core/limits.ts'

/** Enough for 20,000 real servers with a health check each. */
const limits = { bytes: 8_000_000, objects: 200_000 }

export class TooLarge extends RangeError {}

export function pack(text: string): string {
  return brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }).toString('base64')
}

/** @throws if it is damaged, or too large to parse */
export function unpack(packed: string): string {
  try {
    const text = brotliDecompressSync(Buffer.from(packed, 'base64'), {
      maxOutputLength: limits.bytes,
    }).toString()
    if (!hasTooManyObjects(text)) return text
  } catch (error) {
    if (Object(error).code !== 'ERR_BUFFER_TOO_LARGE') throw error
  }
  throw new TooLarge(
    `its description is larger than the limit of ${formatSize(limits.bytes)} or ${formatCount(limits.objects)} objects`,
  )
}

/** Each costs far more memory than its two characters. */
function hasTooManyObjects(json: string): boolean {
  return !json.matchAll(/[[{]/g).drop(limits.objects).next().done
}
