/**
 * Adds the steps that correct the ARP and neighbour caches of routers and clients after a real server has answered for a VIP.
 * The rules of such a fault break the component `sole owner`.
 */

import { familyOf } from '@lvs/host/addresses'
import { fix, repeatFor } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Fault } from '../fault.ts'
import type { ClusterParts } from '../parts.ts'
import type { PlacedAction } from '../problem.ts'

/** Returns an arping action for each director whose IPv4 VIP the real server of this fault has taken. */
export function adviseOnStaleArp({ cause, consequences }: Fault, { findVip }: ClusterParts): PlacedAction[] {
  if (cause.place !== 'real server' || !cause.breaks?.includes('sole owner')) return []
  const taken = consequences
    .filter(({ shows }) => shows === 'address' || shows === 'sole owner')
    .flatMap(({ host, vips = [], values: { interface: device } }) =>
      device === undefined ? [] : [...vips].map(vip => ({ host, vip, device: `${device}` })),
    )
    .filter(({ host, vip }) => familyOf(vip) === 4 && findVip(vip).holders.includes(host))
  return [...Map.groupBy(taken, ({ host }) => host)].map(([host, own]) => {
    const commands: string[] = [...Map.groupBy(own, ({ device }) => device)].map(([device, same]) =>
      repeatFor(
        uniq(same.map(({ vip }) => quoteWord(vip))),
        vip => `arping -U -c 2 -I ${quoteWord(device)} ${vip}`,
      ),
    )
    return [`then on ${host}`, fix('Correct the ARP caches of routers and clients', commands.join('; '))]
  })
}

/** Returns the step for IPv6: a flush on the peers, because no common program sends an unsolicited neighbour advertisement. */
export function adviseOnStaleNdp({ cause: { place, breaks, about } }: Fault): PlacedAction[] {
  const vips: string[] = about.vips?.filter(vip => familyOf(vip) === 6) ?? []
  if (place !== 'real server' || !breaks?.includes('sole owner') || vips.length === 0) return []
  const action = fix(
    'Remove the old entry',
    repeatFor(vips.map(quoteWord), vip => `ip neigh flush to ${vip}`),
  )
  return [['then on routers and clients', action]]
}
