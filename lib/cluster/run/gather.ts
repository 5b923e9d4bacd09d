/**
 * The entry point of check_lvs_cluster and check_lvs_failover for collecting data.
 * The options select a whole cluster, this host alone, or one of the requests to an agent.
 */

import { type Probes, shareSources } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { CheckLoaders, Context } from '#agent/run-check.ts'
import type { FailoverOptions } from '#load/options/failover-options.ts'
import { type ClusterOptions, defaultClusterOptions, namesCluster } from '#load/options/options.ts'
import { emptyLayout } from '#load/plan/layout.ts'
import type { TakenSnapshot } from '#model/cluster.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** Runs all checks of a cluster, or those of this host. */
export async function gatherCluster(
  checks: CheckLoaders,
  options: ClusterOptions,
  probes: Probes,
  deadline: Deadline,
  more?: Pick<Context, 'progress' | 'isForPage'>,
): Promise<TakenSnapshot> {
  const context: Context = { checks, probes: shareSources(probes, deadline), deadline, ...more }
  const { alarm, describe, boot, readiness, agent } = options
  if (alarm === undefined && !describe && !boot && !readiness && !agent && namesCluster(options))
    return (await import('./take-snapshot.ts')).takeSnapshot(options, context)
  return { snapshot: await gatherHere(options, probes, context) }
}

/** Collects what needs no other host. The probes of `context` cache their sources for several checks, and `probes` do not. */
async function gatherHere(options: ClusterOptions, probes: Probes, context: Context): Promise<Snapshot> {
  const { deadline } = context
  const began = deadline.today()
  const nothing = { layout: emptyLayout(''), reports: [], views: [], began, ended: began }
  // A numbered service (--alarm) only repeats a saved result.
  if (options.alarm !== undefined) return nothing
  if (options.describe) {
    const { describeSelf } = await import('#agent/describe/describe-self.ts')
    return { ...nothing, description: await describeSelf(options.call[0], probes, deadline) }
  }
  if (options.boot) {
    const { answerBoot } = await import('#agent/boot/answer.ts')
    return { ...nothing, description: await answerBoot(options.call, probes, deadline) }
  }
  if (options.readiness) {
    const { answerReadiness } = await import('#agent/readiness.ts')
    return { ...nothing, description: await answerReadiness(context) }
  }
  if (options.agent) return (await import('#agent/answer.ts')).answerAll(options, context)
  return (await import('./collect-own-host.ts')).collectOwnHost(options, context)
}

/** Collects the snapshot for check_lvs_failover. It queries the hosts as check_lvs_cluster does. */
export async function gatherFailover(
  checks: CheckLoaders,
  given: FailoverOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<TakenSnapshot> {
  // --state and --strict apply to the rules of check_lvs_failover, and not to the checks that collect the snapshot.
  const options: ClusterOptions = {
    ...defaultClusterOptions(),
    ...given,
    state: [],
    strict: false,
  }
  return gatherCluster(checks, options, probes, deadline)
}
