/** Classifies the lines of keepalived.conf as mistakes or advice, to rate the complaints that keepalived logs about them. */

import { baseName } from '#system/parse/processes.ts'
import type { ConfigRule } from './config-rule.ts'
import type { Diagnostic } from './diagnostic.ts'
import type { KnownFiles } from './read.ts'
import { readFiles } from './read-config.ts'
import { parserRules } from './rules.ts'

type Verdict = 'mistake' | 'advice'

/**
 * A function that returns why keepalived complains about a line; undefined if no rule knows a reason.
 * `file` is as keepalived names it, and undefined for the main file.
 */
export type JudgedLines = (file: string | undefined, line: number) => Verdict | undefined

/** Builds the lookup of verdicts by line. The states of the rules decide, as they do in check_keepalived_config. */
export function judgeLines(files: KnownFiles): JudgedLines {
  const main: string = files.sources.main[0]?.path ?? ''
  let verdicts: ReadonlyMap<string, Verdict> | undefined
  return (file, line) => {
    // Most logs contain no complaint.
    verdicts ??= indexVerdicts(readFiles(files).diagnostics)
    return verdicts.get(keyOf(file ?? main, line))
  }
}

function indexVerdicts(diagnostics: readonly Diagnostic[]): ReadonlyMap<string, Verdict> {
  const verdicts = new Map<string, Verdict>()
  for (const { rule, mark, related = [] } of diagnostics) {
    const { state, silence }: ConfigRule = parserRules[rule]
    const isMistake: boolean = state !== 'advice' && state !== 'OK'
    // `silence` marks a rule that `keepalived -t` does not report. Such advice does not explain a complaint about the line.
    if (!isMistake && silence !== undefined) continue
    for (const { file, line } of [mark ?? [], related.map(each => each.mark)].flat()) {
      const key: string = keyOf(file, line)
      if (isMistake || !verdicts.has(key)) verdicts.set(key, isMistake ? 'mistake' : 'advice')
    }
  }
  return verdicts
}

/**
 * Builds a key from the base name of a file and a line.
 * keepalived names an included file as the include does, which may be relative.
 */
function keyOf(file: string, line: number): string {
  return `${baseName(file)}:${line}`
}
