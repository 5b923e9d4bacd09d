import type { Mark } from '../../../../core/mark.ts'
import type { Diagnostic } from '../../../../parsers/keepalived/diagnostic.ts'
import type { VrrpInstance } from '../../../../parsers/keepalived/model.ts'
import type { pairRules } from '../../rules.ts'

export type Rule = keyof typeof pairRules

/** How sentences name the two directors. */
export const directors = { own: 'this director', peer: 'the other director' } as const

/** The name of an instance, or both if they differ. */
export function nameOf(own: VrrpInstance, peer: VrrpInstance): string {
  return own.name === peer.name ? own.name : `${own.name} (${peer.name} on ${directors.peer})`
}

/** `VI_1 has advert_int 1 on this director, but 2 on the other`. */
export function describe(own: VrrpInstance, peer: VrrpInstance, here: string, there: string): string {
  return `${nameOf(own, peer)} has ${here} on ${directors.own}, but ${there} on the other`
}

/** A difference, with its places in both files. */
export function difference(
  rule: Rule,
  text: string,
  hint: string,
  own: Mark | undefined,
  peer: Mark | undefined,
): Diagnostic {
  return {
    rule,
    text,
    hint,
    mark: own ?? peer,
    related: own && peer && [{ mark: peer, text: directors.peer }],
  }
}

/** Something that only one director has. */
export interface Surplus {
  readonly has: 'own' | 'peer'
  readonly mark: Mark | undefined
  /** The block of each director that should contain it. */
  readonly within?: Readonly<Record<'own' | 'peer', { readonly mark: Mark }>>
}

/** `VIP 192.0.2.10 of VI_1 is missing from the other director`. */
export function missing(rule: Rule, subject: string, surplus: Surplus, effect = ''): Diagnostic {
  const { has, mark, within } = surplus
  const lacks = has === 'own' ? 'peer' : 'own'
  const place = within?.[lacks].mark
  const marks = has === 'own' ? ([mark, place] as const) : ([place, mark] as const)
  return difference(
    rule,
    `${subject} is missing from ${directors[lacks]}${effect}`,
    `Add it to ${directors[lacks]}, or remove it from ${directors[has]}`,
    ...marks,
  )
}

/** What both directors have, and what only one of them has, by key. */
export function pairUp<T>(own: readonly T[], peer: readonly T[], keyOf: (item: T) => string) {
  const ours = new Map(own.map(item => [keyOf(item), item]))
  const theirs = new Map(peer.map(item => [keyOf(item), item]))
  const both: (readonly [T, T])[] = []
  const surplus: { readonly item: T; readonly has: 'own' | 'peer' }[] = []
  for (const [key, item] of ours) {
    const other = theirs.get(key)
    if (other === undefined) surplus.push({ item, has: 'own' })
    else both.push([item, other])
  }
  for (const [key, item] of theirs) if (!ours.has(key)) surplus.push({ item, has: 'peer' })
  return { both, surplus }
}
