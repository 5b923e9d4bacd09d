/** Counters and logs keep the failures of an outage after its repair. So the monitoring host remembers when it has last seen one. */
import * as z from 'zod'
import { courseSeconds } from '../../balancers/traffic/traffic.ts'
import { hasServer } from '../../balancers/tree.ts'
import type { Context } from '../agent/run-check.ts'
import type { ClusterOptions } from '../site/options/options.ts'
import { flag, name, time } from '../wire/fields.ts'
import type { Snapshot } from '../wire/look.ts'
import { readTree } from '../wire/older-trees.ts'
import { openOfCluster } from './last-known.ts'

type Seen = Pick<Snapshot, 'layout' | 'reports' | 'views' | 'websites'>

const storedSchema = z.array(z.object({ service: name, pool: name.optional(), isOfPage: flag, time }))

/** Returns the outages of earlier runs, and adds those of this one for the next. */
export async function recallOutages(
  seen: Seen,
  began: number,
  options: ClusterOptions,
  { probes, deadline }: Context,
): Promise<Snapshot['outages']> {
  const file = openOfCluster('outages', [options, seen.layout.vips.toSorted()[0]], probes, storedSchema)
  const now: number = deadline.today()
  const earlier = ((await file.load()) ?? []).filter(
    each => each.time <= now && now - each.time < 2 * courseSeconds * 1000,
  )
  const present = listOutages(seen, began).map(each => ({ ...each, time: now }))
  const next = new Map(
    [...earlier, ...present].map(each => [`${each.service} ${each.pool} ${each.isOfPage}`, each]),
  )
  if (present.length > 0) await file.save([...next.values()])
  return earlier.length === 0
    ? undefined
    : earlier.map(({ time: last, ...place }) => ({ ...place, seconds: Math.ceil((now - last) / 1000) }))
}

function listOutages(
  { reports, views, websites }: Seen,
  began: number,
): Omit<NonNullable<Snapshot['outages']>[number], 'seconds'>[] {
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
  const ofPools = views
    .flatMap(({ programs = [] }) => programs.flatMap(each => readTree(each, []).pools))
    .flatMap(pool =>
      pool.hadClient && hasServer(pool) === 'no'
        ? pool.services.map(service => ({ service, pool: pool.name }))
        : [],
    )
  return [...ofRequests, ...ofWebsites, ...ofPools]
}
