import type { Leaders } from '../../../simulation/ipvs/holders.ts'
import type { Cluster } from '../../model/cluster.ts'
import { findFollowers } from '../moves.ts'

/** Each failure asks for them. */
const knownLeaders = new WeakMap<Cluster['services'], Leaders>()

/** Only the site file knows the VIPs of firewall marks, and which instance a floating address follows. */
export function findLeaders(cluster: Cluster): Leaders {
  return knownLeaders.getOrInsertComputed(cluster.services, () => {
    const floating = new Map(
      [...findFollowers(cluster)].flatMap(([name, vips]) => vips.map(({ address }) => [address, name])),
    )
    const leaders = new Map<string, string>()
    for (const { key, vip } of cluster.services) {
      const leader = vip && (floating.get(vip) ?? (key.startsWith('FWM') ? vip : undefined))
      if (leader) leaders.set(key, leader)
    }
    return leaders
  })
}
