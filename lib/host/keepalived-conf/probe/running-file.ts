import { resolve } from 'node:path'
import { quote } from '@lvs/plugin/text'
import { readTextFile } from '#files/text-file.ts'
import { fix, orElse } from '#findings/action.ts'
import { defaultConfigs } from '#keepalived/command-line.ts'
import { asContained } from '#keepalived/probe/owner.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import { failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { parseStartDirectory } from '#system/probe/processes.ts'
import { type ContainerFile, findContainerFile } from './container.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'describeFile'>

/** Returns the configuration file of a running keepalived that root has started. */
export async function findFileOf(
  running: Keepalived,
  usual: string,
  probes: NeededProbes,
): Promise<Outcome<ContainerFile>> {
  const container = asContained(running)
  if (container !== undefined) return success(await findContainerFile(container, probes))
  const path = await resolveConfig(running.parent.pid, running.arguments.config ?? usual, probes)
  return path.ok ? success({ path: path.value, source: path.value }) : path
}

/** Returns the configuration file that keepalived uses without -f. */
export async function findDefaultConfig(probes: Pick<Probes, 'describeFile'>): Promise<string> {
  const [packaged, selfBuilt] = defaultConfigs
  const about = await probes.describeFile(packaged)
  if (about.ok || about.kind !== 'missing') return packaged
  return (await probes.describeFile(selfBuilt)).ok ? selfBuilt : packaged
}

/**
 * Returns the absolute path for the -f of a process.
 * A relative path begins in the directory in which keepalived was started.
 * As a daemon it has left this directory, but a shell has put it into PWD. Only root can read both.
 */
export async function resolveConfig(
  pid: number,
  config: string,
  probes: NeededProbes,
): Promise<Outcome<string>> {
  if (config.startsWith('/')) return success(config)
  const [here, environment] = await Promise.all([
    probes.describeFile(`/proc/${pid}/cwd/${config}`),
    readTextFile(`/proc/${pid}/environ`, 1_000_000, probes),
  ])
  // describeFile() removes `..` before it follows the link.
  if (here.ok && here.value.direct !== undefined && !config.includes('..')) return success(here.value.direct)

  const directory = parseStartDirectory(valueIfOk(environment) ?? '')
  if (directory !== undefined && (await probes.describeFile(resolve(directory, config))).ok)
    return success(resolve(directory, config))
  return failure(
    environment.ok ? 'malformed' : 'denied',
    `keepalived runs with the relative path ${quote(config)}, but its directory is unknown`,
    [fix('Start keepalived with the full path'), orElse(fix('Run the check with --config FILE'))],
  )
}
