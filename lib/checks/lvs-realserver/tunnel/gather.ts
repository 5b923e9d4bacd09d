import type { Interface } from '../../../parsers/host/interface.ts'
import type { Probes } from '../../../probe/probes.ts'
import { readSetting } from '../../kernel/gather.ts'
import type { LocalFacts, Target } from '../facts.ts'
import { isTunnel } from '../interfaces/director-links.ts'

/** The kernel checks unpacked packets as if the tunnel interface had received them. */
export async function readRpFilter(
  targets: readonly Target[],
  interfaces: readonly Interface[],
  probes: Probes,
): Promise<LocalFacts['rpFilter']> {
  if (!targets.some(({ method }) => method === 'TUN')) return undefined
  const read = interfaces
    .filter(isTunnel)
    .map(async ({ name }) => [name, await readSetting(name, 'rp_filter', probes)] as const)
  return Object.fromEntries(await Promise.all(read))
}
