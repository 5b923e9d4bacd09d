import { matchInstances } from '../../checks/keepalived-config/pair/gather/match.ts'
import type { DescribedModel, DescribedVirtualServer } from '../../parsers/keepalived/configuration.ts'

/**
 * Removes from the old model of a silent director what the others have given up since. It keeps only those instances and
 * VIPs about which no other director knows anything. Returns the same object if nothing was removed.
 * @param current the models of the directors that have answered
 */
export function narrowModel(old: DescribedModel, current: readonly DescribedModel[]): DescribedModel {
  if (current.length === 0) return old
  const shared = new Set(
    current.flatMap(each => matchInstances(old.instances, each.instances).pairs.map(([own]) => own)),
  )
  const blocks = current.flatMap(({ virtualServers }) => virtualServers)
  const vips = new Set(
    current.flatMap(({ instances }) => instances.flatMap(each => each.vips.map(({ address }) => address))),
  )
  const covered = new Set([
    ...vips,
    ...[...shared].flatMap(each => each.vips.map(({ address }) => address)),
    ...blocks.map(placeOf),
  ])
  const members = new Set(
    blocks.flatMap(block => block.realServers.map(({ address }) => `${keyOf(block)} ${address}`)),
  )
  const keys = new Set(blocks.map(keyOf))
  let isNarrowed = false
  const keep = <Item>(items: readonly Item[], isKept: (item: Item) => boolean) => {
    const kept = items.filter(isKept)
    isNarrowed ||= kept.length < items.length
    return kept
  }
  const instances = old.instances.map(each =>
    shared.has(each) ? { ...each, vips: keep(each.vips, ({ address }) => vips.has(address)) } : each,
  )
  const virtualServers = keep(
    old.virtualServers,
    block => keys.has(keyOf(block)) || !covered.has(placeOf(block)),
  ).map(block => ({
    ...block,
    realServers: keep(
      block.realServers,
      ({ address }) => !keys.has(keyOf(block)) || members.has(`${keyOf(block)} ${address}`),
    ),
  }))
  return isNarrowed ? { ...old, instances, virtualServers } : old
}

function keyOf({ name, protocol }: DescribedVirtualServer): string {
  return `${protocol} ${name}`
}

/** Its first VIP. Nobody knows the VIPs of firewall marks, so they count as one. */
function placeOf({ targets: [first] }: DescribedVirtualServer): string {
  return first?.kind === 'address' ? first.first : 'fwmark'
}
