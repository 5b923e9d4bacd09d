/**
 * Decides whether a configuration error in keepalived's log matters.
 * keepalived logs harmless lines in the same way as mistakes.
 * The configuration parser knows the effect of each line, so its rules decide for the log too.
 */

import { messagePlace } from '#keepalived-conf/file/message-place.ts'
import type { JudgedLines } from '#keepalived-conf/judged-lines.ts'
import { isIgnorableKeyword } from '#keepalived-conf/keywords/foreign.ts'
import { beginsComment } from '#keepalived-conf/syntax/foreign-comment.ts'
import type { LogLine } from './event.ts'

/** The parser's verdicts on the lines of keepalived.conf, as it is on the disk. */
export interface JudgedConfig {
  readonly judgeLine: JudgedLines
  /** The last change of any of its files, in milliseconds since the epoch. */
  readonly modified: number
}

/** Stands in for a configuration that the check cannot read, or that keepalived may have loaded long ago. It has no verdicts. */
export const unavailableConfig: JudgedConfig = {
  judgeLine: () => undefined,
  modified: Infinity,
}

/** Matches a log message about a line of the configuration. It excludes an extra opening brace, which always loses a block. */
const complaint: RegExp = new RegExp(
  String.raw`^${messagePlace}(?!Unexpected '\{'|There are \d+ missing)(?:Unknown keyword '([^}].{0,1024})'$)?`,
)

/** Tolerance in milliseconds, because times in a log file are only exact to a second. */
const tolerance: number = 1_000

/** True if a log line complains about a line of the configuration, and there is no evidence of a mistake in that line. */
export function isHarmlessComplaint({ text, time = 0 }: LogLine, config: JudgedConfig): boolean {
  const [, file, line, unknownWord] = complaint.exec(text) ?? []
  if (line === undefined) return false
  const verdict = config.judgeLine(file, Number(line))
  // The file is unchanged since the log line, so its verdict applies. Without a verdict, the complaint counts: keepalived knows
  // more than the parser, for example what this host or its own build lacks.
  if (config.modified <= time + tolerance) return verdict === 'advice'
  // The file has changed, so its lines may have moved. If nobody loads the new file, the rule config-not-loaded reports that.
  if (unknownWord === undefined) return verdict !== 'mistake'
  return isIgnorableKeyword(unknownWord) || beginsComment(unknownWord)
}
