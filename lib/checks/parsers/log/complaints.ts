/**
 * keepalived complains about harmless lines of its configuration in the same way as about mistakes. Our parser knows the
 * effect of each line, so its rules decide for the log too.
 */

import { messagePlace } from '../keepalived/file/message-place.ts'
import type { JudgedLines } from '../keepalived/judged-lines.ts'
import { isHarmless } from '../keepalived/keywords/foreign.ts'
import { beginsComment } from '../keepalived/syntax/foreign-comment.ts'
import type { LogLine } from './event.ts'

/** keepalived.conf as it is on the disk now. */
export interface JudgedConfig {
  readonly judgeLine: JudgedLines
  /** The last change of any of its files, in milliseconds since the epoch. */
  readonly modified: number
}

/** For a file that the check cannot read, or that keepalived may have loaded long ago. */
export const unseenConfig: JudgedConfig = { judgeLine: () => undefined, modified: Number.POSITIVE_INFINITY }

/** An opening brace too many always costs a block. */
const complaint: RegExp = new RegExp(
  String.raw`^${messagePlace}(?!Unexpected '\{'|There are \d+ missing)(?:Unknown keyword '([^}].{0,1024})'$)?`,
)

/** A time in a log file is exact to a second. */
const tolerance: number = 1_000

/** True for a complaint about a line, unless there is evidence of a mistake in that line. */
export function isHarmlessComplaint({ text, time = 0 }: LogLine, config: JudgedConfig): boolean {
  const [, file, line, unknownWord] = complaint.exec(text) ?? []
  if (line === undefined) return false
  const verdict = config.judgeLine(file, Number(line))
  // Without a verdict keepalived knows more than our parser, for example what this host or its own build lacks.
  if (config.modified <= time + tolerance) return verdict === 'advice'
  // The lines may have moved. If nobody loads the new file, config-not-loaded reports that.
  if (unknownWord === undefined) return verdict !== 'mistake'
  return isHarmless(unknownWord) || beginsComment(unknownWord)
}
