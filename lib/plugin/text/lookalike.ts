/**
 * Finds characters that look like ASCII or are invisible. Web pages, word processors and Chinese input methods produce them.
 * They are legitimate in comments, names and other free text, so a parser only looks for them in syntax, or in a value that
 * it has refused.
 */

/** A character that resembles an ASCII one, with its position. Word processors and input methods produce them. */
export interface Lookalike {
  readonly kind: 'space' | 'invisible' | 'visible'
  readonly character: string
  /** The offset in the text. */
  readonly index: number
  /**
   * Its description, such as `a full-width ':' (U+FF1A)`.
   * It does not contain the character, so nobody can copy it from a message.
   */
  readonly name: string
  /** The ASCII character that belongs there. Empty for an invisible character. */
  readonly ascii: string
  /** True if it is punctuation of a Chinese or other non-ASCII text, so that it is probably intended. */
  readonly isInText: boolean
}

type Character = Omit<Lookalike, 'index' | 'isInText'>

/**
 * The lookalike characters. The first matching row counts.
 * Without `ascii`, the compatibility form of Unicode (NFKC) gives the replacement.
 */
const rows: readonly (readonly [characters: string, name: string, ascii?: string])[] = [
  ['\u00a0\u202f', 'a no-break space'],
  ['\u3000', 'a full-width space'],
  ['\u1680\u2000-\u200a\u205f', 'a typographic space', ' '],
  ['\u00ad', 'a soft hyphen', ''],
  ['\u200b', 'a zero width space', ''],
  ['\u200c\u200d\u2060', 'a zero width character', ''],
  ['\ufeff', 'a byte order mark', ''],
  ['\u200e\u200f\u202a-\u202e\u2066-\u2069', 'a text direction mark', ''],
  ['\u2018-\u201b\u2032', 'a typographic quote', "'"],
  ['\u00ab\u00bb\u201c-\u201f\u2033\u300c-\u300f', 'a typographic quote', '"'],
  ['\u2010-\u2015\u2212', 'a typographic dash', '-'],
  ['\u3001\uff64', 'a full-width ideographic comma', ','],
  ['\u3002\uff61', 'a full-width ideographic full stop', '.'],
  ['\u3010', 'a full-width bracket', '['],
  ['\u3011', 'a full-width bracket', ']'],
  ['\uff01-\uff5e', 'a full-width'],
]

const anyRow = new RegExp(`[${rows.map(([characters]) => characters).join('')}]`, 'g')
const known = new Map<string, Character>()

function classify(character: string): Character {
  return known.getOrInsertComputed(character, () => {
    const [, words = '', ascii = character.normalize('NFKC')] =
      rows.find(([characters]) => new RegExp(`[${characters}]`).test(character)) ?? []
    const code: string = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
    const name = `${words}${words === 'a full-width' ? ` ${inWords[ascii] ?? show(ascii)}` : ''} (U+${code})`
    return { kind: ascii === '' ? 'invisible' : ascii === ' ' ? 'space' : 'visible', character, name, ascii }
  })
}

/** The names of the characters that the output or Nagios replaces or removes. */
const inWords: Readonly<Record<string, string>> = {
  '|': 'vertical bar',
  '<': 'less-than sign',
  '>': 'greater-than sign',
  '"': 'double quote',
  "'": 'single quote',
  '`': 'backtick',
  '~': 'tilde',
  $: 'dollar sign',
  '&': 'ampersand',
  ';': 'semicolon',
  '\\': 'backslash',
}

function show(ascii: string): string {
  if (ascii === ' ') return 'a space'
  return ascii in inWords ? `an ASCII ${inWords[ascii]}` : `'${ascii}'`
}

/** The lookalikes of a text, in their order. For a text of bytes, call `decodeBytes` first. */
export function* findLookalikes(text: string): Generator<Lookalike, undefined> {
  const isLetter = (at: number): boolean => text.charAt(at) > '\x7f' && text.charAt(at).search(anyRow) < 0
  let endOfText: number = -1
  for (const { 0: character, index } of text.matchAll(anyRow)) {
    const found: Character = classify(character)
    // A brace, a comment or a quote may touch a Chinese name, and so may the colon before a value.
    const isInText: boolean =
      /[^ {}#"]/.test(found.ascii) &&
      (index === endOfText || isLetter(index - 1) || (found.ascii !== ':' && isLetter(index + 1)))
    if (isInText) endOfText = index + 1
    yield { ...found, index, isInText }
  }
}

/** A line of a file that contains a lookalike. */
export interface PastedLine extends Lookalike {
  /** From 1. */
  readonly line: number
  /** The line in ASCII. */
  readonly corrected: string
}

/**
 * The first lookalike of each line of a configuration or a script, in at most 1000 lines. Comments, texts in quotes and
 * Chinese punctuation do not count.
 */
export function listPastedLines(text: string): PastedLine[] {
  const all: PastedLine[] = []
  for (const [at, whole] of (text.search(anyRow) < 0 ? [] : text.split('\n')).entries()) {
    const line: string = whole.slice(0, 2_000)
    const code: string = line.replace(/"[^"]*"|'[^']*'|(?<!\S)#.*|^\s*;.*/g, part => ' '.repeat(part.length))
    const found: Lookalike | undefined = findLookalikes(code).find(({ isInText }) => !isInText)
    if (found && all.length < 1_000) all.push({ ...found, line: at + 1, corrected: toAscii(line) })
  }
  return all
}

/** True if a word processor has replaced the quotation marks around a text. */
export function hasTypographicQuotes(text: string): boolean {
  return /^[\u2018-\u201e\uff02]/.test(text) && /["']/.test(toAscii(text.slice(-1)))
}

/** Replaces the lookalikes of a text with ASCII: all of them, or those of one kind. */
export function toAscii(text: string, only?: Lookalike['kind']): string {
  return text.replace(anyRow, character => {
    const { kind, ascii } = classify(character)
    return kind === (only ?? kind) ? ascii : character
  })
}

/** Returns a hint such as `Replace this character with ':'`, for a message that has named the character. */
export function writeFix({ ascii }: Pick<Lookalike, 'ascii'>): string {
  return ascii === '' ? 'Remove this character' : `Replace this character with ${show(ascii)}`
}

/**
 * Names the first lookalike of a text, to follow a subject such as "line 3" or "it":
 * `contains a full-width ':' (U+FF1A): replace it with ':'`. Returns undefined if the text has none.
 * `dash` is what belongs in the place of a typographic dash.
 */
export function explainLookalike(text: string, dash: string = '-'): string | undefined {
  const first: Lookalike | undefined = findLookalikes(text).next().value
  if (first === undefined) return undefined
  const ascii: string = first.ascii === '-' ? dash : first.ascii
  return `contains ${first.name}: ${ascii === '' ? 'remove it' : `replace it with ${show(ascii)}`}`
}

/**
 * Like `explainLookalike`, for a text that a parser has refused. It blames a lookalike only if the text would be valid
 * without it, or if all the rest is ASCII: in a Chinese sentence, a full-width comma is probably not the mistake.
 * With `isSecret`, only the first reason counts, so that the result reveals syntax and no part of a password.
 */
export function blameLookalike(
  text: string,
  isValid?: (plain: string) => boolean,
  isSecret: boolean = false,
): string | undefined {
  const plain: string = toAscii(text)
  const isCause: boolean = plain !== text && (isValid?.(plain) || (!isSecret && /^[\s -~]*$/.test(plain)))
  return isCause ? explainLookalike(text) : undefined
}
