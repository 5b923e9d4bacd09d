import type { Transform } from 'node:stream'
import { constants, createBrotliDecompress, createGunzip, createInflate, createInflateRaw } from 'node:zlib'
import { quote } from '../../core/text.ts'
import { countGarbage } from '../force-gc.ts'
import { BoundedBytes } from './bounded-bytes.ts'

/** A decoded body, or the original one with the reason why it could not be decoded. */
export interface Decoded {
  readonly body: Buffer
  /** True if this is only the beginning of the body. */
  readonly bodyCut: boolean
  readonly decodeProblem?: string
}

/**
 * Decodes a body, up to `limit` bytes: a small answer may unpack to gigabytes.
 * @param cut the body is incomplete: decode as much as possible
 */
export function decode(body: Buffer, encoding: string, limit: number, cut: boolean): Promise<Decoded> {
  const decoded = queue.then(() => decodeNow(body, encoding, limit, cut))
  queue = Promise.allSettled([decoded]).then(() => undefined)
  return decoded
}

/** One body after the other, because a few bytes of Brotli can demand a window of 16 MB. */
let queue = Promise.resolve()

async function decodeNow(body: Buffer, encoding: string, limit: number, cut: boolean): Promise<Decoded> {
  const name = encoding.trim().toLowerCase()
  const flush = cut ? { finishFlush: constants.Z_SYNC_FLUSH } : {}
  switch (name) {
    case 'identity':
      return { body, bodyCut: cut }
    case 'gzip':
    case 'x-gzip':
      return unpack(createGunzip(flush), body, name, limit, cut)
    case 'deflate':
      // Some servers send no zlib header, and browsers accept that.
      return unpack(
        hasZlibHeader(body) ? createInflate(flush) : createInflateRaw(flush),
        body,
        name,
        limit,
        cut,
      )
    case 'br':
      return unpack(
        createBrotliDecompress(cut ? { finishFlush: constants.BROTLI_OPERATION_FLUSH } : {}),
        body,
        name,
        limit,
        cut,
      )
    default:
      return {
        body,
        bodyCut: cut,
        decodeProblem: `content-encoding ${quote(name)} is not supported`,
      }
  }
}

/**
 * Brotli fills its whole window before it returns anything. The first four bits of a stream set the size (RFC 7932, 9.1), which
 * has no effect on the bytes before the window is full.
 */
function narrowWindow(body: Buffer, limit: number): Buffer {
  const [first = 0] = body
  const needed = Math.max(1, Math.ceil(Math.log2(limit + 65_536)) - 17)
  if ((first & 1) === 0 || ((first >> 1) & 7) <= needed) return body
  return Buffer.concat([Buffer.of((first & 0xf1) | (needed << 1)), body.subarray(1)])
}

function hasZlibHeader(body: Buffer): boolean {
  return ((body[0] ?? 0) & 0x0f) === 8
}

function unpack(
  stream: Transform,
  packed: Buffer,
  name: string,
  limit: number,
  cut: boolean,
): Promise<Decoded> {
  const { promise, resolve } = Promise.withResolvers<Decoded>()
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
  stream.once('error', error =>
    resolve({
      body: packed,
      bodyCut: cut,
      decodeProblem: `the body is not valid ${name} (${error.message})`,
    }),
  )
  stream.end(name === 'br' ? narrowWindow(packed, limit) : packed)
  return promise
}
