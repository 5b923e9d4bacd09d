/** Removes secrets from the configuration lines of a proxy. */

import { omission, type Setting, withChecksum } from '@lvs/host/data'
import { isPlainPath } from '@lvs/plugin/text'

/**
 * The known keywords of a proxy, by the kind of their arguments.
 * Any word in its files may be a password, so a line only shows the words that its keyword is known to take.
 */
export interface Vocabulary {
  /** Keywords that take names, addresses and paths. */
  readonly withNames: RegExp
  /** Keywords that take numbers, sizes and times. */
  readonly withNumbers: RegExp
  /** All other known keywords. They only show fixed words, and the status of a response. */
  readonly withSecrets: RegExp
  readonly fixedWords: ReadonlySet<string>
  /** Matches a line up to a word whose place holds no secret, such as the name of a header. So a typo in it shows. */
  readonly plainPlace: RegExp
}

export function listWords(text: string): ReadonlySet<string> {
  return new Set(text.trim().split(/\s+/))
}

const maxPlainWords: number = 20
const amount: RegExp = /^(?:[a-z_]{1,20}=)?\d{1,10}(?:[kmgshd]|[mu]s|r\/[sm])?$/i
const endpoint: RegExp = /^(?:(?:\d{1,3}\.){3}\d{1,3}|\[[\da-f:]{2,40}\]|\*|::)?(?:[:/]\d{1,5})?$/
const hostOrName: RegExp = /^(?:(?:https?|grpcs?):\/\/)?(?:\[[\da-f:]{2,40}\]|[\w.*-]{1,100})?(?::\d{1,5})?/

/**
 * Returns a configuration line without the words that may be secret. If any is omitted, a checksum is added.
 * `value` is compared between hosts and runs. `shown` replaces it in the output, and also has the words of `plainPlace`.
 * @param words the keyword first
 * @param declared for each word after the keyword, whether the line declares it as a website or a directory
 */
export function describeLine(
  [keyword = '', ...words]: readonly string[],
  { withNames, withNumbers, withSecrets, fixedWords, plainPlace }: Vocabulary,
  declared: readonly boolean[] = [],
): Pick<Setting, 'name' | 'value' | 'shown'> {
  const takesSecrets: boolean = withSecrets.test(keyword)
  const takesNames: boolean = withNames.test(keyword)
  const takesNumbers: boolean = withNumbers.test(keyword) && !/passw|secret/.test(keyword)
  if (!takesSecrets && !takesNames && !takesNumbers) return describeUnknown([keyword, ...words])
  const isKnown: IsPublic = (word, at, before) => {
    if (fixedWords.has(word) || declared[at]) return true
    if (takesSecrets && !takesNames) return /^[1-5]\d\d$/.test(word)
    // A number after an unknown option may be a password.
    if (amount.test(word) || endpoint.test(word)) return word.includes('=') || before !== omission
    return takesNames && at < 2 && isPlainTarget(word.replace(hostOrName, ''))
  }
  const value: string = redact(words, isKnown)
  if (!value.includes(omission)) return { name: keyword, value }
  const shown: string = redact(
    words,
    (word, at, before) =>
      isKnown(word, at, before) ||
      (at < maxPlainWords && plainPlace.test([keyword, ...words.slice(0, at + 1)].join(' '))),
  )
  return { name: keyword, value, ...(shown !== value && { shown }) }
}

/** `before` is the last word that the line shows so far. */
type IsPublic = (word: string, at: number, before: string | undefined) => boolean

function redact(words: readonly string[], isPublic: IsPublic): string {
  const kept: string[] = []
  for (const [at, word] of words.entries())
    if (isPublic(word, at, kept.at(-1))) kept.push(word)
    else if (kept.at(-1) !== omission) kept.push(omission)
  const [shown, whole] = [kept.join(' '), words.join(' ')]
  return shown === whole ? shown : withChecksum(shown, whole)
}

/** True if a host or a name is followed by nothing, or by a plain path in lower case. */
function isPlainTarget(rest: string): boolean {
  return /^(?:\/(?:[a-z_.-]{1,15}\d?)?){0,6}$/.test(rest) && isPlainPath(rest)
}

export function describeUnknown(words: readonly string[]): Pick<Setting, 'name' | 'value'> {
  return { name: 'a line', value: withChecksum('', words.join(' ')) }
}
