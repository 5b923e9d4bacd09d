import { quoteWord } from '../../../core/shell-word.ts'
import { macsOf, mayHaveMoved } from '../../../parsers/arp/round.ts'
import type { VipFacts } from '../facts.ts'
import type { AskedVip } from './asked-vip.ts'
import { findOwner, isRealServer, knowsDirectors } from './mac-owner.ts'
import type { VipProblem } from './report.ts'
import { mergeRouters } from './virtual-router.ts'

/** Compares this host's neighbour entry, as it was before the first request, with the MAC that answers. */
export function judgeNeighbourEntry({ vip, place, owners, facts }: AskedVip): VipProblem[] {
  const { oldEntry, rounds = [] } = vip
  const [owner, ...others] = mergeRouters(owners, facts)
  // A wrong host or a second one is the problem to fix first.
  if (owner === undefined || others.length > 0 || isRealServer(owner)) return []
  const mac = oldEntry?.mac
  // If that MAC answered in any round, the VIP has moved during the check.
  if (mac === undefined || rounds.some(round => macsOf(round).includes(mac))) return []

  const former = findOwner(mac, facts)
  const { interface: device } = place
  if (oldEntry?.state.includes('PERMANENT')) {
    return explainStale((vips, each) => ({
      text: `this host has a permanent neighbour entry for ${vips} with the MAC of ${former.shown}, but ${owner.shown} answers`,
      hint: `Remove the entry: ${each.map(address => `ip neigh del ${address} dev ${quoteWord(device)}`).join('; ')}`,
    }))
  }
  const elsewhere = (each: readonly string[]) =>
    `Remove the old entry on routers and other hosts: ${each.map(address => `ip neigh flush to ${address}`).join('; ')}`
  if (knowsDirectors(facts, device) && (former.kind === 'unknown' || isRealServer(former))) {
    return explainStale((vips, each) => {
      const find = isRealServer(former)
        ? `Run on the real server: check_lvs_realserver --vip ${each[0]}`
        : `Find the host by its MAC: tcpdump -nei ${quoteWord(device)} ether host ${mac}`
      return {
        text: `${former.shown} answered for ${vips} before this check, but now only ${owner.shown} answers`,
        hint: `${find}. ${elsewhere(each)}`,
      }
    })
  }
  if (facts.vips.some(hasMoved)) return []
  return explainStale((vips, each) => ({
    text: `this host missed a failover: it still sent packets for ${vips} to ${former.shown}, but ${owner.shown} answers`,
    hint: `Add vrrp_garp_master_refresh 60 to global_defs on both directors. ${elsewhere(each)}`,
  }))
}

function explainStale(explain: VipProblem['explain']): VipProblem[] {
  return [{ rule: 'stale-neighbour', explain }]
}

/** The neighbour table is older than the first request: if one VIP moved in between, others may have moved too. */
function hasMoved({ rounds = [] }: VipFacts): boolean {
  return new Set(rounds.map(round => macsOf(round).join())).size > 1 || rounds.some(mayHaveMoved)
}
