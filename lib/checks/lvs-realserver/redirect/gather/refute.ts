/** Finds evidence that no unread firewall rule redirects the clients of a service. */

import { isWildcard, type Socket } from '@lvs/host/network'
import { type Probes, pause } from '@lvs/host/probes'
import { readModules } from '@lvs/host/system'
import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import type { UnreadRules } from '#shared/firewall/facts.ts'
import { readConntrack } from '#shared/kernel/gather.ts'
import { compareCounters, readCounters } from '../../path/gather/counters.ts'

/**
 * Estimates from conntrack and the kernel modules whether this host has a rule that redirects; undefined if it has none.
 * Containers share the modules, but each has its own tracked connections. `socket` is that of the service, for a test connection.
 */
export async function mayHaveNatRules(
  socket: Socket | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<UnreadRules | undefined> {
  if (!(await tracksConnections(socket, probes, deadline))) return undefined
  const modules = await readModules(probes)
  const isUsed = (...names: readonly string[]): boolean => names.some(name => (modules?.get(name) ?? 0) > 0)
  if (isUsed('xt_REDIRECT', 'nft_redir')) return 'likely'
  // DNAT only makes it `possible`, because Docker and Kubernetes use it too. So does a kernel without modules to count.
  const isBuiltIn = modules?.has('nf_conntrack') !== true
  return isBuiltIn || isUsed('xt_nat', 'nft_nat') ? 'possible' : undefined
}

/** True if this host tracks connections, which NAT requires. If it has had no connection recently, the check makes one. */
async function tracksConnections(
  socket: Socket | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  const first = (await readConntrack(probes))?.count
  if (first === undefined) return false
  if (!first.ok || first.value > 0) return true
  if (socket?.protocol !== 'TCP') return false
  const host = isWildcard(socket) ? '127.0.0.1' : socket.address
  await probes.tcp({ target: { host, port: socket.port } }, withinSeconds(1, deadline))
  const second = (await readConntrack(probes))?.count
  return second?.ok === true && second.value > 0
}

const counters: readonly string[] = ['InAddrErrors', 'Ip6InAddrErrors', 'PassiveOpens']
/**
 * The schedule for reading the drop counters: at most 5 times, or 3 times if nothing is dropped.
 * A client without a response repeats its first packet after one second, and after two more.
 */
const dropSampling = { intervalMs: 1_000, withoutLoss: 3, most: 5, reserveMs: 3_000 } as const

/**
 * Counts the packets that this host is dropping because it lacks their address. undefined if they are too few to come from
 * clients.
 */
export async function countDropped(probes: Probes, deadline: Deadline): Promise<number | undefined> {
  const sum = (values: Readonly<Record<string, number>>): number =>
    (values.InAddrErrors ?? 0) + (values.Ip6InAddrErrors ?? 0)
  const first = await readCounters(probes, counters)
  if (sum(Object.fromEntries(first)) === 0) return undefined
  for (
    let reading = 1;
    reading <= dropSampling.most && remaining(deadline) > dropSampling.reserveMs;
    reading++
  ) {
    await pause(dropSampling.intervalMs, deadline)
    const rises = compareCounters(first, await readCounters(probes, counters))
    // A rule does not redirect late packets of closed connections. So the drops must exceed half of the new connections.
    if (sum(rises) > Math.max(1, (rises.PassiveOpens ?? 0) / 2)) return sum(rises)
    if (reading >= dropSampling.withoutLoss && sum(rises) === 0) break
  }
  return undefined
}
