import { type Action, elsewhere, look } from '../../../core/action.ts'
import { count } from '../../../core/text.ts'
import type { Weakness } from '../../predict/outlook/weakness.ts'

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
export function adviseWeakness({ actions, place }: Weakness, command: string): Action[] {
  const placed = actions.map((action, at) =>
    elsewhere(at > 0 || place === undefined ? action : { ...action, text: `${action.text} (${place})` }),
  )
  return placed.length > 0 ? placed.slice(0, 2) : [elsewhere(look('See each failure', command))]
}
