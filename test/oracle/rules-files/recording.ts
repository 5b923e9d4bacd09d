import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { pack } from '../packed.ts'
import type { Loaded } from './load.ts'

const path: string = join(import.meta.dirname, 'recording.json.br')

export function readRecording(): Loaded[] {
  return JSON.parse(brotliDecompressSync(readFileSync(path)).toString())
}

export function writeRecording(loaded: readonly Loaded[]): void {
  writeFileSync(path, pack(loaded))
}
