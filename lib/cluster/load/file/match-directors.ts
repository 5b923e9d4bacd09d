/** Joins the directors on the command line with those of a site file for the six checks, so that the first command works again. */

import { listPathParts } from '@lvs/objects/plan'
import type { SiteDirector } from '@lvs/objects/site'

export interface MatchedDirectors<Word> {
  readonly directors: readonly Word[]
  readonly notes: readonly string[]
}

/**
 * Gives each director of the command line the settings of its entry. Copies are the whole cluster, so an entry without a
 * copy is skipped. Hosts are added to those of the site file.
 */
export function matchDirectors<Word extends { readonly director: SiteDirector }>(
  words: readonly Word[],
  entries: readonly SiteDirector[],
): MatchedDirectors<Word | { readonly director: SiteDirector }> {
  const free = new Set(entries)
  const found = new Map<Word, SiteDirector>()
  const match = (word: Word, entry: SiteDirector | undefined): void => {
    if (entry !== undefined && free.delete(entry)) found.set(word, entry)
  }
  for (const word of words) match(word, findEntry(word.director, [...free]))
  const unnamed: Word[] = words.filter(
    word => !found.has(word) && word.director.config && !word.director.name,
  )
  const notes: string[] = []
  // The user has renamed them in the site file.
  if (unnamed.length === free.size)
    for (const word of unnamed) {
      const [entry = {}] = free
      match(word, entry)
      const [name, file] = [entry.name ?? entry.address, word.director.config]
      notes.push(`${file} counts as the copy of ${name}. To confirm that, write ${name}=${file}`)
    }
  const hasCopies: boolean = words.every(({ director }) => director.config !== undefined)
  const others: SiteDirector[] = [...free]
  if (hasCopies)
    for (const { name, address } of others)
      notes.push(
        `the director ${name ?? address} is not monitored, because the command line has no copy for it`,
      )
  const joined = words.map(word => ({ ...word, director: join(word.director, found.get(word)) }))
  const added = hasCopies ? [] : others.map(({ config: _, ...director }) => ({ director }))
  return { directors: [...joined, ...added], notes }
}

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
