/** Sentences about the sources and hosts that a run has not checked. */

import { spellHint } from '../../../core/action.ts'
import { type Gap, gapLimit, mentionGaps } from '../../../core/gap.ts'
import { count, joinWords } from '../../../core/text.ts'
import type { Look } from '../../wire/look.ts'

interface Unchecked {
  readonly subject: string
  readonly reason: string
  readonly hint: string | undefined
}

/** Each subject once, with its hosts. */
function listUnchecked({ reports, layout }: Look): Unchecked[] {
  const all = reports.flatMap(({ host, unchecked = [] }) => unchecked.map(gap => ({ ...gap, host })))
  return [...Map.groupBy(all, ({ subject }) => subject).values()].flatMap(same => {
    const hosts = layout.isOneHost ? '' : ` for ${joinWords([...new Set(same.map(({ host }) => host))], 3)}`
    return same
      .slice(0, 1)
      .map(({ subject, reason, actions }) => ({ subject: subject + hosts, reason, hint: spellHint(actions) }))
  })
}

/** The end of a sentence that says that all is well: ` (not checked: traffic control for r1)`. */
export function mentionUnchecked(facts: Look, more: readonly Gap[] = []): string {
  const agents = facts.skipped === undefined ? [] : [`the agents of ${count(facts.skipped, 'real server')}`]
  return mentionGaps([...[...listUnchecked(facts), ...more].map(({ subject }) => subject), ...agents])
}

export function describeGaps(facts: Look): string[] {
  return listUnchecked(facts)
    .slice(0, gapLimit)
    .map(({ subject, reason, hint }) => `not checked: ${subject}: ${reason}${hint ? `. ${hint}` : ''}`)
}

export function describeUnreadFilters({ reports }: Look): string[] {
  const unread = reports.filter(({ filterGrant }) => filterGrant !== undefined)
  return [...Map.groupBy(unread, ({ filterGrant }) => filterGrant)].slice(0, 3).map(([command, same]) => {
    const hosts: string = joinWords([...new Set(same.map(({ host }) => host))])
    return `the packet filter of ${hosts} was not checked${command ? `. Run there as root: ${command}` : ''}`
  })
}

export function describeSkipped({ skipped }: Look): string[] {
  if (skipped === undefined) return []
  return [`the agents of ${count(skipped, 'real server')} were not asked: use a larger --max-hosts`]
}
