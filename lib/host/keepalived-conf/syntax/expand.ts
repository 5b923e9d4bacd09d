/**
 * Preprocesses keepalived.conf as keepalived does: resolves `@id` conditions, `$NAME` definitions, ~SEQ and ~LST sequences,
 * and opens included files.
 */

import { inspect } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { type IncludeRequest, includeKey, type Sources } from '../sources.ts'
import { changesOf, newestVersion } from '../version.ts'
import { budgetFor, costOfKeeping, costOfReading } from './budget.ts'
import {
  describeLoop,
  findUndefined,
  readDefinition,
  type SubstitutionResult,
  substitute,
} from './definitions.ts'
import { depthLimit, type ExpansionState, openFile, readFrame, report, spendBudget } from './frames.ts'
import { describeInclude, readInclude } from './includes.ts'
import { splitAtBrace } from './lex.ts'
import { findUnsupportedSequence, readSequence } from './sequence.ts'
import { columnOf, markOf, sliceLine, type TextLine, trimStart } from './text-line.ts'

/** The configuration as all of keepalived's processes read it: each line is one statement or one brace. */
export interface Expansion {
  readonly lines: readonly TextLine[]
  readonly diagnostics: readonly Diagnostic[]
  /** Includes whose files are not in the sources yet. */
  readonly wanted: readonly IncludeRequest[]
  /** Conditions as written (`@id`, `@^id`), and whether keepalived uses at least one of their lines. */
  readonly conditions: ReadonlyMap<string, boolean>
}

/** Maximum rounds of replacement in one line. With more, a definition uses itself. */
const recheckLimit = 100

/**
 * Reads the files as keepalived's read_line() does (lib/parser.c). It removes comments, then handles `@id`,
 * definitions, sequences and includes, then braces. The run time is proportional to the output, whose size is
 * limited.
 */
export function expand(sources: Sources, configId: string, version: string = newestVersion): Expansion {
  const state: ExpansionState = {
    sources,
    configId,
    changes: changesOf(version),
    definitions: new Map(),
    frames: [],
    lines: [],
    diagnostics: [],
    wanted: new Map(),
    conditions: new Map(),
    open: undefined,
    left: budgetFor(sources),
  }
  for (const file of sources.main.toReversed()) openFile(state, file)
  for (let line = readFrame(state); line !== undefined; line = readFrame(state)) processLine(state, line)
  return {
    lines: state.lines,
    diagnostics: state.diagnostics,
    wanted: [...state.wanted.values()],
    conditions: state.conditions,
  }
}

/** Processes one line: it may define a name, open other lines to read, or add lines to the result. */
function processLine(state: ExpansionState, read: TextLine): void {
  // `open` names a definition whose last line has ended with a backslash.
  if (state.open !== undefined && state.frames.at(-1)?.kind === 'file') {
    continueDefinition(state, state.open, read)
    return
  }
  let rest: TextLine | undefined = read
  // The same rules apply again after a brace: `{ @id …`, `{ $X=…`, `{ include …`. Definitions are already
  // replaced there.
  while (rest !== undefined && rest.text !== '') {
    const ready = prepare(state, rest, rest !== read)
    if (ready === undefined) return
    const split = splitAtBrace(ready)
    if (!spendBudget(state, read, costOfKeeping(split.line) + ready.text.length)) return
    if (split.line.text !== '') state.lines.push(split.line)
    rest = split.rest
  }
}

function continueDefinition(state: ExpansionState, name: string, line: TextLine): void {
  const definition = state.definitions.get(name)
  const continues = line.text.endsWith('\\')
  const text = continues ? line.text.slice(0, -1).replace(/(?<![ \t])[ \t]+$/, '') : line.text
  if (text !== '') definition?.lines.push(text)
  if (continues) return
  state.open = undefined
  if (definition !== undefined && definition.lines.length === 0) definition.multiline = false
}

/** Returns the line with its definitions replaced, or undefined if nothing is left to parse. */
function prepare(state: ExpansionState, given: TextLine, isAfterBrace: boolean): TextLine | undefined {
  let line: TextLine | undefined = given
  for (let round = 0; ; round++) {
    line = applyCondition(state, line)
    if (line === undefined || line.text === '') return undefined
    const defined = readDefinition(line.text)
    if (defined !== undefined) {
      state.definitions.set(defined.name, defined.definition)
      state.open = defined.definition.multiline ? defined.name : undefined
      return undefined
    }
    if (line.text.startsWith('~') && startSequence(state, line)) return undefined
    if (isAfterBrace || !line.text.includes('$') || line.text.startsWith('~')) break
    const replaced = replaceDefinitions(state, line)
    report(state, replaced.diagnostics)
    if (!spendBudget(state, given, replaced.cost)) return undefined
    if (!replaced.changed) break
    line = replaced.line
    if (replaced.more.length > 0 && !openDefinition(state, replaced.more, given)) return undefined
    // Versions without `replacesOnce` process the result again if it begins with `@id` or contains a `$`.
    if (state.changes.has('replacesOnce') || !/^@|\$/.test(line.text)) break
    if (round > recheckLimit) {
      report(state, [describeLoop(given)])
      return undefined
    }
  }
  if (!isAfterBrace && line.text.includes('$')) report(state, findUndefined(line, state.definitions))
  return openInclude(state, line) ? undefined : line
}

/** Queues the further lines of a multi-line definition. The first one is already in the line that uses it. */
function openDefinition(state: ExpansionState, texts: readonly string[], use: TextLine): boolean {
  if (state.frames.length > depthLimit) {
    report(state, [describeLoop(use)])
    return false
  }
  state.frames.push({ kind: 'definition', texts, use, at: 0 })
  return true
}

/** Handles `@id rest` and `@^id rest`. Returns the rest if the id is (or is not) the config id. */
function applyCondition(state: ExpansionState, line: TextLine): TextLine | undefined {
  if (line.text[0] !== '@') return line
  const [whole = '', not = '', id = ''] = /^@(\^?)([^ \t]*)(?=[ \t])/.exec(line.text) ?? []
  if (whole === '') return undefined
  const applies = (id === state.configId) !== (not === '^')
  const key = `@${not}${id}`
  state.conditions.set(key, state.conditions.get(key) === true || applies)
  return applies ? trimStart(sliceLine(line, whole.length)) : undefined
}

function startSequence(state: ExpansionState, line: TextLine): boolean {
  if (line.text.startsWith('~LST') && !state.changes.has('readsLists')) return false
  if (!state.changes.has('readsLists')) report(state, findUnsupportedSequence(line))
  const found = readSequence(withParameters(state, line))
  if (found === undefined) return false
  if ('rule' in found) report(state, [found])
  else if (state.frames.length > depthLimit) report(state, [describeLoop(line)])
  else state.frames.push({ kind: 'sequence', sequence: found, at: 0 })
  return true
}

/**
 * Replaces definitions inside the brackets of a sequence. Those after the brackets are replaced at each
 * repetition.
 */
function withParameters(state: ExpansionState, line: TextLine): TextLine {
  const end = line.text.indexOf(')')
  if (end < 0 || !line.text.slice(0, end).includes('$')) return line
  const replaced = replaceDefinitions(state, sliceLine(line, 0, end))
  state.left -= replaced.cost
  const text = replaced.line.text + line.text.slice(end)
  const columns = Array.from(text, (_, at) =>
    at < replaced.line.text.length
      ? columnOf(replaced.line, at)
      : columnOf(line, at - replaced.line.text.length + end),
  )
  return { ...line, text, columns }
}

function replaceDefinitions(state: ExpansionState, line: TextLine): SubstitutionResult {
  return substitute(line, state.definitions, (name, parameters) => builtIn(state, name, parameters))
}

/**
 * Returns the value of one of keepalived's built-in definitions.
 * `_RANDOM` cannot be predicted, so it gives its smallest possible value.
 */
function builtIn(state: ExpansionState, name: string, parameters: string): string | undefined {
  // The environment of keepalived is unknown here. Its value is a word that is neither a path nor a number.
  if (name === '_ENV' && parameters !== '' && state.changes.has('readsEnvironment'))
    return `ENVIRONMENT:${parameters}`
  if (name !== '_RANDOM' && parameters !== '') return undefined
  switch (name) {
    case '_PWD':
      return state.frames.findLast(frame => frame.kind === 'file')?.file.folder ?? ''
    case '_INSTANCE':
      return state.configId
    case '_RANDOM':
      return /^\d+/.exec(parameters)?.[0] ?? '0'
    case '_HASH':
      return state.changes.has('readsCommentCharacters') ? '#' : undefined
    case '_BANG':
      return state.changes.has('readsCommentCharacters') ? '!' : undefined
    default:
      return undefined
  }
}

/** Opens the files that an include names. Returns false if the line is not an include. */
function openInclude(state: ExpansionState, line: TextLine): boolean {
  const found = readInclude(line, state.changes)
  if (found === undefined) return false
  const frame = state.frames.findLast(frame => frame.kind === 'file')
  const request = { folder: frame?.file.folder ?? '', pattern: found.pattern }
  const files = state.sources.includes.get(includeKey(request))
  if (files === undefined) {
    if (spendBudget(state, line, costOfKeeping(line))) state.wanted.set(includeKey(request), request)
    return true
  }
  const open = new Set(state.frames.flatMap(frame => (frame.kind === 'file' ? [frame.file.identity] : [])))
  report(state, describeInclude(found, files, open))
  const newFiles = files.filter(file => !open.has(file.identity))
  if (!spendBudget(state, line, 10 * costOfReading('') * files.length)) return true
  if (open.size > depthLimit) report(state, [describeTooDeep(line)])
  else for (const file of newFiles.toReversed()) openFile(state, file)
  return true
}

/** Reports includes that are nested deeper than `depthLimit`. Only a mistake does that. */
function describeTooDeep(line: TextLine): Diagnostic {
  return {
    rule: 'too-much',
    text: `includes are nested more than ${depthLimit} deep: the files below were not read`,
    mark: markOf(line),
    hint: [inspect('Find files that include each other')],
  }
}
