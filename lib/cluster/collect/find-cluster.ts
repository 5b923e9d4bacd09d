import { failure, type Probes } from '@lvs/host/probes'
import type { Context } from '#agent/run-check.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import { type FoundCluster, Survey, type SurveyContext } from './survey.ts'

interface FindClusterOptions {
  /** Uses only copies and last known descriptions. */
  readonly isOffline?: boolean
  /**
   * Also uses the descriptions that another user has saved, such as the monitoring system.
   * Off by default: the rights of the agents are derived from them, and the monitoring system must not choose those.
   */
  readonly trustsMonitoring?: boolean
}

/**
 * Reads the site file, and asks its directors for their descriptions.
 * @throws UserError
 */
export async function findCluster(
  given: SurveyContext['options'],
  context: Pick<Context, 'probes' | 'deadline' | 'progress'>,
  { isOffline, trustsMonitoring }: FindClusterOptions = {},
): Promise<FoundCluster> {
  const read: Probes['store']['read'] = async (...asked) => {
    const stored = await context.probes.store.read(...asked)
    return stored.ok && stored.value.isForeign && !trustsMonitoring
      ? failure('missing', 'another user has written it')
      : stored
  }
  const { site, options, named } = await readCluster(given, context.probes, context.deadline)
  const surveying = {
    ...context,
    probes: { ...context.probes, store: { ...context.probes.store, read } },
    site,
    options,
  }
  return (await new Survey(surveying, isOffline ? 'never' : 'at once').start(named)).finish()
}
