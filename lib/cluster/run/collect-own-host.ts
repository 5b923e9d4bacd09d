import type { Probes } from '@lvs/host/probes'
import { gatherOwnHost } from '#agent/own-host.ts'
import type { Context } from '#agent/run-check.ts'
import { openSentSettings, watchSettings } from '#agent/settings/watch.ts'
import { findPlannedHosts } from '#collect/planned-hosts.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/**
 * Takes a snapshot of this host alone.
 * If a monitoring host has queried its agent before, the snapshot includes the changes of settings since then.
 */
export async function collectOwnHost(options: ClusterOptions, context: Context): Promise<Snapshot> {
  const { probes, deadline } = context
  const began: number = deadline.today()
  const sent: string[] = await readLastSent(probes)
  const watch = sent.length === 0 ? undefined : watchSettings(context)
  const gathered = await gatherOwnHost(options, { ...context, ...watch })
  const settings = await watch?.finish()
  const snapshot: Snapshot = {
    ...gathered,
    ...findPlannedHosts(options, gathered),
    began,
    ended: deadline.today(),
  }
  if (!settings?.length) return snapshot
  const { addOwnPast } = await import('#save/settings.ts')
  return addOwnPast({ ...snapshot, views: snapshot.views.map(view => ({ ...view, settings })) }, sent)
}

/**
 * Loads the settings that the agent of this host has last sent.
 * The agent usually runs as another user, whose state directory only root can read.
 */
async function readLastSent(probes: Probes): Promise<string[]> {
  const stores = [probes.store, ...(await probes.monitoringStateDirectories())]
  const files = stores.flatMap(store => openSentSettings({ ...probes, store }))
  return (await Promise.all(files.map(file => file.load()))).filter(each => each !== undefined)
}
