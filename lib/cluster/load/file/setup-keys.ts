/** Finds the restricted ssh keys that `lvs-checks ssh-setup` has created for a host. */

import type { Probes } from '@lvs/host/probes'
import { locateHostKeys, setupKey } from '@lvs/objects/site'

/** The path of the ECDSA key, for hosts that refuse Ed25519, as in FIPS mode. */
export const secondKey: string = `${setupKey}-ecdsa`
/** The first line in the host keys file of a host that uses `secondKey`. */
export const secondKeyMark: string = `# This host has ${secondKey}.`

const fileLimit: number = 1_000_000

/**
 * Lists the restricted keys to offer to a host. During a replacement, it may still have the old one.
 * Empty if this host is not set up, or if this user cannot read its key.
 */
export async function listSetupKeys(address: string, probes: Probes): Promise<string[]> {
  if (!(await probes.describeFile(locateHostKeys(address))).ok) return []
  const hostKeys = await probes.readFile(locateHostKeys(address), fileLimit)
  const key: string = hostKeys.ok && hostKeys.value.includes(secondKeyMark) ? secondKey : setupKey
  if (!(await probes.readFileStart(key, 1)).ok) return []
  return (await probes.describeFile(`${key}.old`)).ok ? [key, `${key}.old`] : [key]
}
