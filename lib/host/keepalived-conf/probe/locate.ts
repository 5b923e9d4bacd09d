/**
 * Finds the keepalived.conf that a check should read: from its options, the running keepalived, the systemd service, or the
 * defaults.
 */

import { dirname, resolve } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { fix, orElse } from '#findings/action.ts'
import {
  explainSeveral,
  explainTwoFiles,
  hidesOwnKeepalived,
  isOwnExpected,
} from '#keepalived/probe/choose.ts'
import { findKeepalived, type KeepalivedSearchResult } from '#keepalived/probe/find.ts'
import { guessManager, type KeepalivedManager, readManager } from '#keepalived/probe/manager.ts'
import { asContained, relateToConfig } from '#keepalived/probe/owner.ts'
import type { KeepalivedNames } from '#keepalived/probe/pid-files.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import {
  type ConfigRequest,
  loadKeepalivedState,
  saveKeepalivedState,
} from '#keepalived/probe/saved-state.ts'
import { readServiceOptions, startsAtBoot, type UnitOptions } from '#keepalived/probe/service.ts'
import { installedPrograms } from '#keepalived/probe/version.ts'
import { failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readShared } from '#probes/share.ts'
import type { StateFileProbes } from '#state/stored-file.ts'
import { isSameFile, isStartedByRoot, readCommandLine } from '#system/probe/processes.ts'
import { keepalivedUnit } from '#system/systems.ts'
import type { ConfigFiles } from '../sources.ts'
import { matchContainerFile } from './container.ts'
import { findDefaultConfig, findFileOf } from './running-file.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>
type ProbesWithState = NeededProbes & StateFileProbes

/** The keepalived.conf of this host. The file may not exist. Plain JSON. */
export interface ConfigLocation {
  readonly path: string
  /** Where the check reads it: `path`, or a path in `/proc/PID/root` for a container. */
  readonly source: string
  /** keepalived's -i. Undefined for its default, the name of this host. */
  readonly configId: string | undefined
  /** -s of keepalived, which replaces net_namespace of the file. */
  readonly namespace: string | undefined
  /** Where the path comes from: the request, the running keepalived, the options of its service, or none of them. */
  readonly origin: 'request' | 'process' | 'service' | 'default'
  /** Only for a given path: the file that keepalived or its service uses instead. */
  readonly other?: string
  /** The running keepalived. It uses this file if the origin is `process`. Otherwise it may use another one. */
  readonly running: Keepalived | undefined
  /** The paths that may lead to the program of the running keepalived. Its version decides how to read the file. */
  readonly programs?: readonly string[]
  /** Set if `path` is the path in the running container. */
  readonly isInside?: true
  /** Set if the file is in a container that does not run. The host may have another file with this path. */
  readonly isGone?: true
  /** `/proc/PID/root` if the paths in this file are those of a container. */
  readonly root?: string
  /** Set if no keepalived uses this file, so that `root` is only a guess. */
  readonly isDraft?: true
  /** The container or unit of the keepalived that runs with this file, or did so last. Undefined for keepalived.service. */
  readonly manager?: KeepalivedManager
  /** True if keepalived.service would not start keepalived with this file. */
  readonly isExtra?: boolean
}

/** The files of this host's own keepalived. */
interface Host {
  readonly service: UnitOptions | undefined
  /** The file that keepalived reads without -f. */
  readonly usual: string
  /** The file that keepalived.service would load. */
  readonly ofService: string
}

/**
 * Finds the file and the id that keepalived uses on this host. Given values come first, then those of the running keepalived,
 * then those of its service. It fails if keepalived runs, but its file is unknown.
 */
export function locateConfig(
  request: ConfigRequest,
  probes: ProbesWithState & Pick<Probes, 'share'>,
): Promise<Outcome<ConfigLocation>> {
  const { config, configId, pidFile } = request
  return readShared(
    JSON.stringify(['location', config, configId, pidFile]),
    () => locate(request, probes),
    probes,
  )
}

/** Locates the configuration that the options of a check name. */
export function locateByOptions(
  {
    config,
    'config-id': configId,
    'pid-file': pidFile,
  }: Readonly<Record<'config' | 'config-id' | 'pid-file', string | undefined>>,
  probes: ProbesWithState,
): Promise<Outcome<ConfigLocation>> {
  return locateConfig({ config, configId, pidFile }, probes)
}

async function locate(request: ConfigRequest, probes: ProbesWithState): Promise<Outcome<ConfigLocation>> {
  const { config, configId, pidFile } = request
  const [service, usual] = await Promise.all([readServiceOptions(probes), findDefaultConfig(probes)])
  const host = { service, usual, ofService: service?.config ?? usual }
  const reading = await findKeepalived({ pidFile, config, configId, preferred: host.ofService }, probes)
  // `apart` is a keepalived that runs with another file. Any user can fake a process, so only one of root is trusted.
  const { running, apart } = valueIfOk(reading) ?? {}
  if (running === undefined || !(await isStartedByRoot(running.parent.pid, probes))) {
    const location = await locateStopped(request, host, running, probes)
    // The file may be a draft for a keepalived that runs in a container. Its scripts are then searched in that container.
    const isDraft = location.isExtra && location.manager === undefined && apart?.contained
    if (!isDraft || apart.network !== 'same') return success(location)
    return success({ ...location, isDraft, root: apart.root, programs: await listPrograms(apart, probes) })
  }
  const isOwner = config === undefined || (await relateToConfig(running, { config }, probes)) === 'owner'
  const several = isOwner ? await explainSeveral(running, configId, usual, probes) : undefined
  if (several !== undefined) return several
  const isChosen = config !== undefined || pidFile !== undefined
  // The running keepalived may be a second one, while that of keepalived.service is down.
  if (!isChosen && (await hidesOwnKeepalived(running, host.ofService, probes))) {
    if (await isOwnExpected(running, probes))
      return success(await locateStopped(request, host, undefined, probes))
    if (!running.contained) return explainTwoFiles(running, host.ofService)
  }
  return locateRunning(request, host, running, probes)
}

/** Reads a located file and its includes. */
export async function readLocated(
  { path, source, configId, programs, isGone }: ConfigLocation,
  probes: Pick<Probes, 'configFiles'>,
  deadline: Deadline,
): Promise<Outcome<ConfigFiles>> {
  if (!isGone) return probes.configFiles(source, configId, deadline, programs)
  return failure(
    'denied',
    `cannot read ${quote(path)}: it is in the container of keepalived, which is not running`,
    [fix('Start the container'), orElse(fix('Name the file on this host with --config FILE'))],
  )
}

async function locateRunning(
  request: ConfigRequest,
  host: Host,
  running: Keepalived,
  probes: ProbesWithState,
): Promise<Outcome<ConfigLocation>> {
  const { config, configId } = request
  const { usual, ofService } = host
  const container = asContained(running)
  const match =
    container && config !== undefined ? await matchContainerFile(config, container, probes) : 'other'
  const used = typeof match === 'string' ? await findFileOf(running, usual, probes) : success(match)
  const isUsed =
    used.ok &&
    (typeof match !== 'string' || (await isSameFile(config ?? used.value.source, used.value.source, probes)))
  if (config !== undefined && !isUsed)
    return success(await locateBeside({ ...request, config }, host, running, probes))
  if (!used.ok) return used
  const path = config ?? used.value.path
  const found = await readManager(running, probes)
  const manager = found && { ...found, isCopied: used.value.isCopied }
  const isInside = path === used.value.path ? used.value.isInside : undefined
  const { namespace } = running.arguments
  for (const key of new Set([config, path])) {
    // Saved for when keepalived is stopped. The key undefined is for calls without --config, and does not get the -s.
    const known = { path, isInside, manager, namespace: key === undefined ? undefined : namespace }
    await saveKeepalivedState({ ...request, config: key }, known, probes)
  }
  return success({
    path,
    source: container === undefined ? path : used.value.source,
    origin: config === undefined ? 'process' : 'request',
    running,
    configId: configId ?? running.arguments.configId,
    namespace,
    programs: await listPrograms(running, probes),
    root: running.root,
    isInside,
    manager,
    isExtra: !(await isSameFile(path, ofService, probes)),
  })
}

/** Returns the location of a requested file while a keepalived runs with another one. */
async function locateBeside(
  request: ConfigRequest & { readonly config: string },
  host: Host,
  running: Keepalived,
  probes: ProbesWithState,
): Promise<ConfigLocation> {
  const stopped = await locateStopped(request, host, undefined, probes)
  // This file had a keepalived of its own, which has ended.
  if (stopped.isExtra && (stopped.manager ?? stopped.namespace) !== undefined) return stopped
  const { config: path, configId } = request
  const used = await findFileOf(running, host.usual, probes)
  return {
    path,
    source: path,
    origin: 'request',
    configId,
    namespace: undefined,
    running,
    programs: await listPrograms(running, probes),
    other: valueIfOk(used)?.path,
    isExtra: stopped.isExtra,
  }
}

/** Returns the location of a file that no running keepalived uses. `running` is a process whose arguments do not count. */
async function locateStopped(
  request: ConfigRequest,
  { service, ofService }: Host,
  running: Keepalived | undefined,
  probes: ProbesWithState,
): Promise<ConfigLocation> {
  const { config, configId } = request
  const loaded = await loadKeepalivedState(request, probes)
  const known =
    config === undefined && loaded && (await isOwnExpected(undefined, probes)) ? undefined : loaded
  const path = config ?? known?.path ?? ofService
  const isExtra = !(await isSameFile(path, ofService, probes))
  const options = isExtra ? undefined : service
  const isNamed = known !== undefined || service?.config !== undefined
  const manager = known?.manager ?? (await guessManager(path, probes))
  return {
    path,
    source: path,
    origin: config !== undefined ? 'request' : isNamed ? 'service' : 'default',
    running,
    configId: configId ?? options?.configId,
    namespace: options?.namespace ?? known?.namespace,
    other: isExtra && config !== undefined && manager === undefined ? ofService : undefined,
    manager,
    isExtra,
    isGone: config === undefined ? known?.isInside : undefined,
    // An empty list means that the version is unknown: the binary of the host says nothing about a container.
    programs: manager?.isContainer ? [] : undefined,
  }
}

/** The keywords of keepalived.conf that set its keepalived apart from others. */
export interface KeepalivedNameSettings {
  readonly netNamespace?: string | undefined
  readonly instance?: string | undefined
}

function namesOf(location: ConfigLocation, settings: KeepalivedNameSettings | undefined): KeepalivedNames {
  return { namespace: location.namespace ?? settings?.netNamespace, instance: settings?.instance }
}

/** The keepalived that belongs to a located file. */
export async function findKeepalivedOf(
  location: ConfigLocation,
  pidFile: string | undefined,
  settings: KeepalivedNameSettings | undefined,
  probes: NeededProbes,
): Promise<Outcome<KeepalivedSearchResult>> {
  const { path, origin, running, configId, manager, isExtra } = location
  if (origin === 'process') return success({ running, leftBehind: undefined, elsewhere: [] })
  const isApart = isExtra && manager !== undefined
  return findKeepalived({ pidFile, config: path, configId, isApart, ...namesOf(location, settings) }, probes)
}

/** How to reach the keepalived of a located file; undefined for a plain keepalived.service. */
export function findManager(
  location: ConfigLocation,
  settings: KeepalivedNameSettings | undefined,
  running: Keepalived | undefined,
): KeepalivedManager | undefined {
  const { path, configId, manager, isExtra } = location
  const named = namesOf(location, settings)
  const names = [running?.namespace ?? named.namespace, running?.instance ?? named.instance]
  const instance = names.filter(Boolean).join('_') || undefined
  const config = location.origin === 'request' ? path : undefined
  const directory = manager?.isContainer && !location.isGone ? findDirectory(location) : undefined
  if (manager !== undefined) return { ...manager, instance, config, folder: directory }
  if (instance === undefined) return undefined
  if (!isExtra) return { unit: keepalivedUnit, instance }
  const options = Object.entries({ '-f': resolve(path), '-i': configId, '-s': location.namespace })
  const words = [
    'keepalived',
    ...options.flatMap(([option, value]) => (value === undefined ? [] : [option, value])),
  ]
  return { words, instance, config, pid: running?.parent.pid }
}

function findDirectory({ path, source, isInside }: ConfigLocation): string {
  return dirname(isInside ? source : resolve(path))
}

/** The file that the service would load at the next boot, if it exists and differs from that of the running keepalived. */
export async function findConfigAtBoot(path: string, probes: NeededProbes): Promise<string | undefined> {
  const service = (await startsAtBoot(probes)) ? await readServiceOptions(probes) : undefined
  if (service === undefined) return undefined
  const file = service.config ?? (await findDefaultConfig(probes))
  const about = await probes.describeFile(file)
  return about.ok && about.value.size > 0 && !(await isSameFile(path, file, probes)) ? file : undefined
}

/**
 * Returns the paths that may lead to the program of a running keepalived.
 * Only root may follow the link in /proc, which is right even after an upgrade without a restart.
 * The programs of this host say nothing about a container.
 */
async function listPrograms(
  { parent: { pid }, contained, root }: Keepalived,
  probes: Pick<Probes, 'readFile'>,
): Promise<readonly string[]> {
  const link = `/proc/${pid}/exe`
  if (contained) return [link, ...(root === undefined ? [] : installedPrograms.map(path => root + path))]
  const [called = ''] = await readCommandLine(pid, probes)
  return [link, ...(called.startsWith('/') ? [called] : installedPrograms)]
}
