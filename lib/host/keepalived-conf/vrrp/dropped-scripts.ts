import type { Model } from '../model.ts'
import { type Changes, changesOf } from '../version.ts'

/**
 * True if this version may have the bug of keepalived 2.1 that drops tracked scripts in sync groups and at priority 255.
 * A distribution may have fixed it, which only keepalived's log shows.
 */
export function mayDropScripts(changes: Changes): boolean {
  return changes.has('dropsGroupScripts') && !changes.has('keepsGroupScripts')
}

/** Returns the names of the tracked scripts that keepalived 2.1 may drop: see `mayDropScripts`. */
export function listDroppableScripts({ global, instances }: Model): ReadonlySet<string> {
  const trackers = mayDropScripts(changesOf(global.version))
    ? instances.flatMap(({ candidate }) => candidate?.trackers ?? [])
    : []
  return new Set(
    trackers.filter(({ kind, ignoredFor }) => kind === 'script' && !ignoredFor).map(({ name }) => name),
  )
}
