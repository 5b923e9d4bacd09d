import type { Model } from '../model.ts'
import { type Changes, changesOf } from '../version.ts'

/** A bug of keepalived 2.1, which a distribution may have fixed. Only its log shows that. */
export function mayDropScripts(changes: Changes): boolean {
  return changes.has('dropsGroupScripts') && !changes.has('keepsGroupScripts')
}

/** The names of the tracked scripts that this bug could affect. */
export function listDroppableScripts({ global, instances }: Model): ReadonlySet<string> {
  const trackers = mayDropScripts(changesOf(global.version))
    ? instances.flatMap(({ candidate }) => candidate?.trackers ?? [])
    : []
  return new Set(
    trackers.filter(({ kind, ignoredFor }) => kind === 'script' && !ignoredFor).map(({ name }) => name),
  )
}
