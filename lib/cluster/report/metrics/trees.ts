/**
 * Converts the websites, pools and servers of each director into series.
 * A virtual server is one website and one pool, both without a name.
 */

import {
  hasServer,
  isUsable,
  listLeaders,
  listPoolNames,
  listServing,
  type Pool,
  type YesNoUnknown,
} from '@lvs/balancers/pools'
import { uniqueBy } from '@lvs/host/data'
import type { Labels } from '@lvs/plugin/runner'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import type { ServiceBranch } from '#model/parts.ts'
import { indexRates, type RatesOfParts } from '../rates.ts'
import { type ClusterSample, listKnown, listRateSamples } from './families.ts'

/**
 * The most servers or pools that get series.
 * A larger cluster first loses the series of its single servers, and then those of its standbys.
 */
const maxParts: number = 5_000

const asFlag: Readonly<Record<YesNoUnknown, boolean | undefined>> = {
  yes: true,
  no: false,
  unknown: undefined,
}

/**
 * Returns the series of all branches. A branch is the part of one director's balancer that belongs to one service. `isActive`:
 * that director has the clients. `unusedPools` are those that the site file calls unused. They never make a website down.
 */
export function listTreeSamples(cluster: Cluster): ClusterSample[] {
  const { services, unusedPools } = cluster
  const rates: RatesOfParts = indexRates(cluster)
  const all = services.flatMap(({ key, branches }) => branches.map(branch => ({ ...branch, service: key })))
  const pools: Pool[] = all.flatMap(each => each.pools)
  const includesServers: boolean = sumBy(pools, ({ servers }) => servers.length) <= maxParts
  return all.flatMap(branch => {
    if (pools.length > maxParts && !branch.isActive) return []
    const labels: Labels = { host: branch.director, service: branch.service }
    return [
      ...listWebsiteSamples(branch, labels, unusedPools, rates),
      ...branch.pools.flatMap(pool =>
        listPoolSamples(pool, { ...labels, pool: pool.name }, includesServers, rates),
      ),
    ]
  })
}

function listWebsiteSamples(
  { websites, pools }: ServiceBranch,
  labels: Labels,
  unused: readonly string[],
  rates: RatesOfParts,
): ClusterSample[] {
  const states = new Map(pools.map(pool => [pool.name, hasServer(pool)]))
  // A proxy may list one name twice, but each series must be unique.
  return [...Map.groupBy(websites, ({ names: [name = ''] }) => name)].flatMap(([website, same]) => {
    const names: string[] = listPoolNames(same)
    const ofPools: YesNoUnknown[] = names.flatMap(name =>
      unused.includes(name) ? [] : (states.get(name) ?? 'unknown'),
    )
    const isUp: YesNoUnknown = ofPools.includes('no') ? 'no' : ofPools.includes('unknown') ? 'unknown' : 'yes'
    return [
      ...listKnown({ ...labels, website }, { lvs_website_up: asFlag[isUp] }),
      ...listRateSamples(
        'website',
        { ...labels, website },
        same.map(website => rates.get(website)).find(Boolean),
      ),
      ...names.flatMap(pool => listKnown({ ...labels, website, pool }, { lvs_website_pool_info: 1 })),
    ]
  })
}

function listPoolSamples(
  pool: Pool,
  labels: Labels,
  includesServers: boolean,
  rates: RatesOfParts,
): ClusterSample[] {
  const state: YesNoUnknown = hasServer(pool)
  const ofPool = listKnown(labels, {
    lvs_pool_up: asFlag[state],
    lvs_pool_servers: pool.servers.length,
    lvs_pool_servers_up: state === 'unknown' ? undefined : listServing(pool).filter(isUsable).length,
    lvs_pool_leaders: pool.needs === 'leader' && state !== 'unknown' ? listLeaders(pool).length : undefined,
  })
  // A sorry server may have the address of a real server. The first of the two gets the series: `uniqueBy` keeps the last one.
  const servers = includesServers
    ? uniqueBy(pool.servers.toReversed(), server => `${server.name} ${server.address}`)
    : []
  return [
    ...ofPool,
    ...listRateSamples('pool', labels, rates.get(pool)),
    ...servers.toReversed().flatMap(server => {
      const { name, address, inUse, alive } = server
      const own: Labels = { ...labels, server: name, address }
      return [
        ...listKnown(own, { lvs_pool_server_in_use: asFlag[inUse], lvs_pool_server_alive: asFlag[alive] }),
        ...listRateSamples('pool_server', own, rates.get(server)),
      ]
    }),
  ]
}
