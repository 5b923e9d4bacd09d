/** Decompresses the body of an HTTP response (gzip, deflate, Brotli, zstd) within a size limit. */

import type { Transform } from 'node:stream'
import {
  constants,
  createBrotliDecompress,
  createGunzip,
  createInflate,
  createInflateRaw,
  createZstdDecompress,
} from 'node:zlib'
import { quote } from '@lvs/plugin/text'
import { countGarbage } from '#probes/force-gc.ts'
import { BoundedBytes } from './bounded-bytes.ts'

/** A decoded body, or the original one with the reason why it could not be decoded. */
export interface Decoded {
  readonly body: Buffer
  /** True if this is only the beginning of the body. */
  readonly bodyCut: boolean
  readonly decodeProblem?: string
  /** The body may be valid, but the check has no decoder for it. */
  readonly lacksDecoder?: boolean
}

/**
 * Decodes a body, up to `limit` bytes, because a small response may unpack to gigabytes.
 * If `cut` is true, the body is incomplete, and as much as possible is decoded.
 */
export function decode(body: Buffer, encoding: string, limit: number, cut: boolean): Promise<Decoded> {
  // A proxy may compress a page once more. The last name belongs to the outer layer.
  const [, inner, outer = ''] = /^(?:(.*),)?(.*)$/s.exec(encoding) ?? []
  const decoded = queue.then(async () => {
    const first = await decodeNow(body, outer, limit, cut)
    return inner === undefined || first.decodeProblem
      ? first
      : decodeNow(first.body, inner, limit, first.bodyCut)
  })
  queue = Promise.allSettled([decoded]).then(() => undefined)
  return decoded
}

/** Bodies are decoded one at a time, because a few bytes of Brotli can demand a window of 16 MB. */
let queue = Promise.resolve()

function decodeNow(body: Buffer, encoding: string, limit: number, cut: boolean): Promise<Decoded> {
  const name = encoding.trim().toLowerCase()
  return new Promise(resolve => {
    const stream = createDecoder(name, body, cut)
    const giveUp = (decodeProblem: string) =>
      resolve({ body, bodyCut: cut, decodeProblem, lacksDecoder: stream === undefined })
    if (stream === undefined) return giveUp(`content-encoding ${quote(name)} is not supported`)
    const kept = new BoundedBytes(limit)
    const settle = (bodyCut: boolean) => resolve({ body: kept.bytes, bodyCut })
    stream.on('data', (part: Buffer) => {
      kept.add(part)
      countGarbage(part.length)
      if (!kept.isCut) return
      settle(true)
      stream.destroy()
    })
    stream.once('end', () => settle(cut))
    stream.once('error', error => giveUp(`the body is not valid ${name} (${error.message})`))
    stream.end(body)
  })
}

function createDecoder(name: string, body: Buffer, cut: boolean): Transform | undefined {
  if (name === 'br')
    return createBrotliDecompress(cut ? { finishFlush: constants.BROTLI_OPERATION_FLUSH } : {})
  // RFC 9659 limits the window to 8 MB.
  if (name === 'zstd') return createZstdDecompress({ params: { [constants.ZSTD_d_windowLogMax]: 23 } })
  const flush = cut ? { finishFlush: constants.Z_SYNC_FLUSH } : {}
  if (name === 'gzip' || name === 'x-gzip') return createGunzip(flush)
  if (name !== 'deflate') return undefined
  // Some servers send no zlib header, and browsers accept that.
  return hasZlibHeader(body) ? createInflate(flush) : createInflateRaw(flush)
}

function hasZlibHeader(body: Buffer): boolean {
  return ((body[0] ?? 0) & 0x0f) === 8
}
