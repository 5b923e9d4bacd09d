/** Parses the blocks that define what can be tracked: vrrp_script, vrrp_track_process and track_file. */

import type { LineMark } from '#data/mark.ts'
import type { BlockDraft, Value, Written } from '../keyword.ts'
import type { Account, Script } from '../model.ts'
import { endOf, nameOf, quoted } from '../report.ts'
import { programName } from '../sought-program.ts'
import type { Statement, Word } from '../tree.ts'
import { changedBy, inBlock, readReverse, refuseLine, seconds, takeNumber, whole } from '../value.ts'
import { readInt, signedMax, unsignedMax } from '../values/numbers.ts'
import { accountIn, readScript, refuseScript, reportLostArguments, runAs } from '../values/scripts.ts'
import type { VrrpProcessDraft, Weight } from './draft.ts'

/** A vrrp_script, vrrp_track_process or track_file while it is read. */
export interface TrackedDraft extends BlockDraft {
  readonly name: Word
  readonly world: VrrpProcessDraft
  weight: number
  /** True if `reverse` follows the weight. */
  isReversed: boolean
  /** The process or file to track. */
  subject?: Written<string>
  script?: Omit<Script, 'account'>
  account?: Account | undefined
  interval?: Written<number>
  fall?: Written<number>
  quorum: number
  quorumMax: number
}

/**
 * Returns the function that creates the draft of a vrrp_script, vrrp_track_process or track_file.
 * `weight` is the default weight.
 */
export function openTracked(weight: number) {
  return (world: VrrpProcessDraft, { keyword, words: [, name] }: Statement): TrackedDraft | undefined => {
    if (name === undefined) return undefined
    const { report } = world
    const draft = { owner: `${keyword} ${nameOf(name.text)}`, taken: new Map(), report, world, name, weight }
    return { ...draft, isReversed: false, quorum: 1, quorumMax: unsignedMax }
  }
}

export const trackedScript: Value<TrackedDraft> = {
  take: (draft, statement) => {
    if (statement.words.length === 1) return
    const script = readScript(statement)
    if ('problem' in script) {
      const effect = script.unsplit ? 'keepalived crashes on it' : undefined
      refuseScript(draft, statement, 'script-refused', script.problem, effect)
      return
    }
    draft.script = { ...script, name: draft.name.text }
    reportLostArguments(draft, statement)
  },
}

/** Returns the parser for the interval or the timeout of a vrrp_script. */
export function scriptTime(into?: 'interval'): Value<TrackedDraft> {
  const wholeSeconds = whole<TrackedDraft>(0, 4294, into)
  const decimals = seconds<TrackedDraft>(0, 4294, into, 3)
  return changedBy('readsMilliseconds', wholeSeconds, decimals)
}

export const trackedUser: Value<TrackedDraft> = {
  take: (draft, statement) => {
    draft.account = accountIn(statement)
  },
}

const weightHint = 'Write a number from -253 to 253'

/** Parses the weight of a vrrp_script. keepalived uses the weight even if it is out of range. */
export const scriptWeight: Value<TrackedDraft> = {
  take: (draft, statement) => {
    const { keyword } = statement
    const [, word] = statement.words
    if (word === undefined) return
    const instead = Math.trunc(Number.parseInt(word.text, 10) || 0)
    const reading = readInt(word, -253, 253)
    draft.weight = takeNumber(draft, keyword, word, reading, { instead }, weightHint) ?? instead
    draft.isReversed = readReverse(draft, statement)
  },
}

/**
 * Parses the weight of a process or file. Only the first weight counts, but keepalived takes the default (`rules.instead`) for
 * "not set". So this returns false for the default, and a later line may still replace it.
 */
export const trackedWeight: Value<TrackedDraft> = {
  take: (draft, statement, rules) => {
    const { keyword } = statement
    const [, word] = statement.words
    if (word === undefined) return false
    const before = draft.weight
    draft.weight = takeNumber(draft, keyword, word, readInt(word, -254, 254), rules, weightHint) ?? before
    draft.isReversed = readReverse(draft, statement)
    return draft.weight !== rules.instead
  },
}

export function takeQuorum(draft: TrackedDraft, value: number, mark: LineMark): void {
  if (value <= draft.quorumMax) draft.quorum = value
  else refuseLine(draft, mark, `quorum ${value} is above quorum_max`)
}

/** Stores quorum_max of a tracked process. 0 means that no such process may run, and also sets quorum to 0. */
export function takeQuorumMax(draft: TrackedDraft, value: number, mark: LineMark): void {
  if ((value > 0 || draft.quorum > 1) && value < draft.quorum) {
    refuseLine(draft, mark, `quorum_max ${value} is below quorum`)
    return
  }
  draft.quorumMax = value
  if (value === 0) draft.quorum = 0
  else if (draft.quorum === 0) draft.quorum = 1
}

export const initialFile: Value<TrackedDraft> = {
  take: (draft, { keyword, words: [, ...words] }) => {
    for (const word of words) {
      if (word.text === 'overwrite') continue
      const { value = 0, problem } = readInt(word, -signedMax - 1, signedMax)
      const what = !/^\s*[\d-]/.test(word.text)
        ? `${quoted(word)} is neither a number nor overwrite`
        : (problem ?? (Math.abs(value) > 254 ? `${value} is not between -254 and 254` : undefined))
      if (what !== undefined) draft.report('vrrp-value', word.mark, `${keyword} ${what}${inBlock(draft)}`)
    }
  },
}

/** Makes the name available to the blocks below. If two blocks have the same name, only the first counts. */
function define(
  draft: TrackedDraft,
  known: Map<string, Weight>,
  subject?: Pick<Weight, 'path' | 'looksFor'>,
): void {
  const { name, weight, isReversed, owner, report, taken } = draft
  const weightMark = taken.get('weight')?.words[0].mark
  const [downDelay, upDelay] = ['terminate_delay', 'fork_delay'].map(keyword =>
    findNumber(taken, keyword, 'delay'),
  )
  if (!known.has(name.text))
    known.set(name.text, { weight, isReversed, ...subject, weightMark, downDelay, upDelay })
  else {
    const text = `${owner} is defined twice: keepalived only uses the first one`
    report('track-name-twice', name.mark, text, 'Give each its own name')
  }
}

/** The value of the last line with one of these keywords. */
function findNumber(taken: TrackedDraft['taken'], ...keywords: readonly string[]): number | undefined {
  const last = [...taken].findLast(([keyword]) => keywords.includes(keyword))
  const value = Number(last?.[1].words[1]?.text)
  return value > 0 && value <= signedMax ? value : undefined
}

/** Completes a vrrp_script. keepalived removes it if it has no program. */
export function closeScript(draft: TrackedDraft, world: VrrpProcessDraft, statement: Statement): void {
  const { name, owner, report, script, account } = draft
  if (script === undefined) {
    const text = `${owner} has no script: keepalived removes it`
    report(
      'script-refused',
      name.mark,
      text,
      'Write: script "/path/of/program arguments"',
      ...endOf(statement),
    )
    return
  }
  define(draft, world.trackable.script)
  const interval: number = draft.interval?.value || 1
  // keepalived reads timeout 0 as 1.
  const timeout: number = draft.taken.has('timeout') ? (findNumber(draft.taken, 'timeout') ?? 1) : interval
  world.scripts.push({
    name: name.text,
    mark: name.mark,
    script: { ...script, ...runAs(account), timeout },
    interval,
    fall: draft.fall?.value ?? 1,
    rise: findNumber(draft.taken, 'rise') ?? 1,
  })
}

/** Completes a vrrp_track_process or track_file. keepalived removes it if it has no process or file. */
export function closeWatched(kind: 'process' | 'file') {
  return (draft: TrackedDraft, world: VrrpProcessDraft, statement: Statement): void => {
    if (draft.subject !== undefined) {
      const { value } = draft.subject
      const looksFor: string | undefined = programName.test(value) ? value : undefined
      define(draft, world.trackable[kind], kind === 'file' ? { path: value } : { looksFor })
      return
    }
    const text = `${draft.owner} has no ${kind}: keepalived removes it`
    const hint = kind === 'process' ? 'Write: process PROGRAM' : 'Write: file PATH'
    draft.report('vrrp-value', statement.words[0].mark, text, hint, ...endOf(statement))
  }
}
