import { type Phrase, say } from '../../../../core/phrase.ts'
import type { Hmac, VrrpInstance } from '../../../../parsers/keepalived/model.ts'
import { directors } from '../directors.ts'
import { type Difference, describe, difference, nameOf, pairUp } from './difference.ts'

/**
 * Compares the auth_hmac blocks of two directors, as vrrp_auth_ext_verify() of keepalived's vrrp.c compares adverts with
 * them. A rollout (receive-only, permissive, enforce) and the rotation of a key are fine as long as each director accepts the
 * adverts of the other.
 */
export function compareHmac(own: VrrpInstance, peer: VrrpInstance, here: Hmac, there: Hmac): Difference[] {
  const name = nameOf(own, peer)
  return [
    ...compareModes(own, peer, here, there),
    ...compareSigners(name, here, there),
    ...compareKeys(name, here, there),
    ...compareReplay(own, peer, here, there),
  ]
}

/** A director with mode enforce refuses unsigned adverts. */
function compareModes(own: VrrpInstance, peer: VrrpInstance, here: Hmac, there: Hmac): Difference[] {
  const modes = [here.mode, there.mode]
  if (!modes.includes('receive-only') || !modes.includes('enforce')) return []
  const text = describe(own, peer, `mode ${here.mode}`, there.mode)
  const hint = 'Write mode permissive on both directors, and enforce only when both have it'
  return [
    difference('pair-hmac', text, hint, [here.mark, there.mark], {
      setting: 'mode',
      own: here.mode,
      peer: there.mode,
    }),
  ]
}

/** Each director must have the key with which the other one signs. */
function compareSigners(name: Phrase, here: Hmac, there: Hmac): Difference[] {
  const [isUnknownThere, isUnknownHere] = [isUnknown(here, there), isUnknown(there, here)]
  if (!isUnknownThere && !isUnknownHere) return []
  if (isUnknownThere && isUnknownHere) {
    const text = say`${name} signs with key ${here.activeKey} on ${directors.own}, but with key ${there.activeKey} on ${directors.other}: neither has both keys`
    const hint = 'Add both keys to both directors'
    return [
      difference('pair-hmac', text, hint, [here.mark, there.mark], {
        setting: 'active_key',
        own: here.activeKey,
        peer: there.activeKey,
      }),
    ]
  }
  const [signer, other, key, before] = isUnknownThere
    ? [directors.own, directors.peer, here.activeKey, there.activeKey]
    : [directors.peer, directors.own, there.activeKey, here.activeKey]
  const text = say`${name} signs with key ${key} on ${signer}, but ${other} does not have this key`
  const fixes = [say`Add key ${key} to ${other}`, say`Until then, write active_key ${before} on ${signer}`]
  return [
    difference('pair-hmac', text, fixes, [here.mark, there.mark], {
      key,
      missingFrom: isUnknownThere ? 'peer' : 'own',
    }),
  ]
}

function isUnknown({ mode, activeKey }: Hmac, { keys }: Hmac): boolean {
  return mode !== 'receive-only' && keys.every(({ id }) => id !== activeKey)
}

/** A key in a file of its own may be the same. */
function compareKeys(name: Phrase, here: Hmac, there: Hmac): Difference[] {
  const { both } = pairUp(here.keys, there.keys, ({ id }) => `${id}`)
  const signing = [here, there].flatMap(({ mode, activeKey }) => (mode === 'receive-only' ? [] : [activeKey]))
  return both.flatMap(([one, other]) => {
    if (one.bytes === undefined || other.bytes === undefined || one.bytes === other.bytes) return []
    const isUsed = signing.includes(one.id)
    const text = say`key ${one.id} of ${name} differs between ${directors.theTwo}${isUsed ? '' : ': neither signs with it yet'}`
    const hint = `Copy the line of key ${one.id} from one director to the other`
    return [
      difference(isUsed ? 'pair-hmac' : 'pair-hmac-later', text, hint, [one.mark, other.mark], {
        key: one.id,
      }),
    ]
  })
}

/**
 * When a clock is corrected, a director with `time` starts again from the new time, but one with `monotonic` never goes
 * back. Each then refuses the adverts of the other.
 */
function compareReplay(own: VrrpInstance, peer: VrrpInstance, here: Hmac, there: Hmac): Difference[] {
  if (here.antiReplay === there.antiReplay) return []
  const text = describe(own, peer, `anti_replay ${here.antiReplay}`, there.antiReplay)
  const hint = 'Use the same anti_replay on both directors'
  return [
    difference('pair-hmac-later', text, hint, [here.mark, there.mark], {
      setting: 'anti_replay',
      own: here.antiReplay,
      peer: there.antiReplay,
    }),
  ]
}
