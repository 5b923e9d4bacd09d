import type { SimulatedDirector } from '../cluster-state.ts'
import { findReports } from './assumed-state.ts'
import type { FailoverResult } from './failover-result.ts'
import { findLayout, type Host } from './layout.ts'
import { resolveElection } from './resolve.ts'
import { addStates } from './simulate-event.ts'

/**
 * Computes the healthy state from the configuration files alone: all directors start at the same time, and all trackers
 * succeed. The result shows no failover: its times are dropped, and `before` equals `after`.
 */
export function simulateHealthyStart(hosts: readonly Host[]): FailoverResult {
  const stopped = hosts.map(
    ({ name, model, addresses }): SimulatedDirector => ({
      name,
      model,
      addresses,
      keepalived: 'stopped',
      instances: {},
      failing: [],
      unseen: [],
    }),
  )
  const reports = findReports({ directors: stopped })
  const resolved = findLayout(stopped).elections.map(election =>
    resolveElection(election, reports, { kind: 'all start' }),
  )
  const running = stopped.map((director): SimulatedDirector => ({ ...director, keepalived: 'running' }))
  return {
    after: { directors: addStates(running, resolved) },
    vips: resolved.flatMap(({ vips }) =>
      vips.map(({ settled, vacant, shared, ...result }) => ({ ...result, before: result.after })),
    ),
  }
}
