import type { Probes } from '@lvs/checks/probe'
import { locateHostKeys, setupKey } from './ssh-login.ts'

/** For hosts that refuse Ed25519, as in FIPS mode. */
export const secondKey: string = `${setupKey}-ecdsa`
/** The first line in the file with the host keys of such a host. */
export const secondKeyMark: string = `# This host has ${secondKey}.`

const fileLimit: number = 1_000_000

/**
 * The restricted keys to offer to a host. During a replacement, it may still have the old one.
 * Empty if this host is not set up, or if this user cannot read its key.
 */
export async function listSetupKeys(address: string, probes: Probes): Promise<string[]> {
  if (!(await probes.describeFile(locateHostKeys(address))).ok) return []
  const hostKeys = await probes.readFile(locateHostKeys(address), fileLimit)
  const key: string = hostKeys.ok && hostKeys.value.includes(secondKeyMark) ? secondKey : setupKey
  if (!(await probes.readFileStart(key, 1)).ok) return []
  return (await probes.describeFile(`${key}.old`)).ok ? [key, `${key}.old`] : [key]
}
