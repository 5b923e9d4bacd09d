/**
 * A sentence or a part of one. Its placeholders are filled in when it is printed: the reader of a check sees "this host", and
 * the reader of `lvs-checks status` sees "web1". Plain JSON, so that an agent can send it.
 */
export type Phrase = string | { readonly parts: readonly (string | Placeholder)[] }

export interface Placeholder {
  /**
   * `host`: the director or real server that the check runs on, or whose file it reads. `asker`: the host that asks from
   * outside. `peer`, `pair`: the other director of a comparison, and both. `address`: an address of a director or real server.
   * `forecast`: what clients would get, which the short form omits.
   */
  readonly of: 'host' | 'asker' | 'peer' | 'pair' | 'address' | 'forecast'
  /** What the reader of a single check sees. */
  readonly text: string
  readonly address?: string
}

/** A template that keeps the placeholders of its values: say`keepalived is not running on ${thisHost}`. */
export function say(texts: TemplateStringsArray, ...values: readonly (Phrase | number)[]): Phrase {
  const parts: Parts = []
  // A large cluster makes tens of thousands of phrases, and flatMap() is slow.
  texts.forEach((text, at) => {
    append(parts, text)
    append(parts, values[at] ?? '')
  })
  return toPhrase(parts)
}

export function joinPhrases(phrases: readonly (Phrase | number)[], separator = ''): Phrase {
  const parts: Parts = []
  phrases.forEach((phrase, at) => {
    if (at > 0) append(parts, separator)
    append(parts, phrase)
  })
  return toPhrase(parts)
}

type Parts = (string | Placeholder)[]

/** Joins each text with the text before it. */
function append(parts: Parts, phrase: Phrase | number | Placeholder): void {
  const last = parts.at(-1)
  if (typeof phrase !== 'object') {
    if (typeof last === 'string') parts[parts.length - 1] = last + phrase
    else if (phrase !== '') parts.push(String(phrase))
  } else if ('parts' in phrase) for (const part of phrase.parts) append(parts, part)
  else parts.push(phrase)
}

function toPhrase(parts: Parts): Phrase {
  const [first = ''] = parts
  return parts.length < 2 && typeof first === 'string' ? first : { parts }
}

/** Lists phrases in a sentence, as joinWords() lists words. */
export function listPhrases(items: readonly Phrase[], most = 5): Phrase {
  const shown = items.length > most + 1 ? [...items.slice(0, most), `${items.length - most} more`] : items
  const [last = ''] = shown.slice(-1)
  return shown.length < 2 ? last : say`${joinPhrases(shown.slice(0, -1), ', ')} and ${last}`
}

export function placeholder(of: Exclude<Placeholder['of'], 'address'>, text: string): Phrase {
  return { parts: [{ of, text }] }
}

export const thisHost = placeholder('host', 'this host')
export const thisDirector = placeholder('host', 'this director')
export const askingHost = placeholder('asker', 'this host')

/** An address that `lvs-checks status` may know the name of. @param text the address with a port */
export function hostAt(address: string, text = address): Phrase {
  return { parts: [{ of: 'address', text, address }] }
}

export function partsOf(phrase: Phrase | number): readonly (string | Placeholder)[] {
  return typeof phrase === 'object' ? phrase.parts : [String(phrase)]
}

/** Fills in the placeholders; by default for the reader of a single check. */
export function spell(phrase: Phrase, fill = ({ text }: Placeholder): string => text): string {
  if (typeof phrase === 'string') return phrase
  return phrase.parts.map(part => (typeof part === 'string' ? part : fill(part))).join('')
}

/** The same without the forecast. */
export function spellBriefly(phrase: Phrase): string {
  return spell(phrase, ({ of, text }) => (of === 'forecast' ? '' : text))
}
