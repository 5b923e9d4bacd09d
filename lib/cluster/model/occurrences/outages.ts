/**
 * Lists current and earlier outages.
 * Counters and logs keep the failures of an outage after its repair, so the monitoring host saves when it last saw one.
 */

import { hasServer, type Pool } from '@lvs/balancers/pools'
import { listPools } from '#wire/list-programs.ts'
import { isCurrent } from '#wire/occurrence-times.ts'
import type { Occurrence, OccurrenceData } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** Returns the occurrences of one kind that earlier runs have saved. */
export function listEarlierOccurrences(snapshot: Snapshot, kind: Occurrence['kind']): Occurrence[] {
  return (snapshot.occurrences?.list ?? []).filter(
    each => each.kind === kind && isCurrent(each, snapshot.ended),
  )
}

/** True if an outage concerns one of these services and this pool. `pool` is undefined for a website or a program. */
export function isOutageOf(
  outage: OccurrenceData,
  services: readonly string[],
  pool: Pool | undefined,
): boolean {
  return services.includes(outage.subject) && (pool === undefined || (outage.pool ?? pool.name) === pool.name)
}

/**
 * Lists the outages of this run: a service whose test requests all fail, a page with a fresh 5xx at the VIP (`isOfPage`), and an
 * empty pool that has had clients.
 */
export function listPresentOutages({ reports, views, websites, began }: Snapshot): OccurrenceData[] {
  const ofRequests = reports.flatMap(({ check, problems }) =>
    problems.flatMap(({ clients, about }) =>
      check === 'check_vip_service' && clients === 'all fail'
        ? (about?.services ?? []).map(service => ({ service }))
        : [],
    ),
  )
  const ofWebsites = (websites?.visits ?? []).flatMap(({ service, pool, standby, answer }) =>
    standby === undefined && answer !== undefined && answer.time >= began && Number(answer.status) >= 500
      ? ({ service, pool, isOfPage: true } as const)
      : [],
  )
  const ofPools = listPools(views).flatMap(pool =>
    pool.hadClient && hasServer(pool) === 'no'
      ? pool.services.map(service => ({ service, pool: pool.name }))
      : [],
  )
  return [...ofRequests, ...ofWebsites, ...ofPools].map(({ service, ...part }) => ({
    kind: 'outage',
    subject: service,
    ...part,
  }))
}
