import { advisePermissions } from '#files/grant-access.ts'
import { parseTextFile, readTextOrEmpty } from '#files/text-file.ts'
import { type GapRecorder, noteGap } from '#probes/gaps.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readShared } from '#probes/share.ts'
import { type Mount, parseMounts } from '../parse/mounts.ts'
import {
  isAlive,
  type Process,
  type ProcessStatus,
  parseCommandLine,
  parseProcessStat,
  parseProcessStatus,
  parseUptime,
} from '../parse/processes.ts'

type NeededProbes = Pick<Probes, 'readFile'>

const fileLimit = 65_536
/** Maximum number of processes to list. A director never has this many. */
const processLimit = 200_000

/** Reads /proc/PID/stat. The failure is `missing` if the process does not exist, or if /proc hides it: see `explainHiddenProcesses`. */
export async function readProcess(pid: number, probes: NeededProbes): Promise<Outcome<Process>> {
  return parseTextFile(`/proc/${pid}/stat`, fileLimit, parseProcessStat, probes)
}

export async function isRunning(pid: number, probes: NeededProbes): Promise<boolean> {
  const process = await readProcess(pid, probes)
  return process.ok && isAlive(process.value)
}

/** All processes that this user can see. */
export function listProcesses(
  probes: Pick<Probes, 'readFile' | 'listDirectory' | 'share'>,
): Promise<Outcome<readonly Process[]>> {
  return readShared('processes', () => readProcesses(probes), probes)
}

async function readProcesses(
  probes: Pick<Probes, 'readFile' | 'listDirectory'>,
): Promise<Outcome<readonly Process[]>> {
  const names = await probes.listDirectory('/proc', processLimit)
  if (!names.ok) return names
  const processes: Process[] = []
  for (const pid of new Set(names.value.filter(name => /^\d+$/.test(name)).map(Number))) {
    const process = await readProcess(pid, probes)
    if (process.ok) processes.push(process.value)
  }
  return success(processes)
}

/** The command line of a process; empty if it cannot be read. */
export async function readCommandLine(pid: number, probes: NeededProbes): Promise<readonly string[]> {
  return parseCommandLine(await readTextOrEmpty(`/proc/${pid}/cmdline`, 1_000_000, probes))
}

export async function readProcessStatus(pid: number, probes: NeededProbes): Promise<ProcessStatus> {
  return parseProcessStatus(await readTextOrEmpty(`/proc/${pid}/status`, 1_000_000, probes))
}

/** Returns the mounts of a process. Empty if they cannot be read. */
export async function readMounts(pid: number | 'self', probes: NeededProbes): Promise<readonly Mount[]> {
  return parseMounts(await readTextOrEmpty(`/proc/${pid}/mountinfo`, 16 * 1024 * 1024, probes))
}

/** The text of /proc/PID/cgroup. Empty if it is unreadable. */
export function readControlGroups(pid: number, probes: NeededProbes): Promise<string> {
  return readTextOrEmpty(`/proc/${pid}/cgroup`, fileLimit, probes)
}

/**
 * True if root has started this process. Only then may a check read the files that its command line names: every user can
 * start a process with any name and any arguments, also in a container.
 */
export async function isStartedByRoot(
  pid: number,
  probes: Pick<Probes, 'readFile' | 'describeFile' | 'helper'>,
): Promise<boolean> {
  const { user, effectiveUser } = await readProcessStatus(pid, probes)
  if (user !== 0 || effectiveUser !== 0) return false
  // A set-user-ID program such as sudo becomes root, but a user has chosen its arguments.
  if (probes.helper !== undefined) return !(await probes.helper.isSetUserId(pid))
  const program = await probes.describeFile(`/proc/${pid}/exe`)
  return !program.ok || (program.value.mode & 0o4000) === 0
}

/** Returns the directory in which a shell has started a process. Only root can read it. */
export async function readStartDirectory(pid: number, probes: NeededProbes): Promise<string | undefined> {
  return parseStartDirectory(await readTextOrEmpty(`/proc/${pid}/environ`, 1_000_000, probes))
}

/** The variable PWD in the text of /proc/PID/environ. */
export function parseStartDirectory(environment: string): string | undefined {
  const variables = environment.split('\0')
  return variables.find(variable => variable.startsWith('PWD=/'))?.slice('PWD='.length)
}

/** True for two names of one file. */
export async function isSameFile(
  path: string,
  other: string,
  probes: Pick<Probes, 'describeFile'>,
): Promise<boolean> {
  if (path === other) return true
  const [one, two] = await Promise.all([probes.describeFile(path), probes.describeFile(other)])
  return one.ok && two.ok && one.value.inode === two.value.inode && one.value.modified === two.value.modified
}

/** Seconds since the start of the host. The start times of processes use the same clock. */
export async function readUptime(probes: NeededProbes & GapRecorder): Promise<Outcome<number>> {
  const uptime = await parseTextFile('/proc/uptime', 1_000, parseUptime, probes)
  return uptime.ok || uptime.kind === 'missing' ? uptime : noteGap('the age of processes', uptime, probes)
}

/**
 * Returns a failure if this user cannot see the processes of other users, because a process may then exist unseen.
 * Process 1 always exists, so it shows whether that is the case.
 */
export async function explainHiddenProcesses(probes: NeededProbes): Promise<Failure | undefined> {
  const first = await readProcess(1, probes)
  if (first.ok) return undefined
  const mounts = await probes.readFile('/proc/mounts', 16 * 1024 * 1024)
  if (!mounts.ok)
    return failure(first.kind, `cannot see the processes of this host: ${first.text}`, first.hint)
  return failure(
    'denied',
    '/proc shows this user only its own processes (mount option hidepid)',
    advisePermissions(),
  )
}

/**
 * Compares the network namespace of a process with that of the check, or of another process.
 * It compares the inodes of /proc/PID/net/dev, which every user may do, unlike those of /proc/PID/ns/net.
 */
export async function compareNetworkNamespace(
  pid: number,
  probes: Pick<Probes, 'describeFile'>,
  other: number | 'self' = 'self',
): Promise<'same' | 'other' | 'unknown'> {
  const isSame = await isSameInode(`/proc/${pid}/net/dev`, `/proc/${other}/net/dev`, probes)
  return isSame === undefined ? 'unknown' : isSame ? 'same' : 'other'
}

/** Whether the check runs in this network namespace of ip-netns(8). */
export async function isInNamespace(name: string, probes: Pick<Probes, 'describeFile'>): Promise<boolean> {
  return (await isSameInode(`/run/netns/${name}`, '/proc/self/ns/net', probes)) === true
}

/** Whether this host has such a network namespace, but the check runs in another one. */
export async function isOutsideNamespace(
  name: string,
  probes: Pick<Probes, 'describeFile'>,
): Promise<boolean> {
  return (await isSameInode(`/run/netns/${name}`, '/proc/self/ns/net', probes)) === false
}

/** True if both paths have the same inode. Undefined if one of the files cannot be read. */
async function isSameInode(
  path: string,
  other: string,
  probes: Pick<Probes, 'describeFile'>,
): Promise<boolean | undefined> {
  const [one, two] = await Promise.all([probes.describeFile(path), probes.describeFile(other)])
  return one.ok && two.ok ? one.value.inode === two.value.inode : undefined
}
