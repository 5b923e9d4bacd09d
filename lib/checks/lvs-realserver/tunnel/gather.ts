import { inspect } from '@lvs/host/findings'
import { type Interface, readFouPorts, readSetting } from '@lvs/host/network'
import { failure, noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { ForwardedService, LocalServerFacts } from '../facts.ts'
import { isTunnel } from '../interfaces/director-links.ts'

export async function gatherTunnels(
  targets: readonly ForwardedService[],
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalServerFacts, 'rpFilter' | 'fouPorts'>> {
  if (!targets.some(({ method }) => method === 'TUN')) return {}
  const tunnels: Interface[] = interfaces.filter(isTunnel)
  noteFixedPeers(tunnels, probes)
  // The kernel checks decapsulated packets as if the tunnel interface had received them.
  const settings = tunnels.map(
    async ({ name }) => [name, await readSetting(name, 'rp_filter', probes)] as const,
  )
  const usesGue: boolean = targets.some(({ tunnel }) => tunnel?.type === 'gue')
  return {
    rpFilter: Object.fromEntries(await Promise.all(settings)),
    fouPorts: usesGue ? await readFouPorts(probes, deadline) : undefined,
  }
}

/** Records a gap if each tunnel only accepts one peer. This host cannot know from which addresses the directors send. */
function noteFixedPeers(tunnels: readonly Interface[], probes: Probes): void {
  const peers = tunnels.filter(({ flags }) => flags.includes('UP')).map(({ limits }) => limits?.remote)
  if (peers.length === 0 || peers.includes(undefined)) return
  const hint = [inspect('Confirm that each director sends from such an address', 'ip -d link show up')]
  const reason = failure('missing', `this host only accepts tunnel packets from ${peers.join(', ')}`, hint)
  noteGap('the peers of the tunnels', reason, probes)
}
