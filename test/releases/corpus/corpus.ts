/** Calls and site files as administrators write them, with the states that the releases gave. The files explain their format. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export const kinds = ['calls', 'sites'] as const
export type Kind = (typeof kinds)[number]

export interface Entry {
  readonly kind: Kind
  /** A command line, or the lines of a site file. */
  readonly text: string
  /** By release: one letter for each run. */
  readonly states: Readonly<Record<string, string>>
  /** The states that this version must give although a release gave others. */
  readonly exception?: Exception
}

interface Exception {
  readonly states: string
  /** For an intended change: words of its upgrade step. */
  readonly step?: string
}

/** What a program has done with an entry. */
export interface Played {
  readonly states: string
  readonly outputs: readonly string[]
}

const header = /^releases: (.*)$/m
const entryLine = /^([OWCU -]*)\| (.+)$/gm
const entryWithException = new RegExp(
  `${entryLine.source}(?:\\n += ([OWCU]+), (corrected|upgrade step): (.+))?`,
  'gm',
)

function pathOf(kind: Kind): string {
  return join(import.meta.dirname, '../../fixtures/corpus', `${kind}.txt`)
}

export function listReleases(text: string): string[] {
  return header.exec(text)?.[1]?.match(/\S+/g) ?? []
}

export function readCorpus(kind: Kind): string {
  return readFileSync(pathOf(kind), 'utf8')
}

export function readEntries(): Entry[] {
  return kinds.flatMap(kind => parseCorpus(kind, readCorpus(kind)))
}

export function parseCorpus(kind: Kind, corpus: string): Entry[] {
  const releases: string[] = listReleases(corpus)
  return [...corpus.matchAll(entryWithException)].map(([, cells = '', text = '', states, reason, words]) => ({
    kind,
    text,
    states: readCells(cells, releases),
    exception:
      states === undefined
        ? undefined
        : {
            states,
            step: reason === 'upgrade step' ? words : undefined,
          },
  }))
}

function readCells(cells: string, releases: readonly string[]): Entry['states'] {
  const states: string[] = cells.trim().split(' ')
  const pairs = releases.map((name, at) => [name, states[at] ?? ''] as const)
  return Object.fromEntries(pairs.filter(([, state]) => /^[OWCU]/.test(state)))
}

/** Adds the states of a release. Recorded states stay. */
export function storeStates(kind: Kind, release: string, played: ReadonlyMap<string, string>): void {
  const corpus: string = readCorpus(kind)
  const releases: string[] = [...new Set([...listReleases(corpus), release])]
  const rewrite = (_: string, cells: string, text: string): string => {
    const states = { [release]: played.get(text), ...readCells(cells, releases) }
    return `${releases.map(name => states[name] ?? '-').join(' ')} | ${text}`
  }
  writeFileSync(
    pathOf(kind),
    corpus.replace(header, `releases: ${releases.join(' ')}`).replace(entryLine, rewrite),
  )
}

/** True if an entry is an intended change, and the steps after the newest release with another state lack its words. */
export function lacksStep({ states, exception }: Entry, readSteps: (release: string) => string): boolean {
  if (exception?.step === undefined) return false
  const [release = '0'] = Object.entries(states).findLast(([, old]) => old !== exception.states) ?? []
  return !readSteps(release).includes(exception.step)
}

/** The reason why this version fails an entry. A release that gave UNKNOWN had no result that could be lost. */
export function findBreak({ states, exception }: Entry, played: Played): string | undefined {
  const differing = Object.entries(states).filter(([, old]) =>
    [...old].some((state, at) => state !== 'U' && state !== played.states[at]),
  )
  if (exception === undefined)
    return differing.map(
      ([release, old]) => `${release} gave ${old}, but this version gives ${played.states}`,
    )[0]
  if (played.states !== exception.states)
    return `expected ${exception.states}, but this version gives ${played.states}`
  return differing.length === 0 ? 'no release differs: remove the exception' : undefined
}
