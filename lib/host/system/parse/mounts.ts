/** Parses /proc/PID/mountinfo, and translates a path between two mount namespaces, such as those of a container and its host. */

/** A mount: a directory of a device (`folder`), and its mount point (`place`). */
export interface Mount {
  readonly id: string
  /** The id of the mount that contains the mount point. */
  readonly parent: string
  readonly device: string
  readonly folder: string
  readonly place: string
  /** The mounted file has been removed or replaced since. The mount still shows the old one. */
  readonly isDeleted?: true
}

const deleted = '//deleted'

/** Reads /proc/PID/mountinfo. */
export function parseMounts(text: string): Mount[] {
  return text.split('\n').flatMap((line): Mount[] => {
    const [id = '', parent = '', device = '', folder = '', place] = line.split(' ', 5).map(decode)
    if (place === undefined) return []
    return folder.endsWith(deleted)
      ? [{ id, parent, device, folder: folder.slice(0, -deleted.length), place, isDeleted: true }]
      : [{ id, parent, device, folder, place }]
  })
}

function decode(field: string): string {
  return field.replace(/\\([0-7]{3})/g, (_, digits: string) =>
    String.fromCharCode(Number.parseInt(digits, 8)),
  )
}

/** True if the path is the directory itself, or anything in it. */
export function isWithin(path: string, directory: string): boolean {
  return directory === '/' || path === directory || path.startsWith(`${directory}/`)
}

function move(path: string, from: string, to: string): string {
  const rest = from === '/' ? path : path.slice(from.length)
  return `${to === '/' ? '' : to}${rest === '/' ? '' : rest}` || '/'
}

/**
 * Finds the mount that serves a path, which must contain no symbolic links.
 * The order of the lines does not show which mount covers another.
 */
export function findMount(path: string, mounts: readonly Mount[]): Mount | undefined {
  const above = mounts.filter(({ place }) => isWithin(path, place))
  const ids = new Set(above.map(({ id }) => id))
  // Walk down from the top mount (key ''). Among siblings, the shortest mount point covers the others.
  const below = Map.groupBy(above, ({ id, parent }) => (id !== parent && ids.has(parent) ? parent : ''))
  let found: Mount | undefined
  for (let left = above.length; left > 0; left--) {
    const next = below.get(found?.id ?? '')
    if (next === undefined) break
    found = next.reduce((one, other) => (other.place.length <= one.place.length ? other : one))
  }
  return found
}

/**
 * Matches the directories in which container engines keep their own files.
 * The names change with each container, and only root may enter.
 */
const containerEnginePaths =
  /\/(?:docker|containers|containerd|kubelet)\/(?:overlay|btrfs|storage|pods|io\.|containers|rootfs)/

/**
 * Returns the path under which a process with the mounts `to` sees a file; undefined if it has none.
 * `path` has no symbolic links, and is as the process with the mounts `from` sees it.
 */
export function translatePath(
  path: string,
  from: readonly Mount[],
  to: readonly Mount[],
): string | undefined {
  const mount = findMount(path, from)
  if (mount === undefined) return undefined
  const onDevice = move(path, mount.place, mount.folder)
  const names = to
    .filter(({ device, folder }) => device === mount.device && isWithin(onDevice, folder))
    .map(mount => ({ each: mount, name: move(onDevice, mount.folder, mount.place) }))
    .filter(({ each, name }) => findMount(name, to) === each)
    .map(({ name }) => name)
  return names.includes(path) ? path : names.at(-1)
}

/** Returns the path on the host for a file of a container, if an administrator has mounted it from there. */
export function findHostSide(
  path: string,
  mounts: readonly Mount[],
  ofHost: readonly Mount[],
): string | undefined {
  const name = findMount(path, mounts)?.isDeleted ? undefined : translatePath(path, mounts, ofHost)
  return name === undefined || containerEnginePaths.test(name) ? undefined : name
}
