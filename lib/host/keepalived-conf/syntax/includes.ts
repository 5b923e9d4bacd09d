/** Parses an include line of keepalived.conf, and reports the files that keepalived misses or skips. */

import { quote, quoteWord } from '@lvs/plugin/text'
import { expandBraces } from '#data/brace-list.ts'
import type { LineMark } from '#data/mark.ts'
import { fix, inspect, runCommand } from '#findings/action.ts'
import { baseName } from '#system/parse/processes.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { isEmptied, type SourceFile } from '../sources.ts'
import type { Changes } from '../version.ts'
import { markOf, type TextLine } from './text-line.ts'

interface Include {
  /** `include`, perhaps with a letter that makes keepalived stricter about missing files. */
  readonly keyword: string
  /** The rest of the line. keepalived treats quotes and blanks as parts of the path. */
  readonly pattern: string
  readonly mark: LineMark
}

/** Reads an include line. Returns undefined for any other line. */
export function readInclude(line: TextLine, changes: Changes): Include | undefined {
  if (!line.text.startsWith('include')) return undefined
  const [, keyword = '', blank = '', pattern = ''] = /^(include[rmwba]?)([ \t]+)(.+)$/s.exec(line.text) ?? []
  if (keyword === '' || (keyword !== 'include' && !changes.has('readsStrictIncludes'))) return undefined
  const start = keyword.length + blank.length
  const path = pattern.trimEnd()
  const unquoted = changes.has('includesAnywhere') ? path : path.replace(/^"([^"]+)"$/, '$1')
  return { keyword, pattern: unquoted, mark: markOf(line, start) }
}

/**
 * Describes what keepalived does if a file is missing.
 * If the letter after `include` requires the file, keepalived reads on and then exits.
 * The letter `m` requires a file with a plain name, but allows a pattern without a match.
 */
function effectOf(keyword: string, letters: RegExp): string {
  return isRequired(keyword, letters)
    ? `with ${keyword} keepalived does not start`
    : 'keepalived continues without it'
}

function isRequired(keyword: string, letters: RegExp): boolean {
  return letters.test(keyword.slice('include'.length))
}

/** The letters after `include` with which keepalived does not start if it skips a file. */
const needsRegularFile: RegExp = /[rmwba]/

export function describeInclude(
  include: Include,
  files: readonly SourceFile[],
  open: ReadonlySet<string>,
): Diagnostic[] {
  if (files.length === 0) return [describeMissing(include)]
  const found = files.flatMap(file => {
    if (open.has(file.identity)) return [describeCycle(include, file)]
    if (isEmptied(file) && !isRequired(include.keyword, needsRegularFile)) return []
    return file.status === 'read' ? [] : [describeSkipped(include, file)]
  })
  return [...found, ...describeMissingParts(include, files)]
}

/**
 * Reports the missing files of a list in braces if other files of the list exist. No other rule reports them.
 */
function describeMissingParts(
  { keyword, pattern, mark }: Include,
  files: readonly SourceFile[],
): Diagnostic[] {
  if (!pattern.includes('{')) return []
  const existing = new Set(files.map(({ identity }) => baseName(identity)))
  const names = (expandBraces(pattern) ?? []).filter(
    each => !/[*?[]/.test(each) && !existing.has(baseName(each)),
  )
  return names.map(name => ({
    rule: 'include-missing',
    text: `cannot include ${quote(name)}, no such file: ${effectOf(keyword, /[ba]/)}`,
    mark,
    hint: [inspect('Find it', `ls -l ${quoteWord(name)}`)],
    values: { path: name },
  }))
}

function describeMissing({ keyword, pattern, mark }: Include): Diagnostic {
  const isPattern = /[*?[]/.test(pattern)
  const effect = effectOf(keyword, isPattern ? /[wa]/ : /[mwa]/)
  const [, unquoted] = /^(["'])(.*)\1$/.exec(pattern) ?? []
  const action =
    unquoted !== undefined
      ? fix(
          `Remove the quotes, which keepalived reads as part of the path: ${keyword} ${pattern.slice(1, -1)}`,
        )
      : /\s/.test(pattern)
        ? fix('Write one include for each file: keepalived reads the whole line as one path')
        : inspect('Find it', `ls -l ${pattern.replace(/[^*?]+/g, part => quoteWord(part))}`)
  const facts = { mark, hint: [action], values: { path: pattern } }
  if (isPattern) {
    return { rule: 'include-no-match', text: `no file matches ${quote(pattern)}: ${effect}`, ...facts }
  }
  return {
    rule: 'include-missing',
    text: `cannot include ${quote(pattern)}, no such file: ${effect}`,
    ...facts,
  }
}

function describeCycle({ pattern, mark }: Include, file: SourceFile): Diagnostic {
  return {
    rule: 'include-cycle',
    text: `${quote(pattern)} includes ${quote(file.path)}, which keepalived is reading already`,
    mark,
    hint: [fix('Remove the include: keepalived would open the files until the system allows no more')],
  }
}

function describeSkipped({ keyword, mark }: Include, file: SourceFile): Diagnostic {
  const name = quote(file.path)
  const effect = effectOf(keyword, needsRegularFile)
  const facts = { mark, values: { path: file.path } }
  switch (file.status) {
    case 'executable':
      return {
        rule: 'include-skipped',
        text: `keepalived skips ${name}, as it is executable: ${effect}`,
        ...facts,
        hint: [runCommand(`chmod a-x ${quoteWord(file.identity)}`)],
      }
    case 'unreadable':
      return {
        rule: 'include-unreadable',
        text: `cannot read the included file ${name}: its content is unknown`,
        ...facts,
        // `advice` has the command that grants access. Beside the place of the include, it would not fit into the first line.
        ...(file.advice && { text: `cannot read an included file: ${file.advice}`, mark: undefined }),
        hint: /^\/proc\/\d+\/root\//.test(file.identity)
          ? [fix('Mount it into the container from the host, or run the check as root')]
          : (file.grant ?? [inspect('See who may read it', `ls -l ${quoteWord(file.identity)}`)]),
      }
    default:
      return {
        rule: 'include-skipped',
        text: `keepalived skips ${name}, as it is ${file.status === 'directory' ? 'a directory' : 'not a regular file'}: ${effect}`,
        ...facts,
        hint: [fix('Include files; for a directory write DIR/*.conf')],
      }
  }
}
