/** With strict mode or no_accept, keepalived drops all packets to a VIP itself. No check can see that on a standby. */

import { elsewhere, fix } from '../../core/action.ts'
import { groupAlike } from '../../core/group-alike.ts'
import { joinWords } from '../../core/text.ts'
import type { DescribedInstance, DescribedModel } from '../../parsers/keepalived/configuration.ts'
import { adviseOnDrops } from '../../parsers/keepalived/lint-model.ts'
import type { Situation } from '../../simulation/situation.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Problem } from '../model/problem.ts'
import { findSimulated, hasMoved, type Move } from './moves.ts'
import { listHurting } from './present.ts'
import { cannotPredict, formatPlace } from './words.ts'

type Drop = NonNullable<DescribedInstance['drops']>

/** Each failure asks for them. */
const known = new WeakMap<DescribedModel, ReadonlyMap<string, Drop>>()

/** By VIP. */
function findDrops(situation: Situation, host: string): ReadonlyMap<string, Drop> {
  const { model } = findSimulated(situation, host) ?? {}
  if (model === undefined) return new Map()
  return known.getOrInsertComputed(model, ({ instances }) => {
    const pairs = instances.flatMap(({ drops, vips }) =>
      drops === undefined ? [] : vips.map(({ address }) => [address, drops] as const),
    )
    return new Map(pairs)
  })
}

export function judgeDrops(moves: readonly Move[], after: Situation, cluster: Cluster): Problem[] {
  const hasDrops = (each: Situation) => each.directors.some(({ name }) => findDrops(each, name).size > 0)
  if (!hasDrops(after) && !hasDrops(cluster.situation)) return []
  return [...judgeNextDrops(moves, after, cluster), ...judgeStaleDrops(moves, after, cluster)]
}

function judgeNextDrops(moves: readonly Move[], after: Situation, cluster: Cluster): Problem[] {
  const dropped = moves.flatMap(move => {
    const [host, second] = move.after
    if (host === undefined || second !== undefined || move.doubt) return []
    return move.vips.flatMap(vip => {
      const drop = findDrops(after, host).get(vip)
      return drop && doesHurt(vip, move, cluster) ? { host, vip, drop, isArrival: hasMoved(move) } : []
    })
  })
  return groupAlike(dropped, ({ host, drop, isArrival }) => `${host} ${drop.value} ${isArrival}`).map(
    same => {
      const [{ host, drop, isArrival }] = same
      const vips = same.map(({ vip }) => vip)
      const services = cluster.services.filter(({ vip = '' }) => vips.includes(vip))
      const isBalanced = services.some(({ scheduler }) => scheduler !== undefined)
      return {
        rule: 'service-would-fail',
        state: 'CRITICAL',
        text: `${host} ${isArrival ? 'takes over, but ' : ''}drops all packets to ${joinWords(vips, 3)}`,
        because: `keepalived on ${host} has ${drop.value}`,
        actions: [elsewhere(fix(adviseOnDrops(drop)))],
        location: drop.mark && formatPlace(cluster, host, drop.mark),
        about: { host, vips, services: services.map(({ key }) => key) },
        values: { reason: isBalanced ? 'balanced-vip-dropped' : 'vip-not-reachable', director: host },
      }
    },
  )
}

/** If the present holder has the same setting, the VIP may be a mere gateway, or its keepalived may be unable to add the rule. */
function doesHurt(vip: string, move: Move, cluster: Cluster): boolean {
  const { situation, services, isFilesOnly } = cluster
  if (move.before.some(host => !findDrops(situation, host).has(vip))) return true
  if (isFilesOnly || move.before.length === 0) return services.some(each => each.vip === vip)
  // judgeHolders() reports an outage of a VIP that stays.
  return (
    hasMoved(move) &&
    listHurting(cluster).some(
      ({ place, state, vips }) => place === 'service' && state === 'CRITICAL' && vips?.has(vip),
    )
  )
}

/** keepalived only removes the rule at a reload from 2.2.5 on, and only if the new file still uses the packet filter. */
function judgeStaleDrops(moves: readonly Move[], after: Situation, { situation }: Cluster): Problem[] {
  return after.directors.flatMap(({ name: host }): Problem | [] => {
    const [dropped, stillDropped] = [findDrops(situation, host), findDrops(after, host)]
    const vips = moves
      .flatMap(each => (each.before.includes(host) && each.after.includes(host) ? each.vips : []))
      .filter(vip => dropped.has(vip) && !stillDropped.has(vip))
    if (vips.length === 0) return []
    const because =
      'a reload on a MASTER may keep the drop rule of keepalived, and a later restart does not remove it'
    return cannotPredict(because, [fix(`Restart keepalived on ${host} instead of the reload`)], {
      text: `${host} may still drop all packets to ${joinWords(vips, 3)}`,
      about: { host, vips },
      values: { reason: 'drop rule stays', director: host },
    })
  })
}
