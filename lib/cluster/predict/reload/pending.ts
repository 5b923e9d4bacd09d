/** Finds out what a director has loaded, and what it is to load. */

import { type Action, elsewhere, fix, look } from '../../../core/action.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import { readFiles } from '../../../parsers/keepalived/read-config.ts'
import { withoutSecrets } from '../../../parsers/keepalived/without-secrets.ts'
import { readWhole } from '../../../probe/host/config-model.ts'
import { makeOutline } from '../../../simulation/reload/make-outline.ts'
import type { Outline } from '../../../simulation/reload/outline.ts'
import { type Configuration, planReload, type ReloadPlan } from '../../../simulation/reload/plan.ts'
import { listMistakes } from '../../agent/describe/mistakes.ts'
import type { Context } from '../../agent/run-check.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Director } from '../../model/parts.ts'
import type { Problem } from '../../model/problem.ts'
import { findConfigRule } from '../../rules/rule-index.ts'
import { Refusal } from '../../site/refusal.ts'
import type { Description, Mistake } from '../../wire/description/description.ts'
import { unpackOutline } from '../../wire/description/outline.ts'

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
  readonly concern: Problem
  readonly next?: Side
}

type Reading = Pick<Context, 'probes' | 'deadline'>

/** @throws Refusal if the file cannot be read */
export async function readPending(
  request: Request,
  cluster: Cluster,
  reading: Reading,
): Promise<Pending | Obscure> {
  const { host, file } = request
  const source = cluster.findDirector(host)
  if (source === undefined) throw new Refusal(`--reload: ${host} is not a director`)
  const { description, copy, silence } = source
  const obscure = (because: string, actions: readonly Action[], next?: Side, location?: string): Obscure => ({
    ...request,
    next,
    concern: {
      rule: 'cannot-predict',
      state: 'UNKNOWN',
      text: 'the result is unknown',
      because,
      actions: actions.map(elsewhere),
      location,
      about: { host },
    },
  })
  const onDisk = description && (description.edited ?? description)
  const given = file === undefined ? undefined : await readSide(file, source, reading)
  const isSilent =
    description === undefined ? copy === undefined || file === undefined : source.isCurrent !== true
  if (isSilent)
    return obscure(
      `${host} does not describe its configuration: ${silence?.text ?? 'no answer'}`,
      silence?.hint ?? [look('Find the cause', 'lvs-checks status')],
      given,
    )
  const loaded = description === undefined ? await readSide(copy ?? '', source, reading) : toSide(description)
  const next = given ?? (onDisk && toSide(onDisk)) ?? loaded
  const hole = next.mistakes?.find(each => isHole(each, loaded))
  if (hole !== undefined) return obscure(hole.text, hole.actions, undefined, placeOf(hole.place, next, host))
  const state = cluster.situation.directors.find(({ name }) => name === host) ?? {}
  const pending = makePending({ ...request, source, loaded, next }, state)
  if (description?.loaded === 'no' && description.edited === undefined) {
    const isThere = pending.plan.edits.length === 0
    const what = isThere ? `the new file is on ${host}, but keepalived has` : `keepalived on ${host} has`
    const because = `${what} ${description.refusedFor ? 'refused' : 'not loaded'} ${isThere ? 'it' : 'its edited file'}. The loaded one is unknown`
    return obscure(because, listWaysToLoaded(request, cluster), next)
  }
  const { edited } = description ?? {}
  const isWaiting = edited !== undefined && (given === undefined || areEqual(toSide(edited), given))
  return { ...pending, waiting: isWaiting ? edited : undefined }
}

function listWaysToLoaded({ host, file = 'NEW.conf' }: Request, { directors }: Cluster): Action[] {
  const files = directors.map(({ name }) => `${name}=${name}.conf`).join(' ')
  return [
    fix(
      'Use backups of the loaded files',
      `lvs-checks what-if --files-only ${files} --reload ${host}=${file}`,
    ),
    fix('Next time, run this command once before you edit the file: it remembers the loaded one'),
  ]
}

function makePending(
  known: Pick<Pending, 'host' | 'file' | 'source' | 'loaded' | 'next'>,
  state: Parameters<typeof planReload>[2],
): Pending {
  const { loaded, next } = known
  const all = next.mistakes ?? []
  const old = new Set(loaded.mistakes?.map(({ rule, text }) => `${rule} ${text}`))
  const testFailure =
    all.find(({ rule }) => isReportedByTest(rule)) ?? findInsecurity(next.outline?.entries ?? [])
  const verdicts = { isFatal: all.some(({ isFatal }) => isFatal), failsTest: testFailure !== undefined }
  return {
    ...known,
    plan: planReload(loaded, { ...next, ...verdicts }, state),
    mistakes: all.filter(({ rule, text, isFatal }) => isFatal || !old.has(`${rule} ${text}`)),
    testFailure,
  }
}

function areEqual(one: Side, other: Side): boolean {
  return planReload(one, { ...other, isFatal: false, failsTest: false }, {}).edits.length === 0
}

function toSide({ model, outline, mistakes }: Description): Side {
  return { model, outline: outline === undefined ? undefined : unpackOutline(outline), mistakes }
}

/** Reads a file of this host as the director would. */
async function readSide(
  path: string,
  { model, description, configId }: Director,
  { probes, deadline }: Reading,
): Promise<Side> {
  const files = await probes.configFiles(path, configId, deadline, model.global.version, 'unknown')
  if (!files.ok) throw new Refusal(`--reload: ${files.text}`)
  const read = await readWhole(files.value)
  if (!read.ok) throw new Refusal(`--reload: ${read.text}`, read.hint)
  const { model: whole, parsed } = read.value
  const { interfaces } = description?.edited ?? description ?? {}
  return {
    model: withoutSecrets(whole),
    whole,
    outline: { entries: makeOutline(parsed.trees, description === undefined ? secret => secret : undefined) },
    mistakes: listMistakes(readFiles({ ...files.value, read: read.value }), interfaces, true),
  }
}

/** A part of the new file is unknown. A pattern without a match is harmless if the loaded file has it too. */
function isHole({ rule }: Mistake, loaded: Side): boolean {
  if (rule !== 'include-not-seen')
    return rule === 'include-not-copied' || findConfigRule(rule)?.state === 'UNKNOWN'
  return !loaded.mistakes?.some(each => each.rule === rule || each.rule === 'include-no-match')
}

function isReportedByTest(rule: string): boolean {
  const known = findConfigRule(rule)
  return known !== undefined && known.silence === undefined && !rule.startsWith('include-not')
}

const script = /^(?:script|misc_path|notify(?:_(?:master|backup|fault|stop|up|down)\w*)?|quorum_(?:up|down))$/

/** keepalived runs such scripts, but its test fails. */
function findInsecurity(entries: Outline): Mistake | undefined {
  const has = (pattern: RegExp, lines: Outline): boolean =>
    lines.some(([keyword, , , block = []]) => pattern.test(keyword) || has(pattern, block))
  if (!has(script, entries) || has(/^enable_script_security$/, entries)) return undefined
  const actions = [fix('Add enable_script_security to global_defs')]
  return { rule: 'script-security', text: 'the file has scripts, but no enable_script_security', actions }
}

/** A file of this host needs no name. */
export function placeOf(place: string | undefined, { whole }: Side, host: string): string | undefined {
  return place === undefined || whole !== undefined ? place : `${host}:${place}`
}
