import { nearest } from '../text/nearest.ts'

/** Words for the same thing, one line for each meaning: `url uri path`. The first word that names an option is suggested. */
export type Synonyms = readonly string[]

/**
 * Returns the option that an unknown name or letter probably means, for "did you mean". `names` are the long names of the
 * check. A name may be a typo of an option or of its synonym, but a letter must be listed in `synonyms`.
 */
export function findSynonym(
  written: string,
  names: readonly string[],
  synonyms: Synonyms,
): string | undefined {
  const lines = synonyms.map(line => line.split(' '))
  const optionOf = (words: readonly string[]) => words.find(word => names.includes(word))
  const known = lines.filter(words => optionOf(words) !== undefined)
  const word = written.length === 1 ? written : nearest(written, [...names, ...known.flat()])
  if (word === undefined || names.includes(word)) return word
  return optionOf(known.find(words => words.includes(word)) ?? [])
}
