/**
 * Finds lookalikes in keepalived.conf (characters that only look like ASCII, such as a no-break space) and the problems that
 * they cause.
 */

import { findLookalikes, type Lookalike, quoteWord, toAscii, writeFix } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { decodeBytes, encodeBytes } from '#data/bytes.ts'
import { type Action, fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { mapFiles, type SourceFile, type Sources } from '../sources.ts'
import { findComment } from '../syntax/lex.ts'
import { findSecret } from './secrets.ts'

const ruleOfKind = {
  space: 'foreign-space',
  invisible: 'invisible-character',
  visible: 'typographic-character',
} as const

export interface LineLookalike extends Lookalike {
  /** Byte offset of the character in the line. */
  readonly start: number
  readonly bytes: string
  /** The rule that reports the character. Undefined if it may be part of a name: then only a problem that it causes is reported. */
  readonly rule: (typeof ruleOfKind)[Lookalike['kind']] | undefined
}

/** Number of bytes of a line that are searched. Another rule reports a longer line. */
const maxLength = 1024
const maxPerLine = 100
/** Maximum number of lines with lookalikes to keep, because each problem is compared with each of them. */
const maxSuspects = 1_000
const fullWidth = /[\u3001-\u3011\uff01-\uff64]/
/** The start of a value that must be ASCII, although keepalived accepts any bytes. */
const inAsciiValue = /(?:^|\s)(?:interface|dev|virtualhost|path)\s+"?[^\s"]*$/
/** The start of the path of a program or an include. */
const inProgram = /^\s*(?:\w*script|misc_path|include\w?|notify\w*|quorum_\w+)\s+"?([^\s"]*)$/
/** The start of a script in quotes, up to one of its arguments. */
const inArguments = /^\s*(?:\w*script|misc_path|notify\w*|quorum_\w+)\s+"[^"\s]+\s[^"]*$/

/**
 * True if a lookalike breaks the arguments of a script: it begins an option, separates two arguments, or follows the
 * scheme of a URL. Any other one may belong to a message.
 * @param before the corrected line before it
 */
function breaksArguments(before: string, text: string, { kind, index }: Lookalike): boolean {
  if (!inArguments.test(before)) return false
  if (kind === 'space' && /^[\s -~]*$/.test(toAscii(text))) return true
  const around: string = `${before.slice(-5)}\0${toAscii(text.slice(index, index + 4))}`
  return /(?:[ \t]\0|\0 )(?:-\w|--[a-z])|[ \t]-\0-[a-z]|https?\0:\/\//.test(around)
}

/**
 * Returns the lookalikes of a line, and the line with ASCII in their place.
 * Ignores comments, texts in double quotes, the punctuation of Chinese words, and full-width characters in secrets.
 */
export function findPasted(line: string): { readonly found: LineLookalike[]; readonly corrected: string } {
  const end: number = Math.min(findComment(line).comment, maxLength)
  const written: string = decodeBytes(line.slice(0, end))
  // This byte is the no-break space of Latin-1.
  const text: string = written.replaceAll('\udca0', '\u00a0')
  const found: LineLookalike[] = []
  let [corrected, next, start] = ['', 0, 0]
  for (const lookalike of findLookalikes(text).take(maxPerLine)) {
    const { kind, character, index, isInText } = lookalike
    const before: string = encodeBytes(written.slice(next, index))
    corrected += before
    start += before.length
    next = index
    const program: string | undefined = inProgram.exec(corrected)?.[1]
    const isSyntax: boolean =
      inAsciiValue.test(corrected) ||
      program === '' ||
      (program !== undefined && kind === 'space') ||
      breaksArguments(corrected, text, lookalike)
    const isQuoted: boolean = text.slice(0, index).split('"').length % 2 === 0
    // `isInText`: the character is punctuation of a Chinese or other non-ASCII text, so it is probably intended.
    if (isInText || (isQuoted && !isSyntax && kind !== 'invisible')) continue
    // Another rule reports a byte order mark at the beginning of the file.
    if (index === 0 && character === '\ufeff') continue
    const bytes: string = encodeBytes(written.charAt(index))
    // Word processors make an em dash of the two dashes of a long option.
    const isLongOption: boolean = isQuoted && /^ \u2014[a-z]{3}/.test(text.slice(index - 1, index + 4))
    const ascii: string = isSeparator(lookalike.ascii, corrected, text[index + 1])
      ? ' '
      : isLongOption
        ? '--'
        : lookalike.ascii
    const rule = isSyntax || !fullWidth.test(character) ? ruleOfKind[kind] : undefined
    found.push({ ...lookalike, ascii, index: corrected.length, start, bytes, rule })
    corrected += ascii
    start += bytes.length
    next++
  }
  corrected += line.slice(start, end)
  const secret = findSecret(corrected)
  return {
    found: found.filter(
      ({ rule, index }) => rule !== undefined || !secret || index < secret.start || index >= secret.end,
    ),
    corrected: corrected + line.slice(end),
  }
}

/** True for punctuation where keepalived needs a space, as in `lb_kind: DR;` and `192.0.2.10:80`. */
function isSeparator(ascii: string, before: string, after: string = ' '): boolean {
  if (ascii === ':' || ascii === '=') return /^\s*[a-z_]{4,} ?$|\.\d+$/i.test(before)
  return /[,;.]/.test(ascii) && (/^\s/.test(after) || (ascii === ',' && /\s\d+$/.test(before)))
}

type LineRange = [first: number, last: number]
const rangesOfFiles = new WeakMap<SourceFile, ReadonlyMap<string, LineRange>>()

/**
 * Returns the line ranges that one sed command may correct, keyed by the line number and the bytes of a lookalike.
 * A range ends before a line that has this character in a comment, a quoted text or a secret.
 */
function findRanges(file: SourceFile): Map<string, LineRange> {
  const ranges = new Map<string, LineRange>()
  const open = new Map<string, LineRange>()
  for (const [at, text] of file.text.split('\n').entries()) {
    if (!/[\x80-\xff]/.test(text)) continue
    const { found, corrected } = findPasted(text)
    const kept: string = corrected + text.slice(findSecret(text)?.start ?? text.length)
    for (const { bytes } of found.filter(lookalike => !kept.includes(lookalike.bytes))) {
      const range: LineRange = open.getOrInsert(bytes, [at + 1, 0])
      range[1] = at + 1
      ranges.set(`${at + 1} ${bytes}`, range)
    }
    for (const bytes of open.keys()) if (kept.includes(bytes)) open.delete(bytes)
  }
  return ranges
}

/**
 * Returns the hint that corrects a lookalike.
 * It has a sed command only for characters that no name or Chinese text needs, because the command is unsafe for others.
 */
export function fixPasted(pasted: LineLookalike, file: SourceFile, line: number): Action {
  const { character, bytes, ascii } = pasted
  const advice: string = writeFix(pasted)
  if (fullWidth.test(character)) return fix(advice)
  const pattern: string = Buffer.from(bytes, 'latin1').toString('hex').toUpperCase().replace(/../g, '\\x$&')
  const range = rangesOfFiles.getOrInsertComputed(file, findRanges).get(`${line} ${bytes}`) ?? [line]
  const script: string = `${uniq(range).join()}s/${pattern}/${ascii}/g`
  return fix(advice, `sed -i ${quoteWord(script)} ${quoteWord(file.identity)}`)
}

function isBraceOrCommentSign({ ascii }: LineLookalike): boolean {
  return /[{}#]/.test(ascii)
}

interface LookalikeSuspect {
  readonly file: SourceFile
  readonly line: number
  readonly pasted: LineLookalike
}

/**
 * Names a lookalike as the cause of each problem that disappears if the lookalikes are corrected. The rule stays,
 * because it says what keepalived does with the file.
 * @param diagnose returns all problems of a configuration
 */
export function blamePasted(
  sources: Sources,
  diagnostics: readonly Diagnostic[],
  diagnose: (sources: Sources) => readonly Diagnostic[],
): readonly Diagnostic[] {
  if (diagnostics.length === 0) return diagnostics
  const suspects = new Map<string, LookalikeSuspect>()
  const correct = (file: SourceFile): SourceFile => {
    const lines: string[] = file.text.split('\n').map((text, at) => {
      // An include stays as it is: the file that the corrected line would name has not been read.
      if (!/[\x80-\xff]/.test(text) || /^\s*include\w?[ \t]/.test(text)) return text
      const { found, corrected } = findPasted(text)
      const pasted: LineLookalike | undefined = found.find(isBraceOrCommentSign) ?? found[0]
      if (pasted === undefined || suspects.size >= maxSuspects) return text
      suspects.set(`${file.path}:${at + 1}`, { file, line: at + 1, pasted })
      return corrected
    })
    return { ...file, text: lines.join('\n') }
  }
  const correctedSources: Sources = mapFiles(sources, correct)
  if (suspects.size === 0) return diagnostics
  const placeOf = ({ mark }: Diagnostic): string => `${mark?.file}:${mark?.line}`
  const remaining = new Set(
    diagnose(correctedSources).map(diagnostic => diagnostic.rule + placeOf(diagnostic)),
  )
  const caused = new Set(
    diagnostics.filter(diagnostic => !remaining.has(diagnostic.rule + placeOf(diagnostic))),
  )
  // A lookalike in a name is probably not the cause, unless a problem points at it.
  const likely = new Set(
    suspects.values().filter(({ pasted }) => pasted.rule ?? isBraceOrCommentSign(pasted)),
  )
  for (const diagnostic of caused) {
    const suspect: LookalikeSuspect | undefined = suspects.get(placeOf(diagnostic))
    const { column = 0, length = 0 } = diagnostic.mark ?? {}
    if (suspect && suspect.pasted.start + 1 >= column && suspect.pasted.start < column + length)
      likely.add(suspect)
  }
  const causes: LookalikeSuspect[] = [...(likely.size > 0 ? likely : suspects.values())]
  return diagnostics.map(diagnostic => {
    if (!caused.has(diagnostic)) return diagnostic
    const { mark } = diagnostic
    // A problem of a whole block, such as a missing brace, has its mark before its cause.
    const cause: LookalikeSuspect | undefined =
      causes.find(({ file, line }) => file.path === mark?.file && line === mark.line) ??
      causes.find(({ file, line }) => file.path === mark?.file && line > mark.line) ??
      causes.at(-1)
    if (cause === undefined) return diagnostic
    const { file, line, pasted } = cause
    const place = `line ${line}${file.path === mark?.file ? '' : ` of ${file.path}`}`
    return {
      ...diagnostic,
      text: `${place} contains ${pasted.name}: ${diagnostic.text}`,
      hint: [fixPasted(pasted, file, line)],
    }
  })
}
