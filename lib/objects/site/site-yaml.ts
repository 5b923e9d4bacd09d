/** Reads the YAML syntax of the site file within size limits, and joins sections that are written twice. */

import { fix, type Hint, inspect } from '@lvs/host/findings'
import {
  type Document,
  type ErrorCode,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type LineCounter,
  type Pair,
  Parser,
  parseDocument,
  visit,
} from 'yaml'
import { keepSpelling, type PlacedMistake, typedText } from './site-typing.ts'
import { UserError } from './user-error.ts'

export function toValue(document: Document, refuse: (mistake: PlacedMistake) => UserError): unknown {
  keepSpelling(document)
  const at: number | undefined = joinRepeatedKeys(document)
  const hint = [fix('Write this name once, with the lines of both below it')]
  if (at !== undefined) throw refuse({ at, problem: 'invalid YAML: Map keys must be unique', hint })
  try {
    // With aliases of aliases, a few kilobytes can stand for gigabytes.
    return document.toJS({ maxAliasCount: 100 }) ?? {}
  } catch (mistake) {
    throw refuse({ at: 0, problem: `invalid YAML: ${mistake instanceof Error ? mistake.message : mistake}` })
  }
}

export function parse(yaml: string, lineCounter: LineCounter): Document {
  // The library makes an Error for each mistake, and their stacks would take most of the time.
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  try {
    // With uniqueKeys, it would compare each key with all others.
    return parseDocument(yaml, {
      lineCounter,
      uniqueKeys: false,
      strict: true,
      logLevel: 'error',
      prettyErrors: false,
    })
  } finally {
    Error.stackTraceLimit = stackTraceLimit
  }
}

/**
 * Limits on the size of the YAML. A correct file has six levels.
 * The tokens are enough for 10,000 real servers with two addresses.
 */
const limits = { depth: 32, tokens: 200_000, references: 2_000 }

/**
 * Throws if the YAML exceeds `limits`.
 * The later steps of the library recurse for each level, and search all references for each alias.
 */
export function refuseExcess(yaml: string, file: string): void {
  const parser = new Parser()
  const refuse = (problem: string, hint: Hint) => {
    const before = yaml.slice(0, parser.offset).split('\n')
    return new UserError(`${file}:${before.length}:${before.at(-1)?.length}: ${problem}`, hint)
  }
  let tokens = 0
  let references = 0
  for (const token of new Lexer().lex(yaml)) {
    Array.from(parser.next(token))
    if (parser.stack.length > limits.depth)
      throw refuse(`the settings are nested too deeply: the limit is ${limits.depth} levels`, [
        inspect('Check the brackets and the indentation'),
      ])
    if (++tokens > limits.tokens)
      throw refuse(
        `the file has too many settings: the limit is ${limits.tokens} words and characters of YAML`,
        [fix('Use one site file for each cluster')],
      )
    if (/^[&*]/.test(token) && ++references > limits.references)
      throw refuse(`the file has more than ${limits.references} anchors and aliases`, [
        fix('Replace some aliases with their values'),
      ])
  }
}

/**
 * Joins the entries of a section that is written twice, so that printed lines can be appended to any site file.
 * @returns the offset of the first key that has two different values
 */
function joinRepeatedKeys(document: Document): number | undefined {
  let place: number | undefined
  visit(document, {
    Map(_, map) {
      const seen = new Map<unknown, Pair>()
      map.items = map.items.filter(pair => {
        if (!isScalar(pair.key)) return true
        const first: Pair = seen.getOrInsert(pair.key.value, pair)
        if (first !== pair && !joinValues(first, pair, map === document.contents))
          place ??= pair.key.range?.[0]
        return first === pair
      })
    },
  })
  return place
}

/** Adds the value of the second pair to the first. Returns false if they contradict each other. */
function joinValues(first: Pair, { value }: Pair, isSection: boolean): boolean {
  const old: unknown = first.value
  if (isScalar(old) && old.value === null) first.value = value
  // The aliases of an anchor must not get further entries.
  else if (isMap(old) && isMap(value) && !old.anchor) old.items = old.items.concat(value.items)
  else if (isSeq(old) && isSeq(value) && !old.anchor && isSection) old.items = old.items.concat(value.items)
  else return isScalar(old) && isScalar(value) && `${typedText(old.value)}` === `${typedText(value.value)}`
  return true
}

export function adviseSyntax(code: ErrorCode, line: string): Hint | undefined {
  if (code === 'TAB_AS_INDENT') return [fix('Use spaces')]
  if (/^(?:```|\$ |cat >|END$|EOF$|[[\w.-]+@\S+.*[#$] )/.test(line))
    return [fix('Remove this line: it was copied from a web page or a terminal')]
  return /(?<!["'])\[[\da-f:]+\]:/i.test(line)
    ? [fix('Write IPv6 addresses in quotes, such as "[2001:db8::10]:80"')]
    : undefined
}
