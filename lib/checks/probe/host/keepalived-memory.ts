import { resolve } from 'node:path'
import { openStored, type StoredFile, type Storing } from '../files/stored-file.ts'
import { storedFiles } from '../files/stored-files.ts'
import { valueIfOk } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import type { Manager } from './keepalived-manager.ts'
import { readProcess } from './processes.ts'
import { readTextOrEmpty } from './text-file.ts'

type ProbesWithState = Pick<Probes, 'readFile'> & Storing

/** What the user has given. */
export interface ConfigRequest {
  readonly config?: string | undefined
  readonly configId?: string | undefined
  readonly pidFile?: string | undefined
}

/** A keepalived that has ended leaves no trace of its container, unit or options. So the checks remember them. */
export interface Known {
  readonly path: string
  /** `path` is that in the container. */
  readonly isInside?: true
  readonly manager?: Manager
  /** Its option -s. */
  readonly namespace?: string
}

interface Stored extends Partial<Known> {
  readonly boot: string
  /** Systems that share a kernel and a cache differ in their first process. */
  readonly system: number | undefined
}

/** Several keepaliveds may share a file, so all options that select one count. */
function openFile({ config, configId, pidFile }: ConfigRequest, probes: Storing): StoredFile<Stored> {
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

export async function loadKeepalivedState(
  request: ConfigRequest,
  probes: ProbesWithState,
): Promise<Known | undefined> {
  const { path, isInside, manager, namespace, boot, system } = (await openFile(request, probes).load()) ?? {}
  if (path === undefined || !Object.keys(manager ?? {}).every(key => lastingKeys.includes(key)))
    return undefined
  const now: Stored = await describeSystem(probes)
  return boot === now.boot && system !== now.system ? undefined : { path, isInside, manager, namespace }
}

/** The other keys of a Manager describe one process. */
const lastingKeys: readonly string[] = ['engine', 'id', 'pod', 'unit', 'isContainer', 'isCopied']

/** Writes only after a change. A plain keepalived needs no entry, but it replaces an earlier one. */
export async function saveKeepalivedState(
  request: ConfigRequest,
  seen: Known,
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
