import { nearest } from '@lvs/plugin/text'
import { indexKeywords } from '../keyword.ts'
import { rootKeywords } from '../keywords/root.ts'

/** The keywords, by their normal form. */
let keywords: ReadonlyMap<string, string> | undefined

/**
 * Returns the keyword that a word is, or is a typo of: `lb_kind` for `lb_knd`, `LB-KIND` and `lb.kind`.
 * `typos` is the maximum number of wrong letters. Callers mask any other word, because it may be a password.
 */
export function guessKeyword(written: string, typos?: number): string | undefined {
  keywords ??= new Map(
    indexKeywords(rootKeywords)
      .keys()
      .map(key => [normalize(key), key]),
  )
  const word: string = withoutAccents(written)
  const plain: string = normalize(word)
  const isUsual: boolean = /^(?:[a-z_]+|[A-Z_]+)$/.test(word)
  if (!isUsual && !plain.includes('_')) return undefined
  if (keywords.has(plain) || !/^[a-z_]{3,40}$/.test(plain)) return keywords.get(plain)
  const similar = [...keywords.keys()].filter(
    key => key[0] === plain[0] && Math.abs(key.length - plain.length) <= 2,
  )
  // A word with mixed case or punctuation may be a password, so it may differ in at most two letters.
  return keywords.get(nearest(plain, similar, typos ?? (isUsual ? undefined : 2)) ?? '')
}

/** `lb_kind` for `LB-KIND` and `lbKind`. */
function normalize(word: string): string {
  return word.replace(/[-.]|(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase()
}

export function looksLikeKeyword(written: string, typos?: number): boolean {
  return guessKeyword(written, typos) !== undefined
}

export function withoutAccents(text: string): string {
  return text.normalize('NFD').replace(/[\u0300-\u036f]/g, '')
}
