/** The source addresses of adverts. Without unicast_src_ip, only the addresses of the whole host are known, or none. */
import { familyOf as familyOfAddress } from '../../core/address.ts'
import { toBits } from '../../parsers/keepalived/values/address.ts'
import { familyOf } from './identity.ts'
import type { Seat } from './layout.ts'
import { findDevice } from './trackers.ts'

/** The addresses at which an instance may get unicast. */
function listOwn({ instance, host }: Seat): readonly string[] {
  const family = familyOf(instance)
  if (instance.unicastSource !== undefined) return [instance.unicastSource.value]
  return host.addresses.filter(each => familyOfAddress(each) === family)
}

/** Whether the unicast peers of one instance contain the other. undefined: the files do not show it. */
export function listsPeer(seat: Seat, peer: Seat): boolean | undefined {
  const listed = seat.instance.unicastPeers.map(({ value }) => value)
  const own = listOwn(peer)
  if (own.length > 0) return own.some(each => listed.includes(each))
  const known = new Set(seat.circle.flatMap(listOwn))
  const open = new Set(listed.filter(each => !known.has(each)))
  if (open.size === 0) return false
  const nameless = new Set(seat.circle.flatMap(each => (listOwn(each).length === 0 ? each.director : [])))
  const all = seat.circle.flatMap(({ instance }) => instance.unicastPeers.map(({ value }) => value))
  // Copies of one file may all name the same director.
  const hasEnough =
    new Set(all).difference(known).size >= nameless.size || peer.instance.unicastPeers.length === 0
  nameless.delete(seat.director)
  return (hasEnough && open.size >= nameless.size) || undefined
}

/** Positive if the first has the higher address, which wins a tie between two MASTERs. undefined: that is unknown. */
export function compareSources(one: Seat, other: Seat): number | undefined {
  const [own, theirs] = [listSources(one), listSources(other)]
  if (own.length === 0 || theirs.length === 0) return undefined
  if (own.every(each => theirs.every(their => each > their))) return 1
  return own.every(each => theirs.every(their => each < their)) ? -1 : undefined
}

/** keepalived uses the first address of the interface, and for IPv6 its link-local one. */
function listSources(seat: Seat): bigint[] {
  const { unicastSource, vips, useVmac } = seat.instance
  if (unicastSource !== undefined) return [toBits(unicastSource.value)]
  const virtual = new Set(seat.host.model.instances.flatMap(each => each.vips.map(({ address }) => address)))
  const own = listOwn(seat).filter(each => !virtual.has(each) && !each.startsWith('127.'))
  if (familyOf(seat.instance) === 6)
    return useVmac
      ? []
      : own.filter(each => each.startsWith('fe80:')).map(each => toBits(each.replace(/%.*/, '')))
  const vip = vips.find(
    each => each.family === 4 && findDevice(seat.instance, each) === seat.instance.interface?.value,
  )
  const all = own.map(toBits)
  if (vip === undefined) return all
  const hostBits = BigInt(32 - Math.min(24, vip.prefix))
  const near = all.filter(each => each >> hostBits === toBits(vip.address) >> hostBits)
  return near.length > 0 ? near : all
}
