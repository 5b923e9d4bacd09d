import { type Deadline, remaining } from '@lvs/plugin'
import type { Probes } from '#probes/probes.ts'
import type { LogClock } from '../parse/clock.ts'
import type { LogLine } from '../parse/event.ts'
import { hasBlocks } from '../parse/formats/rows.ts'
import { parseText } from '../parse/parse-text.ts'
import { findLastStart } from '../parse/reloads.ts'
import { stateLine } from '../parse/state-lines.ts'
import { readPiece } from './log-piece.ts'
import { listRotated } from './log-rotation.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'readFileEnd' | 'listDirectory' | 'describeFile'>

/** A position in a log file. Everything after it has been read. */
export interface LogPosition {
  /** The current file of the log. */
  readonly log: string
  readonly path: string
  readonly offset: number
  readonly clock: LogClock
}

const pieceBytes = 1_048_576
/** Maximum bytes to search. The search is as fast as the page cache. */
const maxBytes = 256 * pieceBytes
/** The share of the deadline that remains for the rest of the check, even on a slow disk. */
const spared = 0.5
/** The limits for a compressed file: its size, and the bytes that are kept of its content. */
const packedSizes = { packed: 4 * pieceBytes, unpacked: 32 * pieceBytes }
/** Maximum numbers of keepalived's lines to test and to keep. */
const maxTested = 300_000
const maxKept = 5_000
const maxRowLength = 8_000

/**
 * Searches a log and its rotated files backwards for the lines that begin or end a state, until the last start of
 * keepalived. Returns them oldest first. The search ends at the first gap: a fault whose end is missing would last for ever.
 */
export async function readOlderStates(
  from: LogPosition,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LogLine[]> {
  const found: LogLine[] = []
  let tested = 0
  for await (const piece of readBackwards(from, probes, deadline)) {
    if (hasBlocks(piece.toString('latin1', 0, maxRowLength))) break
    const rows = findOwnRows(piece, maxTested - tested)
    tested += rows.length
    const states = rows.filter(row => stateLine.test(row)).slice(0, maxKept - found.length)
    const { lines, unclear } = parseText(states.reverse().join('\n'), from.clock)
    const known = lines.filter(({ time = 0 }) => unclear === undefined || time >= (unclear.until ?? Infinity))
    // Each line would otherwise keep the whole piece in memory.
    found.unshift(...structuredClone(known))
    if (unclear !== undefined) break
    if (tested >= maxTested || found.length >= maxKept) break
    if (states.length > 0 && findLastStart(found) !== undefined) break
  }
  return found
}

/** Returns the rows that may be from keepalived, newest first. In keepalived's own log file, the rows do not contain its name. */
function findOwnRows(piece: Buffer, max: number): string[] {
  // In keepalived's own file, each row has `: ` after its time. Both spellings of the name begin with a rare letter, which
  // makes the search fast.
  const marks = /:\d\d[.\d]* \d{4}: /.test(piece.toString('latin1', 0, maxRowLength))
    ? [': ']
    : ['Keepalived', 'keepalived']
  const ends = new Map<number, number>()
  for (const mark of marks) {
    for (let at = piece.indexOf(mark); at >= 0; ) {
      const found = piece.indexOf(10, at)
      const end = found < 0 ? piece.length : found
      ends.set(piece.lastIndexOf(10, at) + 1, end)
      at = piece.indexOf(mark, end)
    }
  }
  return [...ends]
    .sort(([one], [other]) => one - other)
    .slice(-max)
    .reverse()
    .map(([start, end]) => piece.toString('utf8', start, Math.min(end, start + maxRowLength)))
}

/** Pieces of whole lines, the newest one first. */
async function* readBackwards(
  from: LogPosition,
  probes: NeededProbes,
  deadline: Deadline,
): AsyncGenerator<Buffer> {
  let left = maxBytes
  let rotated: readonly string[] | undefined
  let [path, end]: [string | undefined, number | undefined] = [from.path, from.offset]
  while (path !== undefined && left > 0 && remaining(deadline) > deadline.seconds * 1000 * spared) {
    if (end === 0) {
      rotated ??= [from.log, ...(await listRotated(from.log, probes)).map(file => file.path)]
      path = rotated.includes(path) ? rotated[rotated.indexOf(path) + 1] : undefined
      end = undefined
      continue
    }
    const read = await readPiece(path, { bytes: pieceBytes, ...packedSizes, end }, probes, deadline)
    if (!read.ok) return
    const { bytes, offset, cost, isConverted } = read.value
    left -= Math.max(1, cost)
    yield bytes
    if (isConverted && offset > 0) return
    end = offset
  }
}
