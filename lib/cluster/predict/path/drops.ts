/** Judges the firewall rule with which keepalived itself drops the packets to a VIP. */

import { fix } from '@lvs/host/findings'
import {
  adviseOnDrops,
  type DescribedInstance,
  type DescribedModel,
  gatewaysOf,
} from '@lvs/host/keepalived-conf'
import type { SimulatedCluster } from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated, type Move } from '../moves.ts'
import { cannotPredict, formatPlace } from '../sentences.ts'
import { type Hop, type HopContext, yes } from './hop.ts'

/**
 * The setting (strict mode or no_accept) with which keepalived itself drops all packets to a VIP.
 * No check can see that on a standby.
 */
type Drop = NonNullable<DescribedInstance['drops']>

/** Caches the result of `dropsOf`, because each simulated failure needs it. */
const knownDrops = new WeakMap<DescribedModel, ReadonlyMap<string, Drop>>()

/** Returns the settings with which a director drops packets, by VIP. */
function findDrops(situation: SimulatedCluster, host: string): ReadonlyMap<string, Drop> {
  const { model } = findSimulated(situation, host) ?? {}
  return model === undefined ? new Map() : dropsOf(model)
}

function dropsOf(model: DescribedModel): ReadonlyMap<string, Drop> {
  return knownDrops.getOrInsertComputed(model, ({ instances }) => {
    const pairs = instances.flatMap(({ drops, vips }) =>
      drops === undefined ? [] : vips.map(({ address }) => [address, drops] as const),
    )
    return new Map(pairs)
  })
}

/**
 * Checks the drop rule that keepalived adds to the firewall. It is a no if the former owner had no such rule, or if no test
 * request of the service has succeeded. Otherwise it is unknown: the VIP has no known service, or works despite the same setting.
 */
export function checkDrop({ cluster, service, vip = '', director, after, from, isProven }: HopContext): Hop {
  const drop = dropsOf(after.model).get(vip)
  if (drop === undefined) return yes
  const { name: host } = director
  const wasAcceptedBefore: boolean = from.some(each => !findDrops(cluster.situation, each).has(vip))
  // A test request has passed despite the setting, so the rule has no effect. keepalived may be unable to add it.
  if (isProven && dropsOf(director.model).has(vip)) return yes
  // A VIP that is only the gateway of real servers forwards packets, and needs to accept none.
  if (
    !service &&
    !wasAcceptedBefore &&
    [...gatewaysOf(after.model).values()].some(each => each.includes(vip))
  )
    return yes
  const reason = {
    id: service?.scheduler === undefined ? 'vip-not-reachable' : 'balanced-vip-dropped',
    host,
    because: `keepalived on ${host} has ${drop.value}`,
    isOfVip: true,
    actions: [fix(adviseOnDrops(drop))],
    location: drop.mark && formatPlace(cluster, host, drop.mark),
  } as const
  const start: string = from.includes(host) ? host : `${host} takes over, but`
  if (wasAcceptedBefore || (service !== undefined && !service.answers.or(false)))
    return { is: 'no', reason: { ...reason, describe: names => `${start} drops all packets to ${names}` } }
  const describe = (names: string): string =>
    service === undefined
      ? `${start} drops all packets to ${names} (${drop.value}), and it is unknown whether clients use it`
      : `${start} may drop all packets to ${names}`
  return { is: 'unknown', reason: { ...reason, describe, isUntestable: true } }
}

/**
 * Warns that the drop rule may outlast a reload.
 * keepalived only removes it from 2.2.5 on, and only if the new file still uses the firewall.
 */
export function judgeStaleDrops(
  moves: readonly Move[],
  after: SimulatedCluster,
  { situation }: Cluster,
): Concern[] {
  return after.directors.flatMap(({ name: host }): Concern | [] => {
    const [dropped, stillDropped] = [findDrops(situation, host), findDrops(after, host)]
    if (dropped.size === 0) return []
    const vips = moves
      .flatMap(move => (move.before.includes(host) && move.after.includes(host) ? move.vips : []))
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
