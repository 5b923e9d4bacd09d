/**
 * Warns about schedulers whose kernel module may not load.
 * A reload then keeps the old scheduler, but a start loses the virtual server.
 */

import { elsewhere, fix } from '@lvs/host/findings'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import { poolsOf, type SimulatedPool } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated } from '../moves.ts'
import { aboutServices, makeGap, nameServices, unpredictable } from '../sentences.ts'

/** Returns the virtual servers of a file whose scheduler no row of the IPVS table uses, grouped by scheduler. */
function findUnproven(
  { situation }: Cluster,
  host: string,
  next: DescribedModel | undefined,
): Map<string, SimulatedPool[]> {
  const director = findSimulated(situation, host)
  // A stopped keepalived has no table, and with ha_suspend a standby may have none.
  if (director?.keepalived !== 'running' || director.table === undefined) return new Map()
  const used = new Set(director.table.map(({ scheduler }) => scheduler))
  const present = poolsOf(director)
  const pools = [...poolsOf({ model: next ?? director.model }).values()].filter(({ key, scheduler }) => {
    const { isMissing, block } = present.get(key) ?? {}
    // Other checks report a virtual server that is missing already.
    return !used.has(scheduler) && !(isMissing && block?.scheduler === scheduler)
  })
  return Map.groupBy(pools, ({ scheduler }) => scheduler)
}

function loadModule(host: string, scheduler: string) {
  return elsewhere(fix(`On ${host}, run`, `modprobe ${quoteWord(`ip_vs_${scheduler}`)}`))
}

/** Returns a doubt for each unproven scheduler, for a start of keepalived. */
export function judgeSchedulers(cluster: Cluster, host: string): Concern[] {
  return [...findUnproven(cluster, host, cluster.findDirector(host)?.next)].map(([scheduler, pools]) => ({
    ...unpredictable,
    text: `${host} may lack ${nameServices(pools)} afterwards`,
    because: `its file names the scheduler ${scheduler}, but its IPVS table does not use it, so the module may not load`,
    actions: [
      loadModule(host, scheduler),
      elsewhere(fix(`Then give ${nameServices(pools)} this scheduler, with a reload or with ipvsadm -E`)),
    ],
    about: aboutServices(pools, host),
    values: { reason: 'scheduler', director: host },
  }))
}

/** Returns a gap for each unproven scheduler, for a reload. That affects no client, so it is no concern. */
export function listUntriedSchedulers(cluster: Cluster, host: string, next: DescribedModel): Gap[] {
  return [...findUnproven(cluster, host, next).keys()].map(scheduler =>
    makeGap(
      `whether the kernel of ${host} has the scheduler ${scheduler}`,
      'without it, a virtual server keeps its old scheduler, and a new one is missing',
      loadModule(host, scheduler),
    ),
  )
}
