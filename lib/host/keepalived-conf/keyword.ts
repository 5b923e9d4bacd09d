/** The types of the keyword tables, which describe how keepalived parses each keyword of keepalived.conf. */

import type { LineMark } from '#data/mark.ts'
import type { Diagnostic } from './diagnostic.ts'
import type { ReportDiagnostic } from './report.ts'
import type { KeepalivedProcessRole, Statement } from './tree.ts'

/** The keywords of one block by name. Case matters. `Draft` collects the settings of the block. */
export type Keywords<Draft = never> = Readonly<Record<string, Keyword<Draft>>>

/**
 * Everything about a keyword in one block. The parser, the reader, the docs and `--keepalived-version` use this row. If
 * the same word means something else in another block, it has its own row there.
 */
export interface Keyword<Draft = never> extends ValueRules {
  /**
   * `block`: keywords in braces follow. `values`: other lines in braces follow. Absent: the keyword ends with its line.
   */
  readonly shape?: 'block' | 'values'
  /** Keywords of the block. */
  readonly children?: Keywords
  /** The version that introduced the keyword, if the oldest one does not know it. */
  readonly since?: string
  /** If keepalived reports it as deprecated: what to write instead. */
  readonly deprecated?: string
  /**
   * What keepalived does if the value is missing: it exits, or it reports and ignores the line. Absent: no value is
   * needed.
   */
  readonly missing?: 'exits' | 'ignored'
  /** keepalived splits the line again, like a shell. If a quote is not closed, it uses no word of the line. */
  readonly script?: true
  /**
   * For `values`: a name precedes the brace. If the brace is missing, keepalived exits instead of only reporting it.
   */
  readonly named?: true
  /**
   * Checks the words before the brace. If keepalived refuses them and skips the whole block, returns the reason.
   * `seen` contains names that may occur only once. Each process uses one set for the whole configuration.
   * `outer` contains the enclosing blocks, the outermost first.
   */
  readonly refuse?: (
    words: Statement['words'],
    seen: Set<string>,
    outer: readonly Statement[],
  ) => Diagnostic | undefined
  /** Reads its line or block. Absent: nothing here needs the value. */
  readonly value?: Value<Draft>
  /** Which lines count if a block repeats the keyword. Absent: the last line counts, but every block. */
  readonly repeated?: 'first' | 'all'
  /** Another keyword for the same setting. */
  readonly as?: string
}

/**
 * How keepalived treats an invalid number. Absent: it uses the digits at the start of the word, or else ignores the
 * line.
 */
export interface ValueRules {
  /** keepalived does not use a part of a word: it refuses `100x` instead of reading 100. */
  readonly strict?: true
  /** The number that keepalived uses instead of an invalid one. */
  readonly instead?: number
  /** keepalived uses 1 instead of 0. */
  readonly zeroIsOne?: true
  /** keepalived refuses 0, but without the line it works as 0 would mean. */
  readonly zeroIsUsual?: true
}

/** The value after a keyword. */
export interface Value<Draft = never> {
  /** How many words count; keepalived ignores the others. Absent: all words count. */
  readonly words?: number
  readonly take: Take<Draft>
}

/** Stores the value of a line in the draft of its block. Returns false if keepalived uses nothing from the line. */
export type Take<Draft> =
  | ((draft: Draft, statement: Statement, rules: ValueRules) => void)
  | ((draft: Draft, statement: Statement, rules: ValueRules) => boolean)

/** A keyword outside all blocks. Only these processes read its block; the others only count its braces. */
export interface RootKeyword<Draft = never> extends Keyword<Draft> {
  readonly processes: readonly KeepalivedProcessRole[]
}
export type RootKeywords<Draft = never> = Readonly<Record<string, RootKeyword<Draft>>>

/** Collects the settings of a block while it is read. */
export interface BlockDraft {
  /** The name of the block in messages: `VI_1`, `real server 192.0.2.21 80`. Empty if messages need no name. */
  readonly owner: string
  /** The settings that keepalived uses, each with the line that counts. */
  readonly taken: Map<string, Statement>
  readonly report: ReportDiagnostic
  /** keepalived drops the whole block and stops reading it. */
  dropped?: boolean
}

/** A value, and the position where it is written. */
export interface Written<T> {
  readonly value: T
  readonly mark: LineMark
}

/** Builds the row of a keyword that needs a value: keepalived exits if it is missing. */
export function exitsWithout<Draft>(value: Value<Draft>, columns?: OtherColumns): WithValue<Draft> {
  return { missing: 'exits', value, ...columns }
}

/** Builds the row of a keyword that needs a value: keepalived reports and ignores the line if it is missing. */
export function ignoredWithout<Draft>(value: Value<Draft>, columns?: OtherColumns): WithValue<Draft> {
  return { missing: 'ignored', value, ...columns }
}

/** Builds the row of a keyword whose braces contain values, not keywords. */
export function valueList<Draft>(value: Value<Draft>): WithValue<Draft> {
  return { shape: 'values', value }
}

type WithValue<Draft> = Keyword<Draft> & { readonly value: Value<Draft> }
type OtherColumns = Omit<Keyword, 'missing' | 'value'>

/** Maps each keyword to the blocks that may contain it. The top level is ''. */
export type KeywordBlocks = ReadonlyMap<string, readonly string[]>

export function indexKeywords(root: Keywords): KeywordBlocks {
  const places = new Map<string, string[]>()
  const walk = (keywords: Keywords, block: string) => {
    for (const [name, { children }] of Object.entries(keywords)) {
      const known = places.getOrInsert(name, [])
      if (!known.includes(block)) known.push(block)
      if (children !== undefined) walk(children, name)
    }
  }
  walk(root, '')
  return places
}
