import { type Interface, isLoopback } from '@lvs/host/network'
import type { ForwardedService, LocalServerFacts } from '../facts.ts'
import { findDeadLinks, isTunnel } from './director-links.ts'

/** Keeps only the interfaces that matter for the services, because a host may have thousands. */
export function trimInterfaces(
  interfaces: readonly Interface[],
  targets: readonly ForwardedService[],
  facing: LocalServerFacts['facing'],
): Interface[] {
  const names = new Set(Object.values(facing).flat())
  const addresses = new Set(targets.flatMap(({ vip, rip }) => [vip, rip]))
  const dead = targets.flatMap(({ vip, rip }) => findDeadLinks(vip, rip, interfaces))
  const usesTunnels = targets.some(({ method }) => method === 'TUN')
  return interfaces.filter(
    link =>
      isLoopback(link) ||
      names.has(link.name) ||
      dead.includes(link) ||
      (usesTunnels && isTunnel(link)) ||
      link.addresses.some(({ address }) => addresses.has(address)),
  )
}
