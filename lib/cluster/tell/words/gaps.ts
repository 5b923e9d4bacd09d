/** Sentences about the sources and hosts that a run has not checked. */

import { spellHint } from '../../../core/action.ts'
import { type Gap, gapLimit, mentionGaps } from '../../../core/gap.ts'
import { count, joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'

interface Unchecked {
  readonly subject: string
  readonly reason: string
  readonly hint: string | undefined
}

/** Each subject once, with its hosts. */
function listUnchecked({ gaps, isOneHost }: Cluster): Unchecked[] {
  return [...Map.groupBy(gaps, ({ subject }) => subject).values()].flatMap(same => {
    const hosts = isOneHost ? '' : ` for ${joinWords([...new Set(same.map(({ host }) => host))], 3)}`
    return same
      .slice(0, 1)
      .map(({ subject, reason, actions }) => ({ subject: subject + hosts, reason, hint: spellHint(actions) }))
  })
}

/** The end of a sentence that says that all is well: ` (not checked: traffic control for r1)`. */
export function mentionUnchecked(cluster: Cluster, more: readonly Gap[] = []): string {
  const agents =
    cluster.skipped === undefined ? [] : [`the agents of ${count(cluster.skipped, 'real server')}`]
  return mentionGaps([...[...listUnchecked(cluster), ...more].map(({ subject }) => subject), ...agents])
}

export function describeGaps(cluster: Cluster): string[] {
  return listUnchecked(cluster)
    .slice(0, gapLimit)
    .map(({ subject, reason, hint }) => `not checked: ${subject}: ${reason}${hint ? `. ${hint}` : ''}`)
}

export function describeUnreadFilters({ directors, realServers }: Cluster): string[] {
  const unread = [...directors, ...realServers].filter(({ filterGrant }) => filterGrant !== undefined)
  return [...Map.groupBy(unread, ({ filterGrant }) => filterGrant)].slice(0, 3).map(([command, same]) => {
    const hosts: string = joinWords([...new Set(same.map(({ name }) => name))])
    return `the packet filter of ${hosts} was not checked${command ? `. Run there as root: ${command}` : ''}`
  })
}

export function describeSkipped({ skipped }: Cluster): string[] {
  if (skipped === undefined) return []
  return [`the agents of ${count(skipped, 'real server')} were not asked: use a larger --max-hosts`]
}
