/** Finds the keepalived.conf that the user has meant, if the check was given another file or an old copy. */

import { defaultConfigs, type Keepalived } from '@lvs/host/keepalived'
import { findDefaultConfig, resolveConfig } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'

/** Returns the file that keepalived uses, if it is not this one under another name. */
export async function findOtherConfig(
  config: string,
  running: Keepalived | undefined,
  probes: Probes,
): Promise<string | undefined> {
  if (running === undefined || running.contained || running.root !== undefined) return undefined
  // A keepalived that was built with another prefix has another default.
  if (running.arguments.config === undefined && config.endsWith(defaultConfigs[0])) return undefined
  const used = running.arguments.config ?? (await findDefaultConfig(probes))
  const resolved = await resolveConfig(running.parent.pid, used, probes)
  if (!resolved.ok || resolved.value === config) return undefined
  const given = resolved.value
  const [own, other] = await Promise.all([probes.describeFile(config), probes.describeFile(given)])
  return own.ok && other.ok && own.value.inode !== other.value.inode ? given : undefined
}

/** Returns the file of which a package manager, an editor or a person has left this copy. */
export async function findOriginal(config: string, probes: Probes): Promise<string | undefined> {
  const original = config.replace(/(?:\.(?:dpkg-(?:old|dist)|rpm(?:save|new|orig)|bak|old|orig)|~)$/, '')
  return original !== config && (await probes.describeFile(original)).ok ? original : undefined
}
