/**
 * Splits a "run": adjacent variables of a log line, in which a client may have written the separators.
 * The true split is among those that fit the format. So a value is true if all splits agree on it.
 * Each variable (`part`) has the separator `after` it. It has a `shape` (patterns) unless a client may choose any text.
 */
import type { AdjacentVariables, LogFormatPart } from './layout.ts'

/** The value of each group. undefined if the line does not prove it. */
export type LogValues = (string | undefined)[]

/** The places that a value may have: one start for each end. A text of a client only has its earliest start. */
interface Spans {
  readonly part: LogFormatPart
  readonly starts: number[]
  readonly ends: number[]
}

/** The search gets one step for each character, and so many more. So its cost stays linear. */
const extraSteps: number = 1_000
const maxKnown: number = 1_000

/**
 * Replaces the text of a run in `values` with the values of its parts. The regex group of the first part has that text.
 * A part with `needsProof`, such as $status, stays undefined unless all splits agree on it.
 */
export function splitRun(run: AdjacentVariables, values: LogValues): void {
  const text: string = values[run[0]?.group ?? 0] ?? ''
  for (const { group } of run) values[group] = undefined
  const all: Spans[] = listSpans(run, text)
  removeDeadEnds(all, text.length)
  let start: number = 0
  for (const spans of all) {
    const { needsProof, group, after } = spans.part
    const end: number = chooseEnd(spans, text, start)
    if (!needsProof || isCertain(spans, text)) values[group] = text.slice(start, end)
    start = end + after.length
  }
}

/** Returns splitRun() for the lines of one log. Most of them repeat a few texts, such as a host and its server. */
export function prepareRun(run: AdjacentVariables): (values: LogValues) => void {
  const known = new Map<string | undefined, LogValues>()
  return values => {
    const text: string | undefined = values[run[0]?.group ?? 0]
    const earlier: LogValues | undefined = known.get(text)
    if (earlier === undefined) {
      splitRun(run, values)
      if (known.size < maxKnown) known.set(text, values)
    } else for (const { group } of run) values[group] = earlier[group]
  }
}

/** Lists the possible spans of each variable, from left to right. Empty if no split fits, or if there are too many. */
function listSpans(run: AdjacentVariables, text: string): Spans[] {
  const all: Spans[] = []
  let steps: number = text.length + extraSteps
  let starts: number[] = [0]
  for (const part of run) {
    const { shape, after } = part
    const spans: Spans = { part, starts: [], ends: [] }
    const minEnd: number = all.length === run.length - 1 ? text.length : 0
    for (const start of starts) {
      const maxEnd: number = shape ? matchAt(shape.longest, text, start) : text.length
      if (shape) steps -= Math.max(1, maxEnd - start)
      for (let end = Math.max(start, minEnd); end <= maxEnd && steps >= 0; end++) {
        if (!shape) end = text.indexOf(after, end)
        if (end < 0) break
        if (end < maxEnd && after !== '' && text.charCodeAt(end) !== after.charCodeAt(0)) continue
        if (!text.startsWith(after, end)) continue
        steps -= shape && end < maxEnd ? end - start : 1
        if (shape && end < maxEnd && !shape.whole.test(text.slice(start, end))) continue
        spans.starts.push(start)
        spans.ends.push(end)
      }
      if (!shape || steps < 0) break
    }
    if (steps < 0 || spans.ends.length === 0) return []
    all.push(spans)
    starts = spans.ends.map(end => end + after.length)
    if (shape && starts.length > 1) starts = [...new Set(starts)].sort((one, other) => one - other)
  }
  return all
}

/** Goes from right to left, and keeps the spans after which the rest of the text fits. */
function removeDeadEnds(all: readonly Spans[], length: number): void {
  let canStart = (at: number): boolean => at === length
  for (const { part, starts, ends } of all.toReversed()) {
    let kept: number = 0
    for (let at = 0; at < ends.length; at++) {
      if (!canStart((ends[at] ?? 0) + part.after.length)) continue
      starts[kept] = starts[at] ?? 0
      ends[kept++] = ends[at] ?? 0
    }
    if (kept < ends.length) {
      starts.length = kept
      ends.length = kept
    }
    const many: Set<number> | undefined = part.shape && kept > 1 ? new Set(starts) : undefined
    canStart = part.shape ? at => many?.has(at) ?? at === starts[0] : at => at <= (ends[kept - 1] ?? -1)
  }
}

/** Chooses where a value ends. Of several splits, it takes that of an ordinary request, whose text `usual` matches. */
function chooseEnd({ part: { shape, usual }, starts, ends }: Spans, text: string, start: number): number {
  if (ends.length === 1) return ends[0] ?? start
  if (shape) return ends[starts.lastIndexOf(start)] ?? start
  const minEnd: number = Math.max(start, usual ? matchAt(usual, text, start) : 0)
  return ends.find(end => end >= minEnd) ?? ends.at(-1) ?? start
}

function isCertain({ part, starts, ends }: Spans, text: string): boolean {
  if (ends.length === 1) return true
  const values: string[] = ends.map((end, at) => text.slice(starts[at], end))
  return new Set(part.shape?.isList ? values.map(readLast) : values).size === 1
}

/** Returns the end of the match, or -1. */
function matchAt(sticky: RegExp, text: string, start: number): number {
  sticky.lastIndex = start
  return sticky.test(text) ? sticky.lastIndex : -1
}

/** Returns the last item of a list in an upstream variable: that of the last server that nginx has tried. */
export function readLast(list: string | undefined): string | undefined {
  const last: string | undefined = list?.slice(list.lastIndexOf(' ') + 1)
  return last === '-' ? '' : last
}
