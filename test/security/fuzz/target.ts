import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Something that reads text from outside. */
export interface Target {
  /** `host/route parseRouteGet`, or a call of a check and the source that is changed. */
  readonly name: string
  /** Targets of the same group share their time. */
  readonly group: string
  /** Valid input, with one character for each byte. */
  readonly seeds: readonly string[]
  /** A short input may stand for a long one, up to a limit. */
  readonly expands?: boolean
  /** Throws if it goes wrong. */
  run(input: string): unknown
}

/** An input for a target, as it is saved if it fails. */
export interface Case {
  readonly target: string
  readonly input: string
}

export const root = join(import.meta.dirname, '../../..')
export const foundFolder = join(root, 'test/fixtures/fuzz/found')

export function readFixtures(pattern: string): string[] {
  return globSync(pattern, { cwd: join(root, 'test/fixtures') })
    .sort()
    .map(path => readFileSync(join(root, 'test/fixtures', path), 'latin1'))
}

/** The files of a director and the output of its programs, by path or command. */
export const host: Readonly<Record<string, string>> = JSON.parse(readFixtures('fuzz/host.json').join(''))
