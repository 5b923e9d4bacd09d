/** Decides whether a running keepalived is the one that belongs to a requested keepalived.conf. */

import { quote } from '@lvs/plugin/text'
import { fix, orElse } from '#findings/action.ts'
import { type ContainerizedKeepalived, matchContainerFile } from '#keepalived-conf/probe/container.ts'
import { type Failure, failure } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { Process } from '#system/parse/processes.ts'
import { isSameFile, readStartDirectory } from '#system/probe/processes.ts'
import { defaultConfigs, type KeepalivedArguments } from '../command-line.ts'
import type { KeepalivedNames } from './pid-files.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'describeFile'>

export interface KeepalivedRequest extends KeepalivedNames {
  /** The only pid file to read. */
  readonly pidFile?: string
  /** The path of keepalived.conf. It selects one of several keepaliveds. */
  readonly config?: string
  readonly configId?: string
  /** True if this file has a container or a unit of its own, so that a keepalived with another file does not replace it. */
  readonly isApart?: boolean
  /** Without `config`, any keepalived of this host fits. Then this path selects one of several. */
  readonly preferred?: string
}

interface Running extends KeepalivedNames {
  readonly parent: Process
  readonly arguments: KeepalivedArguments
  readonly root?: string
}

/**
 * How a running keepalived relates to the requested file. `owner`: it uses this file. `other file`: it has the pid files that
 * this file would give it, so it probably runs with the wrong file. `apart`: it can run beside the keepalived of this file, so
 * it proves nothing. `unknown`: this user cannot look into its container.
 */
export type ConfigRelation = 'owner' | 'other file' | 'apart' | 'unknown'

export async function relateToConfig(
  running: Running,
  request: KeepalivedRequest,
  probes: NeededProbes,
): Promise<ConfigRelation> {
  const { config } = request
  const container = asContained(running)
  // Lines with @ID can give one file several instances.
  const hasOtherId = new Set([running.arguments.configId, request.configId].filter(Boolean)).size > 1
  if (container !== undefined) {
    if (hasOtherId) return 'apart'
    if (config === undefined) return 'other file'
    const match = await matchContainerFile(config, container, probes)
    return match === 'other' ? 'apart' : match === 'unknown' ? match : 'owner'
  }
  const usesIt = await usesFile(running, config ?? request.preferred ?? defaultConfigs[0], probes)
  if (config === undefined) return usesIt ? 'owner' : 'other file'
  const hasSameNames = running.instance === request.instance && running.namespace === request.namespace
  if (!usesIt) return hasSameNames && !request.isApart ? 'other file' : 'apart'
  return hasOtherId && !hasSameNames ? 'apart' : 'owner'
}

/** Returns undefined unless the keepalived has a `root`: `/proc/PID/root`, because it sees other files than the check. */
export function asContained({
  parent: { pid },
  root,
  arguments: { config },
}: Running): ContainerizedKeepalived | undefined {
  return root === undefined ? undefined : { pid, root, config }
}

async function usesFile(
  { parent, arguments: { config } }: Running,
  path: string,
  probes: NeededProbes,
): Promise<boolean> {
  if (config === undefined && defaultConfigs.some(config => config === path)) return true
  const used = config ?? defaultConfigs[0]
  const directory = used.startsWith('/') ? '' : await readStartDirectory(parent.pid, probes)
  return (
    used === path ||
    (directory !== undefined && (await isSameFile(path, directory ? `${directory}/${used}` : used, probes)))
  )
}

export function explainUnknown({ parent }: Running, config: string): Failure {
  return failure(
    'denied',
    `process ${parent.pid} runs in a container, but this user cannot see whether it uses ${quote(config)}`,
    [fix('Mount this file into the container'), orElse(fix('Run the check as root'))],
  )
}
