import { joinPhrases, type Phrase, type Placeholder, say } from '@lvs/plugin/text'

/** Lists phrases in a sentence, as joinWords() lists words. */
export function listPhrases(items: readonly Phrase[], max = 5): Phrase {
  const shown = items.length > max + 1 ? [...items.slice(0, max), `${items.length - max} more`] : items
  const [last = ''] = shown.slice(-1)
  return shown.length < 2 ? last : say`${joinPhrases(shown.slice(0, -1), ', ')} and ${last}`
}

export function placeholder(of: Exclude<Placeholder['of'], 'address'>, text: string): Phrase {
  return { parts: [{ of, text }] }
}

export const thisHost = placeholder('host', 'this host')
export const thisDirector = placeholder('host', 'this director')
export const requestingHost = placeholder('asker', 'this host')

/**
 * Returns a placeholder for an address, which `lvs-checks status` replaces if it knows the name.
 * @param text the address with a port
 */
export function hostAt(address: string, text = address): Phrase {
  return { parts: [{ of: 'address', text, address }] }
}

export function partsOf(phrase: Phrase | number): readonly (string | Placeholder)[] {
  return typeof phrase === 'object' ? phrase.parts : [String(phrase)]
}
