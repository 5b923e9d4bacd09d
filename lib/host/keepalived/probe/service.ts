/** Reads how keepalived.service starts keepalived, from the files of systemd. */

import { resolve } from 'node:path'
import { readTextFile } from '#files/text-file.ts'
import type { Probes } from '#probes/probes.ts'
import { baseName } from '#system/parse/processes.ts'
import {
  expandCommand,
  parseEnvironmentFile,
  parseServiceUnit,
  type ServiceUnit,
} from '#system/parse/service-unit.ts'
import { readDropIns, readSystemdFile } from '#system/probe/drop-ins.ts'
import { keepalivedUnit } from '#system/systems.ts'
import { readKeepalivedArguments } from '../command-line.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory'>

/** The options with which keepalived.service starts keepalived. */
export interface UnitOptions {
  /** -f, as an absolute path. */
  readonly config: string | undefined
  readonly configId: string | undefined
  readonly namespace: string | undefined
}

const fileLimit = 65_536

/**
 * Reads the unit, its drop-in files, and its environment files, such as /etc/default/keepalived. This needs no running systemd.
 * Returns undefined if the unit is missing, or if this user cannot read all its files.
 */
export async function readService(
  probes: NeededProbes,
): Promise<Omit<ServiceUnit, 'environmentFiles'> | undefined> {
  const main = await readSystemdFile(`system/${keepalivedUnit}`, probes)
  if (main === undefined) return undefined
  const texts = [main, ...(await readDropIns(`system/${keepalivedUnit}`, probes))].map(({ text }) => text)
  if (texts.includes(undefined)) return undefined
  const { command, environment, environmentFiles, folder } = parseServiceUnit(texts.join('\n\n'))
  const variables = new Map(environment)
  for (const path of environmentFiles) {
    const text = await readTextFile(path, fileLimit, probes)
    if (text.ok) for (const [name, value] of parseEnvironmentFile(text.value)) variables.set(name, value)
    else if (text.kind !== 'missing') return undefined
  }
  return { command, environment: variables, folder }
}

/** Returns undefined if the unit is missing, or if this user cannot read its options. */
export async function readServiceOptions(probes: NeededProbes): Promise<UnitOptions | undefined> {
  const service = await readService(probes)
  if (service === undefined) return undefined
  const { command, environment, folder } = service
  const words = expandCommand(command, environment)
  if (baseName(words[0] ?? '') !== 'keepalived') return undefined
  const { config, configId, namespace } = readKeepalivedArguments(words)
  // Only systemd knows what a specifier such as %H means.
  if ([config, configId, namespace].some(value => value?.includes('%'))) return undefined
  return { config: config === undefined ? undefined : resolve('/', folder, config), configId, namespace }
}

/** True if systemd runs this host, and starts the unit at boot. */
export async function startsAtBoot(probes: Pick<Probes, 'describeFile'>): Promise<boolean> {
  const paths = ['/run/systemd/system', `/etc/systemd/system/multi-user.target.wants/${keepalivedUnit}`]
  return (await Promise.all(paths.map(path => probes.describeFile(path)))).every(({ ok }) => ok)
}
