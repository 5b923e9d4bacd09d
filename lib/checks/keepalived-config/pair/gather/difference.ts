import type { LineMark } from '@lvs/host/data'
import { elsewhere, fix, type Values } from '@lvs/host/findings'
import type { DescribedInstance, Diagnostic } from '@lvs/host/keepalived-conf'
import { formatPhrase, type Phrase, say } from '@lvs/plugin/text'
import { directors, opposite, type Side } from '../directors.ts'
import type { differenceRules } from '../rules.ts'

export type DifferenceRule = keyof typeof differenceRules
/** A setting in which the files of two directors do not fit together, with its fixes. */
export type PeerDifference = Diagnostic<DifferenceRule, Phrase> & {
  /** The texts of its hint, for a caller that knows the names of both directors. */
  readonly fixes: readonly Phrase[]
}

/** The name of an instance, or both if they differ. */
export function nameOf(own: DescribedInstance, peer: DescribedInstance): Phrase {
  return own.name === peer.name ? own.name : say`${own.name} (${peer.name} on ${directors.peer})`
}

/**
 * Returns a sentence such as `VI_1 has advert_int 1 on this director, but 2 on the other`.
 * @param subject `VI_1 has`
 */
export function contrast(subject: Phrase, own: Phrase | number, peer: Phrase | number): Phrase {
  return say`${subject} ${own} on ${directors.own}, but ${peer} on ${directors.other}`
}

export function useSame(setting: string): string {
  return `Use the same ${setting} on both directors`
}

/**
 * Builds a difference, with its places in both files.
 * @param fixes the text of each names the director that it is for
 */
export function difference(
  rule: DifferenceRule,
  text: Phrase,
  fixes: Phrase | readonly Phrase[],
  [own, peer]: readonly (LineMark | undefined)[],
  values: Values = {},
): PeerDifference {
  return {
    rule,
    text,
    fixes: [fixes].flat(),
    hint: [fixes].flat().map(phrase => elsewhere(fix(formatPhrase(phrase)))),
    mark: own ?? peer,
    related: own && peer && [{ mark: peer, text: formatPhrase(directors.peer) }],
    values,
  }
}

/** Something that only one director has. */
interface Surplus {
  readonly has: Side
  readonly mark: LineMark | undefined
  /** The block of each director that should contain it. */
  readonly within?: Readonly<Record<Side, { readonly mark: LineMark }>>
  readonly values?: Values
}

/** Builds a difference such as `VIP 192.0.2.10 of VI_1 is missing from the other director`. */
export function missing(
  rule: DifferenceRule,
  subject: Phrase,
  surplus: Surplus,
  effect = '',
): PeerDifference {
  const { has, mark, within, values } = surplus
  const lacks = opposite(has)
  const place = within?.[lacks].mark
  const marks = has === 'own' ? ([mark, place] as const) : ([place, mark] as const)
  const text = say`${subject} is missing from ${directors[lacks]}${effect}`
  const hint = say`Add it to ${directors[lacks]}, or remove it from ${directors[has]}, which cuts off its clients`
  return difference(rule, text, hint, marks, { missingFrom: lacks, ...values })
}

/** Matches two lists by key. Returns what both directors have, and what only one of them has. */
export function pairUp<T>(own: readonly T[], peer: readonly T[], keyOf: (item: T) => string) {
  const ours = new Map(own.map(item => [keyOf(item), item]))
  const theirs = new Map(peer.map(item => [keyOf(item), item]))
  const both: (readonly [T, T])[] = []
  const surplus: { readonly item: T; readonly has: Side }[] = []
  for (const [key, item] of ours) {
    const other = theirs.get(key)
    if (other === undefined) surplus.push({ item, has: 'own' })
    else both.push([item, other])
  }
  for (const [key, item] of theirs) if (!ours.has(key)) surplus.push({ item, has: 'peer' })
  return { both, surplus }
}
