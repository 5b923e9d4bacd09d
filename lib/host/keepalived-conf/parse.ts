import type { Diagnostic } from './diagnostic.ts'
import type { RootKeywords } from './keyword.ts'
import { rootKeywords } from './keywords/root.ts'
import { mergeDiagnostics } from './merge.ts'
import type { IncludeRequest, Sources } from './sources.ts'
import { expand } from './syntax/expand.ts'
import { reread, toWords } from './syntax/lex.ts'
import { readAsProcess } from './syntax/read-as-process.ts'
import { explainStructure } from './syntax/structure.ts'
import type { KeepalivedProcessRole, SyntaxTree } from './tree.ts'
import { changesOf, newestVersion } from './version.ts'

export interface ParseOptions {
  /**
   * keepalived compares `@id` lines with this: the value of its option -i, by default the host name up to the first
   * dot.
   */
  readonly configId: string
  /** The version of keepalived that reads the files, such as `2.2.7`. Absent: the newest one. */
  readonly version?: string
  readonly keywords?: RootKeywords
}

/** The result of parsing, also for broken files: the trees as far as they can be read, and all problems. */
export interface ParsedSyntax {
  readonly trees: Readonly<Record<KeepalivedProcessRole, SyntaxTree>>
  /** The problems, in the order of the lines. A problem that several processes find is listed once. */
  readonly diagnostics: readonly Diagnostic[]
  /** Includes that the sources do not contain yet: read them and parse again. */
  readonly wanted: readonly IncludeRequest[]
  /** The conditions `@id` and `@^id` as written, and whether keepalived uses any line with them. */
  readonly conditions: ReadonlyMap<string, boolean>
  /** The number of statements and braces, including those from includes and sequences. */
  readonly lines: number
  /** Some line belongs to a VRRP instance, whether keepalived reads it or not. */
  readonly mentionsVrrp: boolean
}

const processes = ['parent', 'vrrp', 'checker', 'bfd'] as const

/** Reads a configuration as keepalived's processes do. Never throws. The time is linear in the length of the input. */
export function parse(sources: Sources, options: ParseOptions): ParsedSyntax {
  const { configId, version = newestVersion, keywords = rootKeywords } = options
  const changes = changesOf(version)
  const { lines, diagnostics, wanted, conditions } = expand(sources, configId, version)
  // All processes share these words, as a large configuration has many.
  const written = lines.map(toWords)
  const copied = reread(written, changes)
  const readings = processes.map(process =>
    readAsProcess(process, process === 'parent' ? written : copied, keywords, version),
  )
  const trees = Object.fromEntries(readings.map(({ process, statements }) => [process, { statements }]))
  const remarks = readings.flatMap(reading => reading.remarks.map(({ diagnostic }) => diagnostic))
  const all = [...diagnostics, ...explainStructure(lines, readings, keywords), ...remarks]
  return {
    trees: trees as Record<KeepalivedProcessRole, SyntaxTree>,
    diagnostics: mergeDiagnostics(all),
    wanted,
    conditions,
    lines: lines.length,
    mentionsVrrp: written.some(({ words }) => words.some(({ text }) => text === 'virtual_router_id')),
  }
}
