/** Finds and reads the pid files of keepalived. Their names show the role of each process, and its `instance`. */

import { quote, quoteWord } from '@lvs/plugin/text'
import { listNames, readTextFile } from '#files/text-file.ts'
import { inspect } from '#findings/action.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { Mount } from '#system/parse/mounts.ts'
import type { KeepalivedArguments } from '../command-line.ts'

/** The job of a child process of keepalived. */
export type ChildRole = 'vrrp' | 'checkers' | 'bfd'

/** With these names, keepalived keeps its pid files and its log apart from those of other keepaliveds. */
export interface KeepalivedNames {
  /** net_namespace of keepalived.conf, or -s. */
  readonly namespace?: string
  /** `instance` of keepalived.conf. */
  readonly instance?: string
}

/** Maximum bytes of a pid file. */
const pidLimit = 64
const pidDirectory = '/run/keepalived'

/** The usual pid files of the parent process (core/main.c of keepalived). */
export function listPidFiles({ namespace, instance }: KeepalivedNames): string[] {
  const name = instance === undefined ? 'keepalived.pid' : `keepalived_${instance}.pid`
  const directory = namespace === undefined ? pidDirectory : `${pidDirectory}/${namespace}`
  return [...((namespace ?? instance) === undefined ? ['/run/keepalived.pid'] : []), `${directory}/${name}`]
}

export async function readPid(path: string, probes: Pick<Probes, 'readFile'>): Promise<Outcome<number>> {
  const text = await readTextFile(path, pidLimit, probes)
  if (!text.ok) return text
  const [, digits] = /^\s*(\d{1,10})\s*$/.exec(text.value) ?? []
  if (digits !== undefined) return success(Number(digits))
  const hint = [inspect('Check what it contains', `head -c 100 ${quoteWord(path)}`)]
  return failure('malformed', `${quote(path)} does not contain a process id`, hint)
}

/**
 * Returns the network namespace that a keepalived has entered itself.
 * It then mounts a directory with this name for its pid files.
 */
export function findEnteredNamespace(mounts: readonly Mount[]): string | undefined {
  const own = mounts.findLast(({ place }) => place === pidDirectory)
  return /^(?:\/run)?\/keepalived\/([^/]+)$/.exec(own?.folder ?? '')?.[1]
}

/** What the name of a pid file shows about its process. */
export interface PidFileOwner {
  readonly role: ChildRole | undefined
  readonly instance?: string
}

const roleNames: readonly ChildRole[] = ['vrrp', 'checkers', 'bfd']

/**
 * Reads the pid files of the command line and the usual ones. The keys are process ids as keepalived knows them.
 * `from` is the pid file of the parent, if it is known. `root` is `/proc/PID/root` for a container.
 */
export async function readPidFileOwners(
  from: string,
  options: KeepalivedArguments,
  namespace: string | undefined,
  root: string,
  probes: Pick<Probes, 'readFile' | 'listDirectory'>,
): Promise<ReadonlyMap<number, PidFileOwner>> {
  const beside = from.endsWith('.pid') ? [from.slice(0, from.lastIndexOf('/'))] : []
  const inNamespace = namespace === undefined ? [] : [`${pidDirectory}/${namespace}`]
  const directories = new Set([
    ...beside,
    ...inNamespace,
    pidDirectory,
    '/run',
    ...(root === '' ? [] : ['/var/run']),
  ])
  const files = { vrrp: options.vrrpPidFile, checkers: options.checkersPidFile, bfd: options.bfdPidFile }
  const owners = new Map<number, PidFileOwner>()
  const add = async (path: string, owner: PidFileOwner) => {
    const pid = await readPid(root === '' || path.startsWith('/') ? root + path : `${root}/${path}`, probes)
    if (pid.ok && !owners.has(pid.value)) owners.set(pid.value, owner)
  }
  for (const role of roleNames) {
    const file = files[role]
    if (file !== undefined) await add(file, { role })
  }
  for (const directory of directories) {
    for (const role of roleNames) await add(`${directory}/${role}.pid`, { role })
  }
  for (const directory of [...directories].filter(directory => directory.startsWith(pidDirectory))) {
    for (const name of await listNames(root + directory, 1_000, probes)) {
      const [, process, instance] = /^(keepalived|vrrp|checkers|bfd)_([^/]+)\.pid$/.exec(name) ?? []
      const role = roleNames.find(name => name === process)
      if (instance !== undefined) await add(`${directory}/${name}`, { role, instance })
    }
  }
  return owners
}
