/**
 * Detects stale ARP entries after a failover. Routers and clients send the packets for a VIP to the director that has
 * announced it last, even if it has lost the VIP since.
 */

import { fitToDirectors } from '@lvs/checks/rules'
import { addressesOf, familyOf } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import { type Action, daemon, elsewhere, fix, repeatFor, thisHost } from '@lvs/host/findings'
import { joinWords, quoteWord, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import type { Snapshot, VipNeighbour } from '#wire/snapshot.ts'
import type { Facts } from '../facts.ts'
import { toProblem } from '../normalize/findings.ts'
import type { Director, Vip } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { isVipSilent } from './moved-addresses.ts'

/** Seconds for which a Cisco router keeps an ARP entry. */
const maxEntrySeconds = 4 * 3_600
/** The seconds within which both directors change their roles in an ordinary failover. */
const maxHandoverSeconds = 5

/**
 * Reports the VIPs whose ARP entry on the monitoring host points to the wrong director. For a silent VIP without an entry, it
 * searches the logs for a past split brain. A snapshot only has `neighbours` if a VIP has failed.
 */
export function judgeAnnouncements(facts: Facts): Problem[] {
  const { snapshot } = facts
  const { neighbours, views } = snapshot
  if (neighbours === undefined) return []
  const findVipOwner = ({ holders, isCertain }: Vip): string | undefined =>
    isCertain && holders.length === 1 ? holders[0] : undefined
  // An entry only has a `holder` if it is wrong: that director had the VIP, but the entry pointed to another one.
  const stale = neighbours.filter(
    ({ vip, holder }) => holder !== undefined && holder === findVipOwner(facts.findVip(vip)),
  )
  // A routed VIP lies outside the networks of its director, so it needs no ARP entry.
  const withEntryOrRouted = new Set([
    ...neighbours.map(({ vip }) => vip),
    ...views.flatMap(({ routed = [] }) => routed),
  ])
  const silentWithoutEntry = facts.vips.filter(
    vip => !withEntryOrRouted.has(vip.address) && findVipOwner(vip) && isVipSilent(vip.address, snapshot),
  )
  return facts.directors.flatMap(vipOwner =>
    [
      ...reportStale(
        stale.filter(each => each.holder === vipOwner.name),
        vipOwner,
      ),
      ...guessSplit(
        silentWithoutEntry.filter(vip => findVipOwner(vip) === vipOwner.name),
        vipOwner,
        snapshot,
      ),
    ].map(finding => toProblem(vipOwner.name, finding, facts)),
  )
}

function reportStale(entries: readonly VipNeighbour[], vipOwner: Director): Finding[] {
  if (entries.length === 0) return []
  const vips: string[] = uniq(entries.map(({ vip }) => vip))
  const formers: string = joinWords(uniq(entries.flatMap(({ director }) => director ?? [])))
  const entry: string = vips.some(vip => familyOf(vip) === 4) ? 'ARP entry' : 'neighbour entry'
  const text = say`${thisHost} has ${vips.length === 1 ? vips.join() : 'the VIPs'}, but the ${entry} of the monitoring host points to ${formers}`
  const finding = report('vip-not-announced', text, {
    about: { vips },
    values: { former: formers, oldMac: entries[0]?.mac },
    actions: adviseAnnouncement(vips, vipOwner),
  })
  return [finding]
}

/**
 * Reports a past split brain: another director has left the MASTER role long after the VIP owner has taken it, so both were
 * MASTER. `past.idle.seconds` is the time since a director has left that role.
 */
function guessSplit(vips: readonly Vip[], vipOwner: Director, { began }: Snapshot): Finding[] {
  const splits = vips.flatMap(({ address, instances }) => {
    const since: number | undefined = instances.get(vipOwner.name)?.past?.master?.since
    // How long the VIP owner has been MASTER. `since` is on its own clock. If that is unknown, 0 lets no director match.
    const masterSeconds: number = since === undefined ? 0 : (began + vipOwner.clock.ahead - since) / 1000
    return [...instances].flatMap(([other, { past }]) =>
      other !== vipOwner.name &&
      past?.idle?.isExact &&
      past.idle.seconds < Math.min(masterSeconds - maxHandoverSeconds, maxEntrySeconds)
        ? { address, other, seconds: past.idle.seconds }
        : [],
    )
  })
  const [first] = splits
  if (first === undefined) return []
  const addresses: string[] = uniq(addressesOf(splits))
  const text = say`${thisHost} and ${first.other} were both MASTER ${describeAge(first.seconds)} ago, so a router may have an old ARP entry`
  const finding = report('short-split-brain', text, {
    about: { vips: addresses },
    values: { former: first.other, seconds: first.seconds },
    actions: adviseAnnouncement(addresses, vipOwner),
  })
  return [finding]
}

/**
 * Returns the actions that announce the VIPs again. They include the other VIPs of the same instances, which have moved too,
 * even if the monitoring host has no entry for these.
 */
function adviseAnnouncement(
  failing: readonly string[],
  { name, manager, model, instances }: Director,
): Action[] {
  const moved: string[] = instances
    .or([])
    .flatMap(({ held }) => (held.some(vip => failing.includes(vip)) ? held : []))
  const devices = new Map(
    model.instances.flatMap(instance =>
      instance.vips.map(({ address, device }) => [
        address,
        device ?? instance.ownInterface ?? instance.interface?.value,
      ]),
    ),
  )
  // keepalived.conf does not name a floating address. Assume the interface of the instances, if all have the same one.
  const [only, second] = new Set(model.instances.map(instance => instance.interface?.value))
  const findDevice = (vip: string): string | undefined =>
    devices.get(vip) ?? (second === undefined ? only : undefined)
  const vips: string[] = uniq([...failing, ...moved])
  const permanentFix: Action = {
    ...elsewhere(
      fix('Add vrrp_garp_master_refresh 60 to global_defs on all directors, and reload keepalived'),
    ),
    isLasting: true,
  }
  // arping needs IPv4 and a known interface. No common program sends an unsolicited neighbour advertisement for IPv6.
  if (vips.some(vip => familyOf(vip) === 6 || findDevice(vip) === undefined)) {
    const restart = (host: string): Action =>
      fix(`Restart keepalived on ${host}, so that the next MASTER announces the VIPs`, daemon.restart)
    return [...fitToDirectors([{ host: name, manager }], restart), permanentFix]
  }
  const commands: string[] = [...Map.groupBy(vips, findDevice)].map(([device = '', same]) =>
    repeatFor(same.map(quoteWord), vip => `arping -U -c 2 -I ${quoteWord(device)} ${vip}`),
  )
  return [
    elsewhere(fix(`Send gratuitous ARP on ${name}, for all routers and clients`, commands.join('; '))),
    permanentFix,
  ]
}
