/**
 * Declares each file that the cluster code saves in the state directory for later runs.
 * The names are released, so they never change.
 */

import { noteGap } from '@lvs/host/probes'
import { type ListedFile, nameFile, type StateFileDeclaration, type StateFileProbes } from '@lvs/host/state'
import { stateDirectoryGap } from '@lvs/plugin/runner'
import { clusterLimits } from './limits.ts'

const MB: number = 1_000_000
const hour: number = 3_600_000
const day: number = 24 * hour

/**
 * The kinds of files. A key replaces the `*` in `name`. `schema: 'wire'` is JSON, and `lifetime` is in milliseconds.
 * `readers: 'owner'`: each user has a private file. `monitoring`: root and the monitoring system continue each other's file.
 * `not root`: the monitoring system loads the file of root, but no other user loads that of the monitoring system.
 */
export const clusterFiles = {
  // Agents save these files.
  /** The cached description of this director. It expires, because two builds may have the same version. */
  ownDescription: { name: 'own-description', schema: 'text', readers: 'owner', lifetime: hour },
  ownSettings: {
    name: 'own-settings-*',
    schema: 'text',
    readers: 'owner',
    maxBytes: clusterLimits.unpackedSettings,
  },

  // The monitoring host saves these files.
  description: { name: '*', schema: 'text', readers: 'monitoring' },
  /** `apart` if the description of a director needs a request of its own, or else `one`. */
  descriptionCalls: { name: '*-calls', schema: 'text', readers: 'monitoring' },
  /** The command that generates the monitoring objects. An alarm shows it, and root may paste it. */
  objectsCommand: { name: '*', schema: 'text', readers: 'not root' },
  usedPools: { name: 'pools-*', schema: 'wire', readers: 'monitoring' },
  settings: {
    name: 'settings-*',
    schema: 'wire',
    readers: 'monitoring',
    lifetime: clusterLimits.journalDays * day,
  },
  /** The responses of the websites. Some failures only count after a request has worked, so they last as long as the occurrences. */
  websites: { name: 'websites-*', schema: 'wire', readers: 'owner', lifetime: 30 * day, maxBytes: 16 * MB },
  certificates: { name: 'certificates-*', schema: 'wire', readers: 'owner', maxBytes: 16 * MB },
  /** Snapshots and outputs for the other services. Each reader limits their age with --shared. */
  shared: { name: '*', schema: 'text', readers: 'owner', maxBytes: 64 * MB },
  /** The snapshot history. Like `pager`, it has a limited number of files. */
  history: { name: 'history.*', schema: 'text', format: 2, readers: 'owner', maxBytes: 8 * MB },
  /** The alarm state of `--memory`. */
  pager: { name: 'pager.*', schema: 'text', readers: 'owner' },
  /**
   * The occurrences. `maxAhead` allows for two runs that end in the wrong order.
   * Most kinds of occurrences expire before `lifetime`.
   */
  occurrences: {
    name: 'sightings-*',
    schema: 'wire',
    format: 2,
    readers: 'monitoring',
    lifetime: 30 * day,
    maxAhead: 60_000,
    maxBytes: 8 * MB,
  },
} as const satisfies Record<string, StateFileDeclaration>

/** Lists the files whose keys begin with `start`. Each `name` is a key for `openStored`. */
export async function listKeys(
  kind: StateFileDeclaration,
  start: string,
  probes: StateFileProbes,
): Promise<ListedFile[]> {
  const prefix: string = nameFile(kind, '')
  const files = await probes.store.list(prefix + start, problem =>
    noteGap(stateDirectoryGap, problem, probes),
  )
  return files.map(file => ({ ...file, name: file.name.slice(prefix.length) }))
}
