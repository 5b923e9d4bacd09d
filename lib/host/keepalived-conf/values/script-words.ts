/** Splits the line of a script into words, with the quotes and backslashes that keepalived understands. */

import { decodeBytes } from '#data/bytes.ts'
import { getOwn } from '#data/own-property.ts'

/** The words of a line with quotes and backslashes, or the reason why keepalived cannot split it. */
type Words = { readonly words: readonly string[] } | { readonly problem: string }

/** A program with its arguments, as keepalived runs it. */
export type ScriptWords =
  | { readonly words: readonly string[] }
  | {
      readonly problem: string
      readonly isEmpty?: true
      /**
       * Set if keepalived cannot split the line as a whole.
       * keepalived does not check that for a vrrp_script or a misc_path, and crashes.
       */
      readonly unsplit?: true
    }

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  E: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/**
 * Splits text as alloc_strvec_quoted_escaped() of keepalived's lib/parser.c does. Blanks separate words, but
 * single and double quotes keep them together. A backslash makes the next character literal or a control
 * character, inside quotes too.
 */
export function splitEscaped(text: string): Words {
  const words: string[] = []
  let word: string | undefined
  let open = ''
  for (let at = 0; at < text.length; ) {
    const character = text[at] ?? ''
    if (character === '\\') {
      const [taken, length] = readEscape(text, at + 1)
      if (length === 0) return { problem: 'it ends in a backslash' }
      word = (word ?? '') + taken
      at += 1 + length
    } else if (character === open || (open === '' && (character === '"' || character === "'"))) {
      open = open === '' ? character : ''
      word ??= ''
      at++
    } else if (open === '' && blank.test(character)) {
      if (word !== undefined) words.push(word)
      word = undefined
      at++
    } else {
      const run = plainRun(text, at, open)
      word = (word ?? '') + run
      at += run.length
      if (open !== '' && at >= text.length) return { problem: `its ${open} is not closed` }
    }
  }
  if (word !== undefined) words.push(word)
  return { words: words.map(word => word.split('\0', 1)[0] ?? '') }
}

const blank = /[ \t\n\v\f\r]/

/** Returns the characters up to the next special one, but at least one. */
function plainRun(text: string, from: number, open: string): string {
  const end = open === '"' ? /["\\]/g : open === "'" ? /['\\]/g : /[ \t\n\v\f\r"'\\]/g
  end.lastIndex = from + 1
  return text.slice(from, end.exec(text)?.index ?? text.length)
}

/**
 * Returns the character of an escape sequence, and the length of the sequence without its backslash. The length
 * is 0 at the end of the text.
 */
function readEscape(text: string, at: number): [string, number] {
  const character = text[at]
  if (character === undefined) return ['', 0]
  const digits = /x([0-9A-Fa-f]+)|([0-7]{1,3})/y
  digits.lastIndex = at
  const [all = '', hex, octal = ''] = digits.exec(text) ?? []
  // keepalived only uses the last byte of a longer number.
  if (hex !== undefined) return [toByte(Number.parseInt(hex.slice(-2), 16)), all.length]
  if (all !== '') return [toByte(Number.parseInt(octal, 8) & 0xff), all.length]
  const next = text[at + 1]
  if (character === 'c' && next !== undefined) return [String.fromCharCode(next.charCodeAt(0) & 0x1f), 2]
  return [getOwn(escapes, character) ?? character, 1]
}

/**
 * Splits the line of a script (`notify`, `misc_path`, `quorum_up`, `script`) as notify_script_init() of
 * keepalived's lib/notify.c does. It splits the second word again, into the program and its arguments. The
 * third and fourth word are user and group. So `notify /etc/a.sh x` runs /etc/a.sh as user x. A vrrp_script has
 * no user there.
 * @param raw the whole line, beginning with the keyword
 */
export function splitScript(raw: string): ScriptWords {
  const line = splitEscaped(raw)
  if ('problem' in line) return { ...line, unsplit: true }
  const [, script] = line.words
  const inner = splitEscaped(script ?? '')
  if ('problem' in inner) return inner
  if (inner.words.length === 0) return { problem: 'it names no program', isEmpty: true }
  return inner
}

function toByte(code: number): string {
  return decodeBytes(String.fromCharCode(code))
}
