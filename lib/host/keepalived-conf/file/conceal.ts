/** Masks passwords and keys in the diagnostics about keepalived.conf, which may quote its lines. */

import { clean, joinPhrases, type Phrase, quote } from '@lvs/plugin/text'
import { partsOf } from '#findings/phrase.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { looksLikeKeyword } from './known-words.ts'
import type { Line, Lines } from './lines.ts'
import { hidden } from './secrets.ts'

/** Matches a quotation in a sentence, together with the quotes inside it. */
const quotation = /(?<![^\s(])'.*?'(?=[\s,.:;)]|$)/g
/** Matches a piece of a word. keepalived cuts words at many characters, so a sentence may contain any such piece of a secret. */
const piece = /[\w\x80-\u2025\u2027-\uffff]+\u2026?/g
/** Matches a word with digits or capitals inside. The fixed texts of the diagnostics have none. */
const passwordLikeWord = /^(?=.{4})(?=.*[a-z]).+(?:[\dA-Z]|[^ -~])|^\d+[a-z].{2}/
/** Maximum number of related positions of a problem that are shown. */
const placeLimit = 20

/** Hides the secrets of the lines that a problem is about in all its sentences, names and values. */
export function conceal<Found extends Diagnostic<string, Phrase>>(diagnostic: Found, lines: Lines): Found {
  const { text, hint, mark, related, about, values } = diagnostic
  const marks = [mark, ...(related ?? []).slice(0, placeLimit).map(each => each.mark)]
  const found = marks.flatMap(mark => (mark && lines.find(mark)) ?? []).map(listSecretPieces)
  const isSecret = (word: string) =>
    found.some(pieces =>
      word.endsWith('…')
        ? pieces.values().some(each => each.startsWith(word.slice(0, -1)))
        : pieces.has(word),
    )
  // A password of only letters may also be a word of the fixed text. Masking it there would reveal it.
  const known = lines.secrets.filter(secret => /[^A-Za-z_]/.test(secret))
  const hiddenPieces = new Set<string>()
  const hiddenWords = new Set<string>()
  const hideInWord = (word: string) => {
    const pieces = word.match(piece)?.filter(isSecret) ?? []
    for (const piece of pieces) hiddenPieces.add(piece)
    if (pieces.length === 0 && !lines.secrets.some(secret => word.includes(secret))) return word
    hiddenWords.add(word)
    // The keyword of `auth_pas=SECRET` stays visible.
    const [start = '', name = ''] = /^([\w.-]+)[:=\s\uff1a\uff1d]/.exec(word) ?? []
    const isPublic: boolean =
      pieces.length > 0 && !name.match(piece)?.some(isSecret) && looksLikeKeyword(name)
    return isPublic ? start + hidden : hidden
  }
  const hidePasswordLike = (sentence: string) =>
    known
      .reduce((shown, secret) => shown.replaceAll(secret, hidden), sentence)
      .replace(piece, word => (passwordLikeWord.test(word) && isSecret(word) ? hidden : word))
  // Inside quotes, any word may be secret. Outside of them, only known secrets and words that look like a password are.
  const hide = (sentence: string) =>
    hidePasswordLike(
      sentence.replace(
        quotation,
        quoted =>
          `'${quoted
            .slice(1, -1)
            .replace(/[^ ]+/g, hideInWord)
            .replace(/\*{8}.*\*{8}/, hidden)}'`,
      ),
    )
  // The sentence comes first: whatever is hidden there is hidden in the other parts too.
  const sentence = joinPhrases(
    partsOf(text).map(part => (typeof part === 'string' ? hide(part) : { parts: [part] })),
  )
  // A piece of one or two characters may be a part of the fixed text, so it is only hidden as the name of a definition.
  const hideAgain = (words: string) =>
    hidePasswordLike(words).replace(piece, (word, at: number, all: string) =>
      hiddenPieces.has(word) && (word.length > 2 || /[${]/.test(all.charAt(at - 1))) ? hidden : word,
    )
  // Quotes in a hint belong to a command, and a shell would expand asterisks.
  const hideInHint = (words: string) => hideAgain(words).replaceAll(hidden, 'HIDDEN')
  const hideValue = (value: string) => {
    const words = quote(value).slice(1, -1).split(' ')
    return words.some(word => hiddenWords.has(word)) ? hidden : hideAgain(words.join(' '))
  }
  const hideName = (name: string) => (hiddenWords.has(name) ? hidden : hideAgain(name))
  return {
    ...diagnostic,
    text: sentence,
    hint: hint?.map(action => ({
      ...action,
      text: hideInHint(action.text),
      command: action.command && hideInHint(action.command),
    })),
    // The other lists contain only addresses and ports.
    about: about && {
      ...about,
      instances: about.instances?.map(hideName),
      interfaces: about.interfaces?.map(hideName),
      trackers: about.trackers?.map(hideName),
    },
    values:
      values &&
      Object.fromEntries(
        Object.entries(values).map(([key, value]) => [
          key,
          typeof value === 'string' ? hideValue(value) : value,
        ]),
      ),
    related: related?.map((each, at) => ({ ...each, text: at < placeLimit ? hide(each.text) : '' })),
  }
}

const piecesOfLines = new WeakMap<object, ReadonlySet<string>>()

/** The pieces of words that occur only in the secret part of a line. `foreign` is the split for an unknown keyword. */
function listSecretPieces(line: Line): ReadonlySet<string> {
  const list = (texts: readonly string[]) => new Set(texts.flatMap(text => clean(text).match(piece) ?? []))
  const [secret = '', rest = ''] = line.foreign
  return piecesOfLines.getOrInsertComputed(line, () =>
    list(line.secrets)
      .difference(list(line.others))
      .union(list([secret]).difference(list([rest]))),
  )
}
