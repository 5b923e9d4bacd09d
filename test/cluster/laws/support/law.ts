/** Runs laws over the recordings, and reports their violations. */

import { openSnapshot } from '../../../lab/runner/snapshot-files.ts'
import { takeTurn } from '../../../support/sweep.ts'
import { Dice } from './dice.ts'
import { Output } from './output.ts'
import { loadRecordings, type Recording } from './recordings.ts'

/** A Trial is one case in which a law demands something. */
export interface Trial {
  /** The report groups by this: `silent agent`. */
  readonly kind: string
  readonly subject: string
  /** Each demand in words, and whether the product has met it. */
  readonly demands: Readonly<Record<string, boolean>>
}

export interface Context {
  /** The name of the recording. */
  readonly name: string
  readonly dice: Dice
  readonly isSample: boolean
  /** True for a recording in `always` of this law. It gets each change, instead of a few. */
  readonly isAlways: boolean
  readonly recordings: readonly Recording[]
}

export interface Law {
  readonly title: string
  /** Each sample has two recordings with each of these strings in the name or the text. So it contains rare cases too. */
  readonly needs: readonly string[]
  /** The names of recordings on which this law runs in each sample, so that no seed misses its main cases. */
  readonly always?: readonly string[]
  /** The keys are beginnings of kinds. A law that finds no cases must not pass. */
  readonly minTrials: Readonly<Record<string, readonly [inSample: number, inAll: number]>>
  readonly tryOn: (output: Output, context: Context) => Iterable<Trial> | AsyncIterable<Trial>
}

export interface Result extends Trial {
  readonly law: Law
  readonly recording: string
}

interface Selection {
  readonly seed: number
  readonly isSample: boolean
  /** The beginning of the names of the recordings. */
  readonly prefix?: string
}

const sampleSize: number = 12
const maxExamples: number = 3

export async function tryLaws(
  laws: readonly Law[],
  { seed, isSample, prefix = '' }: Selection,
): Promise<Result[]> {
  const recordings: Recording[] = loadRecordings()
  const named: Recording[] = recordings.filter(({ name }) => name.startsWith(prefix))
  const selected: Recording[] = isSample ? named : takeTurn(named, 100)
  const results: Result[] = []
  const sample = new Set(isSample ? chooseRecordings(selected, laws, seed) : selected)
  const missing: string[] = laws
    .flatMap(({ always = [] }) => always)
    .filter(name => !recordings.some(recording => recording.name === name))
  if (missing.length > 0) throw new Error(`the laws need these recordings: ${missing.join(', ')}`)
  for (const recording of selected) {
    const { name, text } = recording
    const due: Law[] = laws.filter(({ always }) => sample.has(recording) || always?.includes(name))
    if (due.length === 0) continue
    const output = new Output(openSnapshot(text))
    for (const law of due) {
      const isAlways: boolean = law.always?.includes(name) ?? false
      // A recording gets the same changes, whatever else is selected.
      const dice = new Dice(`${seed} ${name}`)
      for await (const trial of law.tryOn(output, { name, dice, isSample, isAlways, recordings }))
        results.push({ ...trial, law, recording: name })
    }
  }
  return results
}

function chooseRecordings(
  recordings: readonly Recording[],
  laws: readonly Law[],
  seed: number,
): Set<Recording> {
  const mixed: Recording[] = new Dice(`${seed}`).shuffle(recordings)
  const findSome = (need: string): Recording[] =>
    mixed
      .values()
      .filter(({ name, text }) => name === need || text.includes(need))
      .take(2)
      .toArray()
  return new Set([...mixed.slice(0, sampleSize), ...laws.flatMap(({ needs }) => needs).flatMap(findSome)])
}

/** The text is empty if the law holds. */
export function describeViolations(results: readonly Result[]): string {
  const groups = new Map<string, string[]>()
  for (const { kind, subject, demands, recording } of results)
    for (const [demand, isMet] of Object.entries(demands))
      if (!isMet)
        groups.getOrInsert(`${kind}: expected that ${demand}`, []).push(`  ${recording}: ${subject}`)
  if (groups.size === 0) return ''
  const { length } = results.filter(({ demands }) => Object.values(demands).includes(false))
  const lines: string[] = [...groups].flatMap(([title, cases]) => [
    `${cases.length} × ${title}`,
    ...cases.slice(0, maxExamples),
  ])
  return [`${length} of ${results.length} trials break the law`, ...lines].join('\n')
}
