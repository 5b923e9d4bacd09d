import { unique } from '@lvs/checks/core'
import { withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { hasPersistentClients } from '#simulation/ipvs/lose-server.ts'
import { poolsOf } from '#simulation/ipvs/pool.ts'

/** Names the real servers that still get clients although they have weight 0. The picture only shows their weight. */
export function describePersistentClients({ situation, findDirector, index }: Cluster): string[] {
  return situation.directors.flatMap(director => {
    if (!findDirector(director.name)?.isActive) return []
    const kept: string[] = [...poolsOf(director).values()].flatMap(pool =>
      pool.members.flatMap(member =>
        hasPersistentClients({ director, pool }, member) ? index.nameOf(member.address) : [],
      ),
    )
    return kept.length === 0
      ? []
      : `${withVerb(unique(kept), 'has', 'have', 3)} weight 0, but persistent clients still go there: net.ipv4.vs.expire_quiescent_template is 0 on ${director.name}`
  })
}
