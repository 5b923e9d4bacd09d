import type { LineMark } from '@lvs/host/data'
import type { DescribedInstance, DescribedVip } from '@lvs/host/keepalived-conf'
import { say } from '@lvs/plugin/text'
import { directors } from '../directors.ts'
import { compareAuthentication } from './authentication.ts'
import {
  contrast,
  type DifferenceRule,
  difference,
  missing,
  nameOf,
  type PeerDifference,
  pairUp,
  useSame,
} from './difference.ts'

/** Compares one VRRP instance as the two directors configure it. */
export function compareInstances(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
  const advertRule =
    own.version.value === 3 && peer.version.value === 3 ? 'pair-advert-interval-v3' : 'pair-advert-interval'
  const compare = (rule: DifferenceRule, keyword: string, key: 'routerId' | 'version' | 'advertInterval') => {
    const [here, there] = [own[key], peer[key]]
    if (here?.value === there?.value) return []
    const value = here === undefined ? `no ${keyword}` : `${keyword} ${here.value}`
    const text = contrast(say`${nameOf(own, peer)} has`, value, there?.value ?? 'none')
    const marks = [here?.mark ?? own.mark, there?.mark ?? peer.mark]
    const values = { own: here?.value, peer: there?.value }
    return [difference(rule, text, `Give both directors the same ${keyword}`, marks, values)]
  }
  return [
    ...compare('pair-vrid', 'virtual_router_id', 'routerId'),
    ...compare('pair-version', 'version', 'version'),
    ...compare(advertRule, 'advert_int', 'advertInterval'),
    ...compareAuthentication(own, peer),
    ...compareVips(own, peer),
    ...compareUnicast(own, peer),
    ...compareRoles(own, peer),
  ]
}

function compareVips(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
  const { both, surplus } = pairUp(own.vips, peer.vips, ({ address }) => address)
  const nameVip = ({ address }: DescribedVip) => say`VIP ${address} of ${nameOf(own, peer)}`
  return [
    ...both.flatMap(([here, there]) => {
      const marks = [here.mark, there.mark]
      const [list, otherList] = [nameList(here), nameList(there)]
      if (list !== otherList) {
        const text = contrast(say`${nameVip(here)} is`, `in ${list}`, `in ${otherList}`)
        const values = { vip: here.address, own: list, peer: otherList }
        const found = difference('pair-vips', text, useSame('list'), marks, values)
        // Each director refuses the adverts of the other, so all VIPs of the instance suffer.
        return { ...found, affected: [own.mark, peer.mark] }
      }
      if (here.prefix === there.prefix) return []
      const text = contrast(say`${nameVip(here)} has`, `/${here.prefix}`, `/${there.prefix}`)
      const hint = useSame('prefix length')
      return difference('pair-vip-prefix', text, hint, marks, { own: here.prefix, peer: there.prefix })
    }),
    ...surplus.map(({ item, has }) => {
      const values = { vip: item.address }
      return missing('pair-vips', nameVip(item), { has, mark: item.mark, within: { own, peer }, values })
    }),
  ]
}

function nameList({ excluded }: DescribedVip): string {
  return excluded ? 'virtual_ipaddress_excluded' : 'virtual_ipaddress'
}

function compareUnicast(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
  const [here = '', there = ''] = [own, peer].map(({ unicastPeers, multicastGroup }) =>
    unicastPeers.length > 0 ? 'unicast peers' : `the multicast group ${multicastGroup}`,
  )
  if (here === there) return [...findUnlistedSource(own, peer, true), ...findUnlistedSource(peer, own, false)]
  const text = contrast(say`${nameOf(own, peer)} sends adverts`, `to ${here}`, `to ${there}`)
  const hint = 'Use unicast_peer on both directors, or the same multicast group'
  const marks = [own, peer].map(placeOfPeers)
  return [difference('pair-unicast', text, hint, marks, { own: here, peer: there })]
}

function placeOfPeers({ unicastPeers: [first], mark }: DescribedInstance): LineMark {
  return first?.mark ?? mark
}

/** Reports a source address of one director that is not a unicast peer of the other. */
function findUnlistedSource(
  from: DescribedInstance,
  to: DescribedInstance,
  isOwn: boolean,
): PeerDifference[] {
  const source = from.unicastSource
  const isKnown = to.unicastPeers.some(({ value }) => value === source?.value)
  if (source === undefined || to.unicastPeers.length === 0 || isKnown) return []
  const [sender, receiver] = isOwn ? [directors.own, directors.peer] : [directors.peer, directors.own]
  const text = say`${from.name} sends adverts from ${source.value} on ${sender}, but this is not a unicast_peer on ${receiver}`
  const marks = isOwn ? [source.mark, placeOfPeers(to)] : [placeOfPeers(to), source.mark]
  const values = { source: source.value, missingFrom: isOwn ? 'peer' : 'own' }
  return [
    difference('pair-unicast', text, say`Add ${source.value} to unicast_peer on ${receiver}`, marks, values),
  ]
}

function compareRoles(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
  const found: PeerDifference[] = []
  const name = nameOf(own, peer)
  if (own.priority.value === peer.priority.value) {
    const text = say`${name} has priority ${own.priority.value} on ${directors.both}`
    const hint = 'Give the director that should be MASTER a higher priority'
    const marks = [own.priority.mark ?? own.mark, peer.priority.mark ?? peer.mark] as const
    found.push(difference('pair-priority', text, hint, marks, { value: own.priority.value }))
  }
  if (own.state.value === 'MASTER' && peer.state.value === 'MASTER') {
    const text = say`${name} has state MASTER on ${directors.both}`
    const hint = 'Write state BACKUP on the director with the lower priority'
    const marks = [own.state.mark ?? own.mark, peer.state.mark ?? peer.mark] as const
    found.push(difference('pair-master', text, hint, marks))
  }
  return found
}
