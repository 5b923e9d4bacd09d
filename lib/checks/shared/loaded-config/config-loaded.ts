import type { KeepalivedManager, KeepalivedSearchResult } from '@lvs/host/keepalived'
import type { Reload } from '@lvs/host/log'
import { type Outcome, valueIfOk } from '@lvs/host/probes'

/**
 * Whether keepalived has loaded its configuration files. `soon`: they were changed so recently that a reload is not due yet.
 * `unknown`: they were changed after keepalived was started, and nothing shows whether it has loaded them since.
 */
export type ConfigLoadState = 'yes' | 'soon' | 'no' | 'unknown'

/** The facts that show whether keepalived has loaded its files. */
interface LoadFacts {
  /** When the facts were read, in milliseconds since the epoch. */
  readonly now: number
  /** Seconds from the start of the host to `now`. */
  readonly uptime: Outcome<number>
  readonly keepalived: Outcome<KeepalivedSearchResult>
  readonly manager?: KeepalivedManager
  /** When systemd last reloaded keepalived; null for never. */
  readonly reloaded?: Outcome<number | null>
  /** `newest` is the main or included file that was changed last. */
  readonly expected: Outcome<{
    readonly newest: { readonly path: string; readonly modified: number } | undefined
  }>
  readonly log?: Outcome<{
    readonly reloads: readonly Reload[]
    readonly knowsKeepalived: boolean
    /** The time since which the log is complete. */
    readonly completeSince: number | undefined
  }>
}

/**
 * The milliseconds by which two times may differ.
 * The start time of a process is exact to a tick, a time in the log to a second.
 */
const tolerance = 2_000

/**
 * Decides whether keepalived has loaded the last change of its files.
 * @param maxWait seconds that a change may wait for a reload
 */
export function findLoaded(facts: LoadFacts, maxWait: number): ConfigLoadState {
  const started = findStartTime(facts)
  const newest = valueIfOk(facts.expected)?.newest
  if (started === undefined || newest === undefined) return 'unknown'
  const { modified } = newest
  const log = valueIfOk(facts.log)
  if (listLoads(facts).some(time => time + tolerance >= modified)) return 'yes'
  if (facts.now - modified < maxWait * 1000) return 'soon'
  // `isCopied`: its container has a copy of the file, so only a restart loads a change.
  if (facts.manager?.isCopied) return 'no'
  // A missing reload only proves something in a log that has messages of keepalived, and reaches back to the change.
  const completeSince = log?.knowsKeepalived === true ? log.completeSince : undefined
  return completeSince !== undefined && completeSince <= modified ? 'no' : 'unknown'
}

/** Returns the times at which keepalived is known to have read its files, in milliseconds since the epoch. */
export function listLoads({ log, reloaded, ...facts }: LoadFacts): number[] {
  if (facts.manager?.isCopied) return [findStartTime(facts) ?? 0]
  return [
    findStartTime(facts) ?? 0,
    ...(log?.ok ? log.value.reloads : []).flatMap(({ kind, time }) => (kind === 'stop' ? [] : (time ?? []))),
    ...(reloaded?.ok ? [reloaded.value ?? 0] : []),
  ]
}

/** When keepalived was started, in milliseconds since the epoch; undefined if it does not run or its start is unknown. */
export function findStartTime(facts: Pick<LoadFacts, 'now' | 'uptime' | 'keepalived'>): number | undefined {
  const { now, uptime, keepalived } = facts
  if (!uptime.ok || !keepalived.ok || keepalived.value.running === undefined) return undefined
  return now - (uptime.value - keepalived.value.running.parent.started) * 1000
}
