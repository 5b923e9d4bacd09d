import { hasPersistentClients, poolsOf } from '@lvs/host/simulation'
import { withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'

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
      : `${withVerb(uniq(kept), 'has', 'have', 3)} weight 0, but persistent clients still go there: net.ipv4.vs.expire_quiescent_template is 0 on ${director.name}`
  })
}
