/** Reads the current state of tracked scripts, tracked processes and effective priorities from keepalived's log. */

import { redactCommandLine } from '#secrets/redact.ts'
import type { LogLine } from './event.ts'
import { instanceLinePattern } from './instance-line.ts'
import { reloadOf } from './reloads.ts'

/** Why keepalived does not run a script. */
export const refusals = ['missing', 'not executable', 'unsafe', 'no user', 'cannot start'] as const
/** Why keepalived does not run a tracked script, according to its log. */
export type ScriptRefusal = (typeof refusals)[number]

/** The last logged state of trackers, scripts and priorities since keepalived was started. */
export interface TrackingLog {
  readonly scripts: readonly {
    readonly name: string
    readonly fails?: boolean
    readonly exitCode?: number
    /** When keepalived last skipped a run, because the one before had not ended. */
    readonly skipped?: number
  }[]
  readonly processes: readonly { readonly name: string; readonly fails: boolean }[]
  /** The effective priorities logged since the last reload. A reload logs each one again that differs from the configured one. */
  readonly priorities: readonly { readonly instance: string; readonly from: number; readonly to: number }[]
  /** The scripts that keepalived has refused to run since the last reload. */
  readonly refused: readonly {
    readonly program: string
    readonly refusal: ScriptRefusal
    readonly time?: number
  }[]
}

const result =
  /^VRRP_Script\(([^()]{1,200})\) (?:(succeeded|considered successful)|failed|considered unsuccessful|timed[_ ]out)/
const exit = /^Script `([^`]{1,200})` now returning (\d{1,3})/
const skipping = /^Track script (\S{1,200}) is (?:already running|being timed out)/
const quorum = /^Quorum (?:(gained)|lost) for tracked process (\S{1,200})$/
const priority = instanceLinePattern(String.raw`Changing effective priority from (\d{1,3}) to (\d{1,3})`)
const refusing: readonly (readonly [ScriptRefusal, RegExp])[] = [
  ['missing', /^(?:Script|Cannot find script) (\S{1,200}) (?:cannot be accessed|in path - disabling)/],
  ['not executable', /^WARNING - script ['`]([^'`]{1,200})['`] is not executable/],
  ['not executable', /^Permissions failure for script (\S{1,200}) in path/],
  ['unsafe', /^Unsafe permissions found for script '([^']{1,200})' - disabling/],
  ['no user', /Unable to set uid\/gid for script '?([^'\s]{1,200})/],
  ['no user', /^Invalid user\/group for \w{1,20} script (\S{1,200})/],
  ['cannot start', /^Error exec-ing command '([^']{1,200})'/],
]
/** Matches the lines that may matter. Most lines contain none of these words, so this saves time. */
const relevant = /[Ss]cript|Quorum|effective|exec-ing/

/** Maximum number of names in each list. Only a forged log has more. */
const maxNames = 500

/** Returns the last logged state of each tracker. `started` is the start of keepalived, in milliseconds since the epoch. */
export function followTracking(lines: readonly LogLine[], started: number): TrackingLog {
  const scripts = new Map<string, TrackingLog['scripts'][number]>()
  const processes = new Map<string, TrackingLog['processes'][number]>()
  const priorities = new Map<string, TrackingLog['priorities'][number]>()
  const refused = new Map<string, TrackingLog['refused'][number]>()
  const note = <Entry>(
    known: Map<string, Entry>,
    name: string | undefined,
    entry: (name: string) => Entry,
  ) => {
    if (name !== undefined && (known.size < maxNames || known.has(name)))
      known.set(name, { ...known.get(name), ...entry(name) })
  }
  for (const line of lines) {
    const { source, text, time } = line
    // The log is exact to a second.
    if (source !== 'keepalived' || (time ?? started) < started - 2_000) continue
    const load = reloadOf(line)
    if (load === 'start') for (const known of [scripts, processes]) known.clear()
    if (load !== undefined) for (const known of [priorities, refused]) known.clear()
    if (!relevant.test(text)) continue
    const [, script, isSuccess] = result.exec(text) ?? []
    note(scripts, script, name => ({ name, fails: isSuccess === undefined }))
    const [, exited, code] = exit.exec(text) ?? []
    note(scripts, exited, name => ({ name, exitCode: Number(code) }))
    note(scripts, skipping.exec(text)?.[1], name => ({ name, skipped: time }))
    const [, isGained, process] = quorum.exec(text) ?? []
    note(processes, process, name => ({ name, fails: isGained === undefined }))
    const [, changed, from, to] = priority.exec(text) ?? []
    note(priorities, changed, instance => ({ instance, from: Number(from), to: Number(to) }))
    for (const [refusal, pattern] of refusing) {
      const [, command] = pattern.exec(text) ?? []
      note(refused, command && redactCommandLine(command), program => ({ program, refusal, time }))
    }
  }
  return {
    scripts: [...scripts.values()],
    processes: [...processes.values()],
    priorities: [...priorities.values()],
    refused: [...refused.values()],
  }
}
