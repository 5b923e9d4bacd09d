import { type Action, familyOf, fix, repeatFor, unique } from '@lvs/checks/core'
import { quoteWord } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'

/** Routers and clients keep the MAC of a real server that has answered for a VIP, also after its fix. Returns an action for each holder. */
export function adviseOnStaleArp(
  { cause, consequences }: Fault,
  { findVip }: Cluster,
): [host: string, action: Action][] {
  if (cause.rule !== 'arp-answers') return []
  const taken = consequences
    .filter(({ rule }) => rule === 'realserver-answers' || rule === 'duplicate-on-holder')
    .flatMap(({ host, vips = [], values: { interface: device } }) =>
      device === undefined ? [] : [...vips].map(vip => ({ host, vip, device: `${device}` })),
    )
    // No usual program sends an unsolicited neighbour advertisement.
    .filter(({ host, vip }) => familyOf(vip) === 4 && findVip(vip).holders.includes(host))
  return [...Map.groupBy(taken, ({ host }) => host)].map(([host, own]) => {
    const commands: string[] = [...Map.groupBy(own, ({ device }) => device)].map(([device, same]) =>
      repeatFor(
        unique(same.map(({ vip }) => quoteWord(vip))),
        vip => `arping -U -c 2 -I ${quoteWord(device)} ${vip}`,
      ),
    )
    return [host, fix('Correct the ARP caches of routers and clients', commands.join('; '))]
  })
}
