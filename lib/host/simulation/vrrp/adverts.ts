/**
 * Decides which adverts a simulated instance receives and accepts, as vrrp_check_packet() and open_vrrp_read_socket() of
 * keepalived do. Of a `DirectorInstance`, `unit` is its sync group (or itself alone), `circle` has all instances with its
 * network and virtual_router_id, and `isNext` marks an instance in the new file of a reload.
 */

import { familyOf as familyOfAddress } from '#addresses/address.ts'
import type { LineMark } from '#data/mark.ts'
import type { DescribedHmac, DescribedInstance } from '#keepalived-conf/configuration.ts'
import type { Switch } from '#keepalived-conf/election-settings.ts'
import { toBits } from '#keepalived-conf/values/address.ts'
import { unknownVersion } from '#keepalived-conf/version.ts'
import type { AdvertRefusalReason } from './failover-result.ts'
import { familyOf } from './identity.ts'
import type { DirectorInstance } from './layout.ts'
import { findDevice } from './trackers.ts'
import { type Traits, traitsOf } from './traits.ts'

/** Why an instance does not receive or accept an advert. */
export interface AdvertRefusal {
  readonly reason: AdvertRefusalReason
  /** True if the advert never arrives. One that arrives restarts the timer of a MASTER, even if keepalived rejects it. */
  readonly isLost?: true
  /** With skip_check_adv_addr, a BACKUP only checks this if the advert is from another sender than the last one. */
  readonly isSkippable?: true
  readonly own?: string
  readonly theirs?: string
  /** The line to change. Absent: that of the instance. */
  readonly mark?: LineMark | undefined
  /** True if that line is in the file of the sender. */
  readonly blamesSender?: true
}

/** Assumed values for facts that the configuration files do not show. */
export interface AdvertAssumptions {
  /** The keepalived version to assume for directors with an unknown one. */
  readonly version?: string
  /** Assume that a unicast peer is not another director, where the files leave that open. */
  readonly peersDiffer?: true
  /**
   * Assume that a member of a sync group has never accepted an advert of its MASTER, so it skips no check.
   * Only the group keeps it BACKUP.
   */
  readonly isHeldBack?: true
}

export function findTraits({ host }: DirectorInstance, guesses: AdvertAssumptions): Traits {
  const { version } = host.model.global
  return traitsOf(version === unknownVersion ? (guesses.version ?? version) : version)
}

export function hasSwitch({ candidate }: DescribedInstance, name: Switch): boolean {
  return candidate?.conduct?.switches.includes(name) === true
}

/** Returns why the receiver does not get or accept the adverts of the sender; undefined if it accepts them. */
export function findRefusal(
  sender: DirectorInstance,
  receiver: DirectorInstance,
  guesses: AdvertAssumptions,
): AdvertRefusal | undefined {
  return findLoss(sender, receiver, guesses) ?? findRejection(sender, receiver, guesses)
}

function findLoss(
  sender: DirectorInstance,
  receiver: DirectorInstance,
  guesses: AdvertAssumptions,
): AdvertRefusal | undefined {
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

function findRejection(
  sender: DirectorInstance,
  receiver: DirectorInstance,
  guesses: AdvertAssumptions,
): AdvertRefusal | undefined {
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

type MarkedNumber = { readonly value: number; readonly mark?: LineMark } | undefined

function differ(reason: AdvertRefusalReason, number: MarkedNumber, theirs: MarkedNumber): AdvertRefusal {
  return { reason, own: String(number?.value), theirs: String(theirs?.value), mark: number?.mark }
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
  // A key in a separate file is never read, so it counts as matching.
  return sent.bytes === undefined || known.bytes === undefined || sent.bytes === known.bytes
}

/**
 * Returns the addresses at which an instance may receive unicast.
 * Without unicast_src_ip, only those of the whole host are known, or none.
 */
function listOwn({ instance, host }: DirectorInstance): readonly string[] {
  const family = familyOf(instance)
  if (instance.unicastSource !== undefined) return [instance.unicastSource.value]
  return host.addresses.filter(address => familyOfAddress(address) === family)
}

/** True if the unicast peers of one instance contain the other. Returns undefined if the files do not show it. */
export function listsPeer(member: DirectorInstance, peer: DirectorInstance): boolean | undefined {
  const listed = member.instance.unicastPeers.map(({ value }) => value)
  const own = listOwn(peer)
  if (own.length > 0) return own.some(each => listed.includes(each))
  // The address of `peer` is unknown. It counts as listed if there are enough unassigned peers for all such directors.
  const known = new Set(member.circle.flatMap(listOwn))
  const open = new Set(listed.filter(each => !known.has(each)))
  if (open.size === 0) return false
  const withoutAddress = new Set(
    member.circle.flatMap(instance => (listOwn(instance).length === 0 ? instance.director : [])),
  )
  const all = member.circle.flatMap(({ instance }) => instance.unicastPeers.map(({ value }) => value))
  // Copies of one file may all name the same director.
  const hasEnough =
    new Set(all).difference(known).size >= withoutAddress.size || peer.instance.unicastPeers.length === 0
  withoutAddress.delete(member.director)
  return (hasEnough && open.size >= withoutAddress.size) || undefined
}

/**
 * Compares the source addresses of two instances.
 * Positive if the first has the higher address, which wins a tie between two MASTERs. Returns undefined if that is unknown.
 */
export function compareSources(one: DirectorInstance, other: DirectorInstance): number | undefined {
  const [own, theirs] = [listSources(one), listSources(other)]
  if (own.length === 0 || theirs.length === 0) return undefined
  if (own.every(each => theirs.every(their => each > their))) return 1
  return own.every(each => theirs.every(their => each < their)) ? -1 : undefined
}

/**
 * Returns the possible source addresses of an instance's adverts.
 * keepalived uses the first address of the interface, and for IPv6 its link-local one.
 */
function listSources(instance: DirectorInstance): bigint[] {
  const { unicastSource, vips, useVmac } = instance.instance
  if (unicastSource !== undefined) return [toBits(unicastSource.value)]
  const virtual = new Set(
    instance.host.model.instances.flatMap(instance => instance.vips.map(({ address }) => address)),
  )
  const own = listOwn(instance).filter(each => !virtual.has(each) && !each.startsWith('127.'))
  if (familyOf(instance.instance) === 6)
    return useVmac
      ? []
      : own.filter(each => each.startsWith('fe80:')).map(each => toBits(each.replace(/%.*/, '')))
  const vip = vips.find(
    vip => vip.family === 4 && findDevice(instance.instance, vip) === instance.instance.interface?.value,
  )
  const all = own.map(toBits)
  if (vip === undefined) return all
  // Prefer the addresses in the subnet of a VIP on that interface. A prefix longer than /24 counts as /24.
  const hostBits = BigInt(32 - Math.min(24, vip.prefix))
  const near = all.filter(each => each >> hostBits === toBits(vip.address) >> hostBits)
  return near.length > 0 ? near : all
}
