/** Collects all problems that the files of keepalived.conf show, and looks up their lines without secrets. */

import type { LineMark } from '#data/mark.ts'
import type { Diagnostic } from './diagnostic.ts'
import { createLines, type Lines } from './file/lines.ts'
import { lintFiles, unreadableFiles } from './file/lint.ts'
import { blamePasted } from './file/pasted.ts'
import { emptyConfiguration, lintModel } from './lint-model.ts'
import { keepFirst, mergeDiagnostics } from './merge.ts'
import type { Model } from './model.ts'
import { type KnownFiles, type ReadConfig, readConfig, readConfigOf } from './read.ts'
import type { ParserRule } from './rules.ts'
import { type ConfigFiles, listFiles, type SourceFile, type Sources } from './sources.ts'

/** A configuration that was read. It contains secrets, so it must not become part of the facts. */
export interface Config {
  readonly files: ConfigFiles
  readonly read: ReadConfig
  /** All problems that can be found without reading the disk again. */
  readonly diagnostics: readonly Diagnostic[]
  /** False if a file contains bytes that make its content unclear. */
  readonly readable: boolean
}

/** Reads the configuration and finds all problems that its files show. */
export function readFiles(files: ConfigFiles | KnownFiles): Config {
  const { sources, configId, version } = files
  const read = readConfigOf(files)
  const ofFiles = lintFiles(sources, version)
  const unreadable = unreadableFiles(ofFiles)
  const readable = unreadable.size === 0
  const isConsequence = findConsequences(ofFiles, unreadable)
  const list = ({ diagnostics, model }: ReadConfig): Diagnostic[] =>
    [...diagnostics, ...(readable ? lintModel(model) : [])].filter(diagnostic => !isConsequence(diagnostic))
  const diagnostics = mergeDiagnostics([
    ...ofFiles,
    ...files.diagnostics,
    ...blamePasted(sources, list(read), corrected => list(readConfig(corrected, { configId, version }))),
    ...(readable && isEmpty(read, sources) ? [emptyConfiguration(sources.main[0]?.path ?? '')] : []),
  ])
  return { files, read, diagnostics, readable }
}

/**
 * Returns a test for diagnostics that only follow from unreadable bytes.
 * Those bytes are reported once, not again for each line.
 */
function findConsequences(
  ofFiles: readonly Diagnostic[],
  unreadable: ReadonlySet<string>,
): (diagnostic: Diagnostic) => boolean {
  const places = (...rules: readonly ParserRule[]) =>
    new Set(
      ofFiles.flatMap(({ rule, mark }) =>
        rules.includes(rule) && mark ? [`${mark.file}:${mark.line}`] : [],
      ),
    )
  // A byte order mark spoils the first word of its line (`marked`). CR alone joins several lines into one (`joined`).
  const [marked, joined] = [places('byte-order-mark', 'byte-order-mark-alone'), places('carriage-return')]
  return ({ rule, mark }) => {
    if (mark === undefined) return false
    const place = `${mark.file}:${mark.line}`
    return (
      unreadable.has(mark.file) ||
      joined.has(place) ||
      (marked.has(place) && /^(?:unknown-|no-effect$|foreign-comment$)/.test(rule))
    )
  }
}

/**
 * Whether keepalived knows nothing in the files: they have no lines, or those of another program. If all lines are for
 * other ids, another rule reports it.
 */
function isEmpty({ parsed }: ReadConfig, { main }: Sources): boolean {
  const known = Object.values(parsed.trees).some(({ statements }) => statements.length > 0)
  return !known && parsed.conditions.size === 0 && main.every(({ status }) => status === 'read')
}

/** Returns the passwords and keys. They are masked wherever they appear, because a `$NAME=` definition may contain them. */
function secretsOf({ instances }: Model): string[] {
  return instances.flatMap(({ authentication, hmacSecrets = [] }) =>
    [authentication?.password ?? '', ...hmacSecrets].filter(secret => secret !== ''),
  )
}

/** Returns the files that were read, each once. */
export function filesOf(sources: Sources): SourceFile[] {
  const files = listFiles(sources).filter(({ status }) => status === 'read')
  return keepFirst(files, ({ identity }) => identity)
}

/** Returns the lines of all these configurations. The secrets of each are hidden in all of them. */
export function linesOf(
  configs: readonly Pick<Config, 'files' | 'read'>[],
  diagnostics: readonly { readonly rule: string; readonly mark?: LineMark | undefined }[] = [],
): Lines {
  return createLines(
    configs.map(({ files }) => files),
    configs.flatMap(({ read }) => secretsOf(read.model)),
    diagnostics.flatMap(
      ({ rule, mark }) => (/^(?:unknown-keyword|foreign-comment)$/.test(rule) && mark) || [],
    ),
  )
}
