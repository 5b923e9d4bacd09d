/** Parses and substitutes the `$NAME=value` definitions of keepalived.conf, as keepalived does. */

import { quote } from '@lvs/plugin/text'
import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { costOfReading } from './budget.ts'
import { isBlank, markOf, replaceIn, type TextLine } from './text-line.ts'

/** The value of `$NAME=`: one line, or several if each line but the last ends in a backslash. */
export interface Definition {
  readonly lines: string[]
  multiline: boolean
}
export type Definitions = Map<string, Definition>

/** Size of keepalived's line buffer. keepalived does not replace a definition if the line would not fit. */
const lineLimit = 1024
/**
 * Maximum number of replacements in one line.
 * Nobody writes this many, but a definition that uses itself reaches the limit at once.
 * keepalived would read such a line forever.
 */
const replaceLimit = 500

/** Reads `$NAME=value`, without a blank before the `=`. Returns undefined if the line is not a definition. */
export function readDefinition(text: string): { name: string; definition: Definition } | undefined {
  if (!text.startsWith('$')) return undefined
  const found = /^\$([A-Za-z_][A-Za-z0-9_]*)=[ \t]*(.*)$/s.exec(text)
  if (found === null) return undefined
  const [, name = '', value = ''] = found
  if (!value.endsWith('\\')) return { name, definition: { lines: [value], multiline: false } }
  const first = value.slice(0, -1).replace(/(?<![ \t])[ \t]+$/, '')
  return { name, definition: { lines: first === '' ? [] : [first], multiline: true } }
}

interface DefinitionUse {
  readonly start: number
  readonly end: number
  readonly name: string
  /** The words after the name in braces: `${_RANDOM 1 9}`, `${_ENV HOME}`. */
  readonly parameters: string
}

/** Matches `$NAME` before a blank, `,`, `)` or the end of the line, and `${NAME}` anywhere. */
const use = /\$(?:\{([A-Za-z_][A-Za-z0-9_]*)((?: [ \w]*)?)\}|([A-Za-z_][A-Za-z0-9_]*)(?=[ \t,)]|$))/g

function findUse(text: string, from: number): DefinitionUse | undefined {
  use.lastIndex = from
  const found = use.exec(text)
  if (found === null) return undefined
  const [whole, braced, parameters = '', bare = ''] = found
  return {
    start: found.index,
    end: found.index + whole.length,
    name: braced ?? bare,
    parameters: parameters.trim(),
  }
}

export interface SubstitutionResult {
  readonly line: TextLine
  /** The further lines of a multi-line definition that was at the end of the line. */
  readonly more: readonly string[]
  readonly changed: boolean
  /** The cost for the memory budget. Each replacement copies the line. */
  readonly cost: number
  readonly diagnostics: readonly Diagnostic[]
}

/** Replaces the definitions in a line, once from left to right. The new text may need another round. */
export function substitute(
  line: TextLine,
  definitions: Definitions,
  builtIn: (name: string, parameters: string) => string | undefined,
): SubstitutionResult {
  let current = line
  let [from, changed, cost] = [0, false, 0]
  let more: readonly string[] = []
  for (let rounds = 0; rounds < replaceLimit; rounds++) {
    const found = findUse(current.text, from)
    if (found === undefined) return { line: current, more, changed, cost, diagnostics: [] }
    const definition = definitions.get(found.name)
    const atEnd = found.end === current.text.length
    const value =
      definition === undefined ? builtIn(found.name, found.parameters) : (definition.lines[0] ?? '')
    if (value === undefined || (definition?.multiline && !atEnd)) {
      from = found.start + 1
      continue
    }
    if (current.text.length + value.length - (found.end - found.start) >= lineLimit) {
      return { line: current, more, changed, cost, diagnostics: [describeTooLong(current, found)] }
    }
    current = replaceIn(current, found.start, found.end, value)
    changed = true
    cost += costOfReading(current.text)
    if (definition?.multiline) more = definition.lines.slice(1)
    from = found.start
    // The value begins a sequence (~SEQ, ~LST), so the rest of the line is replaced at each repetition.
    if (/^[ \t]*~/.test(value)) return { line: current, more, changed, cost, diagnostics: [] }
  }
  return { line: { ...line, text: '' }, more: [], changed: true, cost, diagnostics: [describeLoop(line)] }
}

function describeTooLong(line: TextLine, { start, end, name }: DefinitionUse): Diagnostic {
  return {
    rule: 'substitution-too-long',
    text: `keepalived does not replace ${quote(`$${name}`)}: the line would have more than ${lineLimit} characters`,
    mark: markOf(line, start, end),
    hint: [fix('Shorten the line or the definition')],
  }
}

/**
 * Reports a definition that uses itself, directly or through others. keepalived reads it forever and never
 * starts.
 */
export function describeLoop(line: TextLine): Diagnostic {
  return {
    rule: 'definition-loop',
    text: 'a definition on this line uses itself: keepalived would never finish reading it',
    mark: markOf(line),
    hint: [fix('Remove the name of the definition from its own value')],
  }
}

/** Reports each `$NAME` that keepalived does not replace: misspelt, never defined, or followed by the wrong character. */
export function findUndefined(line: TextLine, definitions: Definitions): Diagnostic[] {
  const all = [...line.text.matchAll(/\$(?:\{([A-Za-z_]\w*)[^{}]{0,60}\}|([A-Za-z_]\w*))/g)]
  // `sh -c 'test $x'` has variables of the shell.
  const found = /\s-c\s/.test(line.text)
    ? all.filter(({ 2: bare = '' }) => bare === '' || definitions.has(bare))
    : all
  return found.map(({ 0: whole, 1: braced, 2: bare = '', index }) => {
    const name = braced ?? bare
    const mark = markOf(line, index, index + whole.length)
    if (braced === undefined && definitions.has(name)) {
      const next = line.text[index + whole.length] ?? ''
      const hint = [fix(`Write \${${name}}`)]
      const why =
        next === '' || isBlank(next)
          ? 'it has several lines, but does not end this line'
          : `${quote(next)} follows it`
      return {
        rule: 'undefined-definition',
        text: `keepalived does not replace ${quote(whole)}: ${why}`,
        mark,
        hint,
      }
    }
    const effect = braced === undefined ? 'does not replace it' : 'reads its braces as those of a block'
    const isPassword = braced === undefined && /^auth_pass\s/.test(line.text)
    return {
      rule: isPassword ? 'unused-words' : 'undefined-definition',
      text: `${quote(whole)} is not defined: keepalived ${effect}`,
      mark,
      hint: [fix(`Define it above: $${name}=VALUE`)],
    }
  })
}
