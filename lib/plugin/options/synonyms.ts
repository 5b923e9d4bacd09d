import { nearest } from '../text/nearest.ts'

/** Words for the same thing, one line for each meaning: `url uri path`. The first word that names an option is suggested. */
export type Synonyms = readonly string[]

/** The option in a table that a user of another check or program means with this word or letter. */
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
