/** Compresses the parts of a description with Brotli, so that it fits into the 64 KiB of NRPE. */

import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { type LineMark, list } from '@lvs/host/data'
import { path } from '@lvs/host/keepalived-conf'
import { formatCount, formatSize } from '@lvs/plugin/text'

/** Limits on an unpacked description. They are enough for 20,000 real servers with a health check each. */
const limits = { bytes: 8_000_000, objects: 200_000 }

export class TooLarge extends RangeError {}

export function pack(text: string): string {
  // A higher quality prepares large tables, and saves a short text only a few bytes.
  const quality: number = text.length < 4_096 ? 2 : 5
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality }
  return brotliCompressSync(text, { params }).toString('base64')
}

/** Decompresses what `pack` has written. Throws if it is damaged, or too large to parse. */
export function unpack(packed: string): string {
  try {
    const bytes = Buffer.from(packed, 'base64')
    const text = brotliDecompressSync(bytes, { maxOutputLength: limits.bytes }).toString()
    // Each object costs far more memory than its two characters.
    if (countCharacter('[', text) + countCharacter('{', text) <= limits.objects) return text
  } catch (error) {
    if (Object(error).code !== 'ERR_BUFFER_TOO_LARGE') throw error
  }
  throw new TooLarge(
    `its description is larger than the limit of ${formatSize(limits.bytes)} or ${formatCount(limits.objects)} objects`,
  )
}

function countCharacter(character: string, text: string): number {
  let count = 0
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) count++
  return count
}

/**
 * How the line number of a mark is encoded: relative to the mark before it, or to that of the last tracker of the same kind.
 * `packBlocks` and `unpackBlocks` must get the same value, and visit the keys in the same order.
 */
type Counting = 'in order' | 'by kind'

/** True for the keys whose value is a mark: a position in keepalived.conf. */
const isMark = (key: string): boolean => key === 'mark' || key === 'nopreempt' || key === 'delayMark'
/** The keys whose value a health check or a real server often shares with its enclosing block. */
const repeated: ReadonlySet<string> = new Set(['address', 'port', 'subject', 'virtualHost'])

/**
 * Compresses configuration blocks, without the keys in `skipped`. Two encodings make the blocks compress better:
 * a mark becomes `[index of the file, distance to an earlier line, column]`, and `null` repeats the last value of its key.
 */
export function packBlocks(blocks: object, counting: Counting, skipped?: ReadonlySet<string>): string {
  const files = new Map<string, number>()
  const lastLines = new Map<unknown, number>()
  const lastValues = new Map<string, unknown>()
  const json = JSON.stringify(blocks, function (this: { kind?: string }, key, value) {
    if (value === undefined || skipped?.has(key)) return undefined
    if (isMark(key)) {
      const { file, line, column }: LineMark = value
      const kind = counting === 'by kind' && this.kind
      const step = line - (lastLines.get(kind) ?? 0)
      lastLines.set(kind, line)
      return [files.getOrInsert(file, files.size), step, column]
    }
    if (!repeated.has(key)) return value
    if (lastValues.get(key) === value) return null
    lastValues.set(key, value)
    return value
  })
  return pack(`${JSON.stringify([...files.keys()])}\n${json}`)
}

/** Restores what `packBlocks` has written. Throws if it is damaged, or too large to parse. */
export function unpackBlocks(packed: string, counting: Counting): unknown {
  const text = unpack(packed)
  const end = text.indexOf('\n')
  const files = list(path, 20_000).parse(JSON.parse(text.slice(0, end)))
  const lastLines = new Map<unknown, number>()
  const lastValues = new Map<string, unknown>()
  // A reviver of JSON.parse() would take three times as long.
  const restore = (block: Record<string, unknown>): unknown => {
    for (const key of Object.keys(block)) {
      const value = block[key]
      if (value === null) block[key] = lastValues.get(key)
      else if (isMark(key)) {
        const [file, step, column] = value as [number, number, number]
        const kind = counting === 'by kind' && block.kind
        const line = (lastLines.get(kind) ?? 0) + step
        lastLines.set(kind, line)
        block[key] = { file: files[file], line, column, length: 0 }
      } else if (typeof value === 'object') restore(value as typeof block)
      // `null` only repeats plain values. If it repeated objects, a few bytes could unpack to millions of them.
      else lastValues.set(key, value)
    }
    return block
  }
  return restore(JSON.parse(text.slice(end)))
}
