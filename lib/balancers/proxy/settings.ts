/** Any word in the files of a proxy may be a password. So a line only shows the words that its keyword is known to take. */
import { omission, type Setting, withChecksum } from '../../core/setting.ts'

export interface Vocabulary {
  /** Keywords that take names, addresses and paths. */
  readonly withNames: RegExp
  /** Keywords that take numbers, sizes and times. */
  readonly withNumbers: RegExp
  /** All other known keywords. They only show fixed words, and the status of an answer. */
  readonly withSecrets: RegExp
  readonly fixedWords: ReadonlySet<string>
}

export function listWords(text: string): ReadonlySet<string> {
  return new Set(text.trim().split(/\s+/))
}

const amount: RegExp = /^(?:[a-z_]{1,20}=)?\d{1,10}(?:[kmgshd]|[mu]s|r\/[sm])?$/i
const endpoint: RegExp = /^(?:(?:\d{1,3}\.){3}\d{1,3}|\[[\da-f:]{2,40}\]|\*|::)?(?:[:/]\d{1,5})?$/
const hostOrName: RegExp = /^(?:(?:https?|grpcs?):\/\/)?(?:\[[\da-f:]{2,40}\]|[\w.*-]{1,100})?(?::\d{1,5})?/
/** A secret URL has a long or an odd word. */
const plainPath: RegExp = /^(?:\/(?:[a-z_.-]{1,15}\d?)?){0,6}$/

/** @param words the keyword first */
export function describeLine(
  [keyword = '', ...words]: readonly string[],
  { withNames, withNumbers, withSecrets, fixedWords }: Vocabulary,
): Pick<Setting, 'name' | 'value'> {
  const whole: string = words.join(' ')
  const takesSecrets: boolean = withSecrets.test(keyword)
  const takesNames: boolean = withNames.test(keyword)
  if (!takesSecrets && !takesNames && !withNumbers.test(keyword)) return describeUnknown([keyword, ...words])
  const isPublic = (word: string, at: number): boolean => {
    if (fixedWords.has(word)) return true
    if (takesSecrets && !takesNames) return /^[1-5]\d\d$/.test(word)
    if (amount.test(word) || endpoint.test(word)) return true
    // The options after the first words may have secret values.
    return takesNames && at < 2 && plainPath.test(word.replace(hostOrName, ''))
  }
  const shown: string = words
    .map((word, at) => (isPublic(word, at) ? word : omission))
    .filter((word, at, all) => word !== omission || all[at - 1] !== omission)
    .join(' ')
  return { name: keyword, value: shown === whole ? shown : withChecksum(shown, whole) }
}

export function describeUnknown(words: readonly string[]): Pick<Setting, 'name' | 'value'> {
  return { name: 'a line', value: withChecksum('', words.join(' ')) }
}
