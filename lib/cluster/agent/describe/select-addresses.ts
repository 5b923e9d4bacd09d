import { networkOf } from '../../../core/subnet.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import { mostListed } from '../../wire/description/description.ts'

/** The addresses for a description. Of too many, it keeps those that keepalived.conf names, and then their neighbours. */
export function selectAddresses(
  addresses: readonly string[],
  { instances, virtualServers }: Model,
): readonly string[] {
  if (addresses.length <= mostListed.addresses) return addresses
  const named = new Set([
    ...instances.flatMap(({ unicastSource, unicastPeers, vips }) => [
      ...[unicastSource ?? [], unicastPeers].flat().map(({ value }) => value),
      ...vips.map(({ address }) => address),
    ]),
    ...virtualServers.flatMap(({ realServers }) => realServers.map(({ address }) => address)),
  ])
  const placeOf = (address: string) => networkOf(address, address.includes(':') ? 64 : 24)
  const near = new Set([...named].map(placeOf))
  const ranked = new Set([
    ...addresses.filter(each => named.has(each)),
    ...addresses.filter(each => near.has(placeOf(each))),
    ...addresses,
  ])
  return [...ranked].slice(0, mostListed.addresses)
}
