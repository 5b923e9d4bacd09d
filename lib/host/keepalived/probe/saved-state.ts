/**
 * Saves the container, unit and options of a running keepalived for later runs, because a keepalived that has ended leaves
 * no trace of them.
 */

import { resolve } from 'node:path'
import { readTextOrEmpty } from '#files/text-file.ts'
import { valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { openStored, type StateFileProbes, type StoredFile } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { readProcess } from '#system/probe/processes.ts'
import type { KeepalivedManager } from './manager.ts'

type ProbesWithState = Pick<Probes, 'readFile'> & StateFileProbes

/** The options with which the user selects a keepalived. */
export interface ConfigRequest {
  readonly config?: string | undefined
  readonly configId?: string | undefined
  readonly pidFile?: string | undefined
}

/** What the checks save about a keepalived while it runs. */
export interface SavedKeepalivedState {
  readonly path: string
  /** Set if `path` is the path in the container. */
  readonly isInside?: true
  readonly manager?: KeepalivedManager
  /** Its option -s. */
  readonly namespace?: string
}

interface Stored extends Partial<SavedKeepalivedState> {
  readonly boot: string
  /** The start time of process 1. Systems that share a kernel and a state directory differ in it. */
  readonly system: number | undefined
}

/**
 * Opens the state file for a request.
 * Several keepaliveds may share a keepalived.conf, so all options that select one are in the key.
 */
function openFile({ config, configId, pidFile }: ConfigRequest, probes: StateFileProbes): StoredFile<Stored> {
  const parts = [config === undefined ? 'this-host' : resolve(config), configId, pidFile]
  return openStored<Stored>(
    storedFiles.keepalived,
    encodeURIComponent(parts.filter(Boolean).join(' ')).slice(-200),
    probes,
  )
}

async function describeSystem(probes: ProbesWithState): Promise<Stored> {
  const [boot, first] = await Promise.all([
    readTextOrEmpty('/proc/sys/kernel/random/boot_id', 100, probes),
    readProcess(1, probes),
  ])
  return { boot: boot.trim(), system: valueIfOk(first)?.started }
}

/** Loads what an earlier run has saved. It ignores the state of another system on the same kernel, but not of an earlier boot. */
export async function loadKeepalivedState(
  request: ConfigRequest,
  probes: ProbesWithState,
): Promise<SavedKeepalivedState | undefined> {
  const { path, isInside, manager, namespace, boot, system } = (await openFile(request, probes).load()) ?? {}
  if (path === undefined || !Object.keys(manager ?? {}).every(key => lastingKeys.includes(key)))
    return undefined
  const now: Stored = await describeSystem(probes)
  return boot === now.boot && system !== now.system ? undefined : { path, isInside, manager, namespace }
}

/** The keys of a `KeepalivedManager` that are saved. The others describe one process. */
const lastingKeys: readonly string[] = ['engine', 'id', 'pod', 'unit', 'isContainer', 'isCopied']

/** Saves the state, but only after a change. A plain keepalived needs no entry, but it replaces an earlier one. */
export async function saveKeepalivedState(
  request: ConfigRequest,
  seen: SavedKeepalivedState,
  probes: ProbesWithState,
): Promise<void> {
  const before = await loadKeepalivedState(request, probes)
  const { path, isInside, manager, namespace } = seen
  const isPlain = manager === undefined && namespace === undefined
  const known = isPlain
    ? undefined
    : { path, isInside, manager: manager && { ...manager, pid: undefined }, namespace }
  if (JSON.stringify(known) === JSON.stringify(before)) return
  await openFile(request, probes).save({ ...known, ...(await describeSystem(probes)) })
}
