import { globSync, readFileSync } from 'node:fs'
import { zstdDecompressSync } from 'node:zlib'
import { findRecordings } from '../../../lab/runner/recorded.ts'
import { readRecording } from '../../../lab/runner/recordings.ts'
import { readTexts } from '../../../lab/runner/snapshot-files.ts'

export interface Recording {
  /** Its scenario or its file, and its keys there: `shapes/dr-handbook/vip-off/looks/ssh`. */
  readonly name: string
  readonly text: string
}

const fixtures = new URL('../../../fixtures/', import.meta.url)

/** Loads each snapshot that the scenarios, the other tests of the lab and the virtual machines have saved. */
export function loadRecordings(): Recording[] {
  const ofScenarios: Recording[] = findRecordings().flatMap(name => findSnapshots(name, readRecording(name)))
  return [...ofScenarios, ...loadFixtures()]
}

function loadFixtures(): Recording[] {
  const paths: string[] = globSync('{status,vm}/**/*.zst', { cwd: fixtures })
  return paths.toSorted().flatMap(path => {
    const file = new URL(path, fixtures)
    const content: unknown = path.endsWith('.txt.zst')
      ? Object.fromEntries(readTexts(file))
      : JSON.parse(zstdDecompressSync(readFileSync(file)).toString())
    return findSnapshots(path.replace(/\..*/, ''), content)
  })
}

function findSnapshots(name: string, value: unknown): Recording[] {
  if (typeof value === 'string')
    return value.startsWith('{') && value.includes('"layout"') ? [{ name, text: value }] : []
  return Object.entries(value ?? {}).flatMap(([key, each]) => findSnapshots(`${name}/${key}`, each))
}
