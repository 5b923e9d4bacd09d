/** Parses the track_* lists of an instance or a sync group, such as track_script and track_interface. */

import type { Value } from '../keyword.ts'
import type { TrackedInterface, TrackedScript } from '../model.ts'
import { quoted } from '../report.ts'
import type { Statement } from '../tree.ts'
import { readInt } from '../values/numbers.ts'
import type { StateDraft, TrackedEntry, TrackKind, Weight } from './draft.ts'

const definedBy: Readonly<Record<string, string>> = {
  script: 'vrrp_script',
  file: 'track_file',
  process: 'vrrp_track_process',
  bfd: 'bfd_instance',
}

/** For these kinds keepalived accepts the weight 254, but uses 253. */
const capped: readonly TrackKind[] = ['script', 'interface']

const noWeight: Weight = { weight: 0, isReversed: false }

/** Returns the parser for one kind of track list. See vrrp_track.c and track_file.c of keepalived. */
export function tracks(kind: TrackKind): Value<StateDraft> {
  return {
    take: (draft, { block }) => {
      for (const line of block?.statements ?? []) readTrack(line, kind, draft)
    },
  }
}

function readTrack(line: Statement, kind: TrackKind, draft: StateDraft): void {
  const [word, option, , order] = line.words
  const { owner, report, world, tracks: known } = draft
  const defined = kind === 'interface' ? noWeight : world.trackable[kind].get(word.text)
  if (defined === undefined) {
    const text = `${kind} ${quoted(word)} is not defined above: keepalived does not track it (${owner})`
    report('track-unknown', word.mark, text, `Put a ${definedBy[kind]} block of that name above`)
    return
  }
  if (draft.listed.has(`${kind} ${word.text}`)) {
    report('no-effect', word.mark, `${kind} ${quoted(word)} is tracked twice (${owner})`, 'Write it once')
    return
  }
  if (option !== undefined && option.text !== 'weight') {
    const text = `unknown word ${quoted(option)}: keepalived does not track ${quoted(word)} (${owner})`
    report('track-option', option.mark, text, 'Write weight and a number')
    return
  }
  const weight = option === undefined ? defined.weight : readWeight(line, kind, defined.weight, draft)
  if (weight === undefined) return
  const isReversed = order === undefined ? defined.isReversed : order.text === 'reverse'
  draft.listed.add(`${kind} ${word.text}`)
  const weightMark = option?.mark ?? defined.weightMark
  known[kind].push({ ...defined, name: word.text, mark: word.mark, weight, isReversed, weightMark })
}

export function toTrackedScript({ name, mark, isReversed }: TrackedEntry): TrackedScript {
  return { value: name, mark, isReversed }
}

export function toTrackedInterface({ name, mark, weight, isReversed }: TrackedEntry): TrackedInterface {
  return { value: name, mark, causesFault: weight === 0 && !isReversed }
}

/** Returns the weight for a line; undefined if keepalived then ignores the line. */
function readWeight(
  { words: [word, option, value, reverse] }: Statement,
  kind: TrackKind,
  defined: number,
  { owner, report }: StateDraft,
): number | undefined {
  if (value === undefined) {
    const text = `weight of ${quoted(word)} has no value: keepalived does not track it (${owner})`
    report('track-option', option?.mark, text, 'Write a number after weight')
    return undefined
  }
  const limit = kind === 'bfd' ? 253 : 254
  const reading = readInt(value, -limit, limit)
  let weight = reading.value ?? reading.lenient ?? defined
  const isCapped = reading.problem === undefined && Math.abs(weight) === 254 && capped.includes(kind)
  if (isCapped) weight = Math.sign(weight) * 253
  if (isCapped || reading.problem !== undefined) {
    const problem = reading.problem ?? `${quoted(value)} is too large`
    const text = `weight ${problem}: keepalived uses ${weight} for ${quoted(word)} (${owner})`
    report('track-option', value.mark, text, 'Write a number from -253 to 253')
  }
  if (reverse === undefined || reverse.text === 'reverse') return weight
  if (reverse.text === 'noreverse' && kind !== 'interface') return weight
  const text = `unknown word ${quoted(reverse)} after the weight of ${quoted(word)} (${owner})`
  report('track-option', reverse.mark, text, 'Write reverse or nothing')
  return kind === 'bfd' || kind === 'file' ? undefined : weight
}
