/** Builds the keys under which the state directory keeps the files of a cluster. */

import { resolve } from 'node:path'
import { checksum } from '@lvs/host/data'
import {
  nameFile,
  openStored,
  type Parser,
  type StateFileDeclaration,
  type StateFileProbes,
  type StoredFile,
} from '@lvs/host/state'
import type { DirectorsOptions } from '#load/options/directors-options.ts'

export type ClusterKey = Pick<DirectorsOptions, 'site' | 'ssh-option'>

/**
 * Returns what identifies a cluster: its site file, or else its ssh options.
 * Two clusters may use the same addresses, for example behind different jump hosts.
 */
export function identifyCluster({ site, 'ssh-option': sshOptions }: ClusterKey): string | readonly string[] {
  return site === undefined ? sshOptions : resolve(site)
}

/**
 * Returns the name under which a run saves something about a cluster.
 * @param subject what is saved: `lvs1`
 * @param more whatever else distinguishes it from others
 */
export function nameInCache(naming: ClusterKey, subject: string, ...more: readonly unknown[]): string {
  const key = JSON.stringify([identifyCluster(naming), subject, ...more])
  return `${subject.replace(/[^\w.-]/g, '_').slice(0, 100)}-${checksum(key).toString(16)}`
}

/**
 * Returns the key that replaces the `*` in a declared file name such as `settings-*`: the host and a checksum.
 * The checksum also covers the prefix of the name. That must stay so, or the existing files would not be found.
 * @param host empty for a file of the whole cluster
 */
export function makeKey(
  kind: StateFileDeclaration,
  naming: ClusterKey,
  host: string,
  ...more: readonly unknown[]
): string {
  const prefix: string = nameFile(kind, '')
  return nameInCache(naming, host === '' ? prefix.slice(0, -1) : prefix + host, ...more).slice(prefix.length)
}

/** Opens the one file of this kind that a cluster has. */
export function openOfCluster<Value>(
  kind: StateFileDeclaration<'wire'>,
  [naming, ...more]: readonly [ClusterKey, ...unknown[]],
  probes: StateFileProbes,
  parser: Parser<Value>,
): StoredFile<Value> {
  return openStored(kind, makeKey(kind, naming, '', ...more), probes, parser)
}
