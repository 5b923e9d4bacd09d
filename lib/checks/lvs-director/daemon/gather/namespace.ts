import { type Keepalived, processOf } from '@lvs/host/keepalived'
import type { Probes } from '@lvs/host/probes'
import { compareNetworkNamespace, isInNamespace } from '@lvs/host/system'

/**
 * Returns a process of keepalived whose /proc/PID/net shows its network namespace; undefined if that is the namespace of the
 * check.
 */
export async function findNamespace(
  role: 'vrrp' | 'checkers',
  running: Keepalived | undefined,
  probes: Probes,
): Promise<number | undefined> {
  if (running === undefined) return undefined
  const { pid } = processOf(running, role)
  const network = pid === running.parent.pid ? running.network : await compareNetworkNamespace(pid, probes)
  return network === 'other' ? pid : undefined
}

/**
 * Where the IPVS table is: the pid of a process in its network namespace, or undefined for that of the check.
 * `unseen` if no process leads there, so the check would have to run in that namespace.
 */
export type TableLocation = number | 'unseen' | undefined

/**
 * Finds the network namespace of the IPVS table.
 * @param namespace net_namespace_ipvs: keepalived has only sockets there, no process
 */
export async function findTable(
  namespace: string | undefined,
  running: Keepalived | undefined,
  probes: Probes,
): Promise<TableLocation> {
  if (namespace === undefined) return findNamespace('checkers', running, probes)
  return (await isInNamespace(namespace, probes)) ? undefined : 'unseen'
}
