/** Selects the log lines of one keepalived on a host that runs several. */

import type { LogLine } from './event.ts'

/** The processes of a running keepalived, the parent first. */
export interface KeepalivedLogPids {
  readonly pids: readonly number[]
  /** Milliseconds since the epoch. */
  readonly started: number
}

interface KeepalivedLogIdentity {
  /** What this keepalived appends to its tags: `NAMESPACE_INSTANCE`. */
  readonly instance?: string
  /** Its own unit of systemd. */
  readonly unit?: string
  readonly family?: KeepalivedLogPids
}

/** Removes the lines of other keepaliveds of the host. */
export function selectOwnLines(
  lines: readonly LogLine[],
  { instance, unit, family }: KeepalivedLogIdentity,
): readonly LogLine[] {
  const foreignPids = family && findForeignPids(lines, family)
  // keepalived starts with the usual tag, and changes it when it has read its file. The lines are tested newest first, so
  // `renamed` has the later tag of a process when its earlier lines come.
  const renamed = new Map<number | undefined, string>()
  const isOwn = ({ source, pid, text, instance: tagged }: LogLine): boolean => {
    if (source === 'systemd') return isOfUnit(text, instance, unit)
    if (source === 'logger' && text.startsWith('Suppressed'))
      return text.includes(unit ?? 'keepalived') && isOfUnit(text, instance, unit)
    if (source !== 'keepalived') return true
    if (foreignPids?.has(pid)) return false
    // Lines of the console have neither a tag nor a process id.
    if (tagged !== undefined || pid === undefined) return (tagged ?? instance) === instance
    const next = /^Changing syslog ident to [Kk]eepalived_(\S+)/.exec(text)?.[1]
    if (next !== undefined) renamed.set(pid, next)
    const owner = renamed.get(pid)
    if (text.startsWith('Starting Keepalived')) renamed.delete(pid)
    return owner === instance
  }
  return lines.toReversed().filter(isOwn).reverse()
}

/** Tolerance in milliseconds. The start time of a process is exact to a tick, the time in a log to a second. */
const slack = 2_000

/** Returns the processes that have logged since the start of this keepalived, but that it has not started. */
function findForeignPids(
  lines: readonly LogLine[],
  { pids, started }: KeepalivedLogPids,
): ReadonlySet<number | undefined> {
  const own = new Set(pids)
  const seen = new Set<number>()
  for (const { source, pid, time = 0, text } of lines) {
    if (source !== 'keepalived' || pid === undefined) continue
    const child = pid === pids[0] ? /child process(?:, pid=|\()(\d{1,10})/.exec(text)?.[1] : undefined
    if (child !== undefined) own.add(Number(child))
    if (time > started + slack) seen.add(pid)
  }
  return seen.difference(own)
}

function isOfUnit(text: string, instance: string | undefined, unit: string | undefined): boolean {
  const named = /[\w@.:\\-]{1,255}\.service/.exec(text.slice(0, 400))?.[0]
  if (named === undefined) return true
  return unit === undefined ? instance === undefined && !named.includes('@') : named === unit
}
