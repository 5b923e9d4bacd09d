import { type Action, fix, orElse, runCommand } from '../../../../core/action.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import type { Stop } from '../../../../parsers/firewall/follow.ts'
import { matchAll, trace } from '../../../../parsers/firewall/match.ts'
import type { Packet } from '../../../../parsers/firewall/packet.ts'
import type { Ruleset } from '../../../../parsers/firewall/ruleset.ts'
import { findZoneOf } from '../../../packet-filter/owners.ts'
import { hintToPass, isManagedByUfw } from '../../../packet-filter/words.ts'
import type { AdvertJourney } from '../adverts-to-follow.ts'

type Adverts = readonly [AdvertJourney, ...AdvertJourney[]]

/** The action that lets these adverts pass. firewalld and ufw would remove a rule that they do not know. */
export function hintForAdverts(stop: Stop, adverts: Adverts, ruleset: Ruleset): Action[] {
  const [{ packet, hooks, peer }] = adverts
  const isIncoming = hooks.includes('input')
  const endsAllOthers = stop.isMissing || stop.rule?.conditions.every(({ on }) => on === 'in') === true
  const zone = isIncoming && endsAllOthers ? findZone(stop, packet, ruleset) : undefined
  if (zone !== undefined) {
    const add = `--zone=${quoteWord(zone)} --add-protocol=${packet.protocol}`
    return [runCommand(`firewall-cmd ${add}; firewall-cmd --permanent ${add}`)]
  }
  if (stop.isMissing && isManagedByUfw(stop.chain)) return hintForUfw(adverts, isIncoming)
  // One rule must fit all these adverts, and stay right if the addresses of the directors change.
  const { family, protocol } = packet
  const isKnown = isIncoming && peer !== undefined
  const toAllow = (each: AdvertJourney): Packet => ({
    family,
    protocol,
    source: isKnown ? each.peer : undefined,
  })
  return hintToPass(stop, [toAllow(adverts[0]), ...adverts.map(toAllow)])
}

/** The zone of firewalld that a packet arrives in. */
function findZone({ chain: { table } }: Stop, packet: Packet, ruleset: Ruleset): string | undefined {
  const traced = trace(packet)
  return ruleset
    .filter(each => each.table === table && /^(?:filter_)?INPUT_(?:ZONES|POLICIES)$/.test(each.name))
    .flatMap(({ rules }) => rules)
    .filter(({ conditions }) => {
      const match = matchAll(conditions, traced)
      return match === 'yes' || (match === 'maybe' && conditions.every(({ on }) => on === 'in'))
    })
    .flatMap(({ actions }) => actions)
    .map(each => ('chain' in each ? findZoneOf({ name: each.chain }) : undefined))
    .find(zone => zone !== undefined)
}

/** Older versions of ufw do not know the protocol vrrp. A multicast group of VRRP gets nothing else anyway. */
function hintForUfw(adverts: Adverts, isIncoming: boolean): Action[] {
  const [{ packet, peer: first }] = adverts
  const places = new Set(
    adverts.map(({ peer, packet: { address } }) =>
      isIncoming && peer !== undefined ? `from ${peer}` : `to ${address}`,
    ),
  )
  const allow = (protocol: string) =>
    [...places].map(place => `ufw allow ${isIncoming ? 'in' : 'out'} ${protocol}${place}`).join('; ')
  if (first === undefined) return [runCommand(allow(''))]
  return [
    runCommand(allow(`proto ${packet.protocol} `)),
    orElse(fix('Allow all protocols, if ufw does not know this one', allow(''))),
  ]
}
