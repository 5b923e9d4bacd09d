/** Joins the directors on the command line with the entries of a site file. Only the classic mode (six checks) allows both. */

import { listPathParts } from '@lvs/objects/plan'
import type { SiteDirector } from '@lvs/objects/site'

export interface MatchedDirectors<Word> {
  readonly directors: readonly Word[]
  readonly notes: readonly string[]
}

/**
 * Gives each director of the command line (a word) the settings of its entry in the site file.
 * If each word names a copy of keepalived.conf (`config`), the words are the whole cluster, and other entries only get a note.
 * Otherwise the other entries are directors too.
 */
export function matchDirectors<Word extends { readonly director: SiteDirector }>(
  words: readonly Word[],
  entries: readonly SiteDirector[],
): MatchedDirectors<Word | { readonly director: SiteDirector }> {
  const unmatched = new Set(entries)
  const found = new Map<Word, SiteDirector>()
  const match = (word: Word, entry: SiteDirector | undefined): void => {
    if (entry !== undefined && unmatched.delete(entry)) found.set(word, entry)
  }
  for (const word of words) match(word, findEntry(word.director, [...unmatched]))
  const unnamed: Word[] = words.filter(
    word => !found.has(word) && word.director.config && !word.director.name,
  )
  const notes: string[] = []
  // If as many copies as entries are left, the user has probably renamed the directors. They are matched in their order.
  if (unnamed.length === unmatched.size)
    for (const word of unnamed) {
      const [entry = {}] = unmatched
      match(word, entry)
      const [name, file] = [entry.name ?? entry.address, word.director.config]
      notes.push(`${file} counts as the copy of ${name}. To confirm that, write ${name}=${file}`)
    }
  const hasCopies: boolean = words.every(({ director }) => director.config !== undefined)
  const others: SiteDirector[] = [...unmatched]
  if (hasCopies)
    for (const { name, address } of others)
      notes.push(
        `the director ${name ?? address} is not monitored, because the command line has no copy for it`,
      )
  const joined = words.map(word => ({ ...word, director: join(word.director, found.get(word)) }))
  const added = hasCopies ? [] : others.map(({ config: _, ...director }) => ({ director }))
  return { directors: [...joined, ...added], notes }
}

/** Finds the entry with the name or address of a word. Without a name, a part of the path of its copy counts too. */
function findEntry(word: SiteDirector, entries: readonly SiteDirector[]): SiteDirector | undefined {
  const names: (string | undefined)[] =
    word.name === undefined ? [word.address, ...listPathParts(word)] : [word.name, word.address]
  return names
    .flatMap(each => (each ? entries.filter(({ name, address }) => name === each || address === each) : []))
    .at(0)
}

function join(word: SiteDirector, entry: SiteDirector | undefined): SiteDirector {
  if (entry === undefined) return word
  return {
    ...entry,
    name: entry.name ?? word.name,
    address: (word.name && word.address) ?? entry.address ?? word.address,
    config: word.config,
    'config-id': word['config-id'] ?? entry['config-id'],
  }
}
