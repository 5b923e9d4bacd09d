/** Finds out which configuration a director has loaded, and which one it would load at a reload. */

import { addressesOf } from '@lvs/host/addresses'
import type { LineMark } from '@lvs/host/data'
import { type Action, fix } from '@lvs/host/findings'
import type { Model } from '@lvs/host/keepalived-conf'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import type { Description, Mistake } from '#wire/description/description.ts'
import { unpackOutline } from '#wire/description/outline.ts'
import type { Outline } from '#wire/description/outline-entries.ts'
import { describeSilence } from '../doubts.ts'
import { findSimulated } from '../moves.ts'
import { cannotPredict, findCause } from '../sentences.ts'
import { type Configuration, planReload, type ReloadPlan } from './simulation/plan.ts'

export interface ReloadRequest {
  readonly host: string
  /** The new file, on this host. If absent, the files on the director are the new ones. */
  readonly file?: string
}

/** One side of a reload: the loaded or the new configuration. */
export interface ReloadSide extends Configuration {
  /** The mistakes in the configuration. Absent if they are unknown. */
  readonly mistakes?: readonly Mistake[] | undefined
  /** The model with its secrets, if it was read on this host. */
  readonly whole?: Model
}

/** A reload that can be predicted. */
export interface PendingReload extends ReloadRequest {
  readonly source: Director
  readonly loaded: ReloadSide
  readonly next: ReloadSide
  readonly plan: ReloadPlan
  /** The mistakes of the new file that the loaded one does not have, and all fatal ones. */
  readonly mistakes: readonly Mistake[]
  /** The first reason why `keepalived -t` fails. */
  readonly testFailure?: Mistake
  /** The description of the files on the director, if they are the new ones but are not loaded. */
  readonly waiting?: Description
}

/** A reload that cannot be predicted, because one side is unknown. */
export interface UnpredictableReload extends ReloadRequest {
  readonly concern: Concern
  /** The mistakes of the new file, if that side is known. */
  readonly mistakes?: readonly Mistake[]
}

/** The files of this host, as the director would read them. */
export interface Files {
  /** The file of the request. */
  readonly given: ReloadSide | undefined
  /** The copy of the loaded file. Only for a director without a description. */
  readonly copy: ReloadSide | undefined
}

/**
 * Finds the loaded and the new configuration of the director `source`, and compares them. If one is unknown, it returns why.
 * The loaded one is the `description` that the director has sent, or else a copy. The new one is the given file, or else the
 * files on its disk. `description.edited` describes those while keepalived uses older ones.
 */
export function findPending(
  request: ReloadRequest,
  source: Director,
  { given, copy }: Files,
  cluster: Cluster,
): PendingReload | UnpredictableReload {
  const { host } = request
  const { description, silence } = source
  const makeUnpredictable = (
    because: string,
    actions: readonly Action[],
    next?: ReloadSide,
    location?: string,
  ): UnpredictableReload => ({
    ...request,
    mistakes: next?.mistakes,
    concern: cannotPredict(because, actions, { location, about: { host } }),
  })
  const onDisk = description && (description.edited ?? description)
  const loaded = description === undefined ? copy : source.isCurrent && toSide(description, host)
  if (loaded === undefined)
    return makeUnpredictable(describeSilence(host, silence), silence?.hint ?? [findCause], given)
  const next = given ?? (onDisk && toSide(onDisk, host)) ?? loaded
  const unreadPart = next.mistakes?.find(mistake => hidesPartOfFile(mistake, loaded))
  if (unreadPart !== undefined)
    return makeUnpredictable(unreadPart.text, unreadPart.actions, undefined, unreadPart.place)
  const compared = compareSides(loaded, next, findSimulated(cluster.situation, host))
  // keepalived has not loaded its files, and no earlier description was saved. So `loaded` is really the files on disk.
  if (description?.loaded === 'no' && description.edited === undefined) {
    const isNewFileOnDirector = compared.plan.edits.length === 0
    const what = isNewFileOnDirector
      ? `the new file is on ${host}, but keepalived has`
      : `keepalived on ${host} has`
    const because = `${what} ${description.refusedFor ? 'refused' : 'not loaded'} ${isNewFileOnDirector ? 'it' : 'its edited file'}. The loaded one is unknown`
    return makeUnpredictable(because, listStepsToLoad(request, cluster), next)
  }
  const { edited } = description ?? {}
  const isWaiting =
    edited !== undefined &&
    (given === undefined || compareSides(toSide(edited, host), given).plan.edits.length === 0)
  return { ...request, source, ...compared, waiting: isWaiting ? edited : undefined }
}

function listStepsToLoad({ host, file = 'NEW.conf' }: ReloadRequest, { directors }: Cluster): Action[] {
  const files = directors.map(({ name }) => `${name}=${name}.conf`).join(' ')
  return [
    fix(
      'Use backups of the loaded files',
      `lvs-checks what-if --files-only ${files} --reload ${host}=${file}`,
    ),
    fix('Next time, run this command once before you edit the file: it saves the loaded one'),
  ]
}

function compareSides(
  loaded: ReloadSide,
  next: ReloadSide,
  state: Parameters<typeof planReload>[2] = {},
): Omit<PendingReload, 'host' | 'source'> {
  const all = next.mistakes ?? []
  // A description has nothing but the sentence to tell two mistakes with the same rule apart: each edit moves their lines.
  const identify = ({ rule, text }: Mistake) => `${rule} ${text}`
  const old = new Set(loaded.mistakes?.map(identify))
  const testFailure = findTestFailure(all, isInsecure(next.outline?.entries ?? []))
  const verdicts = { isFatal: all.some(({ isFatal }) => isFatal), failsTest: testFailure !== undefined }
  const mistakes = all.filter(each => each.isFatal || !old.has(identify(each)))
  return { loaded, next, plan: planReload(loaded, { ...next, ...verdicts }, state), mistakes, testFailure }
}

function toSide({ model, outline, mistakes }: Description, host: string): ReloadSide {
  return {
    model,
    outline: outline === undefined ? undefined : unpackOutline(outline),
    mistakes: mistakes?.map(mistake => ({ ...mistake, place: mistake.place && `${host}:${mistake.place}` })),
  }
}

/**
 * True if a mistake means that a part of the new file is unknown.
 * An include pattern without a match is harmless if the loaded file has it too.
 */
function hidesPartOfFile({ rule }: Mistake, loaded: ReloadSide): boolean {
  if (rule !== 'include-not-seen') return findConfigRule(rule)?.state === 'UNKNOWN'
  return !loaded.mistakes?.some(mistake => mistake.rule === rule || mistake.rule === 'include-no-match')
}

/**
 * True if keepalived does not start with this mistake.
 * The interface of use_vmac only exists while keepalived runs, so only a start notices that one.
 */
export function preventsStart({ isFatal, rule }: Mistake): boolean {
  return isFatal || rule === 'interface-made-later'
}

/** Returns the first reason why `keepalived -t` fails. A rule with `silence` is a mistake that this test does not report. */
export function findTestFailure(mistakes: readonly Mistake[], isInsecure: boolean): Mistake | undefined {
  const reported = mistakes.find(({ rule }) => {
    const known = findConfigRule(rule)
    return known !== undefined && known.silence === undefined && known.state !== 'OK'
  })
  if (reported !== undefined || !isInsecure) return reported
  const actions = [fix('Add enable_script_security to global_defs')]
  return { rule: 'script-security', text: 'the file has scripts, but no enable_script_security', actions }
}

const scriptKeyword =
  /^(?:script|misc_path|notify(?:_(?:master|backup|fault|stop|up|down)\w*)?|quorum_(?:up|down))$/

/** True if a file has scripts, but no enable_script_security. keepalived runs them, but its test fails. */
function isInsecure(entries: Outline): boolean {
  return hasKeyword(entries, scriptKeyword) && !hasKeyword(entries, /^enable_script_security$/)
}

export function hasKeyword(entries: Outline, pattern: RegExp): boolean {
  return entries.some(([keyword, , , block = []]) => pattern.test(keyword) || hasKeyword(block, pattern))
}

/** Formats the place of a line in the new file. A file on this host needs no host name. */
export function placeOf({ file, line }: LineMark, { host, next }: PendingReload): string {
  return `${next.whole === undefined ? `${host}:` : ''}${file}:${line}`
}

/** True if keepalived is stopped on a director, so that it starts with the new file. */
export function isStopped({ situation }: Cluster, host: string): boolean {
  return findSimulated(situation, host)?.keepalived === 'stopped'
}

/** Lists the VIPs of the instances that are MASTER on a director. */
export function listHeld({ situation }: Cluster, host: string): string[] {
  const director = findSimulated(situation, host)
  return (director?.model.instances ?? []).flatMap(({ name, vips }) =>
    director?.instances[name]?.role === 'MASTER' ? addressesOf(vips) : [],
  )
}
