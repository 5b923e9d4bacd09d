/**
 * Shares the results of one monitoring service with the other services of its cluster, through the state directory.
 * Nobody waits and nothing is locked: a service that finds nothing recent enough queries the hosts itself.
 * So a run that hangs or is killed only costs logins.
 */

import { version } from '@lvs/checks/runtime'
import type { Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import type { Deadline } from '@lvs/plugin'
import type { Sharing } from '#load/options/sharing.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { type ClusterKey, identifyCluster, nameInCache } from './cluster-keys.ts'

/** A point in time by two clocks. The uptime never jumps, but it stands still in a paused virtual machine. */
interface Clocks {
  readonly boot: string
  /** Milliseconds since the boot, and since the epoch. */
  readonly uptime: number
  readonly time: number
}

/** The file for one query. Its name is only a hash, so its first line repeats the query. */
export interface SharedFile {
  readonly name: string
  readonly question: string
}

interface SharedText {
  readonly text: string
  /** Seconds since its run began. */
  readonly age: number
}

/**
 * Returns the shared file for a subject.
 * @param more whatever else changes the result
 */
export function locateSharedFile(
  naming: ClusterKey,
  subject: string,
  ...more: readonly unknown[]
): SharedFile {
  const question: string = JSON.stringify([version, identifyCluster(naming), subject, ...more])
  return { name: nameInCache(naming, subject, ...more), question }
}

/**
 * Returns the shared file for the check outputs of one host.
 * It ignores the ssh option `User=`, which a generated service adds for `USER@HOST`.
 */
export function findOutputs({ site, 'ssh-option': sshOptions }: ClusterKey, address: string): SharedFile {
  const others: string[] = sshOptions.filter(each => !each.startsWith('User='))
  return locateSharedFile({ site, 'ssh-option': others }, `outputs-${address}`)
}

/** Reads both clocks. Returns undefined without /proc; then nothing is shared. */
export async function readMoment(probes: Probes, deadline: Deadline): Promise<Clocks | undefined> {
  const [boot, uptime] = await Promise.all(
    ['/proc/sys/kernel/random/boot_id', '/proc/uptime'].map(path => probes.readFile(path, 1_000)),
  )
  if (!boot?.ok || !uptime?.ok) return undefined
  return {
    boot: `${boot.value}`.trim(),
    uptime: Number.parseFloat(`${uptime.value}`) * 1000,
    time: deadline.today(),
  }
}

/**
 * Saves a text of one line for the other services. The file has three lines: the query, the clocks, and the text.
 * @param began the time before the first query
 */
export function share(
  { name, question }: SharedFile,
  text: string,
  began: Clocks,
  probes: Probes,
): Promise<boolean> {
  return openStored(clusterFiles.shared, name, probes).save(
    `${question}\n${began.boot} ${began.uptime} ${began.time}\n${text}\n`,
  )
}

/**
 * Loads a shared text. Returns undefined unless it is complete, and both clocks show that it is recent enough.
 * @param sharing the value of --shared: the maximum age in `seconds`, and `isNew` if this run must query the hosts itself
 */
export async function findShared(
  { name, question }: SharedFile,
  sharing: Sharing | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<SharedText | undefined> {
  if (sharing === undefined || sharing.isNew) return undefined
  const file = await openStored(clusterFiles.shared, name, probes).load()
  if (!file?.endsWith('\n')) return undefined
  const [asked, stamp = '', text = ''] = file.split('\n', 3)
  const [boot, uptime, time] = stamp.split(' ')
  const now = await readMoment(probes, deadline)
  if (asked !== question || now === undefined || boot !== now.boot) return undefined
  const ages: number[] = [now.uptime - Number(uptime), now.time - Number(time)].map(ms => ms / 1000)
  return ages.every(age => age >= 0 && age <= sharing.seconds) ? { text, age: Math.max(...ages) } : undefined
}
