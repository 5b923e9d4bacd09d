import { type Interface, isLoopback } from '#parsers/host/interface.ts'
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
    each =>
      isLoopback(each) ||
      names.has(each.name) ||
      dead.includes(each) ||
      (usesTunnels && isTunnel(each)) ||
      each.addresses.some(({ address }) => addresses.has(address)),
  )
}
