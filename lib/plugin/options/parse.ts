/** Parses a command line with an option table: `scan` splits it into options, and assign.ts parses their values. */

/** Parses a command line with an option table: `scan` splits it into options, and `assign` parses their values. */
import { blameLookalike, explainLookalike, hasTypographicQuotes, toAscii } from '../text/lookalike.ts'
import { hideTokens } from '../text/password.ts'
import { listSome, quote } from '../text/text.ts'
import { addValues, assign, type GivenOption, indexTable, isValid, Mistake } from './assign.ts'
import { type Option, type OptionTable, type OptionValues, takesValue } from './option.ts'
import { mayContinueSecret, quoteValues } from './secret-words.ts'
import { findSynonym, type Synonyms } from './synonyms.ts'

/** The first mistake of a command line, as a sentence. */
export type Invalid = { readonly ok: false; readonly problem: string }

/** The values of a command line, or its first mistake. */
export type Parsed<T extends OptionTable> = { readonly ok: true; readonly values: OptionValues<T> } | Invalid

/** An empty word that is not the value of an option. `'$ARG1$'` leaves one if the service sets no argument. */
const emptyWord: GivenOption = { name: '', typed: '', value: '' }

/** Old spellings that check_http, check_tcp and check_ping still accept, and the options that they mean. */
const oldSpellings: ReadonlyMap<string, string> = new Map([
  ['-to', 'timeout'],
  ['-wt', 'warning'],
  ['-ct', 'critical'],
  ['-hn', 'hostname'],
  ['-nohtml', 'nohtml'],
  ['-n', 'nohtml'],
])

/**
 * Parses the words after the program name. It accepts what getopt_long does: `-w 5`, `-w5`, `-vv`, `--warning 5`,
 * `--warning=5`, and any prefix of a long name that fits one option only.
 * A value may begin with `-`. Empty words between the options are ignored.
 * `positional` is the name of the option that takes words without an option.
 */
export function parseOptions<T extends OptionTable>(
  table: T,
  argv: readonly string[],
  positional?: string,
  synonyms?: Synonyms,
): Parsed<T> {
  return catchMistake(() => {
    const given: GivenOption[] = resolveEmptyWords(table, scan(table, argv, positional, synonyms), positional)
    return { values: assign(table, dropFillers(table, given)) }
  })
}

function catchMistake<T>(read: () => T): ({ readonly ok: true } & T) | Invalid {
  try {
    return { ok: true, ...read() }
  } catch (mistake) {
    if (mistake instanceof Mistake) return { ok: false, problem: mistake.message }
    throw mistake
  }
}

/** The options of a command line in their order, without parsing their values. */
export function textsOf(
  table: OptionTable,
  argv: readonly string[],
  positional?: string,
): { readonly ok: true; readonly given: readonly GivenOption[] } | Invalid {
  return catchMistake(() => ({ given: scan(table, argv, positional).filter(option => option !== emptyWord) }))
}

/** Whether a command line contains this flag, even if it has mistakes. */
export function containsFlag(table: OptionTable, argv: readonly string[], name: string): boolean {
  const short = table[name]?.short
  const end = argv.indexOf('--')
  return (end < 0 ? argv : argv.slice(0, end)).some(
    word => word === `--${name}` || (short !== undefined && word === `-${short}`),
  )
}

function scan(
  table: OptionTable,
  argv: readonly string[],
  positional?: string,
  synonyms: Synonyms = [],
): GivenOption[] {
  const given: GivenOption[] = []
  const words = [...argv]
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith('-') && resemblesOption(table, word)) refusePasted(table, word)
    const last: GivenOption | undefined = given.findLast(option => option !== emptyWord)
    if (last !== undefined) refuseSplitText(table, last, word, words)
    // With a number, -n is the option of check_icmp.
    const old = word === '-n' && /^-?\d+$/.test(words[0] ?? '') ? undefined : oldSpellings.get(word)
    if (old !== undefined && Object.hasOwn(table, old)) given.push(take(table, old, word, undefined, words))
    else if (word === '--') {
      for (const rest of words.splice(0)) given.push(asPositional(table, rest, positional))
    } else if (word.startsWith('--')) given.push(scanLong(table, word, words, synonyms))
    else if (word.startsWith('-') && word.length > 1) given.push(...scanShort(table, word, words, synonyms))
    else given.push(asPositional(table, word, positional))
  }
  return resolveNumbers(table, given, positional)
}

/** Replaces plain numbers with the options that they stand for. These come first, so that a written option wins. */
function resolveNumbers(table: OptionTable, given: GivenOption[], positional: string = ''): GivenOption[] {
  const isNumber = ({ typed, value = '' }: GivenOption): boolean =>
    typed === `--${positional}` && /^\d+\.?\d*$/.test(value)
  const meant = table[positional]?.readNumbers?.(given.filter(isNumber).map(({ value = '' }) => value))
  if (meant === undefined) return given
  const options = Object.entries(meant).map(([name, value]) => ({ name, typed: `--${name}`, value }))
  return [...options, ...given.filter(option => !isNumber(option))]
}

/** True if a word would be an option with ASCII characters. Word processors and web pages replace `-` and `--`. */
function resemblesOption(table: OptionTable, word: string): boolean {
  const [, name = ''] = /^ *-+([^ =]*)/.exec(toAscii(word)) ?? []
  return indexTable(table).byLetter.has(name.charAt(0)) || listFitting(table, name).length > 0
}

/** Cuts a word after the name of its option, because the rest may be a password. */
function cutValue(word: string): string {
  return word.slice(0, /^\s*.*?(?:[^\S\n]|[=:]|$)/s.exec(toAscii(word, 'visible'))?.[0].length)
}

/** Throws a mistake if an invalid word contains a lookalike character. The message leaves out the value in the word. */
function refusePasted(table: OptionTable, word: string): void {
  const start: string = cutValue(word)
  const [, name = ''] = /^ *-(\w[^ =]+)/.exec(word.startsWith('-') ? '' : toAscii(start)) ?? []
  // Word processors make one dash of two. After any other single dash, a value may follow the first letter.
  const isLong: boolean = listFitting(table, name).length > 0
  const typed: string = name === '' || isLong ? start : start.replace(/(?<=\w)[!-~].*/s, '')
  if (blameLookalike(typed) !== undefined)
    throw new Mistake(`${quote(typed)} ${explainLookalike(typed, isLong ? '--' : '-')}`)
}

/** Throws a mistake if the shell has split a value into several words: a text in typographic quotes, or a secret without quotes. */
function refuseSplitText(
  table: OptionTable,
  last: GivenOption,
  word: string,
  words: readonly string[],
): void {
  const { name, typed, value } = last
  const [, long] = /^--([^=]*)/.exec(word) ?? []
  if (value === undefined || /^(?:--|\s*)$/.test(word) || (long && listFitting(table, long).length > 0))
    return
  const isOpen: boolean = hasTypographicQuotes(`${value}"`) && !hasTypographicQuotes(value)
  if (isOpen && !word.startsWith('-') && [word, ...words].some(each => hasTypographicQuotes(value + each)))
    throw new Mistake(`${typed}: the value ${explainLookalike(value)}`)
  if (mayContinueSecret(table[name], value, word))
    throw new Mistake(
      `${typed}: the next word may be a part of its value. Put the whole value in quotes, or write an option such as -H before that word`,
    )
}

function asPositional(table: OptionTable, word: string, positional: string | undefined): GivenOption {
  if (word.trim() === '') return emptyWord
  if (positional === undefined) {
    refusePasted(table, word)
    throw new Mistake(`unexpected argument ${quoteValues([word]) ?? 'without an option'}, see --help`)
  }
  return { name: positional, typed: `--${positional}`, value: word }
}

/** Drops the empty words. If the `positional` option has `claimsEmptyWord` and is not given, it gets an empty value. */
function resolveEmptyWords(
  table: OptionTable,
  all: readonly GivenOption[],
  positional: string = '',
): GivenOption[] {
  const given: GivenOption[] = all.filter(option => option !== emptyWord)
  const isClaimed: boolean =
    given.length < all.length &&
    table[positional]?.claimsEmptyWord === true &&
    !given.some(({ name }) => name === positional)
  return isClaimed ? [...given, { name: positional, typed: `--${positional}`, value: '' }] : given
}

/** Removes filler values: empty ones (`mayBeEmpty`), and one that repeats another option (`mayRepeat`) if it is given again. */
function dropFillers(table: OptionTable, all: readonly GivenOption[]): GivenOption[] {
  const mayBeEmpty = ({ mayBeEmpty: beside }: Partial<Option> = {}): boolean =>
    beside === true || all.some(({ name }) => name === beside)
  const given: GivenOption[] = all.filter(({ name, value }) => value !== '' || !mayBeEmpty(table[name]))
  const isRepetition = ({ name, value }: GivenOption): boolean =>
    table[name]?.mayRepeat !== undefined &&
    given.some(other => other.name === table[name]?.mayRepeat && other.value === value) &&
    given.some(other => other.name === name && other.value !== value)
  return given.filter(option => !isRepetition(option))
}

function scanLong(table: OptionTable, word: string, words: string[], synonyms: Synonyms): GivenOption {
  const equals = word.indexOf('=')
  const written = equals < 0 ? word.slice(2) : word.slice(2, equals)
  const inline = equals < 0 ? undefined : word.slice(equals + 1)
  const name = findLong(table, written, synonyms)
  return take(table, name, `--${name}`, inline, words)
}

/** The option that has exactly this long name, or this alias. */
export function findName(table: OptionTable, written: string): string | undefined {
  if (Object.hasOwn(table, written)) return written
  return Object.keys(table).find(name => table[name]?.aliases?.includes(written))
}

/** The options that a long name or its abbreviation can mean. It is ambiguous if there are several. */
export function listFitting(table: OptionTable, written: string): readonly string[] {
  const exact = findName(table, written)
  if (exact !== undefined) return [exact]
  return written === '' ? [] : Object.keys(table).filter(name => name.startsWith(written))
}

function findLong(table: OptionTable, written: string, synonyms: Synonyms): string {
  const fits = listFitting(table, written)
  const [only] = fits
  if (only !== undefined && fits.length === 1) return only
  if (fits.length > 1) {
    throw new Mistake(`${quote(`--${written}`)} is ambiguous: ${listSome(fits.map(name => `--${name}`))}`)
  }
  refusePasted(table, `--${written}`)
  const near = findSynonym(written, Object.keys(table), synonyms)
  const advice = near === undefined ? 'see --help' : `did you mean --${near}?`
  // Without `=`, a token continues the name.
  const typed: string = cutValue(`--${written}`).replace(/\w*[\dA-Z]\w*/g, word => hideTokens(word))
  throw new Mistake(`unknown option ${quote(typed)}, ${adviseOnUnknownOption(table, written) ?? advice}`)
}

/** The advice that an option of the table has for an unknown name or letter. */
function adviseOnUnknownOption(table: OptionTable, written: string): string | undefined {
  return Object.values(table)
    .map(option => option.adviseUnknown?.(written))
    .find(Boolean)
}

function scanShort(table: OptionTable, word: string, words: string[], synonyms: Synonyms): GivenOption[] {
  // `-ssl` would search for the text `sl`. Only `-help` does what it seems to.
  if (word.length > 3 && word !== '-help' && Object.hasOwn(table, word.slice(1))) {
    throw new Mistake(`unknown option ${quote(word)}, did you mean -${word}?`)
  }
  const given: GivenOption[] = []
  for (let at = 1; at < word.length; at++) {
    const letter = word[at] ?? ''
    const name = indexTable(table).byLetter.get(letter)
    if (name === undefined) refusePasted(table, word.slice(0, at + 1))
    if (name === undefined) throw new Mistake(unknownLetter(table, word, letter, synonyms))
    if (!takesValue(table[name])) {
      given.push({ name, typed: `-${letter}`, value: undefined })
      continue
    }
    if (/\s/.test(word.charAt(at + 1))) refusePasted(table, word)
    given.push(take(table, name, `-${letter}`, readAttached(table[name], word.slice(at + 1)), words))
    break
  }
  return given
}

/**
 * Returns the value that is attached to a short option. `'$ARG1$'` makes one word of `-p 8080`, so a blank may begin it. As in
 * other plugins, a text keeps that blank, a number or a path loses it, and the word cannot contain further options.
 */
function readAttached(option: Option | undefined, attached: string): string | undefined {
  if (!attached.startsWith(' ') || !takesValue(option)) return attached || undefined
  const valid: string | undefined = [attached, attached.trim()].find(each => isValid(option, each))
  if (valid === undefined && / -\S/.test(attached))
    throw new Mistake(`-${option.short} and other options are in one word: remove the quotes around them`)
  return valid ?? attached.trim()
}

/** Builds the message for an unknown letter. Common mistakes are `-warning` for `--warning`, and a letter in the wrong case. */
function unknownLetter(table: OptionTable, word: string, letter: string, synonyms: Synonyms): string {
  const other = letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase()
  const long = Object.keys(table).find(name => word.length > 3 && name.startsWith(word.slice(1)))
  const letters = Object.values(table).some(option => option.short === other)
  const name = long ?? findSynonym(letter, Object.keys(table), synonyms)
  const advice =
    name !== undefined ? `did you mean --${name}?` : letters ? `did you mean -${other}?` : 'see --help'
  return `unknown option ${quote(`-${letter}`)}, ${adviseOnUnknownOption(table, letter) ?? advice}`
}

/** Takes the value of an option: attached, or the next word, even if that begins with `-`, as in `-w -5:5`. */
function take(
  table: OptionTable,
  name: string,
  typed: string,
  inline: string | undefined,
  words: string[],
): GivenOption {
  const option = table[name]
  if (!takesValue(option)) {
    if (inline !== undefined) throw new Mistake(`${typed} does not take a value${addValues([inline])}`)
    return { name, typed, value: undefined }
  }
  if (inline !== undefined || option.type === 'maybe') return { name, typed, value: inline }
  if (option.type === 'many' && option.valueIsOptional && (words[0] ?? '-').startsWith('-'))
    return { name, typed, value: '' }
  const next = words.shift()
  if (next === undefined) throw new Mistake(`${typed} needs a value: ${option.kind.expected}`)
  return { name, typed, value: next }
}
