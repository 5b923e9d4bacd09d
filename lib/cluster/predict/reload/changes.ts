/** Describes the edits of a reload in the terms of keepalived.conf. */
import { orderBy } from '@lvs/host/data'
import { hidden } from '@lvs/host/keepalived-conf'
import { joinWords, shorten } from '@lvs/plugin/text'
import type { OutlineEntry } from '#wire/description/outline-entries.ts'
import type { PredictedChange } from '../prediction.ts'
import type { PendingReload } from './pending.ts'
import { effects } from './simulation/effects.ts'
import type { Edit } from './simulation/plan.ts'

/**
 * Lists the changes that a reload makes, worst first. The mistakes that make keepalived refuse the file or exit come first.
 * With reload_check_config, a failed test refuses the file (`test fails`). If only the new file has it, keepalived exits
 * (`strict`).
 */
export function listReloadChanges({ plan, mistakes, testFailure }: PendingReload): PredictedChange[] {
  const causes =
    plan.result === 'strict' || plan.result === 'test fails'
      ? [testFailure ?? []].flat()
      : mistakes.filter(({ isFatal }) => isFatal)
  const effect = plan.result === 'test fails' ? 'refused' : 'fatal'
  const edits = plan.edits.toSorted(orderBy(each => effects.indexOf(each.effect)))
  return [...causes.map(({ text }) => ({ effect, subject: text })), ...edits.map(describeEdit)]
}

/** Describes one edit. An entry is `[keyword, value, checksum of the hidden words, block]`. A line of a list has no keyword. */
export function describeEdit({ effect, within, before, after }: Edit): PredictedChange {
  const blocks = within.map(formatEntry).toReversed()
  const [line] = [...after, ...before]
  if (line === undefined) return { effect, subject: blocks.join(' of ') }
  const [keyword, , , block] = line
  if (keyword === '' || block !== undefined) {
    const subject =
      keyword === ''
        ? `${formatEntry(line)} in ${blocks.join(' of ')}`
        : [formatEntry(line), ...blocks].join(' of ')
    const isPlain = effect === 'added' || effect === 'removed'
    const detail = before.length === 0 ? 'added' : after.length === 0 ? 'removed' : 'repeated'
    return { effect, subject, detail: isPlain ? undefined : detail }
  }
  return {
    effect,
    subject: blocks.join(' of ') || 'the top level',
    detail: describeLines(keyword, before, after),
  }
}

/** Describes changed lines, such as `weight 1 becomes 0`. */
function describeLines(
  keyword: string,
  before: readonly OutlineEntry[],
  after: readonly OutlineEntry[],
): string {
  const list = (lines: readonly OutlineEntry[]) => joinWords(lines.map(formatEntry), 3)
  if (before.length === 0) return `${list(after)} is new`
  if (after.length === 0) return `${list(before)} is gone`
  const [old, current] = [before, after].map(lines => joinWords(lines.map(formatValue), 3))
  if (old === current) return `${keyword} gets another value`
  return old === '' || current === ''
    ? `${list(before)} becomes ${list(after)}`
    : `${keyword} ${old} becomes ${current}`
}

function formatEntry(entry: OutlineEntry): string {
  return `${entry[0]} ${formatValue(entry)}`.trim()
}

function formatValue([, shown, checksum]: OutlineEntry): string {
  return `${shorten(shown, 100)}${checksum === '' ? '' : ` ${hidden}`}`.trim()
}
