/**
 * A sentence or a part of one. Its placeholders are filled in when it is printed: the reader of a check sees "this host", and
 * a report about several hosts can show "web1". It is plain JSON, so it can be sent to another host.
 */
export type Phrase = string | { readonly parts: readonly (string | Placeholder)[] }

/** A part of a phrase that a report about several hosts may replace. */
export interface Placeholder {
  /**
   * `host`: the host that the check runs on, or whose file it reads. `asker`: the host that probes from outside.
   * `peer`, `pair`: the other host of a comparison, and both. `address`: an address whose host may have a known name.
   * `forecast`: the expected impact, which a long first line omits.
   */
  readonly of: 'host' | 'asker' | 'peer' | 'pair' | 'address' | 'forecast'
  /** What the reader of a single check sees. */
  readonly text: string
  readonly address?: string
}

/** A template that keeps the placeholders of its values: say`sshd is not running on ${thisHost}`. */
export function say(texts: TemplateStringsArray, ...values: readonly (Phrase | number)[]): Phrase {
  const parts: Parts = []
  // One run may make tens of thousands of phrases, and flatMap() is slow.
  texts.forEach((text, at) => {
    append(parts, text)
    append(parts, values[at] ?? '')
  })
  return toPhrase(parts)
}

/** Joins phrases into one, and keeps their placeholders. */
export function joinPhrases(phrases: readonly (Phrase | number)[], separator = ''): Phrase {
  const parts: Parts = []
  phrases.forEach((phrase, at) => {
    if (at > 0) append(parts, separator)
    append(parts, phrase)
  })
  return toPhrase(parts)
}

type Parts = (string | Placeholder)[]

/** Appends a phrase to `parts`, and merges adjacent texts. */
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

/** Fills in the placeholders; by default for the reader of a single check. */
export function formatPhrase(phrase: Phrase, fill = ({ text }: Placeholder): string => text): string {
  if (typeof phrase === 'string') return phrase
  return phrase.parts.map(part => (typeof part === 'string' ? part : fill(part))).join('')
}

/** Fills in the placeholders, and omits the forecast. */
export function formatPhraseBriefly(phrase: Phrase): string {
  return formatPhrase(phrase, ({ of, text }) => (of === 'forecast' ? '' : text))
}
