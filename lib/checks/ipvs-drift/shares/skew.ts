import { findLowerThreshold, type TableServer } from '@lvs/host/ipvs'
import { sumBy } from 'es-toolkit/math'
import type { ServerPair, ServiceDrift } from '#shared/drift/compare.ts'

/** A real server that gets clients. */
interface UsedServer extends ServerPair {
  readonly found: TableServer
}

/** One real server has nearly all connections of a virtual server. That alone is not a fault. */
export interface Skew {
  readonly drift: ServiceDrift
  readonly busy: UsedServer
  readonly idle: readonly UsedServer[]
  readonly total: number
  /** The setting that may cause the skew. `unknown`: the scheduler should prefer the idle servers. */
  readonly cause: 'weight' | 'uthreshold' | 'persistence_granularity' | 'unknown'
}

/** The minimum number of connections for a skew. Fewer may be uneven by chance. */
const minConnections = 100
const nearlyAll = 0.95
/**
 * The schedulers that spread connections evenly.
 * All others may choose one real server on purpose: by a hash, by its rank, or because all are idle.
 */
const sharing = ['rr', 'wrr', 'lc', 'wlc']

export function findSkew(drift: ServiceDrift): Skew | undefined {
  if (!sharing.includes(drift.found?.scheduler ?? '')) return undefined
  const used = drift.pairs.filter((pair): pair is UsedServer => pair.status === 'up')
  const total = sumBy(used, countConnections)
  const busy = used.find(server => countConnections(server) >= nearlyAll * total)
  if (total < minConnections || used.length < 2 || busy === undefined) return undefined
  const idle = used.filter(server => server !== busy)
  const cause = findCause(drift, busy, idle)
  return cause && { drift, busy, idle, total, cause }
}

export function countConnections({ found: { active = 0, inactive = 0 } }: UsedServer): number {
  return active + inactive
}

/** Returns the setting that may cause a skew, or undefined if the scheduler works as it should. */
function findCause(
  { found, expected }: ServiceDrift,
  busy: UsedServer,
  idle: readonly UsedServer[],
): Skew['cause'] | undefined {
  const { scheduler = '', persistence } = found ?? {}
  if (persistence !== undefined) {
    const isWide = persistence.granularity < (expected.service.family === 4 ? 32 : 128)
    return isWide ? 'persistence_granularity' : undefined
  }
  const weightOf = (server: UsedServer) => (scheduler.startsWith('w') ? server.found.weight : 1)
  // The weights alone give the busy server at least 90 %.
  if (weightOf(busy) >= 9 * sumBy(idle, weightOf)) {
    // Another rule reports a weight that differs, and a health check may change it.
    const isConfigured = [busy, ...idle].every(server => server.found.weight === server.expected.real.weight)
    return isConfigured ? 'weight' : undefined
  }
  if (idle.every(isAtLimit)) return 'uthreshold'
  if (scheduler.endsWith('rr')) return 'unknown'
  // lc and wlc count an active connection as 256 inactive ones (ip_vs_dest_conn_overhead in ip_vs.h).
  // They should prefer an idle server with less than half the load of the busy one.
  const loadOf = (server: UsedServer) =>
    (256 * (server.found.active ?? 0) + (server.found.inactive ?? 0)) / weightOf(server)
  return idle.some(server => 2 * loadOf(server) < loadOf(busy)) ? 'unknown' : undefined
}

function isAtLimit(server: UsedServer): boolean {
  const { real } = server.expected
  return real.upper > 0 && countConnections(server) >= findLowerThreshold(real)
}
