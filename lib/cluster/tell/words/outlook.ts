/** Sentences about the next failover of a cluster at rest. */

import { spellHint } from '../../../core/action.ts'
import { count } from '../../../core/text.ts'
import type { Look } from '../../wire/look.ts'
import { adviseWeakness, describeWeakness } from './weakness.ts'

const mostShown = 3

export function describeOutlook({ outlook }: Look): string[] {
  if (outlook === undefined) return []
  const { weaknesses, unseen, command } = outlook
  const rest = weaknesses.length - mostShown
  return [
    ...weaknesses
      .slice(0, mostShown)
      .map(each => `not safe: ${describeWeakness(each)}. ${spellHint(adviseWeakness(each, command))}`),
    ...(weaknesses.length === 0
      ? []
      : [
          `see ${rest > 0 ? `${count(rest, 'more weakness', 'more weaknesses')} and ` : ''}each failure: ${command}`,
        ]),
    ...unseen.map(({ subject, reason, actions }) =>
      [`not checked: ${subject}: ${reason}`, spellHint(actions)].filter(Boolean).join('. '),
    ),
  ]
}
