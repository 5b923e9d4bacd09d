import { parseAddress } from '../../../core/address.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { readDefaultRoutes } from '../../../probe/host/iproute.ts'
import type { Probes } from '../../../probe/probes.ts'
import type { LocalFacts, Target } from '../facts.ts'

export async function readGateways(
  targets: readonly Target[],
  probes: Probes,
  deadline: Deadline,
): Promise<LocalFacts['defaultRoutes']> {
  const nat = targets.filter(({ method }) => method === 'NAT')
  if (nat.length === 0) return undefined
  // If no address is known, it is IPv4.
  const families = new Set(nat.map(({ rip, vip = '' }) => parseAddress(rip ?? vip)?.family ?? 4))
  const read = (family: 4 | 6) =>
    families.has(family) ? readDefaultRoutes(family, probes, deadline) : undefined
  const [four, six] = await Promise.all([read(4), read(6)])
  return { 4: four, 6: six }
}
