/** Which adverts an instance gets and accepts, as in vrrp_check_packet() and open_vrrp_read_socket() of keepalived. */
import type { Mark } from '../../core/mark.ts'
import type { Switch } from '../../parsers/keepalived/candidate.ts'
import type { DescribedHmac, DescribedInstance } from '../../parsers/keepalived/configuration.ts'
import { unknownVersion } from '../../parsers/keepalived/version.ts'
import { listsPeer } from './addresses.ts'
import type { Deafness } from './course.ts'
import type { Seat } from './layout.ts'
import { type Traits, traitsOf } from './traits.ts'

/** Why an advert does not count. */
export interface Refusal {
  readonly reason: Deafness
  /** It never arrives. One that arrives restarts the timer of a MASTER, even if keepalived rejects it. */
  readonly isLost?: true
  /** With skip_check_adv_addr, a BACKUP only checks this if the advert is from another sender than the last one. */
  readonly isSkippable?: true
  readonly own?: string
  readonly theirs?: string
  /** The line to change. Absent: that of the instance. */
  readonly mark?: Mark | undefined
  /** That line is in the file of the sender. */
  readonly blamesSender?: true
}

/** What stands in for facts that the files do not show. */
export interface Guesses {
  /** For directors with an unknown version. */
  readonly version?: string
  /** A unicast peer that may be the address of a director is not. */
  readonly peersDiffer?: true
  /** A member of a sync group has never accepted an advert of its MASTER, so it skips no check. Only the group keeps it BACKUP. */
  readonly isHeldBack?: true
}

export function findTraits({ host }: Seat, guesses: Guesses): Traits {
  const { version } = host.model.global
  return traitsOf(version === unknownVersion ? (guesses.version ?? version) : version)
}

export function hasSwitch({ candidate }: DescribedInstance, name: Switch): boolean {
  return candidate?.conduct?.switches.includes(name) === true
}

export function findRefusal(sender: Seat, receiver: Seat, guesses: Guesses): Refusal | undefined {
  return findLoss(sender, receiver, guesses) ?? findRejection(sender, receiver, guesses)
}

function findLoss(sender: Seat, receiver: Seat, guesses: Guesses): Refusal | undefined {
  const [theirs, own] = [sender.instance, receiver.instance]
  if (theirs.routerId?.value !== own.routerId?.value)
    return { ...differ('virtual_router_id', own.routerId, theirs.routerId), isLost: true }
  const isUnicast = theirs.unicastPeers.length > 0
  if (isUnicast !== own.unicastPeers.length > 0)
    return { reason: 'unicast', isLost: true, mark: own.unicastPeers[0]?.mark }
  if (isUnicast && !(listsPeer(sender, receiver) ?? !guesses.peersDiffer))
    return { reason: 'unicast_peer', isLost: true, mark: theirs.unicastPeers[0]?.mark, blamesSender: true }
  if (theirs.multicastGroup !== own.multicastGroup)
    return { reason: 'multicast group', isLost: true, own: own.multicastGroup, theirs: theirs.multicastGroup }
  // AH is another IP protocol.
  if ((theirs.authentication?.type === 'AH') !== (own.authentication?.type === 'AH'))
    return { reason: 'authentication', isLost: true, mark: own.authentication?.mark }
  return undefined
}

function findRejection(sender: Seat, receiver: Seat, guesses: Guesses): Refusal | undefined {
  const [theirs, own] = [sender.instance, receiver.instance]
  const traits = findTraits(receiver, guesses)
  if (theirs.version.value !== own.version.value) return differ('version', own.version, theirs.version)
  const signsAlike = traits.signsDifferently === findTraits(sender, guesses).signsDifferently
  if (
    theirs.authentication?.password !== own.authentication?.password ||
    !acceptsSignature(theirs.hmac, own.hmac, signsAlike)
  )
    return { reason: 'authentication', mark: (own.hmac ?? own.authentication)?.mark }
  if (own.version.value === 2 && theirs.advertInterval.value !== own.advertInterval.value)
    return differ('advert_int', own.advertInterval, theirs.advertInterval)
  const isHeldBack = guesses.isHeldBack && receiver.unit.length > 1 && !sender.isNext && !receiver.isNext
  const skippable =
    !traits.acceptsOtherVips && !isHeldBack && hasSwitch(own, 'skip_check_adv_addr')
      ? { isSkippable: true as const }
      : {}
  const checksSender =
    hasSwitch(own, 'check_unicast_src') || (own.hmac !== undefined && isSigning(theirs.hmac))
  if (own.unicastPeers.length > 0 && checksSender && !(listsPeer(receiver, sender) ?? !guesses.peersDiffer))
    return { reason: 'unicast_peer', mark: own.unicastPeers[0]?.mark, ...skippable }
  if (traits.acceptsOtherVips) return undefined
  const [expected, sent] = [listAdvertised(own), listAdvertised(theirs)]
  const addresses = new Set(sent.map(({ address }) => address))
  const missing = expected.find(({ address }) => !addresses.has(address))
  if (missing === undefined && expected.length === sent.length) return undefined
  return { reason: 'VIPs', mark: (missing ?? expected.at(-1))?.mark, ...skippable }
}

function listAdvertised({ vips }: DescribedInstance): DescribedInstance['vips'] {
  return vips.filter(({ excluded }) => !excluded)
}

type Setting = { readonly value: number; readonly mark?: Mark } | undefined

function differ(reason: Deafness, own: Setting, theirs: Setting): Refusal {
  return { reason, own: String(own?.value), theirs: String(theirs?.value), mark: own?.mark }
}

function isSigning(hmac: DescribedHmac | undefined): hmac is DescribedHmac {
  return hmac !== undefined && hmac.mode !== 'receive-only'
}

function acceptsSignature(
  theirs: DescribedHmac | undefined,
  own: DescribedHmac | undefined,
  signsAlike: boolean,
): boolean {
  if (!isSigning(theirs)) return own?.mode !== 'enforce'
  const [sent, known] = [theirs, own].map(each => each?.keys.find(({ id }) => id === theirs.activeKey))
  if (sent === undefined || known === undefined || !signsAlike) return false
  // Nobody reads a key that has a file of its own.
  return sent.bytes === undefined || known.bytes === undefined || sent.bytes === known.bytes
}
