/** With strict mode or no_accept, keepalived drops all packets to a VIP itself. No check can see that on a standby. */

import { fix } from '@lvs/checks/core'
import { adviseOnDrops, type DescribedInstance, type DescribedModel } from '@lvs/checks/parsers'
import type { Situation } from '@lvs/checks/simulation'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { gatewaysOf } from '#simulation/ipvs/gateways.ts'
import { findSimulated, type Move } from '../moves.ts'
import { cannotPredict, formatPlace } from '../words.ts'
import { type Hop, type Visit, yes } from './hop.ts'

type Drop = NonNullable<DescribedInstance['drops']>

/** Each failure asks for them. */
const known = new WeakMap<DescribedModel, ReadonlyMap<string, Drop>>()

/** By VIP. */
function findDrops(situation: Situation, host: string): ReadonlyMap<string, Drop> {
  const { model } = findSimulated(situation, host) ?? {}
  return model === undefined ? new Map() : dropsOf(model)
}

function dropsOf(model: DescribedModel): ReadonlyMap<string, Drop> {
  return known.getOrInsertComputed(model, ({ instances }) => {
    const pairs = instances.flatMap(({ drops, vips }) =>
      drops === undefined ? [] : vips.map(({ address }) => [address, drops] as const),
    )
    return new Map(pairs)
  })
}

/** The rule that keepalived adds to the packet filter. */
export function checkDrop({ cluster, service, vip = '', director, after, from, isProven }: Visit): Hop {
  const drop = dropsOf(after.model).get(vip)
  if (drop === undefined) return yes
  const { name: host } = director
  const isNew: boolean = from.some(each => !findDrops(cluster.situation, each).has(vip))
  // Its keepalived may be unable to add the rule. And the gateway of real servers only forwards packets.
  if (isProven && dropsOf(director.model).has(vip)) return yes
  if (!service && !isNew && [...gatewaysOf(after.model).values()].some(each => each.includes(vip))) return yes
  const reason = {
    id: service?.scheduler === undefined ? 'vip-not-reachable' : 'balanced-vip-dropped',
    host,
    because: `keepalived on ${host} has ${drop.value}`,
    isOfVip: true,
    actions: [fix(adviseOnDrops(drop))],
    location: drop.mark && formatPlace(cluster, host, drop.mark),
  } as const
  const start: string = from.includes(host) ? host : `${host} takes over, but`
  if (isNew || (service !== undefined && !service.answers.or(false)))
    return { is: 'no', reason: { ...reason, describe: names => `${start} drops all packets to ${names}` } }
  const describe = (names: string): string =>
    service === undefined
      ? `${start} drops all packets to ${names} (${drop.value}), and it is unknown whether clients use it`
      : `${start} may drop all packets to ${names}`
  return { is: 'unknown', reason: { ...reason, describe, isUntestable: true } }
}

/** keepalived only removes the rule at a reload from 2.2.5 on, and only if the new file still uses the packet filter. */
export function judgeStaleDrops(moves: readonly Move[], after: Situation, { situation }: Cluster): Concern[] {
  return after.directors.flatMap(({ name: host }): Concern | [] => {
    const [dropped, stillDropped] = [findDrops(situation, host), findDrops(after, host)]
    if (dropped.size === 0) return []
    const vips = moves
      .flatMap(each => (each.before.includes(host) && each.after.includes(host) ? each.vips : []))
      .filter(vip => dropped.has(vip) && !stillDropped.has(vip))
    if (vips.length === 0) return []
    const because =
      'a reload on a MASTER may keep the drop rule of keepalived, and a later restart does not remove it'
    return cannotPredict(
      because,
      [fix(`Restart keepalived on ${host} instead of the reload, if --restart ${host} is safe`)],
      {
        text: `${host} may still drop all packets to ${joinWords(vips, 3)}`,
        about: { host, vips },
        values: { reason: 'drop rule stays', director: host },
      },
    )
  })
}
