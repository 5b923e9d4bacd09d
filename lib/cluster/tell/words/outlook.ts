/** Sentences about the next failover of a cluster at rest. */

import { type Action, elsewhere, look, spellHint } from '../../../core/action.ts'
import { count } from '../../../core/text.ts'
import type { RestingOutlook } from '../../diagnose/at-rest.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Weakness } from '../../predict/outlook/outlook.ts'
import { writeCommandLine } from '../../site/options/command-line.ts'
import { describeGap } from './gaps.ts'

const mostShown = 3

export function describeOutlook(outlook: RestingOutlook | undefined, { naming }: Cluster): string[] {
  if (outlook === undefined) return []
  const { weaknesses, unseen } = outlook
  const command = writeCommandLine('what-if', naming)
  const rest = weaknesses.length - mostShown
  const more = rest > 0 ? `${count(rest, 'more weakness', 'more weaknesses')} and ` : ''
  return [
    ...weaknesses
      .slice(0, mostShown)
      .map(
        each =>
          `not safe: ${describeWeakness(each)}. ${spellHint(adviseWeakness(each, command).filter(({ isLasting }) => !isLasting))}`,
      ),
    ...(weaknesses.length === 0 ? [] : [`see ${more}each failure: ${command}`]),
    ...unseen.map(describeGap),
  ]
}

/** `if chk_haproxy fails on lvs1, 192.0.2.10 stays there, and clients get no answer. The reason: …` */
export function describeWeakness({ conditions, failures, text, because }: Weakness): string {
  if (conditions.length === 0) return text
  const more = failures > 1 ? ` (and in ${count(failures - 1, 'more failure')})` : ''
  return `if ${conditions[0]}${more}, ${text}${because === undefined ? '' : `. The reason: ${because}`}`
}

/**
 * There is always one thing to do.
 * @param command the call of `lvs-checks what-if` for this cluster
 */
export function adviseWeakness({ actions, location }: Weakness, command: string): Action[] {
  const placed = actions.map((action, at) =>
    elsewhere(
      at > 0 || location === undefined ? action : { ...action, text: `${action.text} (${location})` },
    ),
  )
  return placed.length > 0 ? placed.slice(0, 2) : [elsewhere(look('See each failure', command))]
}
