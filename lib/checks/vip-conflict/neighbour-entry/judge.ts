import { type Action, elsewhere, fix } from '../../../core/action.ts'
import { say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { macsOf, mayHaveMoved } from '../../../parsers/arp/round.ts'
import { checkRealServer, findByMac } from '../actions.ts'
import type { AskedVip } from '../asked-vip.ts'
import type { VipFacts } from '../facts.ts'
import { aboutRealServers, findOwner, isRealServer, knowsDirectors } from '../mac-owner.ts'
import type { VipProblem } from '../vip-problem.ts'
import { mergeRouters } from '../virtual-router.ts'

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
  const explainStale = (entry: string, explain: VipProblem['explain']): VipProblem[] => {
    const values = { entry, oldMac: mac, macs: owner.mac, interface: device }
    return [{ rule: 'stale-neighbour', about: aboutRealServers([former]), values, explain }]
  }
  if (oldEntry?.state.includes('PERMANENT')) {
    return explainStale('permanent', (vips, each) => ({
      text: say`${thisHost} has a permanent neighbour entry for ${vips} with the MAC of ${former.shown}, but ${owner.shown} answers`,
      actions: [
        fix(
          'Remove the entry',
          each.map(address => `ip neigh del ${address} dev ${quoteWord(device)}`).join('; '),
        ),
      ],
    }))
  }
  if (knowsDirectors(facts, device) && (former.kind === 'unknown' || isRealServer(former))) {
    return explainStale('wrong host', (vips, each) => ({
      text: say`${former.shown} answered for ${vips} before this check, but now only ${owner.shown} answers`,
      actions: [isRealServer(former) ? checkRealServer(each[0]) : findByMac(device, mac), flushEntries(each)],
    }))
  }
  if (facts.vips.some(hasMoved)) return []
  return explainStale('former holder', (vips, each) => ({
    text: say`${thisHost} missed a failover: it still sent packets for ${vips} to ${former.shown}, but ${owner.shown} answers`,
    actions: [
      elsewhere(fix('Add vrrp_garp_master_refresh 60 to global_defs on both directors')),
      flushEntries(each),
    ],
  }))
}

function flushEntries(vips: readonly string[]): Action {
  const command = vips.map(vip => `ip neigh flush to ${vip}`).join('; ')
  return elsewhere(fix('Remove the old entry on routers and other hosts', command))
}

/** The neighbour table is older than the first request: if one VIP moved in between, others may have moved too. */
function hasMoved({ rounds = [] }: VipFacts): boolean {
  return new Set(rounds.map(round => macsOf(round).join())).size > 1 || rounds.some(mayHaveMoved)
}
