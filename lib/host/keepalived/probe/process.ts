import { resolve } from 'node:path'
import { compareMounts } from '#keepalived-conf/probe/container.ts'
import type { Probes } from '#probes/probes.ts'
import { translatePath } from '#system/parse/mounts.ts'
import type { Process } from '#system/parse/processes.ts'
import {
  compareNetworkNamespace,
  isStartedByRoot,
  readMounts,
  readProcessStatus,
} from '#system/probe/processes.ts'
import { type KeepalivedArguments, readKeepalivedArguments } from '../command-line.ts'
import type { KeepalivedProcessTree } from './family.ts'
import {
  type ChildRole,
  findEnteredNamespace,
  type KeepalivedNames,
  listPidFiles,
  readPid,
  readPidFileOwners,
} from './pid-files.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>

export interface KeepalivedChild extends Process {
  /** The role according to its pid file; undefined without this file. */
  readonly role: ChildRole | undefined
}

/** A running keepalived: the parent process, which starts and watches the others, and its children. Plain JSON. */
export interface Keepalived extends KeepalivedNames {
  readonly parent: Process
  readonly children: readonly KeepalivedChild[]
  /** Where it was found: `/run/keepalived.pid`, or `/proc`. */
  readonly from: string
  /** The process id in the file of --pid-file, which may be that of a child. */
  readonly named: number | undefined
  readonly arguments: KeepalivedArguments
  /** The network namespace of the parent, compared with that of the check. */
  readonly network: 'same' | 'other' | 'unknown'
  /** True if it runs in a container. */
  readonly contained: boolean
  /** `/proc/PID/root` if it sees other files than the check, and root has started it. */
  readonly root?: string
  /** In a container: the process ids that it has there, by those on the host. */
  readonly ownPids?: Readonly<Record<number, number>>
  /** The parent processes of other keepaliveds that fit the request as well. */
  readonly others: readonly number[]
}

/**
 * Collects the facts about a running keepalived: options, namespaces, container, and the roles of its children.
 * `from` says where it was found.
 */
export async function describeKeepalived(
  { process, children, words }: KeepalivedProcessTree,
  from: string,
  probes: NeededProbes,
): Promise<Keepalived> {
  const { pid } = process
  const options = readKeepalivedArguments(words)
  const [network, { depth }, mounts, ownMounts] = await Promise.all([
    compareNetworkNamespace(pid, probes),
    readProcessStatus(pid, probes),
    readMounts(pid, probes),
    readMounts('self', probes),
  ])
  const files = compareMounts(mounts, ownMounts)
  // `depth` is above 1 in a PID namespace. A container may share the process ids of its host, but has another root directory.
  const contained = depth > 1 || files === 'root'
  const hasRoot = (contained || files === 'some') && (await isStartedByRoot(pid, probes))
  const root = hasRoot ? `/proc/${pid}/root` : undefined
  const ownPids = depth > 1 ? await readOwnPids([process, ...children], probes) : undefined
  const namespace = findEnteredNamespace(mounts) ?? options.namespace
  const owners = await readPidFileOwners(
    from,
    options,
    namespace,
    contained ? `/proc/${pid}/root` : '',
    probes,
  )
  const ownerOf = (each: Process) => owners.get(ownPids?.[each.pid] ?? each.pid)
  const byRole = children.map(child => ({ ...child, role: ownerOf(child)?.role }))
  return {
    parent: process,
    children: byRole.toSorted((one, other) => one.started - other.started || one.pid - other.pid),
    from,
    named: undefined,
    arguments: options,
    network,
    contained,
    others: [],
    root,
    ownPids,
    namespace,
    instance: [process, ...children].map(each => ownerOf(each)?.instance).find(Boolean),
  }
}

async function readOwnPids(
  processes: readonly Process[],
  probes: NeededProbes,
): Promise<Record<number, number>> {
  const read = async ({ pid }: Process) =>
    [pid, (await readProcessStatus(pid, probes)).ownPid ?? pid] as const
  return Object.fromEntries(await Promise.all(processes.map(read)))
}

/** Returns the child with a role. If no pid file shows the roles, returns the parent, which is in the same namespaces. */
export function processOf({ parent, children }: Keepalived, role: ChildRole): Process {
  return children.find(child => child.role === role) ?? parent
}

/**
 * Returns the process of a container that a pid file names. The path is that on the host, or else that in the container.
 * `isMounted` is true if the file is on the host, and mounted into the container.
 */
export async function findNamedProcess(
  pidFile: string,
  { parent, children, root = '', ownPids, arguments: options }: Keepalived,
  probes: NeededProbes,
): Promise<{ readonly pid: number; readonly isMounted: boolean } | undefined> {
  const onHost = await readPid(pidFile, probes)
  if (onHost.ok) {
    const [own, ofHost] = await Promise.all([readMounts(parent.pid, probes), readMounts('self', probes)])
    if (translatePath(resolve(pidFile), ofHost, own) === undefined) return undefined
  }
  const number = onHost.ok ? onHost : await readPid(root + pidFile, probes)
  if (!number.ok) {
    // Only root may look into the container, but the command line shows the path too.
    const paths = options.parentPidFile === undefined ? listPidFiles({}) : [options.parentPidFile]
    const isNamed = number.kind === 'denied' && paths.some(path => [path, `/var${path}`].includes(pidFile))
    return isNamed ? { pid: parent.pid, isMounted: false } : undefined
  }
  const named = [parent, ...children].find(({ pid }) => (ownPids?.[pid] ?? pid) === number.value)
  return named && { pid: named.pid, isMounted: onHost.ok }
}
