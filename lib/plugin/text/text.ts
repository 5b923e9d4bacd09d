/** Makes text from outside safe for plugin output, and formats counts and lists for sentences. */

/**
 * Characters that plugin output must not contain, and what replaces them. `|` starts the perfdata. Control characters
 * cut or reorder the text in some monitoring systems. `<` and `>` are markup in a web interface.
 */
const replacements: Readonly<Record<string, string>> = {
  '|': '¦',
  '<': '‹',
  '>': '›',
  '\n': '\\n',
  '\r': '\\r',
  '\t': ' ',
}

/** Printable ASCII without `|`, `<` and `>`. */
const harmless = /^[ -;=?-{}~]*$/

/** Makes any text one line that is safe in Nagios, Icinga, NRPE and a terminal. */
export function clean(text: string): string {
  // Most texts are harmless. The other pattern needs Unicode's tables and takes a millisecond to compile.
  if (harmless.test(text)) return text
  return text
    .replace(
      /[|<>]|[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cn}]|[\udc80-\udcff]/gu,
      character => replacements[character] ?? escapeCharacter(character),
    )
    .toWellFormed()
}

function escapeCharacter(character: string): string {
  const point = character.codePointAt(0) ?? 0
  // These code points stand for a byte that is not UTF-8.
  const code = point >= 0xdc80 && point <= 0xdcff ? point - 0xdc00 : point
  return code <= 0xff ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u{${code.toString(16)}}`
}

/** Cuts a text to `max` characters, the last of them `…`. Never splits a surrogate pair. */
export function shorten(text: string, max: number): string {
  if (text.length <= max) return text
  return `${text
    .slice(0, max - 1)
    .toWellFormed()
    .replace(/\ufffd$/, '')}…`
}

/** Puts text from outside in quotes, cleaned and shortened. */
export function quote(text: string, max = 80): string {
  return `'${shorten(clean(text.slice(0, max + 2)), max)}'`
}

/** Formats a number with its noun: `1 packet`, `5 packets`, `no packets`. */
export function count(number: number, noun: string, nouns = `${noun}s`): string {
  if (number === 0) return `no ${nouns}`
  return number === 1 ? `1 ${noun}` : `${number} ${nouns}`
}

/** Lists the first items, and counts the rest: `a, b, c, d, e and 7 more`. */
export function listSome(items: readonly string[], max = 5): string {
  if (items.length <= max + 1) return items.join(', ')
  return `${items.slice(0, max).join(', ')} and ${items.length - max} more`
}

/** Lists words in a sentence: `a`, `a and b`, `a, b and c`, `a, b, c, d, e and 7 more`. */
export function joinWords(words: readonly string[], max = 5): string {
  if (words.length < 2 || words.length > max + 1) return listSome(words, max)
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`
}

/** The word that agrees with a number: `it` or `them`. */
export function plural(number: number, one: string, several: string): string {
  return number === 1 ? one : several
}

/** Lists names with the verb that agrees with them: `192.0.2.10 is`, `192.0.2.10 and 192.0.2.11 are`. */
export function withVerb(names: readonly string[], one = 'is', several = 'are', max = 5): string {
  return `${joinWords(names, max)} ${plural(names.length, one, several)}`
}

/** Capitalizes the first letter. */
export function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
