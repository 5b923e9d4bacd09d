/** Reads a chunk of whole lines from a log file, which may be compressed or UTF-16. */

import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { findEncoding, quote, quoteWord } from '@lvs/plugin/text'
import type { FileEnd } from '#files/file-end.ts'
import { type CompressionProgram, detectCompression } from '#files/packers.ts'
import { fix, runCommand } from '#findings/action.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'

/** Whole lines of a log file as UTF-8, even if the file is compressed or has another encoding. */
export interface LogPiece extends Pick<FileEnd, 'bytes' | 'modified' | 'created' | 'target'> {
  /** Their position in the content of the file; 0 if it has no older lines. */
  readonly offset: number
  /** True if the file is compressed or not UTF-8, so that the next read cannot continue at `offset`. */
  readonly isConverted: boolean
  /** The effort, as the number of bytes that a search would read in the same time. */
  readonly cost: number
}

export interface PieceRequest {
  /** The length of the piece. */
  readonly bytes: number
  /** The length for a compressed file. Unpacking it again for a longer piece would take too long. */
  readonly unpacked: number
  /** The size of a compressed file, at most. */
  readonly packed: number
  /** The position where the piece ends; by default the end of the file. */
  readonly end?: number
}

const signatureBytes = 16
/** A compressed file may unpack to at most this many times the size limit of compressed files. */
const maxRatio = 16
/** Unpacking a byte takes as long as searching so many. */
const packedCost = 8

export async function readPiece(
  path: string,
  request: PieceRequest,
  probes: Pick<Probes, 'readFileEnd'>,
  deadline: Deadline,
): Promise<Outcome<LogPiece>> {
  const read = await probes.readFileEnd(path, request.bytes, request.end)
  if (!read.ok) return read
  const file = read.value
  if (file.isOpenToAll) {
    const text = `every user may write to ${quote(path)}, so its lines prove nothing`
    return failure('malformed', text, [runCommand(`chmod o-w ${quoteWord(path)}`)])
  }
  if (request.end !== undefined && file.offset + file.bytes.length !== request.end)
    return failure('malformed', `${quote(path)} was rotated while the check read it`)
  const first = file.offset === 0 ? read : await probes.readFileEnd(path, signatureBytes, signatureBytes)
  if (!first.ok) return first
  const packer = detectCompression(first.value.bytes)
  if (packer === undefined) return success({ ...toLines(file, first.value.bytes), cost: file.bytes.length })
  const whole = file.offset === 0 ? read : await probes.readFileEnd(path, request.packed)
  if (!whole.ok) return whole
  if (whole.value.offset > 0)
    return explainPacked(
      path,
      packer,
      failure('malformed', `it is larger than the limit of ${request.packed / 1_048_576} MiB`),
    )
  // Few checks need it, and zlib would slow down each start.
  const { unpackEnd } = await import('#files/packed-end.ts')
  const limits = { kept: request.unpacked, total: maxRatio * request.packed }
  const seconds = remaining(deadline) / 3_000
  const end = await unpackEnd(packer, whole.value.bytes, limits, withinSeconds(seconds, deadline))
  if (!end.ok) return explainPacked(path, packer, end)
  const { bytes, offset } = end.value
  const piece = toLines({ ...file, bytes, offset }, offset === 0 ? bytes : Buffer.alloc(0))
  return success({ ...piece, isConverted: true, cost: packedCost * (offset + bytes.length) })
}

function explainPacked(path: string, packer: CompressionProgram, { kind, text }: Failure): Failure {
  const action =
    kind === 'missing'
      ? fix(`Install ${packer}`)
      : fix('Add delaycompress to the options of logrotate, or unpack the file')
  return failure('malformed', `cannot unpack ${quote(path)}: ${text}`, [action])
}

/** Converts a chunk to UTF-8, and drops its incomplete first line. `start` are the first bytes of the file. */
function toLines({ bytes, offset, ...file }: FileEnd, start: Buffer): Omit<LogPiece, 'cost'> {
  const encoding = findEncoding(start)
  const isConverted: boolean = encoding !== 'utf-8'
  const text: Buffer = isConverted
    ? Buffer.from(new TextDecoder(encoding).decode(bytes.subarray(offset % 2), { stream: true }))
    : bytes
  // After copytruncate, a program that does not append leaves a hole where its old lines were.
  const hasHole = start[0] === 0 && text.subarray(0, signatureBytes).every(byte => byte === 0)
  const about = { ...file, isConverted }
  if (offset === 0 || hasHole) return { ...about, bytes: text, offset: 0 }
  // The beginning of the first line is missing. The next piece contains that line, unless it fills this piece.
  const first = text.indexOf(10) + 1
  const skipped = first === text.length ? 0 : first
  return { ...about, bytes: text.subarray(skipped), offset: offset + skipped }
}
