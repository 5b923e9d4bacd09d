import { networkOf } from '../../core/subnet.ts'
import type { DescribedModel } from '../../parsers/keepalived/configuration.ts'
import { poolsOf } from './pool.ts'

const known = new WeakMap<DescribedModel, ReadonlyMap<string, readonly string[]>>()

/** For each virtual server with NAT: the VIPs in the network of its real servers. One of them is their gateway. */
export function gatewaysOf(model: DescribedModel): ReadonlyMap<string, readonly string[]> {
  return known.getOrInsertComputed(model, findGateways)
}

function findGateways(model: DescribedModel): Map<string, readonly string[]> {
  // A prefix of a single address says nothing about the network, but networks of IPv6 have 64 bits.
  const vips = model.instances
    .flatMap(instance => instance.vips)
    .filter(({ family, prefix }) => family === 6 || prefix < 32)
    .map(({ address, family, prefix }) => ({ address, family, prefix: prefix === 128 ? 64 : prefix }))
  const networks = Map.groupBy(vips, ({ address, prefix }) => `${networkOf(address, prefix)} ${prefix}`)
  const sizes = [...new Map(vips.map(each => [`${each.family} ${each.prefix}`, each])).values()]
  const gateways = new Map<string, readonly string[]>()
  for (const { key, members } of poolsOf({ model }).values()) {
    const real = members.find(each => each.real?.method === 'NAT')?.real
    if (real === undefined) continue
    const near = sizes
      .filter(({ family }) => family === real.family)
      .flatMap(({ prefix }) => networks.get(`${networkOf(real.address, prefix)} ${prefix}`) ?? [])
    if (near.length > 0)
      gateways.set(
        key,
        near.map(({ address }) => address),
      )
  }
  return gateways
}
