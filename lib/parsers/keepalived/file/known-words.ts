import { nearest } from '../../../core/nearest.ts'
import { indexKeywords } from '../keyword.ts'
import { rootKeywords } from '../keywords/root.ts'

let keywords: ReadonlyMap<string, unknown> | undefined

/** Whether a word is a keyword, or a typo of one. Any other word at the beginning of a line may be a password. */
export function looksLikeKeyword(written: string, typos?: number): boolean {
  const word: string = withoutAccents(written)
  keywords ??= indexKeywords(rootKeywords)
  if (keywords.has(word)) return true
  if (!/^(?:[a-z_]{3,40}|[A-Z_]{3,40})$/.test(word)) return false
  const similar = [...keywords.keys()].filter(
    each => each[0] === word[0] && Math.abs(each.length - word.length) <= 2,
  )
  return nearest(word, similar, typos) !== undefined
}

export function withoutAccents(text: string): string {
  return text.normalize('NFD').replace(/[\u0300-\u036f]/g, '')
}
