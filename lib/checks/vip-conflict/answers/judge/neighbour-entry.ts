import type { Action } from '../../../../core/action.ts'
import { elsewhere, fix } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import type { Phrase } from '../../../../core/phrase.ts'
import { say, thisHost } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { macsOf, mayHaveMoved } from '../../../../parsers/arp/round.ts'
import { checkRealServer, findByMac } from '../../actions.ts'
import type { AskedVip } from '../../asked-vip.ts'
import type { VipFacts } from '../../facts.ts'
import { aboutRealServers, findOwner, isRealServer, knowsDirectors } from '../../mac-owner.ts'
import { report } from '../../rules.ts'
import { mergeRouters } from '../../virtual-router.ts'

/** Compares this host's neighbour entry, as it was before the first request, with the MAC that answers. */
export function judgeNeighbourEntry({ vip, place, owners, facts, names, vips }: AskedVip): Finding[] {
  const { oldEntry, rounds = [] } = vip
  const [owner, ...others] = mergeRouters(owners, facts)
  // A wrong host or a second one is the problem to fix first.
  if (owner === undefined || others.length > 0 || isRealServer(owner)) return []
  const mac = oldEntry?.mac
  // If that MAC answered in any round, the VIP has moved during the check.
  if (mac === undefined || rounds.some(round => macsOf(round).includes(mac))) return []

  const former = findOwner(mac, facts)
  const { interface: device } = place
  const reportStale = (entry: string, text: Phrase, ...actions: Action[]) => {
    const values = { entry, oldMac: mac, macs: owner.mac, interface: device }
    return [report('stale-neighbour', text, { about: aboutRealServers([former]), values, actions })]
  }
  if (oldEntry?.state.includes('PERMANENT')) {
    const text = say`${thisHost} has a permanent neighbour entry for ${names} with the MAC of ${former.shown}, but ${owner.shown} answers`
    const removals = vips.map(address => `ip neigh del ${address} dev ${quoteWord(device)}`)
    return reportStale('permanent', text, fix('Remove the entry', removals.join('; ')))
  }
  const flushes = vips.map(address => `ip neigh flush to ${address}`)
  const flush = elsewhere(fix('Remove the old entry on routers and other hosts', flushes.join('; ')))
  if (knowsDirectors(facts, device) && (former.kind === 'unknown' || isRealServer(former))) {
    const text = say`${former.shown} answered for ${names} before this check, but now only ${owner.shown} answers`
    const findHost = isRealServer(former) ? checkRealServer(vip.vip) : findByMac(device, mac)
    return reportStale('wrong host', text, findHost, flush)
  }
  if (facts.vips.some(hasMoved)) return []
  const text = say`${thisHost} missed a failover: it still sent packets for ${names} to ${former.shown}, but ${owner.shown} answers`
  const refresh = elsewhere(fix('Add vrrp_garp_master_refresh 60 to global_defs on both directors'))
  return reportStale('former holder', text, refresh, flush)
}

/** The neighbour table is older than the first request: if one VIP moved in between, others may have moved too. */
function hasMoved({ rounds = [] }: VipFacts): boolean {
  return new Set(rounds.map(round => macsOf(round).join())).size > 1 || rounds.some(mayHaveMoved)
}
