import type { LogLine } from './event.ts'
import type { LogEntry } from './formats/entry.ts'

/** rsyslog on Ubuntu joins equal messages. */
const repeated = /^message repeated (\d{1,9}) times: \[ ?(.*)\]$/
/** Other syslog daemons write this after the first of the equal messages. */
const repeatedLast = /^(?:\S{1,255} )?(?:--- )?last message repeated (\d{1,9}) times?\b/

/** The line that an entry stands for, and how often. */
export function readRepeats(
  entry: LogEntry | undefined,
  line: LogLine | undefined,
  previous: LogLine | undefined,
): { readonly line: LogLine | undefined; readonly times: number } {
  const again = previous && repeatedLast.exec(entry?.text ?? '')
  if (again) return { line: { ...previous, time: entry?.time() }, times: Number(again[1]) }
  const joined = line && repeated.exec(line.text)
  if (joined) return { line: { ...line, text: joined[2] ?? '' }, times: Number(joined[1]) }
  return { line, times: 1 }
}
