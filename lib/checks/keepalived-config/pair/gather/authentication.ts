/** Compares the authentication and auth_hmac blocks of one VRRP instance on two directors. */

import type { DescribedHmac, DescribedInstance } from '@lvs/host/keepalived-conf'
import { type Phrase, say } from '@lvs/plugin/text'
import { directors } from '../directors.ts'
import { contrast, difference, nameOf, type PeerDifference, pairUp, useSame } from './difference.ts'

/** An advert contains this many characters of auth_pass. */
const passwordLength = 8

export function compareAuthentication(own: DescribedInstance, peer: DescribedInstance): PeerDifference[] {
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
