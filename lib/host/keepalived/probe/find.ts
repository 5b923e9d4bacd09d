/** Finds the running keepalived that fits the options of a check, by its pid files or by a search of all processes. */

import { quote } from '@lvs/plugin/text'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { explainHiddenProcesses, isRunning } from '#system/probe/processes.ts'
import { childrenOf, readAllCandidates, readKeepalivedProcessTree } from './family.ts'
import { type ConfigRelation, explainUnknown, type KeepalivedRequest, relateToConfig } from './owner.ts'
import { listPidFiles, readPid } from './pid-files.ts'
import { describeKeepalived, findNamedProcess, type Keepalived } from './process.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>

/** The result of the search for keepalived. Without `running`, no keepalived that fits the request is running. */
export interface KeepalivedSearchResult {
  readonly running: Keepalived | undefined
  /** A stale pid file: keepalived removes its pid files when it shuts down cleanly. */
  readonly leftBehind: { readonly file: string; readonly pid: number } | undefined
  /** The parent processes of keepaliveds in other network namespaces, which do not fit the request. */
  readonly elsewhere: readonly number[]
  /** Without `running`: a keepalived that runs here, but belongs to another file. */
  readonly apart?: Keepalived
}

/**
 * Finds the keepalived of this host with its pid files (core/pidfile.c of keepalived), or else by searching all processes.
 * Needs no privilege, but the failure is `denied` if /proc hides the processes of other users.
 */
export async function findKeepalived(
  request: KeepalivedRequest,
  probes: NeededProbes,
): Promise<Outcome<KeepalivedSearchResult>> {
  const reading = await searchHost(request, probes)
  const { pidFile } = request
  if (pidFile === undefined || !reading.ok || reading.value.running !== undefined) return reading
  const inContainer = await searchContainers(pidFile, request, probes)
  return inContainer === undefined ? reading : found(inContainer)
}

/**
 * Tries the pid files, and then all processes. A keepalived that uses the requested file (`owner`) wins. The fallbacks are one
 * that runs in its place with another file (`withOtherFile`), and one in an unexpected network namespace (`outside`).
 * One that is `apart` can run beside the requested keepalived, so it never counts.
 */
async function searchHost(
  request: KeepalivedRequest,
  probes: NeededProbes,
): Promise<Outcome<KeepalivedSearchResult>> {
  const { pidFile } = request
  let leftBehind: KeepalivedSearchResult['leftBehind']
  let outside: Keepalived | undefined
  let withOtherFile: Keepalived | undefined
  for (const file of pidFile === undefined ? listPidFiles(request) : [pidFile]) {
    const pid = await readPid(file, probes)
    if (!pid.ok) {
      if (pidFile === undefined) continue
      return pid.kind === 'missing' ? found(undefined) : pid
    }
    const family = await readKeepalivedProcessTree(pid.value, probes)
    if (family === undefined) {
      leftBehind ??= { file, pid: pid.value }
      continue
    }
    const running = await describeKeepalived(family, file, probes)
    if (pidFile !== undefined) return found({ ...running, named: pid.value })
    const relation = await relateToConfig(running, request, probes)
    if (relation === 'apart' || relation === 'unknown') continue
    if (!isExpected(running, request)) outside ??= running
    else if (relation === 'owner') return found(running)
    else withOtherFile ??= running
  }
  const hiding = await explainHiddenProcesses(probes)
  const named = withOtherFile ?? outside
  if (hiding !== undefined) return named === undefined ? hiding : found(named)
  if (pidFile !== undefined) return success({ running: undefined, leftBehind, elsewhere: [] })
  const all = await searchAll(request, leftBehind, probes)
  const best = valueIfOk(all)?.running
  if (withOtherFile !== undefined) {
    const isBetter = best !== undefined && (await relateToConfig(best, request, probes)) === 'owner'
    return found(isBetter ? best : withOtherFile)
  }
  // The pid file of `outside` is in our file system, so it is not in a container.
  return outside !== undefined && best?.network !== 'same' ? found(outside) : all
}

function found(running: Keepalived | undefined): Outcome<KeepalivedSearchResult> {
  return success({ running, leftBehind: undefined, elsewhere: [] })
}

/** True if the keepalived is in the network namespace of the check, or in one that its configuration or options name. */
function isExpected({ network, arguments: options }: Keepalived, { namespace }: KeepalivedRequest): boolean {
  return network !== 'other' || namespace !== undefined || options.namespace !== undefined
}

/**
 * Finds the keepalived of a container by its pid file.
 * That file may be invisible on the host, and its number means nothing there.
 */
async function searchContainers(
  pidFile: string,
  request: KeepalivedRequest,
  probes: NeededProbes,
): Promise<Keepalived | undefined> {
  const config = request.config ?? request.preferred
  const hasOwnFile = config !== undefined && (await probes.describeFile(config)).ok
  const all = await listKeepaliveds(request, probes)
  const fitting: Keepalived[] = []
  for (const { each, relation } of valueIfOk(all) ?? []) {
    if (each.root === undefined || relation === 'apart' || !isExpected(each, request)) continue
    const named = await findNamedProcess(pidFile, each, probes)
    if (named === undefined) continue
    // The keepalived of the host uses the same path, and removes the file when it ends. So a container only counts if the
    // pid file is mounted into it, if the host lacks the keepalived.conf, or if the container uses that file.
    const isCertain =
      named.isMounted || !hasOwnFile || (await relateToConfig(each, { config }, probes)) === 'owner'
    if (isCertain) fitting.push({ ...each, from: pidFile, named: named.pid })
  }
  const [first, ...others] = fitting
  return first && { ...first, others: others.map(({ parent }) => parent.pid) }
}

interface Related {
  readonly each: Keepalived
  readonly relation: ConfigRelation
}

async function listKeepaliveds(
  request: KeepalivedRequest,
  probes: NeededProbes,
): Promise<Outcome<Related[]>> {
  const all = await readAllCandidates(probes)
  if (!all.ok) return all
  const pids = new Set(all.value.map(({ process }) => process.pid))
  const parents = all.value.filter(({ process }) => !pids.has(process.parent))
  const families = await Promise.all(
    parents.map(async parent => {
      const children = childrenOf(parent.process.pid, all.value)
      const each = await describeKeepalived({ ...parent, children }, '/proc', probes)
      const relation = await relateToConfig(each, request, probes)
      // The facts about a process that has ended meanwhile are wrong.
      return (await isRunning(each.parent.pid, probes)) ? [{ each, relation }] : []
    }),
  )
  return success(families.flat())
}

async function searchAll(
  request: KeepalivedRequest,
  leftBehind: KeepalivedSearchResult['leftBehind'],
  probes: NeededProbes,
): Promise<Outcome<KeepalivedSearchResult>> {
  const all = await listKeepaliveds(request, probes)
  if (!all.ok) return all
  const families = all.value
  const takesAny = request.config === undefined
  const here = families.filter(
    ({ each, relation }) =>
      isExpected(each, request) ||
      (!each.contained && (relation === 'owner' || each.namespace !== undefined)),
  )
  const elsewhere = families.filter(family => !here.includes(family)).map(({ each }) => each.parent.pid)
  const fitting = here.filter(({ relation }) => relation === 'owner' || relation === 'other file')
  // The lowest rank wins. Without a requested file, the network namespace counts most, then the container, then the file.
  const rank = ({ each, relation }: Related) =>
    (takesAny && each.network === 'other' ? 4 : 0) +
    (takesAny && each.contained ? 2 : 0) +
    (relation === 'owner' ? 0 : 1) +
    (each.network === 'other' ? 0.5 : 0)
  const best = Math.min(...fitting.map(rank))
  const [running, ...others] = fitting.filter(each => rank(each) === best).map(({ each }) => each)
  if (running !== undefined) {
    const rest = others.map(({ parent }) => parent.pid)
    return success({ running: { ...running, others: rest }, leftBehind: undefined, elsewhere })
  }
  const unknown = here.find(({ relation }) => relation === 'unknown')
  if (unknown !== undefined && leftBehind === undefined)
    return explainUnknown(unknown.each, request.config ?? '')
  return success({ running, leftBehind, elsewhere, apart: here[0]?.each })
}

/** The failure for checks that need a running keepalived. */
export function notFound({ pidFile }: KeepalivedRequest, { leftBehind }: KeepalivedSearchResult): Failure {
  if (leftBehind !== undefined) {
    const { file, pid } = leftBehind
    return failure('missing', `keepalived is not running: ${quote(file)} is stale (process ${pid})`)
  }
  const text =
    pidFile === undefined ? 'keepalived is not running' : `cannot read ${quote(pidFile)}: no such file`
  return failure('missing', text)
}
