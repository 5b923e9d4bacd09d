import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { shareCommands } from '../../probe/programs/share-commands.ts'
import type { ClusterFacts } from '../facts.ts'
import { type ClusterOptions, namesCluster } from '../options.ts'
import { emptyLayout } from './layout.ts'
import { findPlannedHosts } from './planned-hosts.ts'
import type { Context, Loaders } from './run-check.ts'

/** Runs all checks of a cluster, or those of this host. */
export async function gatherCluster(
  checks: Loaders,
  options: ClusterOptions,
  probes: Probes,
  deadline: Deadline,
  listen?: Context['listen'],
  more?: Pick<Context, 'progress' | 'isForPage'>,
): Promise<ClusterFacts> {
  const began = deadline.today()
  const nothing = { layout: emptyLayout(''), reports: [], views: [], began, ended: began }
  if (options.alarm !== undefined) return nothing
  if (options.describe) {
    const { describeSelf } = await import('../description/describe-self.ts')
    const { writeDescription } = await import('../description/write.ts')
    const description = writeDescription(await describeSelf(options.call[0], probes, deadline))
    return { ...nothing, description }
  }
  if (options.boot) {
    const { answerBoot } = await import('../boot/answer.ts')
    return { ...nothing, description: await answerBoot(options.call, probes, deadline) }
  }
  const gather = namesCluster(options)
    ? (await import('./whole-cluster.ts')).gatherWhole
    : (await import('./own-host.ts')).gatherOwnHost
  const gathered = await gather(options, {
    checks,
    probes: shareCommands(probes),
    deadline,
    listen,
    ...more,
  })
  const planned = gathered.layout.isOneHost ? findPlannedHosts(options, gathered.layout) : {}
  return { ...gathered, ...planned, began, ended: deadline.today() }
}
