/** Selects the lines of a notification and of `status`, which have room for only a few. `-v` and JSON show all lines. */

import { groupAlike } from '@lvs/host/data'
import { isAside, splitSentences } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'

/**
 * The kinds of lines, the most important first.
 * Each entry admits one more line of its kind, so that three changes cannot push out the next step.
 * The remaining lines come after all of these.
 */
const priorities = [
  // The first thing to do.
  'step',
  // A fault of the call itself, such as a site file that was skipped.
  'notice',
  // The part of the cause that the first line has no room for.
  'cause',
  // A command without which the fix is only half done, such as the start after a stop.
  'sequel',
  'change',
  // Why a failover would not be safe.
  'failover risk',
  // Why the fault arose or lasts.
  'reason',
  'cause',
  // What clients get, beyond the first line.
  'clients',
  // A further step that the repair needs.
  'repair',
  'change',
  // The brackets that the first line has no room for.
  'aside',
  'effect',
  // Whether the other director fails too.
  'comparison',
  'repair',
  'reason',
  // A further step that the reader may skip.
  'option',
  'change',
  'cause',
  'repair',
  'planned',
  'evidence',
  // Something that the run has not checked.
  'gap',
  'failover risk',
  'gap',
  'gap',
  'remark',
] as const

/** A line of output below the first one. */
export interface OutputLine {
  /** Only `-v` shows a `detail`. */
  readonly kind: (typeof priorities)[number] | 'detail'
  readonly text: string
  /** The end of the text, if it is a command that the reader can paste. */
  readonly command?: string
  /** True if the next step refers to this line, so it is kept together with the step. */
  readonly isForStep?: boolean
  /** A wording that does not refer to the line above it. */
  readonly standalone?: string
}

export function makeLines(kind: OutputLine['kind'], texts: readonly string[]): OutputLine[] {
  return texts.map(text => ({ kind, text }))
}

/**
 * Classifies the sentences that `writeFirstLine` has left over (`rest`).
 * The first sentence of `comparison` compares the directors.
 * It gets a lower priority, so that it cannot push out the log message that follows it.
 */
export function makeCauseLines(rest: readonly string[], comparison: string = ''): OutputLine[] {
  const [compared] = splitSentences(comparison)
  return rest.map(text => ({
    kind: isAside(text) ? 'aside' : text === compared ? 'comparison' : 'cause',
    text,
  }))
}

export function listTexts(lines: readonly OutputLine[]): string[] {
  return lines.map(({ text }) => text)
}

/**
 * Keeps the most important lines, each text once and in the given order. It drops each `detail`. The best line by `priorities` is
 * chosen first, then the lines with `isForStep`, then the others by `priorities`, and then any that are left.
 */
export function fitLines(lines: readonly OutputLine[], maxLines: number): OutputLine[] {
  const candidates: OutputLine[] = lines.filter(({ kind }) => kind !== 'detail')
  const distinct: OutputLine[] = groupAlike(candidates, ({ text }) => text).map(([first]) => first)
  const queues = Map.groupBy(distinct, ({ kind }) => kind)
  const ranked: OutputLine[] = priorities.flatMap(kind => queues.get(kind)?.shift() ?? [])
  const needed: OutputLine[] = [...ranked.slice(0, 1), ...distinct.filter(({ isForStep }) => isForStep)]
  const kept = new Set(uniq([...needed, ...ranked, ...distinct]).slice(0, maxLines))
  return distinct.filter(line => kept.has(line))
}
