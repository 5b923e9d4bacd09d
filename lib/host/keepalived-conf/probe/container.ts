/** Finds the keepalived.conf of a keepalived that runs in a container or another mount namespace, and maps its path to the host. */

import { dirname, resolve } from 'node:path'
import { defaultConfigs } from '#keepalived/command-line.ts'
import { valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { findHostSide, findMount, type Mount, translatePath } from '#system/parse/mounts.ts'
import { isSameFile, readMounts, readStartDirectory } from '#system/probe/processes.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'describeFile'>

/** The keepalived.conf of a keepalived that has its own file system. Plain JSON. */
export interface ContainerFile {
  /** A name that outlasts the container: the path on the host if there is one, otherwise that in the container. */
  readonly path: string
  /** Where the check reads it. */
  readonly source: string
  /** Set if the container has a copy of the file, so that only a restart loads a change. */
  readonly isCopied?: true
  /** Set if `path` is the path in the container. */
  readonly isInside?: true
}

/** A keepalived that has its own file system, and its option -f. */
export interface ContainerizedKeepalived {
  readonly pid: number
  readonly root: string
  readonly config: string | undefined
}

/** Returns file probes that resolve paths below `root`, as a process in a container sees them. */
export function withProcessRoot<T extends Pick<Probes, 'readFile' | 'readFileStart' | 'describeFile'>>(
  root: string | undefined,
  probes: T,
): T {
  if (root === undefined) return probes
  return {
    ...probes,
    readFile: (path, ...rest) => probes.readFile(root + path, ...rest),
    readFileStart: (path, ...rest) => probes.readFileStart(root + path, ...rest),
    describeFile: path => probes.describeFile(root + path),
  }
}

/**
 * Matches directories whose mounts do not indicate a container.
 * systemd hides or replaces them for a service, and keepalived itself does that for net_namespace.
 */
const ofServices = /^\/(?:run|proc|sys|dev|tmp|var\/tmp|home|root|etc\/netns)(?:\/|$)/

/**
 * Compares the mounts of a process with those of the check. `root`: it has another root directory. `some`: it has other files
 * in some directory. A mount shows the directory `folder` of a file system at the mount point `place`.
 */
export function compareMounts(mounts: readonly Mount[], ofCheck: readonly Mount[]): 'root' | 'some' | 'same' {
  // A process that is ending has no mounts.
  if (mounts.length === 0) return 'same'
  const [root, ourRoot] = [findMount('/', mounts), findMount('/', ofCheck)]
  if (root?.device !== ourRoot?.device || root?.folder !== ourRoot?.folder) return 'root'
  const keyOf = ({ device, folder, place }: Mount) => `${device} ${folder} ${place}`
  const shared = new Set(ofCheck.map(keyOf))
  const others = mounts.filter(mount => !shared.has(keyOf(mount)) && !ofServices.test(mount.place))
  return others.some(({ place }) => translatePath(place, mounts, ofCheck) !== place) ? 'some' : 'same'
}

interface ContainerMountView {
  /** The path of the file in the container. */
  readonly inner: string
  readonly own: readonly Mount[]
  readonly ofHost: readonly Mount[]
}

async function readContainer(
  { pid, root, config }: ContainerizedKeepalived,
  probes: NeededProbes,
): Promise<ContainerMountView> {
  const [own, ofHost] = await Promise.all([readMounts(pid, probes), readMounts('self', probes)])
  if (config !== undefined) {
    const directory = config.startsWith('/') ? undefined : await readStartDirectory(pid, probes)
    return { inner: resolve(directory ?? '/', config), own, ofHost }
  }
  const [packaged, selfBuilt] = defaultConfigs
  const isThere = async (path: string) =>
    own.some(({ place }) => place === path || place === dirname(path)) ||
    (await probes.describeFile(root + path)).ok
  const isSelfBuilt = !(await isThere(packaged)) && (await isThere(selfBuilt))
  return { inner: isSelfBuilt ? selfBuilt : packaged, own, ofHost }
}

/** The file that the keepalived of a container uses. */
export async function findContainerFile(
  container: ContainerizedKeepalived,
  probes: NeededProbes,
): Promise<ContainerFile> {
  return fileOf(container, await readContainer(container, probes))
}

function fileOf(
  { root }: ContainerizedKeepalived,
  { inner, own, ofHost }: ContainerMountView,
): ContainerFile {
  // An editor has replaced the file on the host, but the container still has the old one.
  const replaced = findMount(inner, own)?.isDeleted ? translatePath(inner, own, ofHost) : undefined
  if (replaced !== undefined) return { path: replaced, source: replaced, isCopied: true }
  const path = findHostSide(inner, own, ofHost)
  return { path: path ?? inner, source: root + inner, isInside: path === undefined || undefined }
}

const fileLimit = 16 * 1024 * 1024

/**
 * Whether the keepalived of a container runs with a file that the user has named: by its path in the container, by the
 * host's side of a mount, or as the original of a copy. `unknown` if this user cannot compare the files.
 */
export async function matchContainerFile(
  given: string,
  container: ContainerizedKeepalived,
  probes: NeededProbes,
): Promise<ContainerFile | 'other' | 'unknown'> {
  const view = await readContainer(container, probes)
  const { inner, own, ofHost } = view
  const file = fileOf(container, view)
  const about = await probes.describeFile(given)
  const path = valueIfOk(about)?.direct ?? resolve(given)
  const hostSide = file.isCopied ? file.path : findHostSide(inner, own, ofHost)
  if (path === hostSide || (await isSameFile(given, file.source, probes))) return file
  if (!about.ok && about.kind === 'missing') return path === inner ? file : 'other'
  // The file of the container is mounted from another path of the host.
  if (hostSide !== undefined && findMount(inner, own)?.place !== '/') return 'other'
  // The start script of the container copies the file from a mount, as in kolla.
  const mounted = translatePath(path, ofHost, own) ?? path
  const mount = findMount(mounted, own)
  if (mounted !== path && [mounted, dirname(mounted)].includes(mount?.place ?? ''))
    return { path, source: mount?.isDeleted ? path : container.root + mounted, isCopied: true }
  const [original, copy] = await Promise.all(
    [given, file.source].map(each => probes.readFile(each, fileLimit)),
  )
  if (original?.ok && copy?.ok)
    return original.value.equals(copy.value) ? { path, source: file.source, isCopied: true } : 'other'
  return copy?.ok === false && copy.kind === 'denied' ? 'unknown' : 'other'
}
