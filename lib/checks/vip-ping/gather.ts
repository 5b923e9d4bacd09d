import { fix } from '../../core/action.ts'
import { parseAddress } from '../../core/address.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { findOwnAddresses, isOfLoopback } from '../../probe/host/own-address.ts'
import { failure } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { chosenFamily } from '../../runtime/cli/common.ts'
import { addressOf, type PingFacts, type TargetFacts } from './facts.ts'
import { listTargets } from './gather-targets.ts'
import type { PingOptions } from './options.ts'
import { packetsOf, planFor, sideBySide } from './plan.ts'

/** Pings all targets, up to 50 at the same time. */
export async function gatherPing(
  options: PingOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<PingFacts> {
  const listed = await listTargets(options, probes, deadline)
  if (!listed.ok) return { problem: listed, targets: [] }
  const names = listed.value
  const targets: TargetFacts[] = []
  const { enough, needed, seconds } = planFor(options, names.length)
  if (!enough) {
    const text = `${options.timeout} s is too short for ${names.length} targets`
    return { problem: failure('timeout', text, [fix(`Use -t ${needed}`)]), targets: [] }
  }
  const { interval, size, source, ttl } = options
  const request = {
    family: chosenFamily(options),
    packets: packetsOf(options),
    interval,
    seconds,
    size,
    source,
    ttl,
  }
  const queue = names.entries()
  const work = async () => {
    // All workers share the queue: each takes the next target as soon as it is ready.
    for (const [at, target] of queue) {
      const answer = await probes.ping({ target, ...request }, deadline)
      targets[at] = { target, answer }
    }
  }
  await Promise.all(Array.from({ length: Math.min(sideBySide, names.length) }, work))
  const marked = await markOwn(targets, options, probes, deadline)
  return { targets: await lookAtSilent(marked, probes, deadline) }
}

/** A fault of this host concerns all targets, so a few of them show it. */
const mostLooks = 5

/** Looks at the own path of this host to targets that do not answer. */
async function lookAtSilent(
  targets: readonly TargetFacts[],
  probes: Probes,
  deadline: Deadline,
): Promise<readonly TargetFacts[]> {
  const silent = targets.filter(each => isSilent(each) && !isOfLoopback(addressOf(each))).slice(0, mostLooks)
  if (silent.length === 0) return targets
  const { findFirstHop } = await import('../../probe/host/first-hop.ts')
  const looks = silent.map(
    async each => [each, await findFirstHop(addressOf(each), probes, deadline)] as const,
  )
  const found = new Map(await Promise.all(looks))
  return targets.map(each => (found.has(each) ? { ...each, firstHop: found.get(each) } : each))
}

function isSilent({ target, answer, own }: TargetFacts): boolean {
  if (own !== undefined) return false
  if (answer.ok) return answer.value.received === 0 && answer.value.sent !== 0
  return answer.kind === 'unreachable' && parseAddress(target) !== undefined
}

/** Marks the VIPs that this host has itself. */
async function markOwn(
  targets: readonly TargetFacts[],
  { hostname }: PingOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly TargetFacts[]> {
  const own = await findOwnAddresses(targets.map(addressOf), probes, deadline)
  return targets.map(each => {
    const found = own.get(addressOf(each))
    // Hosts may ping themselves by their own address. keepalived.conf names only VIPs.
    const isVip = found !== undefined && !(found.ordinary && hostname.includes(each.target))
    return isVip ? { ...each, own: found } : each
  })
}
