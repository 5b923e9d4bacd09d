/**
 * Checks the raw bytes of keepalived's configuration files: encoding, line ends, line length, comment characters inside
 * words, and characters that only look like ASCII.
 */

import { count, quote, quoteWord } from '@lvs/plugin/text'
import { decodeBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import { fix, inspect, runCommand } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { keepFirst } from '../merge.ts'
import type { fileRules } from '../rules/file.ts'
import { listFiles, type SourceFile, type Sources } from '../sources.ts'
import { bufferLimit, withoutReturns } from '../syntax/frames.ts'
import { findComment } from '../syntax/lex.ts'
import { type Changes, changesOf } from '../version.ts'
import { findPasted, fixPasted } from './pasted.ts'
import { findSecret, hidden, maskSecrets } from './secrets.ts'

type Rule = keyof typeof fileRules

/** Each rule reports at most this many places in a file. The last report counts the others. */
const placesLimit = 20
/** If a file has one of these problems, reports about its lines are useless. */
const unreadable: readonly Rule[] = ['utf-16', 'not-text']

/** Reports problems in the bytes of the files. It checks each file once, even if several lines include it. */
export function lintFiles(sources: Sources, version: string): Diagnostic[] {
  const changes = changesOf(version)
  const files = listFiles(sources).filter(({ status }) => status === 'read')
  return [
    ...sources.main.filter(({ status }) => status === 'executable').map(describeExecutable),
    ...keepFirst(files, ({ identity }) => identity).flatMap(file => lintFile(file, changes)),
  ]
}

/** Returns the paths of the files that are UTF-16 or binary. Reports about their lines are useless. */
export function unreadableFiles(diagnostics: readonly Diagnostic[]): Set<string> {
  return new Set(
    diagnostics.flatMap(({ rule, mark }) =>
      mark !== undefined && unreadable.some(each => each === rule) ? [mark.file] : [],
    ),
  )
}

function describeExecutable({ path, identity }: SourceFile): Diagnostic {
  return {
    rule: 'main-executable',
    text: `keepalived skips ${quote(path)}, as it is executable: its configuration is empty`,
    hint: [runCommand(`chmod a-x ${quoteWord(identity)}`)],
  }
}

/** Reports the problems of one file, in time proportional to its length. */
function lintFile(file: SourceFile, changes: Changes): Diagnostic[] {
  const whole = lintEncoding(file)
  if (whole !== undefined) return [whole]
  const found = new Map<Rule, Diagnostic[]>()
  const seen = { found, ignoresBroken: changes.has('ignoresBrokenLines'), crlf: 0, lines: 0 }
  if (file.text.startsWith('\xef\xbb\xbf')) addDiagnostic(found, ...describeByteOrderMark(file))
  for (let start = 0; start < file.text.length; ) {
    const newline = file.text.indexOf('\n', start)
    const end = newline < 0 ? file.text.length : newline
    seen.lines++
    const text = withoutReturns(file.text.slice(start, end))
    if (newline >= 0 && text.length < end - start) seen.crlf++
    lintLine(file, text, seen)
    start = end + 1
  }
  if (seen.crlf > 0) addDiagnostic(found, 'crlf', describeCrlf(file, seen.crlf, seen.lines))
  return [...found.values()].flatMap(limitPlaces)
}

function addDiagnostic(found: Map<Rule, Diagnostic[]>, rule: Rule, about: Omit<Diagnostic, 'rule'>): void {
  const list = found.getOrInsert(rule, [])
  // Beyond the limit, only the length of the list matters.
  list.push(list[placesLimit] ?? { rule, ...about })
}

/** Keeps the first places, and adds the number of the others to the last one. */
function limitPlaces(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const more = diagnostics.length - placesLimit
  return diagnostics
    .slice(0, placesLimit)
    .map((diagnostic, at) =>
      more > 0 && at === placesLimit - 1
        ? { ...diagnostic, text: `${diagnostic.text} (and ${count(more, 'place')} more like it)` }
        : diagnostic,
    )
}

interface FileLintState {
  readonly found: Map<Rule, Diagnostic[]>
  /** True if this version of keepalived ignores lines that are too long or contain a NUL. */
  readonly ignoresBroken: boolean
  crlf: number
  lines: number
}

/** Matches a line of printable ASCII. Such a line needs no further check if it has no comment. */
const plain = /^[\t -~]*$/

function lintLine(file: SourceFile, text: string, seen: FileLintState): void {
  const cr = text.indexOf('\r')
  if (cr >= 0) addDiagnostic(seen.found, 'carriage-return', describeCarriageReturn(file, seen.lines, cr))
  else if (text.length > bufferLimit - (seen.ignoresBroken ? 1 : 0))
    addDiagnostic(seen.found, 'long-line', describeLongLine(file, text, seen))
  const isPlain = plain.test(text)
  if (isPlain && !/[!#]/.test(text)) return
  const nul = text.indexOf('\0')
  if (nul >= 0) addDiagnostic(seen.found, 'nul-byte', describeNulByte(file, seen, nul))
  const { comment, backslash } = findComment(text)
  const cut = findCutWord(text, comment) ?? describeEscapedComment(text, backslash)
  if (cut !== undefined)
    addDiagnostic(seen.found, 'comment-in-word', { ...cut, mark: mark(file, seen.lines, cut) })
  if (isPlain) return
  for (const pasted of keepFirst(findPasted(text).found, ({ character, rule }) => character + rule)) {
    const { rule, name, start, bytes } = pasted
    if (rule === undefined) continue
    addDiagnostic(seen.found, rule, {
      text: `the line contains ${name}, which keepalived reads as a letter`,
      mark: mark(file, seen.lines, { start, length: bytes.length }),
      hint: [fixPasted(pasted, file, seen.lines)],
    })
  }
}

function mark(
  file: SourceFile,
  line: number,
  at: { readonly start: number; readonly length: number },
): LineMark {
  return { file: file.path, line, column: at.start + 1, length: at.length }
}

function describeLongLine(
  file: SourceFile,
  text: string,
  { lines, ignoresBroken }: FileLintState,
): Omit<Diagnostic, 'rule'> {
  // A version that ignores broken lines drops each part that fills its buffer, and uses only the last part.
  const start = ignoresBroken ? text.length - (text.length % bufferLimit) : bufferLimit
  const tail = text.slice(start)
  const shown = quote(
    decodeBytes((findSecret(text)?.start ?? start) < start ? hidden : maskSecrets(tail.trimStart())),
    40,
  )
  const read = `reads the rest${ignoresBroken ? '' : ` after ${start}`}, ${shown}, as a new line`
  const effect = tail === '' ? 'ignores it' : ignoresBroken ? `ignores the first ${start} and ${read}` : read
  return {
    text: `the line has ${text.length} bytes: keepalived ${effect}`,
    mark: mark(file, lines, { start, length: tail.length }),
    hint: [
      fix(
        'Split it, also if it is a comment',
        `grep -n '.\\{${bufferLimit + 1}\\}' ${quoteWord(file.identity)}`,
      ),
    ],
  }
}

function describeNulByte(
  file: SourceFile,
  { lines, ignoresBroken }: FileLintState,
  at: number,
): Omit<Diagnostic, 'rule'> {
  const effect = ignoresBroken ? 'ignores the whole line' : 'reads nothing after it'
  return {
    text: `the line contains a NUL byte: keepalived ${effect}`,
    mark: mark(file, lines, { start: at, length: 1 }),
    hint: [fix('Remove it', `sed -i 's/\\x00//g' ${quoteWord(file.identity)}`)],
  }
}

function describeCarriageReturn(file: SourceFile, line: number, at: number): Omit<Diagnostic, 'rule'> {
  return {
    text: 'the lines end in CR alone: keepalived reads them as one line',
    mark: mark(file, line, { start: at, length: 1 }),
    hint: [runCommand(`sed -i 's/\\r\\+$//; s/\\r/\\n/g' ${quoteWord(file.identity)}`)],
  }
}

function describeCrlf(file: SourceFile, ends: number, lines: number): Omit<Diagnostic, 'rule'> {
  const share = ends === lines ? 'all lines' : `${ends} of ${lines} lines`
  return {
    text: `${share} of ${quote(file.path)} end in CR LF: keepalived accepts that, but scripts that read the file may not`,
    mark: mark(file, 1, { start: 0, length: 1 }),
    hint: [runCommand(`sed -i 's/\\r$//' ${quoteWord(file.identity)}`)],
  }
}

function describeByteOrderMark(file: SourceFile): [Rule, Omit<Diagnostic, 'rule'>] {
  const [, first = ''] = /^[ \t]*([^\s#!]{0,40})/.exec(file.text.slice(3, 200)) ?? []
  const subject = `${quote(file.path)} begins with a byte order mark (UTF-8)`
  const about = {
    mark: mark(file, 1, { start: 0, length: 3 }),
    hint: [runCommand(`sed -i '1s/^\\xEF\\xBB\\xBF//' ${quoteWord(file.identity)}`)],
  }
  if (first === '') {
    const text = `${subject}: keepalived complains, but loses nothing as long as no word follows it`
    return ['byte-order-mark-alone', { ...about, text }]
  }
  const text = `${subject}: keepalived does not recognise ${quote(decodeBytes(first))} after it and loses all that belongs to it`
  return ['byte-order-mark', { ...about, text }]
}

/** Reports a comment character (# or !) in the middle of a word, where it cuts off the rest of the word. */
function findCutWord(text: string, comment: number) {
  const before = text[comment - 1]
  if (comment >= text.length || before === undefined || /[\s{}"]/.test(before)) return undefined
  let start = comment
  while (start > 0 && !/[\s{}"]/.test(text[start - 1] ?? '')) start--
  const word = text.slice(start, comment)
  const isPassword = /^\s*auth_pass\s/.test(text)
  const [, tail = ''] = /^[!#]+(\S*)/.exec(text.slice(comment)) ?? []
  // The comment is probably intended if a blank or non-ASCII text follows the comment character (`weight 1# more`), or if a
  // number or an address precedes it.
  if (!isPassword && (/^(?:$|[\x80-\xff])/.test(tail) || /^[\d.:/]+$/.test(word))) return undefined
  return describeCutWord(text, comment, isPassword ? undefined : word)
}

/**
 * Reports `\#`. keepalived's parent process reads it as a plain `#`, but its children read the line again and
 * find a comment.
 */
function describeEscapedComment(text: string, backslash: number | undefined) {
  if (backslash === undefined) return undefined
  const character = text[backslash + 1] ?? ''
  return {
    text: `the \\ before ${character} has no effect: keepalived's children still start a comment at ${character}`,
    start: backslash,
    length: 2,
    hint: [fix('Put the whole word in double quotes')],
  }
}

function describeCutWord(text: string, comment: number, word: string | undefined) {
  const character = text[comment] ?? ''
  const kept = word === undefined ? 'only the part before it' : quote(decodeBytes(word), 60)
  const subject = word === undefined ? 'the password' : 'the word'
  return {
    text: `${character} starts a comment in the middle of ${subject}: keepalived uses ${kept}`,
    start: comment,
    length: 1,
    hint: [
      fix(
        word === undefined
          ? `Remove the ${character} and the rest of the line. Do not add quotes: the directors must agree on the password, or both become MASTER`
          : 'Put the word in double quotes, or a blank before the comment',
      ),
    ],
    ...(word === undefined && { keepsValue: true as const }),
  }
}

/** Reports a file that is not plain text, so that its lines need no check. */
function lintEncoding(file: SourceFile): Diagnostic | undefined {
  const { text, path, identity } = file
  const place = mark(file, 1, { start: 0, length: 1 })
  const utf16 = detectUtf16(text)
  if (utf16 !== undefined) {
    return {
      rule: 'utf-16',
      text: `${quote(path)} is UTF-16: keepalived finds no configuration in it`,
      mark: place,
      hint: [
        runCommand(
          `iconv -f ${utf16} -t UTF-8 -o ${quoteWord(identity)}.new ${quoteWord(identity)} && cp ${quoteWord(identity)}.new ${quoteWord(identity)} && rm ${quoteWord(identity)}.new`,
        ),
      ],
    }
  }
  const kind = detectBinary(text)
  if (kind === undefined) return undefined
  return {
    rule: 'not-text',
    text: `${quote(path)} is not text, but ${kind}`,
    mark: place,
    hint: [inspect('Find out what it is', `file ${quoteWord(identity)}`)],
  }
}

/** Number of bytes that decide which kind of file it is. */
const sample = 4096

/**
 * Returns iconv's name for the encoding if the text is UTF-16.
 * Without a byte order mark, every second byte of Latin text is NUL.
 */
function detectUtf16(text: string): string | undefined {
  if (text.startsWith('\xff\xfe') || text.startsWith('\xfe\xff')) return 'UTF-16'
  const head = text.slice(0, sample - (text.length % 2))
  if (head.length < 4 || !head.includes('\0')) return undefined
  const nuls = [0, 0]
  for (let at = 0; at < head.length; at++) if (head[at] === '\0') nuls[at % 2] = (nuls[at % 2] ?? 0) + 1
  const [even = 0, odd = 0] = nuls
  // In pure ASCII, half of the bytes would be NUL. 40 % leaves room for other characters.
  if (odd > head.length * 0.4 && even === 0) return 'UTF-16LE'
  if (even > head.length * 0.4 && odd === 0) return 'UTF-16BE'
  return undefined
}

function detectBinary(text: string): string | undefined {
  if (text.startsWith('\x1f\x8b')) return 'compressed (gzip)'
  if (text.startsWith('\x7fELF')) return 'a program'
  if (text.startsWith('PK\x03\x04')) return 'an archive (zip)'
  if (text.startsWith('\xfd7zXZ') || text.startsWith('BZh')) return 'compressed'
  const head = text.slice(0, sample)
  const strange = head.match(/[\x00-\x08\x0e-\x1f\x7f]/g)?.length ?? 0
  return strange > head.length * 0.1 && strange > 3 ? 'binary' : undefined
}
