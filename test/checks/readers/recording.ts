import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { ping } from '../../../lib/host/requests/ping/ping.ts'
import { makeStateDirectory } from '../../support/probes.ts'

/** Everything that one run of a check has asked its host: the answers in their order, by nameQuestion(). */
export type Recording = Readonly<Record<string, readonly string[]>>

/** `command tc qdisc show`, `readFile /proc/net/route` */
export function nameQuestion(probe: string, [first, second]: readonly unknown[]): string {
  if (probe === 'command') return [probe, first, ...(second as string[])].join(' ')
  if (typeof first === 'string') return `${probe} ${first}`
  const { target } = Object(first)
  return target === undefined ? probe : `${probe} ${JSON.stringify(target)}`
}

/** Probes that all call one function. ping runs through `command`, so that its output is a text like all others. */
export function routeProbes(all: Probes, ask: (probe: string, asked: readonly unknown[]) => unknown): Probes {
  // The memory of sudo only changes the order of two questions. No recorded host has the rules of --no-door, or remote clients.
  const routed = Object.keys(all)
    .filter(probe => !['hasUsedSudo', 'hasSudoRules', 'attachedNetworks'].includes(probe))
    .map(probe => [probe, (...asked: unknown[]) => ask(probe, asked)])
  const probes: Probes = Object.fromEntries(routed)
  return {
    ...probes,
    store: makeStateDirectory(),
    ping: (request, deadline) => ping(request, deadline, probes.command),
  }
}

export function encode(answer: unknown): string {
  return JSON.stringify(answer, (_, value) => {
    if (value instanceof Map) return { $map: [...value] }
    return value?.type === 'Buffer' ? { $bytes: Buffer.from(value.data).toString('latin1') } : value
  })
}

export function decode(text: string): unknown {
  return JSON.parse(text, (_, value) => {
    if (value?.$map !== undefined) return new Map(value.$map)
    return value?.$bytes === undefined ? value : Buffer.from(value.$bytes, 'latin1')
  })
}

/** The file has each answer once. Recordings name it by its position. */
interface Recordings {
  readonly texts: readonly string[]
  readonly situations: Readonly<Record<string, Record<string, number[]>>>
}

/** A function, because the recorder contains this module, but has no folder. */
const locateFile = (folder: string) =>
  join(import.meta.dirname, '../../fixtures', folder, 'recordings.json.zst')

export function writeRecordings(
  all: readonly (readonly [title: string, Recording])[],
  folder = 'readers',
): void {
  const texts = new Map<string, number>()
  const pack = (text: string) => texts.get(text) ?? texts.set(text, texts.size).size - 1
  const packed = all.map(([title, recording]) => [
    title,
    Object.fromEntries(Object.entries(recording).map(([question, own]) => [question, own.map(pack)])),
  ])
  const recordings: Recordings = { texts: [...texts.keys()], situations: Object.fromEntries(packed) }
  const params = { [constants.ZSTD_c_compressionLevel]: 19 }
  writeFileSync(locateFile(folder), zstdCompressSync(JSON.stringify(recordings), { params }))
}

export function readRecordings(folder = 'readers'): Map<string, Recording> {
  const { texts, situations }: Recordings = JSON.parse(
    zstdDecompressSync(readFileSync(locateFile(folder))).toString(),
  )
  const unpack = (answers: Record<string, number[]>) =>
    Object.fromEntries(
      Object.entries(answers).map(([question, own]) => [question, own.map(at => texts[at] ?? '')]),
    )
  return new Map(Object.entries(situations).map(([title, answers]) => [title, unpack(answers)]))
}
