import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { shareCommands } from '../../probe/programs/share-commands.ts'
import type { ClusterFacts } from '../facts.ts'
import { type ClusterOptions, namesCluster } from '../options.ts'
import type { Context, Loaders } from './run-check.ts'

/** Runs all checks of a cluster, or those of this host. */
export async function gatherCluster(
  checks: Loaders,
  options: ClusterOptions,
  probes: Probes,
  deadline: Deadline,
  listen?: Context['listen'],
): Promise<ClusterFacts> {
  const began = deadline.today()
  const gather = namesCluster(options)
    ? (await import('./whole-cluster.ts')).gatherWhole
    : (await import('./own-host.ts')).gatherOwnHost
  return {
    ...(await gather(options, { checks, probes: shareCommands(probes), deadline, listen })),
    began,
    ended: deadline.today(),
  }
}
