/**
 * Finds secrets in keepalived.conf that one line alone does not reveal: in authentication blocks, in continuation lines, and
 * after unknown keywords. Excerpts in the output mask them.
 */

import { decodeBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import { guessKeyword, looksLikeKeyword, withoutAccents } from './known-words.ts'
import { findSecret, type TextRange } from './secrets.ts'

/** What the preceding lines show about a line: it is in a block with secrets, or it continues a secret. */
type SecretContext = 'block' | 'continued'

const heading = /(?<![\w/.$-])(?:authenti\w{0,12}|auth_hmac)\b/i
/** Matches the settings of an auth_hmac block that contain no secret. */
const plain =
  /^(?:active_key\s+\d{1,3}|time_window\s+\d{1,3}|mode\s+(?:enforce|permissive|receive-only)|anti_replay\s+(?:time|monotonic)|key\s+\d{1,3}\s+"?file:\S+)$/

/** Returns a function that finds the secret in one of the lines, given its index. */
export function findSecretLines(lines: readonly string[]): (at: number) => TextRange | undefined {
  let contexts: ReadonlyMap<number, SecretContext> | undefined
  return at => {
    contexts ??= listContexts(lines)
    const line = lines[at] ?? ''
    if (contexts.get(at) === 'continued') return findSecret(line, 0)
    if (contexts.get(at) === undefined || plain.test(line.trim())) return findSecret(line)
    const [start = '', word = ''] = /^[ \t{]*([^ \t\r:={}]*)[ \t:=]*/.exec(line) ?? []
    if (/^auth[_-](?:type|pass)/.test(word) || /^\s*key\s+\d{1,3}\s/.test(line)) return findSecret(line)
    return findSecret(line, looksLikeKeyword(decodeBytes(word)) ? start.length : 0)
  }
}

/**
 * Matches values that are safe to print: braces, fixed values, small numbers and addresses.
 * An address may follow a key of ldirectord.
 */
const plainValue =
  /^(?:[{}]*|[:=]|DR|NAT|TUN|TCP|UDP|PASS|MASTER|BACKUP|w?(?:rr|lc)|\d{1,3}|(?:[a-z]+=)?\d{1,3}(?:\.\d{1,3}){3}(?:[/:]\d{1,5})?|[\da-f]*:[\da-f]*:[\da-f:/]*)$/
/** Matches a word that has the form of a keyword, also in a script other than Latin, or the id of a director (`@name`). */
const keywordForm =
  /^(?:[a-z]+(?:_[a-z\d]+)*|[A-Z]+(?:_[A-Z]+)+|[A-Za-z]{0,20}[\xc6-\xff][A-Za-z\x80-\xff]{0,40}|@\w+)$/

/** Matches a keyword that is joined to its value by punctuation or a non-ASCII character. */
const gluedKeyword = /^([\w.-]+)(?:[:=;,\x80-\xff]+|$)/

/**
 * Returns the part to mask in a line with an unknown keyword.
 * Such a line may come from anywhere, so only a keyword-like word and plain values are printed.
 */
export function findSecretInUnknownLine(line: string, { column, length }: LineMark): TextRange | undefined {
  // A mark ends with the first byte of its last character.
  const marked: number = column - 1 + length
  const end: number = marked + line.slice(marked, marked + 3).search(/[^\x80-\xbf]|$/)
  const keyword: string = line.slice(column - 1, end)
  // The mark does not show where the text of a definition ends.
  if (keyword.startsWith('$')) return undefined
  // Before a comment character, any beginning of a password may look like a word.
  const isWhole: boolean = !/[#!]/.test(line.charAt(end))
  const isShown: boolean =
    plainValue.test(keyword) ||
    (isWhole && [keyword, withoutAccents(decodeBytes(keyword))].some(each => keywordForm.test(each))) ||
    looksLikeKeyword(keyword.replace(/[\x80-\xff]+\d{0,3}/g, '').toLowerCase()) ||
    isGluedSetting(keyword)
  const [glued = '', name = ''] = gluedKeyword.exec(keyword) ?? []
  if (!isShown && ![name, name.toLowerCase()].some(each => looksLikeKeyword(each)))
    return findSecret(line, column - 1)
  const start: number = isShown ? end : column - 1 + glued.length
  const words = line.slice(start, 2_048).matchAll(/[^ \t\r]+/g)
  const first = words.find(([word]) => !plainValue.test(word))
  return first && findSecret(line, start + first.index)
}

/** True for `connect_port=8080` and `weight1`. Short keywords do not count: other programs have `key` and `user` too. */
function isGluedSetting(word: string): boolean {
  const [, name = '', value = ''] = /^([a-z_]{5,}|path)(?:[:=]|(?=\d{1,3}$))(.*)/.exec(word) ?? []
  return guessKeyword(name) === name && findSecret(`${name} ${value}`) === undefined
}

function listContexts(lines: readonly string[]): ReadonlyMap<number, SecretContext> {
  const contexts = new Map<number, SecretContext>()
  let isInBlock = false
  let previous = ''
  for (const [at, line] of lines.entries()) {
    const content = line.trim()
    if (content === '' || /^[#!]/.test(content)) continue
    // If another block begins, the closing brace is missing.
    if (
      content.startsWith('}') ||
      (content.endsWith(' {') && looksLikeBlock(content)) ||
      (lines[at + 1]?.trim() === '{' && looksLikeBlock(content))
    )
      isInBlock = false
    if (continuesSecret(previous, content, contexts.get(at - 1))) contexts.set(at, 'continued')
    else if (isInBlock) contexts.set(at, 'block')
    isInBlock = (isInBlock || heading.test(content.split(/[#!]/, 1)[0] ?? '')) && !content.endsWith(' }')
    previous = content
  }
  return contexts
}

function looksLikeBlock(content: string): boolean {
  return /^(?:virtual|track|unicast|vrrp|real|static|global|bfd)_/.test(content)
}

/**
 * True if the line continues a secret of the previous line.
 * People break long lines as in a shell, although keepalived does not allow it.
 */
function continuesSecret(previous: string, content: string, context: SecretContext | undefined): boolean {
  const isBroken =
    previous.endsWith('\\') ||
    content.startsWith('-') ||
    (previous.includes('"') && previous.split('"').length % 2 === 0 && content.includes('"')) ||
    (previous.endsWith('auth_pass') && !/^auth_type/.test(content))
  return isBroken && (context === 'continued' || findSecret(`${previous} x`) !== undefined)
}
