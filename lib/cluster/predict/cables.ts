/**
 * Predicts what happens if a tracked link is a direct cable between two directors, which loses its link at both ends.
 * No host can see whether a switch is between them.
 */

import { addressesOf, isInSubnet } from '@lvs/host/addresses'
import { fix, orElse } from '@lvs/host/findings'
import { type Event, findDevice, listTracked } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import type { OwnSubnet } from '#model/settings/settings.ts'
import { type Move, simulateEvents } from './moves.ts'
import type { WhatIfQuestion } from './prediction.ts'
import { adviseVouching, cannotPredict, makeGap } from './sentences.ts'

/** A tracked link on which no other host is known. */
interface Cable extends OwnSubnet {
  /** Its interface on the other director. */
  readonly end: string
}

/**
 * Simulates the events again with the other end of each possible cable down too. Only for exactly two directors.
 * If a VIP then loses its owner, the result has a gap (`unseen`), which does not change the verdict. It has a doubt instead if
 * the subnet has only two addresses, unless the site file lists all these VIPs under failover-tested (`isVouched`).
 */
export function judgeCables(
  cluster: Cluster,
  question: WhatIfQuestion,
  events: readonly Event[],
  moves: readonly Move[],
): { concerns: Concern[]; unseen: Gap[] } {
  const concerns: Concern[] = []
  const unseen: Gap[] = []
  const director: Director | undefined = cluster.findDirector(question.host)
  const [peer, third] = cluster.directors.filter(each => each !== director)
  if (director === undefined || peer === undefined || third !== undefined) return { concerns, unseen }
  // A link goes down if its interface fails, or with its host. A reboot is simulated as a stop of keepalived.
  const losesLink = (device: string): boolean =>
    events.some(event =>
      event.kind === 'fails'
        ? event.tracker.kind === 'interface' && event.tracker.name === device
        : event.kind === 'dies' || (event.kind === 'stops' && question.kind === 'reboot'),
    )
  for (const { device, end, address, prefix } of listCables(director, peer, cluster)) {
    if (!losesLink(device)) continue
    const otherEnd: Event = { kind: 'fails', director: peer.name, tracker: { kind: 'interface', name: end } }
    const vips: string[] = [
      ...listHeld(moves).difference(listHeld(simulateEvents(cluster, [...events, otherEnd]).vips)),
    ]
    if (vips.length === 0) continue
    const impact: string = `both directors lose the link, and neither has ${joinWords(vips, 3)}`
    const action = fix(
      `If it is one, send the adverts through the interface of the VIP, and do not track ${device}`,
    )
    const hasOnlyTwoAddresses: boolean = prefix >= (address.includes(':') ? 126 : 30)
    if (!hasOnlyTwoAddresses || vips.every(cluster.isVouched)) {
      unseen.push(makeGap(`whether ${device} leads to a switch`, `with a direct cable, ${impact}`, action))
      continue
    }
    const because: string = `${device} may be a direct cable, since its network has only two addresses. Then ${impact}`
    const vouch = adviseVouching('Switch a director off once. If clients are served', vips)
    concerns.push(
      cannotPredict(because, [action, orElse(vouch)], {
        text: `${peer.name} may lose its link on ${end} too`,
        about: { host: peer.name, vips },
        values: { reason: 'direct cable' },
      }),
    )
  }
  return { concerns, unseen }
}

/** Returns the VIPs that some director has after the events. */
function listHeld(moves: readonly Move[]): Set<string> {
  return new Set(moves.flatMap(({ vips, after }) => (after.length > 0 ? vips : [])))
}

/** Lists the subnets of `director` that `peer` tracks, and that contain neither a VIP nor a real server. */
function listCables(
  director: Director,
  peer: Director,
  { settings, realServers, findDirector, vips }: Cluster,
): Cable[] {
  // Clients arrive at an interface with a VIP, so it leads to a switch.
  const withVips = new Set(
    peer.model.instances.flatMap(instance => instance.vips.map(vip => findDevice(instance, vip))),
  )
  const ends: string[] = listTracked(peer).flatMap(({ kind, name }) =>
    kind === 'interface' && !withVips.has(name) ? name : [],
  )
  if (ends.length === 0) return []
  const others: string[] = [
    ...addressesOf(vips),
    ...realServers.flatMap(({ name, addresses }) => (findDirector(name) ? [] : addresses)),
  ]
  return settings.listOwnSubnets(director.name).flatMap(subnet => {
    const end: string = settings.findOwnSubnet(peer.name, subnet.address)?.device ?? ''
    const isShared: boolean = others.some(other => isInSubnet(other, subnet.address, subnet.prefix))
    return ends.includes(end) && !isShared ? { ...subnet, end } : []
  })
}
