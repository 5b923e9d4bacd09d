/** Finds the VIPs that serve as the default gateway of real servers behind NAT. */

import { addressesOf } from '#addresses/address.ts'
import { formatService } from '#addresses/service.ts'
import { networkOf } from '#addresses/subnet.ts'
import { uniqueBy } from '#data/lists.ts'
import type { DescribedModel } from './configuration.ts'
import { servicesOf } from './services.ts'

/** The prefix length to assume if nothing shows it. */
export const usualPrefix = { 4: 24, 6: 64 } as const

/** Returns the prefix length of the network of a VIP. /32 and /128 do not show the network, so the usual length replaces them. */
export function findPrefix({ family, prefix }: { readonly family: 4 | 6; readonly prefix: number }): number {
  return prefix === (family === 4 ? 32 : 128) ? usualPrefix[family] : prefix
}

/** Maximum number of services in the result. One range of addresses can stand for millions. */
const maxServices: number = 20_000

const known = new WeakMap<DescribedModel, ReadonlyMap<string, readonly string[]>>()

/** Maps each virtual server with NAT to the VIPs in the network of its real servers. One of them is their gateway. */
export function gatewaysOf(model: DescribedModel): ReadonlyMap<string, readonly string[]> {
  return known.getOrInsertComputed(model, findGateways)
}

function findGateways(model: DescribedModel): Map<string, readonly string[]> {
  const vips = model.instances
    .flatMap(instance => instance.vips)
    .map(vip => ({
      address: vip.address,
      family: vip.family,
      prefix: findPrefix(vip),
      isGuess: vip.family === 4 && vip.prefix === 32,
    }))
  const networks = Map.groupBy(vips, ({ address, prefix }) => `${networkOf(address, prefix)} ${prefix}`)
  const sizes = uniqueBy(vips, vip => `${vip.family} ${vip.prefix}`)
  const gateways = new Map<string, readonly string[]>()
  for (const block of model.virtualServers) {
    const real = block.realServers.find(({ method }) => method === 'NAT')
    if (real === undefined) continue
    const near = sizes
      .filter(({ family }) => family === real.family)
      .flatMap(({ prefix }) => networks.get(`${networkOf(real.address, prefix)} ${prefix}`) ?? [])
    // The network of an IPv4 VIP with /32 is a guess. Such a VIP only counts if no other one fits.
    const certain = near.filter(({ isGuess }) => !isGuess)
    const addresses: string[] = addressesOf(certain.length > 0 ? certain : near)
    if (addresses.length === 0) continue
    for (const service of servicesOf(block).take(maxServices - gateways.size))
      gateways.set(formatService(service), addresses)
  }
  return gateways
}
