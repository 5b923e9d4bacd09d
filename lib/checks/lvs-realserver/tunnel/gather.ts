import type { Deadline } from '@lvs/plugin'
import type { Interface } from '#parsers/host/interface.ts'
import { readFouPorts } from '#probe/host/iproute.ts'
import { readSetting } from '#probe/host/sysctl.ts'
import type { Probes } from '#probe/probes.ts'
import type { ForwardedService, LocalServerFacts } from '../facts.ts'
import { isTunnel } from '../interfaces/director-links.ts'

export async function gatherTunnels(
  targets: readonly ForwardedService[],
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalServerFacts, 'rpFilter' | 'fouPorts'>> {
  if (!targets.some(({ method }) => method === 'TUN')) return {}
  // The kernel checks decapsulated packets as if the tunnel interface had received them.
  const settings = interfaces
    .filter(isTunnel)
    .map(async ({ name }) => [name, await readSetting(name, 'rp_filter', probes)] as const)
  const usesGue: boolean = targets.some(({ tunnel }) => tunnel?.type === 'gue')
  return {
    rpFilter: Object.fromEntries(await Promise.all(settings)),
    fouPorts: usesGue ? await readFouPorts(probes, deadline) : undefined,
  }
}
