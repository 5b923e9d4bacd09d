/** Finds messages that keepalived logs again and again, but that no table of known errors contains. */

import { redactKeepalivedMessage } from '#secrets/keepalived.ts'
import { isKnownLine } from './errors.ts'
import type { LogLine } from './event.ts'

/** A message of keepalived that the check does not know, and that comes again and again. Plain JSON. */
export interface RepeatedLine {
  /** The last of these lines, reduced to the parts that are safe to print. */
  readonly text: string
  readonly count: number
  /** The time of the last line, in milliseconds since the epoch. */
  readonly time: number
}

/** Matches lines that a healthy keepalived may repeat, or that other rules judge: roles, trackers, health checks and reloads. */
const routine = new RegExp(
  [
    String.raw`^(?:(?:VRRP_Instance)?\([^()\s]{1,200}\):? )?(?:[Ss]ending|Entering|Changing effective|Transition to)`,
    String.raw`^(?:VRRP_Script|VRRP_Group)\(|^Script \S+ now returning|^Netlink reports|^Quorum (?:gained|lost)`,
    '^(?:Adding|Removing|Enabling|Disabling) (?:service|sorry server|alive servers)|^(?:Gained|Lost) quorum',
    String.raw`^Changing weight|_CHECK\b|^Check on service|\]:(?:tcp|udp|sctp):\d|^Remote SMTP server|^SMTP alert`,
    '^Printing (?:VRRP|checker|BFD|parent|Keepalived)|^Reload|^Opening file|^Configuration file|^VRRP sockpool',
  ].join('|'),
)

const minLines = 20
/** Minimum number of different seconds with such a line. A start or a reload logs many equal lines, but at once. */
const minSeconds = 10
const maxWordings = 1_000
const maxShown = 3

/**
 * Returns the repeated unknown messages, the most frequent first.
 * Lines that differ only in numbers and addresses are the same message.
 */
export function findRepeatedLines(lines: readonly LogLine[]): readonly RepeatedLine[] {
  const messages = new Map<string, LogLine[]>()
  for (const line of lines) {
    if (line.source !== 'keepalived' || line.time === undefined) continue
    const key = line.text.slice(0, 200).replace(/\b[\da-f]{1,16}\b|\d+/gi, '0')
    if (messages.size < maxWordings || messages.has(key)) messages.getOrInsert(key, []).push(line)
  }
  const repeated = [...messages.values()].flatMap(same => {
    const last = same.at(-1)
    if (last?.time === undefined || same.length < minLines || routine.test(last.text)) return []
    const seconds = new Set(same.map(({ time = 0 }) => Math.trunc(time / 1000)))
    if (seconds.size < minSeconds || isKnownLine(last) || isPartOfReloads(seconds, lines)) return []
    return { text: redactKeepalivedMessage(last.text), count: same.length, time: last.time }
  })
  return repeated.toSorted((one, other) => other.count - one.count).slice(0, maxShown)
}

/**
 * True if a message mostly occurs right at starts, reloads or role changes.
 * Some sites reload keepalived every minute, and each failover logs the same lines.
 */
function isPartOfReloads(seconds: ReadonlySet<number>, lines: readonly LogLine[]): boolean {
  const own = new Set(seconds)
  for (const { text, time = 0 } of lines) {
    if (!/^Reloading|^Starting Keepalived|Entering [A-Z]+ STATE/.test(text)) continue
    for (let after = -1; after <= 2; after++) own.delete(Math.trunc(time / 1000) + after)
  }
  return own.size < minSeconds
}
