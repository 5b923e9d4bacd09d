import { globSync, readFileSync } from 'node:fs'
import { zstdDecompressSync } from 'node:zlib'
import { readTexts } from '../../../lab/status/look-files.ts'

export interface Recording {
  /** Its file, and its keys in that file: `gallery/changes/1-dr-looks/dr-1/good/look`. */
  readonly name: string
  readonly text: string
}

const fixtures = new URL('../../../fixtures/', import.meta.url)

/** Loads each snapshot that the lab, the gallery and the virtual machines have saved. */
export function loadRecordings(pattern: string = '{status,gallery,vm}/**/*.zst'): Recording[] {
  const paths: string[] = globSync(pattern, { cwd: fixtures })
  return paths.toSorted().flatMap(path => {
    const file = new URL(path, fixtures)
    const content: unknown = path.endsWith('.txt.zst')
      ? Object.fromEntries(readTexts(file))
      : JSON.parse(zstdDecompressSync(readFileSync(file)).toString())
    return findSnapshots(path.replace(/\..*/, ''), content)
  })
}

const loaded = new Map<string, Recording[]>()

export function findRecording(file: string, keys: string): string {
  const all: Recording[] = loaded.getOrInsertComputed(`${file}.*.zst`, loadRecordings)
  return all.find(({ name }) => name === `${file}/${keys}`)?.text ?? ''
}

function findSnapshots(name: string, value: unknown): Recording[] {
  if (typeof value === 'string')
    return value.startsWith('{') && value.includes('"layout"') ? [{ name, text: value }] : []
  return Object.entries(value ?? {}).flatMap(([key, each]) => findSnapshots(`${name}/${key}`, each))
}
