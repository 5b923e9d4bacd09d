/** Finds other keepaliveds that run in the same network namespace, and reads their configuration. */

import type { Deadline } from '@lvs/plugin'
import { shorten } from '@lvs/plugin/text'
import type { Model } from '#keepalived-conf/model.ts'
import { readModel } from '#keepalived-conf/probe/config-model.ts'
import { findDefaultConfig, findFileOf } from '#keepalived-conf/probe/running-file.ts'
import type { Outcome } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { parseStarter } from '#system/parse/cgroup.ts'
import type { Process } from '#system/parse/processes.ts'
import {
  compareNetworkNamespace,
  isStartedByRoot,
  readCommandLine,
  readControlGroups,
} from '#system/probe/processes.ts'
import { type KeepalivedArguments, readKeepalivedArguments } from '../command-line.ts'
import { readAllCandidates, readKeepalivedProcessTree } from './family.ts'
import { describeKeepalived, type Keepalived } from './process.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>

/** How a keepalived was started. Plain JSON. */
export interface KeepalivedLaunch {
  readonly pid: number
  /** Seconds between the start of the host and that of the process. */
  readonly started: number
  /** The command line. Options of keepalived contain no secrets. */
  readonly command: string
  /** What has started it, such as `hand` or `keepalived.service`. Undefined if unknown. */
  readonly startedBy?: string
}

/** Another keepalived in the same network namespace, with its command line. */
export interface OtherKeepalived {
  readonly process: Process
  readonly arguments: KeepalivedArguments
}

/**
 * Returns the parent processes of other keepaliveds in the network namespace of `running`.
 * Without `running`, it returns all in that of the check.
 * One that only runs VRRP (-P) and one that only runs checkers (-C) complete each other, so they do not count.
 */
export async function findOtherKeepaliveds(
  running: Keepalived | undefined,
  probes: NeededProbes,
): Promise<readonly OtherKeepalived[]> {
  const { parent, arguments: own } = running ?? {}
  const all = await readAllCandidates(probes)
  if (!all.ok) return []
  const pids = new Set(all.value.map(({ process }) => process.pid))
  const others: OtherKeepalived[] = []
  for (const { process, words } of all.value) {
    if (process.pid === parent?.pid || pids.has(process.parent)) continue
    const options = readKeepalivedArguments(words)
    if (own?.only !== undefined && options.only !== undefined && own.only !== options.only) continue
    if ((await compareNetworkNamespace(process.pid, probes, parent?.pid)) !== 'same') continue
    others.push({ process, arguments: options })
  }
  return others
}

/** Reads the configuration of another keepalived. undefined if root has not started it, or if its file is unknown. */
export async function readOtherModel(
  { arguments: { configId }, process: { pid } }: OtherKeepalived,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Model> | undefined> {
  const family = (await isStartedByRoot(pid, probes))
    ? await readKeepalivedProcessTree(pid, probes)
    : undefined
  if (family === undefined) return undefined
  const other = await describeKeepalived(family, '/proc', probes)
  const file = await findFileOf(other, await findDefaultConfig(probes), probes)
  if (!file.ok) return undefined
  const model = await readModel(file.value.source, configId, probes, deadline)
  // A failure in a container is dropped: no permission could be granted there, so its alarm would never end.
  return model.ok || !other.contained ? model : undefined
}

/** Returns the command line of a keepalived, and who has started it. */
export async function readLaunch({ pid, started }: Process, probes: NeededProbes): Promise<KeepalivedLaunch> {
  const [words, groups] = await Promise.all([readCommandLine(pid, probes), readControlGroups(pid, probes)])
  const startedBy = parseStarter(groups)
  return { pid, started, command: shorten(words.join(' '), 100), ...(startedBy && { startedBy }) }
}
