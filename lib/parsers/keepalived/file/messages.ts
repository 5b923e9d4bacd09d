import { looksLikeKeyword } from './known-words.ts'
import { hidden, maskSecrets } from './secrets.ts'

/** Braces, addresses, and names such as `lvs_id`. */
const harmless = /^(?:[{}]|[\d/]*\.[\d./]*|[\da-f]*:[\da-f:/]*|[a-z]+(?:_[a-z]+)+)$/

/** A message of keepalived without the secrets that it quotes from its configuration. */
export function maskMessage(message: string): string {
  if (!/['`]|auth_|ignoring |script /.test(message)) return message
  // These messages do not show in which block the line is.
  const [, start, word = '', rest = ''] =
    /^(.*?(?:quote:?|Unknown keyword) ')([^ \t'"]*)(.*?)'?$/s.exec(message) ?? []
  if (start !== undefined) {
    const isKeyword = harmless.test(word) || looksLikeKeyword(word)
    return `${start}${isKeyword ? maskSecrets(word) + (rest === '' ? '' : ` ${hidden}`) : hidden}'`
  }
  return (
    message
      // A key of auth_hmac in the place of its id, or a password in the place of its type.
      .replace(/(number|key id|active_key|authentication type) '[^']{5,}(?:'|$)/, (whole, name) =>
        /'-?[\d.]{1,12}'$/.test(whole) ? whole : `${name} '${hidden}'`,
      )
      .replace(
        /(script already specified - ignoring \S+ |uid\/gid for script \S+ |(?<!Truncating )\bauth_pass ).+/s,
        `$1${hidden}`,
      )
      .replace(
        /((?:misc|checker) script \S+ )(?!- removing|since not|due to|child \().+?( - removing$| since not.*| due to.*|$)/is,
        `$1${hidden}$2`,
      )
      .replace(/(?<=(?:command|script) ['`][^ '`]{1,200} ).+(?=['`])/s, hidden)
      .replace(/(?<= ['`]).+?(?=['`](?:[ ,.]|$)|$)/gs, quoted => maskSecrets(quoted))
  )
}
