import type { LastRun } from '../../../probe/host/log-request.ts'
import type { ExpectedInstance, LocalFacts } from '../facts.ts'

/** Which old lines matter: those of the running keepalived, or else those of the last one since the boot. */
export function describeLastRun(
  { now, uptime, keepalived }: Pick<LocalFacts, 'now' | 'uptime' | 'keepalived'>,
  instances: readonly ExpectedInstance[],
): LastRun | undefined {
  if (!keepalived.ok) return undefined
  const { running } = keepalived.value
  if (running === undefined)
    return uptime.ok ? { pids: [], since: now - uptime.value * 1000, isSearched: true } : undefined
  return {
    pids: [running.parent, ...running.children.filter(({ role }) => role === 'vrrp')].map(
      ({ pid }) => running.ownPids?.[pid] ?? pid,
    ),
    since: 0,
    // Only the log shows the state of a tracker. Without one, the search is not worth its time.
    isSearched: instances.some(
      ({ scripts = [], candidate }) => scripts.length > 0 || (candidate?.trackers.length ?? 0) > 0,
    ),
  }
}
