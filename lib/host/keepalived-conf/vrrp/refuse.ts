/** Finds VRRP blocks that keepalived skips as a whole: a missing or duplicate name, or a second list of members. */

import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { Keyword } from '../keyword.ts'
import { nameOf } from '../report.ts'
import { textOf } from '../tree.ts'

type Refuse = NonNullable<Keyword['refuse']>

const rule = 'vrrp-block-refused'

/**
 * Refuses a block unless its name is a single word that no other block of its kind has. keepalived skips such a block.
 */
export const refuseUnnamed: Refuse = ([{ text: kind, mark }, name, more], seen) => {
  const key = `${kind} ${name?.text}`
  const refuse = (problem: string, hint: string, at = name?.mark ?? mark): Diagnostic => {
    return { rule, text: `${problem}: keepalived skips the whole block`, mark: at, hint: [fix(hint)] }
  }
  if (name === undefined) return refuse(`${kind} has no name`, `Write: ${kind} NAME {`)
  if (more !== undefined)
    return refuse(`${kind} ${nameOf(name.text)} has more than a name`, `Write: ${kind} NAME {`, more.mark)
  if (seen.has(key)) return refuse(`${kind} ${nameOf(name.text)} is defined already`, 'Give it its own name')
  seen.add(key)
  return undefined
}

/** Refuses a second list of members. keepalived skips it, and treats its brace as the end of the enclosing block. */
export const refuseSecondGroup: Refuse = ([{ mark }], seen, outer) => {
  const place = textOf(outer.at(-1)?.words ?? [])
  const key = `group of ${place}`
  if (!seen.has(key)) {
    seen.add(key)
    return undefined
  }
  const text = `${nameOf(place)} has a second group block: its brace ends the enclosing block, what follows is lost`
  return { rule, text, mark, hint: [fix('Put all members into one group block')] }
}
