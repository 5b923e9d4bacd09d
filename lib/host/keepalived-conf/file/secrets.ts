/** Finds and masks the passwords, keys and script arguments in a line of keepalived.conf, so that the line can be printed. */

import { hidePath } from '@lvs/plugin/text'

/** Replaces a secret, whatever its length. */
export const hidden = '********'

/** A part of a line, by its offsets. */
export interface TextRange {
  readonly start: number
  readonly end: number
}

/**
 * Number of characters of a line that are searched. keepalived reads only half as many.
 * The rest counts as secret, so that no pattern runs on a long text.
 */
const maxLength = 2048

/**
 * A secret begins after the first match of any of these. They find it by its position, because any word can be a password.
 * The lines may be bytes, so the patterns avoid \s: a byte of `码` or `Р` would be a no-break space.
 */
const beforeSecrets: readonly RegExp[] = [
  // Authentication, also with typos, or on one line. Its keywords and types stay visible.
  /(?<![\w/.-])(?:(?:authentication|auth[_-]type|auth_hmac)\b(?:[ \t{":=]+(?:auth_type|P[AS]{2,4}|AH|HA)(?![^ \t\r}"]))*(?:[ \t{]+(?:auth_pass|key \d{1,3}\b))?|auth[_-]pass(?:word|wd)?|auth_\w*)[ \t=:]*/i,
  /\bkey[ \t]+\d{1,3}[ \t]+(?![ \t]|"?file:)|\bhex:/,
  /(?:pass(?!ive)|secret|token|credential)[\w-]{0,40}[ \t=:]+/i,
  // The program of a script. After a typo in its keyword, only the path shows that it is one.
  /(?<![\w/.-])(?:misc_path|notify(?!_fifo\b)\w{0,30}|quorum_(?:up|down)|(?:\w{0,20}(?:fifo|startup|shutdown)_)?script)[ \t="']+[^ \t"'=]+["']*[ \t]+/,
  /(?:^|[ \t"'=])(?=\/)(?<!\b(?:path|include\w?|file)[ \t"]{1,40})\/[A-Za-z_.$][^ \t"']*["']*[ \t]+/,
  // A variable of the environment before the program.
  /[ \t"'][A-Z][A-Z\d_]{1,40}=/,
  // The query of a URL, and a password in it.
  /\/[^ \t/?;]*[?;]|\b(?:token|secret)\/|:\/\/[^ \t/:]*:(?=[^ \t]+@)/,
  // A definition or a list can provide any of them.
  /(?<![^ \t{#!])\$\w+[ \t]*=[ \t]*|~LST[ \t]*\([^,()]*,/,
]

/** Matches the path of a health check, also if a blank has split it, or its keyword is missing. */
const pagePath =
  /(?:(?<=(?<![\w/.-])path[ \t"=:]{1,40})[^ \t\r"=:{}]|\/(?<=(?<![\w/.-])(?:path|url)[ \t].{0,200}\/))[^ \t\r"}]*/g

/**
 * Matches a Unicode space, in bytes or decoded.
 * keepalived does not read it as a blank, but people do, so a secret may follow it.
 */
const pastedSpace =
  /\xc2\xa0|\xe2\x80[\x80-\x8a\xaf]|\xe3\x80\x80|(?<![\x80-\xff])\xa0|[\u2000-\u200a\u202f\u3000]/g

/** A full-width brace alone, in bytes or decoded. */
const pastedBrace = /^(?:\xef\xbd[\x9b\x9d]|[\uff5b\uff5d])$/

/** Matches a script line that ends with a user and a group, which are not secret: `notify_up "/bin/x a b" USER GROUP`. */
const account = /^([ \t]*(?:notify|quorum_)\w*[ \t]+"[^"]*")(?:[ \t]+[a-z_][a-z\d_.-]*){1,2}[ \t\r]*$/

/**
 * Returns the part of a line of keepalived.conf that may contain a secret.
 * It reaches to the end of the line: a password may contain blanks, braces and comment characters.
 * `from` is the latest offset at which the secret begins, if the preceding lines show one.
 */
export function findSecret(line: string, from = maxLength): TextRange | undefined {
  const head = line.slice(0, maxLength).replace(pastedSpace, found => ' '.repeat(found.length))
  let start = Math.min(from, line.length)
  for (const pattern of beforeSecrets) {
    const found = pattern.exec(head)
    // `PASS` is the value of auth_type, and does not announce a secret.
    if (found !== null && !/^PASS[ \t]/.test(found[0])) start = Math.min(start, found.index + found[0].length)
  }
  for (const { 0: path, index } of head.matchAll(pagePath)) {
    // hidePath() puts `…` where the path begins to look like a token.
    const cut: number = hidePath(path).indexOf('…')
    if (cut >= 0) start = Math.min(start, index + cut)
  }
  let end = account.exec(head)?.[1]?.length ?? line.length
  while (end > start && ' \t\r{}"\\'.includes(line.charAt(end - 1))) end--
  while (start < end && ' \t"'.includes(line.charAt(start))) start++
  return start < end && !pastedBrace.test(line.slice(start, end)) ? { start, end } : undefined
}

/** Returns a line of keepalived.conf, or a part of one, with its secret masked. */
export function maskSecrets(line: string, secret = findSecret(line)): string {
  return secret === undefined ? line : line.slice(0, secret.start) + hidden + line.slice(secret.end)
}
