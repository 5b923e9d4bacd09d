/** Finds out what a director has loaded, and what it is to load. */

import { type Action, fix, type Mark } from '@lvs/checks/core'
import type { Model } from '@lvs/checks/parsers'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import type { Outline } from '#simulation/reload/outline.ts'
import { type Configuration, planReload, type ReloadPlan } from '#simulation/reload/plan.ts'
import type { Description, Mistake } from '#wire/description/description.ts'
import { unpackOutline } from '#wire/description/outline.ts'
import { describeSilence } from '../doubts.ts'
import { findSimulated } from '../moves.ts'
import { cannotPredict, findCause } from '../words.ts'

export interface Request {
  readonly host: string
  /** On this host. Absent: the files on the director. */
  readonly file?: string
}

export interface Side extends Configuration {
  /** Absent if they are unknown. */
  readonly mistakes?: readonly Mistake[] | undefined
  /** With its secrets, if it was read on this host. */
  readonly whole?: Model
}

/** A reload that can be predicted. */
export interface Pending extends Request {
  readonly source: Director
  readonly loaded: Side
  readonly next: Side
  readonly plan: ReloadPlan
  /** The mistakes of the new file that the loaded one does not have, and all fatal ones. */
  readonly mistakes: readonly Mistake[]
  /** The first reason why `keepalived -t` fails. */
  readonly testFailure?: Mistake
  /** The description of the files on the director, if they are the new ones but are not loaded. */
  readonly waiting?: Description
}

/** A reload of which one side is unknown. */
export interface Obscure extends Request {
  readonly concern: Concern
  /** Of the new file, if that side is known. */
  readonly mistakes?: readonly Mistake[]
}

/** The files of this host, as the director would read them. */
export interface Files {
  /** That of the request. */
  readonly given: Side | undefined
  /** Only for a director without a description. */
  readonly copy: Side | undefined
}

export function findPending(
  request: Request,
  source: Director,
  { given, copy }: Files,
  cluster: Cluster,
): Pending | Obscure {
  const { host } = request
  const { description, silence } = source
  const obscure = (because: string, actions: readonly Action[], next?: Side, location?: string): Obscure => ({
    ...request,
    mistakes: next?.mistakes,
    concern: cannotPredict(because, actions, { location, about: { host } }),
  })
  const onDisk = description && (description.edited ?? description)
  const loaded = description === undefined ? copy : source.isCurrent && toSide(description, host)
  if (loaded === undefined)
    return obscure(describeSilence(host, silence), silence?.hint ?? [findCause], given)
  const next = given ?? (onDisk && toSide(onDisk, host)) ?? loaded
  const hole = next.mistakes?.find(each => isHole(each, loaded))
  if (hole !== undefined) return obscure(hole.text, hole.actions, undefined, hole.place)
  const compared = compareSides(loaded, next, findSimulated(cluster.situation, host))
  if (description?.loaded === 'no' && description.edited === undefined) {
    const isThere = compared.plan.edits.length === 0
    const what = isThere ? `the new file is on ${host}, but keepalived has` : `keepalived on ${host} has`
    const because = `${what} ${description.refusedFor ? 'refused' : 'not loaded'} ${isThere ? 'it' : 'its edited file'}. The loaded one is unknown`
    return obscure(because, listStepsToLoad(request, cluster), next)
  }
  const { edited } = description ?? {}
  const isWaiting =
    edited !== undefined &&
    (given === undefined || compareSides(toSide(edited, host), given).plan.edits.length === 0)
  return { ...request, source, ...compared, waiting: isWaiting ? edited : undefined }
}

function listStepsToLoad({ host, file = 'NEW.conf' }: Request, { directors }: Cluster): Action[] {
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
  loaded: Side,
  next: Side,
  state: Parameters<typeof planReload>[2] = {},
): Omit<Pending, 'host' | 'source'> {
  const all = next.mistakes ?? []
  // A description has nothing but the sentence to tell two mistakes with the same rule apart: each edit moves their lines.
  const identify = ({ rule, text }: Mistake) => `${rule} ${text}`
  const old = new Set(loaded.mistakes?.map(identify))
  const testFailure = findTestFailure(all, isInsecure(next.outline?.entries ?? []))
  const verdicts = { isFatal: all.some(({ isFatal }) => isFatal), failsTest: testFailure !== undefined }
  const mistakes = all.filter(each => each.isFatal || !old.has(identify(each)))
  return { loaded, next, plan: planReload(loaded, { ...next, ...verdicts }, state), mistakes, testFailure }
}

function toSide({ model, outline, mistakes }: Description, host: string): Side {
  return {
    model,
    outline: outline === undefined ? undefined : unpackOutline(outline),
    mistakes: mistakes?.map(each => ({ ...each, place: each.place && `${host}:${each.place}` })),
  }
}

/** A part of the new file is unknown. A pattern without a match is harmless if the loaded file has it too. */
function isHole({ rule }: Mistake, loaded: Side): boolean {
  if (rule !== 'include-not-seen') return findConfigRule(rule)?.state === 'UNKNOWN'
  return !loaded.mistakes?.some(each => each.rule === rule || each.rule === 'include-no-match')
}

/** The interface of use_vmac only exists while keepalived runs, so only a start notices that mistake. */
export function preventsStart({ isFatal, rule }: Mistake): boolean {
  return isFatal || rule === 'interface-made-later'
}

/** The first reason why `keepalived -t` fails. A rule explains its silence if that test does not report it. */
export function findTestFailure(mistakes: readonly Mistake[], isInsecure: boolean): Mistake | undefined {
  const reported = mistakes.find(({ rule }) => {
    const known = findConfigRule(rule)
    return known !== undefined && known.silence === undefined && rule !== 'include-not-seen'
  })
  if (reported !== undefined || !isInsecure) return reported
  const actions = [fix('Add enable_script_security to global_defs')]
  return { rule: 'script-security', text: 'the file has scripts, but no enable_script_security', actions }
}

const script = /^(?:script|misc_path|notify(?:_(?:master|backup|fault|stop|up|down)\w*)?|quorum_(?:up|down))$/

/** keepalived runs such scripts, but its test fails. */
function isInsecure(entries: Outline): boolean {
  return hasKeyword(entries, script) && !hasKeyword(entries, /^enable_script_security$/)
}

export function hasKeyword(entries: Outline, pattern: RegExp): boolean {
  return entries.some(([keyword, , , block = []]) => pattern.test(keyword) || hasKeyword(block, pattern))
}

/** A line of the new file. A file of this host needs no name. */
export function placeOf({ file, line }: Mark, { host, next }: Pending): string {
  return `${next.whole === undefined ? `${host}:` : ''}${file}:${line}`
}

/** Such a director starts with the new file. */
export function isStopped({ situation }: Cluster, host: string): boolean {
  return findSimulated(situation, host)?.keepalived === 'stopped'
}

export function listHeld({ situation }: Cluster, host: string): string[] {
  const director = findSimulated(situation, host)
  return (director?.model.instances ?? []).flatMap(({ name, vips }) =>
    director?.instances[name]?.role === 'MASTER' ? vips.map(({ address }) => address) : [],
  )
}
