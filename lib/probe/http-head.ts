import type { Socket } from 'node:net'
import { countGarbage } from './garbage.ts'
import type { Overhead } from './http-overhead.ts'

/** The beginning of the answer with its status line, and the times of the first and the last bytes. */
export interface Head {
  bytes: Buffer
  firstMs: number
  lastMs: number
  readonly overhead: Overhead
}

const maxStatusLine = 1_000

/**
 * Reads the status line from the socket, because undici does not keep it with its version, and skips an unrequested
 * 100 Continue (RFC 9110, 15.2), which undici does not accept. The times are taken here because undici compiles its
 * parser at the first answer, which can take longer than the answer itself.
 * @param isOver ends the reading: fast servers can keep this process so busy that no timer fires
 */
export function tapHead(
  socket: Socket,
  overhead: Overhead,
  clock: () => number,
  isOver: () => boolean,
): Head {
  const head: Head = { bytes: Buffer.alloc(0), firstMs: 0, lastMs: 0, overhead }
  const touch = () => {
    head.lastMs = clock()
    if (head.bytes.length === 0) head.firstMs = head.lastMs
  }
  socket.prependOnceListener('end', touch)
  const read = socket.read.bind(socket)
  const readPart = (): Buffer | null => {
    const part: Buffer | null = read()
    if (part === null) return null
    touch()
    if (head.bytes.length >= maxStatusLine || head.bytes.includes('\n')) return part
    const rest = head.bytes.length === 0 ? withoutContinue(part) : part
    countGarbage(part.length - rest.length)
    if (rest.length === 0) return readPart()
    head.bytes = Buffer.concat([head.bytes, rest.subarray(0, maxStatusLine)])
    return rest
  }
  socket.read = size => {
    // The stream itself calls this with 0, to fill its buffer.
    if (size === 0) return read(0)
    const excess = overhead.findExcess()
    if (excess !== undefined) socket.destroy(Object.assign(new Error(excess), { code: 'OVERHEAD' }))
    return socket.destroyed || isOver() ? null : overhead.takeSlice(readPart)
  }
  return head
}

/** The status line from the first bytes, or built from its parts if another answer (103) came first. */
export function statusLineOf(head: Head, status: number, reason: string): string {
  const [first = ''] = head.bytes.toString('utf8').split(/\r?\n/, 1)
  const [, version = 'HTTP/1.1', code] = /^(HTTP\/\d\.\d) +(\d{3})\b/.exec(first) ?? []
  return (code === String(status) ? first : `${version} ${status} ${reason}`).trimEnd()
}

function withoutContinue(bytes: Buffer): Buffer {
  let rest = bytes
  while (/^HTTP\/1\.\d 100\b/.test(rest.toString('latin1', 0, 12))) {
    const end = rest.indexOf('\r\n\r\n')
    if (end < 0) return rest
    rest = rest.subarray(end + 4)
  }
  return rest
}
