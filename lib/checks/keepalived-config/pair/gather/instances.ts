import type { LineMark } from '@lvs/host/data'
import type { DescribedHmac, DescribedInstance, DescribedVip } from '@lvs/host/keepalived-conf'
import { type Phrase, say } from '@lvs/plugin/text'
import { directors } from '../directors.ts'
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

/** An advert contains this many characters of auth_pass. */
const passwordLength = 8

function compareAuthentication(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
  // Another rule reports an auth_hmac block that keepalived ignores.
  if ([own, peer].some(({ hmac, hmacSecrets }) => hmac === undefined && hmacSecrets !== undefined)) return []
  const name = nameOf(own, peer)
  if (own.hmac !== undefined && peer.hmac !== undefined) return compareHmac(name, own.hmac, peer.hmac)
  const [here, there] = [own.authentication, peer.authentication]
  const [kind, otherKind] = [nameKind(own), nameKind(peer)]
  const [password, otherPassword] = [here, there].map(each => each?.password.slice(0, passwordLength))
  const signing = own.hmac ?? peer.hmac
  // A director without auth_hmac accepts unsigned adverts only. This is the first step of a rollout.
  const isRollout = signing?.mode === 'receive-only' && here === there
  if (isRollout || (kind === otherKind && password === otherPassword)) return []
  const marks = [own, peer].map(
    ({ hmac, authentication, mark }) => hmac?.mark ?? authentication?.mark ?? mark,
  )
  const values = { own: kind, peer: otherKind }
  const text =
    kind === otherKind
      ? say`auth_pass of ${name} differs between ${directors.theTwo}`
      : contrast(say`${name} has`, kind, otherKind)
  if (signing !== undefined) {
    const hint =
      'Copy the auth_hmac block from one director to the other, and remove its authentication block'
    return [difference('pair-hmac', text, hint, marks, { setting: 'auth_hmac', ...values })]
  }
  const hint = 'Copy the authentication block from one director to the other'
  return [difference('pair-authentication', text, hint, marks, values)]
}

function nameKind({ hmac, authentication }: DescribedInstance): string {
  if (hmac !== undefined) return `auth_hmac with mode ${hmac.mode}`
  return authentication === undefined ? 'no authentication' : `auth_type ${authentication.type}`
}

/**
 * Compares the auth_hmac blocks of two directors, as vrrp_auth_ext_verify() of keepalived's vrrp.c compares adverts with
 * them. A rollout (receive-only, permissive, enforce) and the rotation of a key are fine as long as each director accepts the
 * adverts of the other.
 */
function compareHmac(name: Phrase, here: DescribedHmac, there: DescribedHmac): PeerDifference[] {
  return [compareModes, compareSigners, compareKeys, compareReplay].flatMap(compare =>
    compare(name, here, there),
  )
}

/** Reports mode enforce against mode receive-only. A director with enforce refuses unsigned adverts. */
function compareModes(name: Phrase, here: DescribedHmac, there: DescribedHmac): PeerDifference[] {
  const modes = [here.mode, there.mode]
  if (!modes.includes('receive-only') || !modes.includes('enforce')) return []
  const text = contrast(say`${name} has mode`, here.mode, there.mode)
  const hint = 'Write mode permissive on both directors, and enforce only when both have it'
  const values = { setting: 'mode', own: here.mode, peer: there.mode }
  return [difference('pair-hmac', text, hint, [here.mark, there.mark], values)]
}

/** Reports a signing key that the other director lacks. */
function compareSigners(name: Phrase, here: DescribedHmac, there: DescribedHmac): PeerDifference[] {
  const [isUnknownThere, isUnknownHere] = [isUnknown(here, there), isUnknown(there, here)]
  if (!isUnknownThere && !isUnknownHere) return []
  if (isUnknownThere && isUnknownHere) {
    const text = say`${name} signs with key ${here.activeKey} on ${directors.own}, but with key ${there.activeKey} on ${directors.other}: neither has both keys`
    const hint = 'Add both keys to both directors'
    const values = { setting: 'active_key', own: here.activeKey, peer: there.activeKey }
    return [difference('pair-hmac', text, hint, [here.mark, there.mark], values)]
  }
  const [signer, other, key, before] = isUnknownThere
    ? [directors.own, directors.peer, here.activeKey, there.activeKey]
    : [directors.peer, directors.own, there.activeKey, here.activeKey]
  const text = say`${name} signs with key ${key} on ${signer}, but ${other} does not have this key`
  const fixes = [say`Add key ${key} to ${other}`, say`Until then, write active_key ${before} on ${signer}`]
  const values = { key, missingFrom: isUnknownThere ? 'peer' : 'own' }
  return [difference('pair-hmac', text, fixes, [here.mark, there.mark], values)]
}

function isUnknown({ mode, activeKey }: DescribedHmac, { keys }: DescribedHmac): boolean {
  return mode !== 'receive-only' && keys.every(({ id }) => id !== activeKey)
}

/** Reports keys with the same id but different content. A key in a separate file is skipped, because it may be the same. */
function compareKeys(name: Phrase, here: DescribedHmac, there: DescribedHmac): PeerDifference[] {
  const { both } = pairUp(here.keys, there.keys, ({ id }) => `${id}`)
  const signing = [here, there].flatMap(({ mode, activeKey }) => (mode === 'receive-only' ? [] : [activeKey]))
  return both.flatMap(([one, other]) => {
    if (one.bytes === undefined || other.bytes === undefined || one.bytes === other.bytes) return []
    const isUsed = signing.includes(one.id)
    const text = say`key ${one.id} of ${name} differs between ${directors.theTwo}${isUsed ? '' : ': neither signs with it yet'}`
    const hint = `Copy the line of key ${one.id} from one director to the other`
    const rule = isUsed ? 'pair-hmac' : 'pair-hmac-later'
    return difference(rule, text, hint, [one.mark, other.mark], { key: one.id })
  })
}

/**
 * Reports different anti_replay modes. When a clock is corrected, a director with `time` starts again from the new time, but
 * one with `monotonic` never goes back. Each then refuses the adverts of the other.
 */
function compareReplay(name: Phrase, here: DescribedHmac, there: DescribedHmac): PeerDifference[] {
  if (here.antiReplay === there.antiReplay) return []
  const text = contrast(say`${name} has anti_replay`, here.antiReplay, there.antiReplay)
  const hint = useSame('anti_replay')
  const values = { setting: 'anti_replay', own: here.antiReplay, peer: there.antiReplay }
  return [difference('pair-hmac-later', text, hint, [here.mark, there.mark], values)]
}
