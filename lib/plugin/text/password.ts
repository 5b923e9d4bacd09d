/** Heuristics that find and mask passwords and tokens in text that a message repeats. */

import { toAscii } from './lookalike.ts'
import { isPlainPath } from './url-path.ts'

/** Matches a name that announces a secret, with a value: `X-Api-Key: a`, `"password": "a"` or `AUTH a`. */
const announced: RegExp =
  /(?:pass|pw|secret|token|key|auth|sig|sess|sid|login|cookie|bearer)[\w-]{0,40}["']?[\s=:]\W{0,9}\w/i
/** A shorter word is no token, whatever its characters are. */
const minTokenLength: number = 6

/** True for a word that looks random. `isPlainPath` accepts only words as people write them, such as `health` or `web1`. */
function isToken(word: string): boolean {
  return word.length >= minTokenLength && !isPlainPath(`/${word}`)
}

/** Replaces each word that looks like a token with `…`, for a message that repeats a mistyped text. Numbers stay. */
export function hideTokens(text: string): string {
  const hasToken = (word: string): boolean =>
    word.split(/[_+-]/).some(part => /\D/.test(part) && isToken(part))
  return text.replace(/[\w+-]+/g, word => (hasToken(word) ? '…' : word))
}

/** True if a header, a URL, a body or another free text names a secret, or has a word that looks like a token. */
export function mayHoldSecret(text: string): boolean {
  return announced.test(text.replace(/^\/[^?;\s]*/, '')) || text.split(/\\[nrt]|\W/).some(isToken)
}

/** Masks the password and the query of a URL or a login, also if lookalikes stand for its punctuation. */
export function hidePassword(text: string): string {
  const plain: string = toAscii(text)
  const masked: string = plain
    .replace(/^([^/]*)\/\/.*@|\/\/[^/]*@/s, '$1//***@')
    .replace(/^([^/:]*:)(?!\/\/).*@/s, '$1***@')
    .replace(/^([^?/]*\/[^?]*\?|[^?;]*[?;](?=.*=)).+/s, '$1***')
  return masked === plain ? text : masked
}
