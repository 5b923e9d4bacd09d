import type { ServerPair, ServiceDrift } from '../../compare/compare.ts'

/** Why a virtual server can be out of service, worst first. */
export const outageKinds = [
  'virtual-server-missing',
  'no-real-server',
  'sorry-server-active',
  'quorum-lost',
] as const

export type OutageKind = (typeof outageKinds)[number]

/** Undefined if the virtual server is not out of service. */
export function findOutage(drift: ServiceDrift): OutageKind | undefined {
  const { expected, found, sorry, pairs } = drift
  if (found === undefined) return 'virtual-server-missing'
  if (isSuspended(drift)) return undefined
  if (sorry !== undefined && sorry.weight > 0) return 'sorry-server-active'
  if (pairs.length > 0 && findDown(drift).length === pairs.length) return 'no-real-server'
  // Only below this does keepalived regard a quorum as lost.
  return totalWeight(drift) < expected.block.quorum - expected.block.hysteresis ? 'quorum-lost' : undefined
}

/** Its health checks wait for its VIP, which is on another host. */
export function isSuspended({ pairs }: ServiceDrift): boolean {
  return pairs.some(({ status }) => status === 'suspended')
}

/** The real servers that get no clients. */
export function findDown({ pairs }: ServiceDrift): ServerPair[] {
  return pairs.filter(({ status }) => status !== 'up')
}

export function totalWeight({ pairs }: ServiceDrift): number {
  return pairs.reduce((total, { found }) => total + (found?.weight ?? 0), 0)
}
