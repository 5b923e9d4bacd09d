/** What a scene of the gallery has shown. `npm test` judges it again. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { PublishedFinding } from '../../lib/core/render.ts'
import type { Followed } from '../lab/follow.ts'
import type { Answers } from './clients.ts'

export type User = 'nobody' | 'root'

/** `nrpe`: the site file of `init`, and agents that run as nagios. `ssh`: only the names of the directors, as root. */
export type Way = 'nrpe' | 'ssh'

/** One run of a built check. */
export interface Call {
  readonly host: string
  readonly user: User
  /** As the shape names it. */
  readonly call: string
  /** The check and its options. */
  readonly words: readonly string[]
  readonly finding: PublishedFinding
  readonly facts: unknown
}

export interface Moment {
  readonly clients: Answers
  readonly calls: readonly Call[]
  /** The texts of `status --save`. */
  readonly looks: Readonly<Partial<Record<Way, string>>>
}

export interface Scene extends Moment {
  /** Only in the healthy scene: the file of `init`, and the time after the death of the first director. */
  readonly siteFile?: string
  readonly afterFailover?: Moment & { readonly addresses: Readonly<Record<string, readonly string[]>> }
  /** The commands of lvs.cfg for the monitoring host that have failed. */
  readonly failedAgents?: readonly string[]
  /** Only with a fault: what the printed steps have achieved. */
  readonly followed?: Followed
}

/** The scenes of a shape, by their names. */
export type Recording = Readonly<Record<string, Scene>>

const locateFile = (shape: string): string =>
  join(import.meta.dirname, `../fixtures/gallery/${shape}.json.zst`)

export function readRecording<Recorded = Scene>(shape: string): Readonly<Record<string, Recorded>> {
  const file: string = locateFile(shape)
  return existsSync(file) ? JSON.parse(zstdDecompressSync(readFileSync(file)).toString()) : {}
}

export function writeRecording(shape: string, recording: Readonly<Record<string, object>>): void {
  const params = { [constants.ZSTD_c_compressionLevel]: 19 }
  writeFileSync(locateFile(shape), zstdCompressSync(JSON.stringify(recording), { params }))
}
