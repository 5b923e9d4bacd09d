/** Decompresses a file and keeps only the end of its content. */

import { spawn } from 'node:child_process'
import { PassThrough, type Readable } from 'node:stream'
import { createGunzip, createZstdDecompress } from 'node:zlib'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { hasEnded, killGroup, locateProgram } from '#probes/programs/command.ts'
import { startGuarded } from '#probes/programs/kill-children.ts'
import type { CompressionProgram } from './packers.ts'

/** The end of the content of a compressed file. */
export interface Unpacked {
  readonly bytes: Buffer
  /** The position of `bytes` in the content. */
  readonly offset: number
}

export interface UnpackLimits {
  /** So many bytes of the end are kept in memory. */
  readonly kept: number
  /** A longer content is a failure. */
  readonly total: number
}

const damaged = failure('malformed', 'it is damaged or incomplete')

/**
 * Returns the end of the decompressed content.
 * It decompresses gzip and zstd itself, and the other formats with their programs.
 * The text of a failure does not name the file.
 */
export async function unpackEnd(
  packer: CompressionProgram,
  packed: Buffer,
  limits: UnpackLimits,
  deadline: Deadline,
): Promise<Outcome<Unpacked>> {
  if (packer === 'gzip' || packer === 'zstd') {
    const options = { chunkSize: 262_144 }
    const stream = packer === 'gzip' ? createGunzip(options) : createZstdDecompress(options)
    return keepEnd(stream.end(packed), limits, deadline)
  }
  const path = locateProgram(packer)
  if (!path.ok) return path
  const argv = packer === 'xz' ? ['-dc', '--memlimit-decompress=128MiB'] : ['-dc']
  const child = startGuarded(
    () => spawn(path.value, argv, { env: {}, detached: true, stdio: ['pipe', 'pipe', 'ignore'] }),
    'SIGKILL',
  )
  // Only the exit code shows whether the content is complete.
  const output = new PassThrough()
  child.stdout?.pipe(output, { end: false })
  child.once('error', error => output.destroy(error))
  child.once('close', code => (code === 0 ? output.end() : output.destroy(new Error(`exit code ${code}`))))
  child.stdin?.on('error', () => undefined).end(packed)
  const end = await keepEnd(output, limits, deadline)
  if (!hasEnded(child)) killGroup(child, packer)
  child.stdout?.destroy()
  return end
}

async function keepEnd(
  stream: Readable,
  limits: UnpackLimits,
  deadline: Deadline,
): Promise<Outcome<Unpacked>> {
  const pieces: Buffer[] = []
  let [total, kept] = [0, 0]
  const expire = () => failure('timeout', 'it takes too long')
  const outcome = await raceDeadline<Outcome<Unpacked>>(deadline, expire, settle => {
    stream.on('data', (piece: Buffer) => {
      pieces.push(piece)
      total += piece.length
      kept += piece.length
      while (kept - (pieces[0]?.length ?? 0) >= limits.kept) kept -= pieces.shift()?.length ?? 0
      if (total > limits.total)
        settle(
          failure(
            'malformed',
            `it contains more than the limit of ${Math.round(limits.total / 1_048_576)} MiB`,
          ),
        )
    })
    stream.once('error', () => settle(damaged))
    stream.once('end', () => {
      const bytes = Buffer.concat(pieces).subarray(-limits.kept)
      settle(success({ bytes, offset: total - bytes.length }))
    })
  })
  stream.on('error', () => undefined).destroy()
  return outcome
}
