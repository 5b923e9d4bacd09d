/**
 * The alarm state that one run of `check_lvs_cluster --about` saves for the next, and its encoding as one line of output.
 * The monitoring system passes that output back in `--previous`.
 */

import type { OptionValueType, State } from '@lvs/plugin'
import { parseState } from '@lvs/plugin/runner'
import type { AlarmLevels } from './levels.ts'

/** The services for one value of `--about`: `Clients`, and `Clients 2` and `Clients 3` for new problems during its alarm. */
export const alarmCount = 3

/** The result of a numbered service. */
export interface Notice {
  readonly state: State
  readonly text: string
  /** The lines that follow the first one. */
  readonly lines?: readonly string[]
}

/** The alarm key of a fault in which directors have lost servers. Other pools may share its cause. */
export interface LostKey {
  readonly key: string
  /** When a run first saw it. Absent if another fault had notified about it before. */
  readonly began?: number | undefined
  /** The cause that it has shared with other keys. */
  readonly part?: string | undefined
  /** Since when it has outlasted that shared cause. */
  readonly left?: number | undefined
}

/** Whether the state directory has followed an alarm without a gap. */
export interface StateTracking {
  /** Saved occurrences that begin after this time have replaced those of the alarm. */
  readonly trustedUntil?: number | undefined
  /** When a run has last noticed a gap. Absent if there was none, or if the user has confirmed the repair since. */
  readonly lostAt?: number | undefined
}

/** The alarm state that a run saves for the next one. The monitoring system keeps it, or a receipt for it. */
export interface SavedAlarmState {
  readonly stamp: string
  /** The alarms of the run. A fault that it has left to the service Clients has the level OK. */
  readonly seen: AlarmLevels
  /** The state that `seen` means, and the one that the check has returned. */
  readonly seenState: State
  readonly state: State
  /** What each service has notified about, the main one first. An empty list: none has notified yet. */
  readonly told: readonly AlarmLevels[]
  /** Keys that have left `told` since the last notification about an end. */
  readonly ended: readonly string[]
  /** The results for the numbered services. */
  readonly notices: readonly (Notice | undefined)[]
  /** True if `seen` differs from the run before, so the next run must confirm it. */
  readonly isChanging?: boolean
  /** The keys of lost servers, to track shared causes. */
  readonly lost?: readonly LostKey[]
  readonly tracking?: StateTracking
}

/** The last results of the main service and the numbered services, as the monitoring system passes them in `--previous`. */
export interface PreviousResults {
  /** The states of the services, the main one first. */
  readonly states: readonly State[]
  /** True if the state of the main service is HARD, so it has notified if that is a problem. */
  readonly isHard: boolean
  /**
   * A value that changes with each notification of the main service.
   * It may be empty while an acknowledgement holds them back.
   * `/CRITICAL` may follow: a user would not get the next notification with that state.
   */
  readonly stamp: string
  /** The saved alarm state. undefined if the last output has none. */
  readonly memory: SavedAlarmState | undefined
  /** The line of the last output that refers to alarm state in the state directory. */
  readonly receipt?: string | undefined
}

/** The prefix of the output line that contains the saved alarm state. */
export const memoryLabel = 'for the next check: '

/** Matches the fields of `--previous` before the last output, if that output begins with the saved alarm state. */
const beforeMemory = new RegExp(`^(?:[^,]*,){${2 + alarmCount}}(?=${memoryLabel})`)
/** The size limit of the state after decompression. */
export const maxMemoryBytes: number = 1_000_000

/** Begins the receipt: the line that the output has instead of the state, if `--memory` keeps that in the state directory. */
export const receiptLabel: string = 'checked at '
/**
 * Matches the receipt in the value of `--previous`. Nagios writes the end of a line as `\n`.
 * The output contains no other backslash.
 */
const receiptLine: RegExp = new RegExp(
  String.raw`(?:^(?:[^,]*,){${2 + alarmCount}}|\\n|\n)(${receiptLabel}[\d :.-]{23} UTC)`,
)

export function writeReceipt(time: number): string {
  return receiptLabel + new Date(time).toISOString().replace('T', ' ').replace('Z', ' UTC')
}

/** Adds the saved alarm state to the options. `line` is the state that the receipt in --previous refers to. */
export function withMemory<Options extends { readonly previous?: PreviousResults }>(
  options: Options,
  line: string | undefined,
): Options {
  return line === undefined
    ? options
    : { ...options, previous: { ...options.previous, memory: readMemory(line) } }
}

/** Parses `HARD,STAMP,CRITICAL,OK,OK,OUTPUT`, from the macros of the monitoring system. */
export const previousResults: OptionValueType<PreviousResults> = {
  placeholder: 'RESULTS',
  expected: `a state type, a stamp, ${alarmCount} states and the last output, with commas between them`,
  example: 'HARD,0,OK,OK,OK,',
  parse(text) {
    const [type, stamp = '', ...words] = text.split(',', 2 + alarmCount)
    const states = words.flatMap(word => parseState(word) ?? [])
    if ((type !== 'HARD' && type !== 'SOFT') || states.length < alarmCount) return undefined
    const receipt: string | undefined = receiptLine.exec(text)?.[1]
    const memory: SavedAlarmState | undefined = receipt === undefined ? readMemory(text) : undefined
    return { states, isHard: type === 'HARD', stamp: stamp.slice(0, 40), memory, receipt }
  },
}

/**
 * Encodes the alarm state as one line that no monitoring system and no shell changes: a JSON array, deflated, in base64url.
 * The positions in that array are the format, so `readMemory` must use the same order. The lost keys fill its end.
 */
export function writeMemory(memory: SavedAlarmState): string {
  const {
    stamp,
    seen,
    seenState,
    state,
    told: notified,
    ended,
    notices,
    isChanging = false,
    tracking: { trustedUntil, lostAt } = {},
  } = memory
  // The tracking is encoded as a lost key without a name.
  const lost: LostKey[] = [
    ...(memory.lost ?? []),
    ...(trustedUntil || lostAt ? [{ key: '', began: trustedUntil, left: lostAt }] : []),
  ]
  const noticeRows = notices.map(notice => notice && [notice.state, notice.text, ...(notice.lines ?? [])])
  const json = JSON.stringify([
    stamp,
    [...seen],
    seenState,
    state,
    notified.map(each => [...each]),
    ended,
    noticeRows,
    ...(isChanging || lost.length > 0 ? [isChanging] : []),
    ...lost.map(({ key, began, part, left }) => [key, began, part, left]),
  ])
  // zlib is loaded on demand, because an import would slow down each start.
  return memoryLabel + process.getBuiltinModule('node:zlib').deflateSync(json).toString('base64url')
}

/** Decodes the alarm state in an output. Returns undefined if it is missing or damaged. */
export function readMemory(output: string): SavedAlarmState | undefined {
  // `--previous` may begin with the state. That place comes first, because a name in another line may look like the label.
  const at = beforeMemory.exec(output)?.[0].length ?? output.lastIndexOf(memoryLabel)
  if (at < 0) return undefined
  const packed = Buffer.from(/^[\w-]*/.exec(output.slice(at + memoryLabel.length))?.[0] ?? '', 'base64url')
  try {
    const json = process
      .getBuiltinModule('node:zlib')
      .inflateSync(packed, { maxOutputLength: maxMemoryBytes })
    const [stamp, seen, seenState, state, notified, ended, notices, isChanging, ...rest] = toList(
      JSON.parse(json.toString()),
    )
    const lost: LostKey[] = rest.map(toLostKey)
    const tracking: LostKey | undefined = lost.at(-1)?.key === '' ? lost.pop() : undefined
    return {
      stamp: toText(stamp),
      seen: toLevels(seen),
      seenState: toState(seenState),
      state: toState(state),
      told: toList(notified).slice(0, alarmCount).map(toLevels),
      ended: toList(ended).map(toText),
      notices: toList(notices).map(each => (each === null ? undefined : toNotice(each))),
      ...(isChanging === true && { isChanging }),
      ...(lost.length > 0 && { lost }),
      ...(tracking && { tracking: { trustedUntil: tracking.began, lostAt: tracking.left } }),
    }
  } catch {
    return undefined
  }
}

function toList(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new TypeError('not a list')
  return value
}

function toText(value: unknown): string {
  if (typeof value !== 'string') throw new TypeError('not a text')
  return value
}

function toState(value: unknown): State {
  const state = parseState(toText(value))
  if (state === undefined) throw new TypeError('not a state')
  return state
}

function toLevels(value: unknown): AlarmLevels {
  const pairs = toList(value).map(toList)
  return new Map(pairs.map(([key, state]) => [toText(key), toState(state)]))
}

function toLostKey(value: unknown): LostKey {
  const [key, began, part, left] = toList(value)
  return {
    key: toText(key),
    began: typeof began === 'number' ? began : undefined,
    part: typeof part === 'string' ? part : undefined,
    left: typeof left === 'number' ? left : undefined,
  }
}

function toNotice(value: unknown): Notice {
  const [state, text, ...lines] = toList(value)
  return { state: toState(state), text: toText(text), ...(lines.length > 0 && { lines: lines.map(toText) }) }
}
