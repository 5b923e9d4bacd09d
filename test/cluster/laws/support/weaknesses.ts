/** Changes that make the next failover of a recorded cluster unsafe. Few recordings have such a risk of their own. */

import type { HostView } from '../../../../lib/cluster/wire/answer.ts'
import { packSettings, Unpacker } from '../../../../lib/cluster/wire/settings/pack.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { listHolders, replaceKey } from './snapshots.ts'

interface Tracker {
  readonly kind?: string
  readonly weight: number
}

/** Changes each tracked script, in the configurations and in the views. */
function changeScripts(snapshot: Snapshot, change: (script: Tracker) => object): Snapshot {
  const changeAll = (trackers: readonly Tracker[]): unknown[] =>
    trackers.map(each => (each.kind === 'script' ? change(each) : each))
  return replaceKey(replaceKey(snapshot, 'watches', changeAll), 'trackers', changeAll)
}

export function lightenScripts(snapshot: Snapshot): Snapshot {
  return changeScripts(snapshot, script => (script.weight <= 0 ? { ...script, weight: -1 } : script))
}

export function removeHealthChecks(snapshot: Snapshot): Snapshot {
  return replaceKey(
    replaceKey(snapshot, 'checkers', () => []),
    'checks',
    () => [],
  )
}

/** Replaces each tracked script by a process with a mistyped name. Its weight changes each priority alike. */
export function mistypeProcess(snapshot: Snapshot): Snapshot {
  const process = { kind: 'process', name: 'lb', weight: 60, looksFor: 'mistyped', state: 'fails' }
  const changed: Snapshot = changeScripts(snapshot, script => ({ ...script, ...process, program: undefined }))
  return replaceKey(changed, 'effectivePriority', () => undefined)
}

/** Removes the default route of each director that holds no VIP. */
export function removeDefaultRoute(snapshot: Snapshot): Snapshot {
  const holders: HostView[] = listHolders(snapshot)
  const change = (view: HostView): HostView => ({
    ...view,
    settings: view.settings?.map(section => {
      const routes = section.kind === 'route' && section.used && new Unpacker().readSettings(section.used)
      return routes
        ? { ...section, used: packSettings(routes.filter(({ name }) => name !== 'route default')) }
        : section
    }),
  })
  return {
    ...snapshot,
    views: snapshot.views.map(view => (view.instances && !holders.includes(view) ? change(view) : view)),
  }
}
