/** Hides the secrets of a request in the server's response, because a server may echo them, also encoded or cut off. */

import { clean } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { isHarmlessHeader } from './headers.ts'

const secretFieldName = /pass|pw|secret|token|key|auth|sig|sess|sid/i
/** This many letters and digits of a secret in a row do not occur by chance. */
const distinctiveLength = 8
/** Shorter matches are only hidden if they are a whole secret, and a whole word. */
const minPartLength = 4

/** Lists the values of a request that may be secret. `forms` are queries and bodies, as `a=1&b=2` or JSON. */
export function listSentSecrets(
  headers: readonly (readonly [string, string])[],
  forms: readonly string[],
): string[] {
  const ofHeaders = headers.flatMap(([name, value]) => {
    if (isHarmlessHeader(name)) return []
    if (!/authorization$/i.test(name))
      return value.length < minPartLength ? [] : [value, ...listValues(value)]
    const token = value.replace(/^\S+ +/, '')
    if (!/^basic /i.test(value)) return [token]
    const pair = Buffer.from(token, 'base64').toString()
    // Some services expect a key in place of the user.
    const [user = '', ...rest] = pair.split(':')
    return [token, rest.join(':'), user.length >= 16 || pair.endsWith(':') ? user : '']
  })
  return [...ofHeaders, ...forms.flatMap(listValues)].filter(each => each !== '')
}

function listValues(form: string): string[] {
  return form.split(/[&;,]/).flatMap(field => {
    const [, name = '', written = ''] = /^(?:([^=:]*)[=:])?[\s"]*([^"]*)/.exec(field) ?? []
    if (written.length < distinctiveLength && !secretFieldName.test(name)) return []
    return [written, new URLSearchParams(`v=${written}`).get('v') ?? '']
  })
}

/**
 * Makes a function that hides these secrets in a text. URLs, JSON and HTML each escape other characters, and a text may end in
 * the middle of a secret. So it compares only letters and digits, and hides parts too.
 */
export function hideEchoes(secrets: readonly string[]): (text: string) => string {
  const forms = uniq(secrets.flatMap(encode)).toSorted((one, other) => other.length - one.length)
  // A skeleton is a text with only its letters and digits, in lower case.
  const skeletons = forms
    .map(form => form.toLowerCase().replace(/[^a-z\d]/g, ''))
    .filter(({ length }) => length >= minPartLength)
  const parts = new Set(
    skeletons.flatMap(skeleton =>
      Array.from({ length: Math.max(1, skeleton.length - distinctiveLength + 1) }, (_, at) =>
        skeleton.slice(at, at + distinctiveLength),
      ),
    ),
  )
  const starts = new Set(
    skeletons.flatMap(skeleton =>
      Array.from({ length: distinctiveLength - minPartLength }, (_, more) =>
        skeleton.slice(0, minPartLength + more),
      ),
    ),
  )
  return text => {
    const isSecret = new Uint8Array(text.length)
    for (const form of forms) {
      for (let at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + form.length)) {
        const around = `${text[at - 1] ?? ''}${text[at + form.length] ?? ''}`
        if (form.length >= minPartLength || !/[\w.]/.test(around)) isSecret.fill(1, at, at + form.length)
      }
    }
    const unescaped = text.replace(escapes, found => ' '.repeat(found.length))
    for (const each of new Set([text, unescaped])) markParts(each, parts, starts, isSecret)
    if (!isSecret.includes(1)) return text
    return text.replace(/./gs, (character, at: number) =>
      isSecret[at] ? (isSecret[at - 1] ? '' : '***') : character,
    )
  }
}

/** Like `hideEchoes`, for texts of an unknown protocol, where any word may be the secret. */
export function hideWords(texts: readonly (string | undefined)[]): (text: string) => string {
  const words = texts.flatMap((text = '') => [text, ...text.split(/[\s"'=:,;]+/)])
  return hideEchoes(words.filter(word => word.trim() !== ''))
}

const escapes = /%(?:25)?[\da-f]{2}|&#?\w{2,6};|\\u[\da-f]{4}|\\x[\da-f]{2}/gi

function encode(secret: string): string[] {
  const bytes = Buffer.from(secret)
  const encodings = ['latin1', ...(bytes.length < minPartLength ? [] : (['base64', 'hex'] as const))] as const
  return [
    secret,
    clean(secret),
    encodeURIComponent(secret.toWellFormed()),
    ...encodings.map(encoding => bytes.toString(encoding)),
  ]
}

/**
 * Marks in `isSecret` where the text contains parts of a secret.
 * `starts`, the beginnings of secrets, only count where the text was cut.
 */
function markParts(
  text: string,
  parts: ReadonlySet<string>,
  starts: ReadonlySet<string>,
  isSecret: Uint8Array,
): void {
  const places: number[] = []
  for (let at = 0; at < text.length; at++) if (/[A-Za-z\d]/.test(text.charAt(at))) places.push(at)
  const skeleton = text.replace(/[^A-Za-z\d]/g, '').toLowerCase()
  for (const [last, place] of places.entries()) {
    const isCut = place === text.length - 1 || text[place + 1] === '…'
    for (let first = Math.max(0, last + 1 - distinctiveLength); first <= last + 1 - minPartLength; first++) {
      const part = skeleton.slice(first, last + 1)
      if (parts.has(part) || (isCut && starts.has(part))) isSecret.fill(1, places[first], place + 1)
    }
  }
}
