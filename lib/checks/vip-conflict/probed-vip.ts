/** Combines the ARP or neighbour discovery replies for one VIP with the hosts that they came from. */

import { groupAlike } from '@lvs/host/data'
import { type ArpRound, macsOf } from '@lvs/host/network'
import { joinWords } from '@lvs/plugin/text'
import { type ConflictFacts, instanceOf, isAnsweredTwice, type VipFacts, type VipPlace } from './facts.ts'
import { findOwner, listForeign, type MacOwner, mergeRouters } from './mac-owner.ts'
import type { ConflictOptions } from './options.ts'

/** A VIP that the check has probed, and the hosts that responded. */
export interface ProbedVip {
  /** The VIPs that its findings name: `192.0.2.10`, `192.0.2.10 and 2001:db8::10` */
  readonly names: string
  /** The same as a list, for commands. */
  readonly vips: readonly string[]
  readonly vip: VipFacts
  readonly place: VipPlace
  /** The last round of requests. */
  readonly round: ArpRound
  readonly owners: readonly MacOwner[]
  /** The owners that are virtual routers of other VIPs. */
  readonly foreign: readonly MacOwner[]
  readonly facts: ConflictFacts
  readonly options: ConflictOptions
}

export function nameVips(vips: readonly string[]): string {
  return joinWords(vips, 4)
}

/** Identifies the hosts that responded for a VIP. Returns undefined if the check could not probe it. */
export function toProbedVip(
  vip: VipFacts,
  facts: ConflictFacts,
  options: ConflictOptions,
  vips: readonly string[] = [vip.vip],
): ProbedVip | undefined {
  const round = vip.rounds?.at(-1)
  if (round === undefined || !vip.place.ok) return undefined
  const all = macsOf(round).map(mac => findOwner(mac, facts))
  // A director can respond with two of its MACs.
  const owners = groupAlike(all, ({ kind, name }) => `${kind} ${name}`).map(([first]) => first)
  const own = instanceOf(vip.vip, facts.instances)?.vrid
  // The prefix of the virtual MAC addresses of VRRP for this address family.
  const ofFamily = vip.family === 4 ? '00:00:5e:00:01:' : '00:00:5e:00:02:'
  /** Sort key: the virtual router of the VIP comes first, and the order does not depend on the timing of the responses. */
  const rank = ({ vrid, mac, name }: MacOwner) =>
    `${vrid !== undefined && vrid === own ? 0 : 1}${mac.startsWith(ofFamily) ? 0 : 1}${name}`
  return {
    names: nameVips(vips),
    vips,
    vip,
    place: vip.place.value,
    round,
    owners: owners.toSorted((one, other) => (rank(one) < rank(other) ? -1 : 1)),
    foreign: listForeign(vip.vip, owners, facts),
    facts,
    options,
  }
}

/** The number of hosts that hold the VIP. Two MASTERs with the same virtual MAC are two. */
export function countVipOwners({ round, owners, place, facts }: ProbedVip): number {
  const vipOwners = mergeRouters(owners, facts)
  const doubled = vipOwners.filter(({ kind, mac }) => kind === 'virtual' && isAnsweredTwice(round, mac))
  return vipOwners.length + doubled.length + (place.held ? 1 : 0)
}
