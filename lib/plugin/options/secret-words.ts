/** Keeps secrets out of messages and requests: after a missing quote or a wrong option, a secret may stand in any word. */

import { hidePassword, mayHoldSecret } from '../text/password.ts'
import { quote } from '../text/text.ts'
import { type Option, takesValue } from './option.ts'

/** An IP address, a URL, or a name with a domain. A part of a password or a token hardly looks like this. */
const obviousHost: RegExp =
  /^(?:https?:\/\/.*|(?:localhost|\d+(?:\.\d+){3}|\[?[\da-f]*(?::[\da-f]*){2,7}\]?|(?:[a-z\d-]+\.)+[a-z]{2,8}\.?)(?::\d+)?)$/

/** True if no message may repeat the value of an option: it is a secret (`secret`), or its type may contain one. */
export function isSecret(option: Option | undefined): boolean {
  return option?.secret ?? (takesValue(option) && option.kind.mayBeSecret === true)
}

/**
 * True if `word` may be the rest of `value`, as in `-k Authorization: TOKEN` without quotes.
 * `word` follows the value of `option`, and is no known long option.
 */
export function mayContinueSecret(option: Option | undefined, value: string, word: string): boolean {
  // The value ends where a secret would begin: `Authorization:`, `token=` or `Bearer`.
  const lacksValue: boolean =
    /[a-z][:=]$/i.test(value) || (isSecret(option) && /(?:^|[ :])(?:bearer|basic|auth)$/i.test(value))
  if (/^-[^-]/.test(word)) return lacksValue && mayHoldSecret(word)
  if (lacksValue) return true
  if (obviousHost.test(word)) return false
  // The pattern matches a path or a URL that has a query or ends with a slash.
  const isFreeText: boolean = isSecret(option) || /^(?:\/|https?:).*(?:[?;]|\/$)/.test(value)
  return (option?.secret === true && value !== '') || (isFreeText && mayHoldSecret(`${value} ${word}`))
}

/** Quotes invalid values for a message. Returns undefined if they may be a secret that was meant for another option. */
export function quoteValues(texts: readonly string[], maxLength?: number): string | undefined {
  const masked: string[] = texts.map(hidePassword)
  // Matches `user:password`, but not `host:80`, a URL, an IPv6 address, or a password that is masked already.
  const isLogin = (text: string): boolean => /^[a-z][\w.@-]*:(?![\d,:-]*$|\/\/|\*{3}|.*::).{3}/i.test(text)
  if (masked.some(isLogin) || mayHoldSecret(masked.join(' '))) return undefined
  return masked.map(text => quote(text, maxLength)).join(', ')
}
