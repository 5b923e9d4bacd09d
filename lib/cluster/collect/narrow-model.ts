/** Narrows the saved configuration of a silent director to what the other directors still have. */

import {
  type DescribedModel,
  type DescribedVirtualServer,
  findTwinMarks,
  isOwnServer,
  matchInstances,
} from '@lvs/host/keepalived-conf'
import { vipsOf } from '@lvs/objects/plan'

/**
 * Removes from the old model of a silent director what the other directors have dropped since. If that is nothing, returns `old`.
 * It keeps the instances, and the virtual servers on VIPs, about which no other director knows anything.
 * @param current the models of the directors that have responded
 * @param addresses those of the silent director
 */
export function narrowModel(
  old: DescribedModel,
  current: readonly DescribedModel[],
  addresses?: readonly string[],
): DescribedModel {
  if (current.length === 0) return old
  const paired = new Set(
    current.flatMap(each => matchInstances(old.instances, each.instances).pairs.map(([own]) => own)),
  )
  const blocks = current.flatMap(({ virtualServers }) => virtualServers)
  const vips = new Set(current.flatMap(({ instances }) => instances.flatMap(vipsOf)))
  const knownVips = new Set([...vips, ...[...paired].flatMap(vipsOf), ...blocks.map(placeOf)])
  const members = new Set(
    blocks.flatMap(block => block.realServers.map(({ address }) => `${keyOf(block)} ${address}`)),
  )
  const keys = new Set(blocks.map(keyOf))
  // Keep what differs between directors by design: the director as its own real server, and its number for a firewall mark.
  const isOwn = (block: DescribedVirtualServer, address: string): boolean =>
    isOwnServer(address, { block, model: old, addresses }) &&
    blocks.some(
      other => keyOf(other) === keyOf(block) && other.realServers.length === block.realServers.length,
    )
  const twins = new Set(current.flatMap(each => findTwinMarks(old, each).map(({ own }) => own)))
  const isTwin = ({ targets }: DescribedVirtualServer): boolean =>
    targets.some(target => target.kind === 'fwmark' && twins.has(target.fwmark))
  let isNarrowed = false
  const keep = <Item>(items: readonly Item[], isKept: (item: Item) => boolean) => {
    const kept = items.filter(isKept)
    isNarrowed ||= kept.length < items.length
    return kept
  }
  const instances = old.instances.map(instance =>
    paired.has(instance)
      ? { ...instance, vips: keep(instance.vips, ({ address }) => vips.has(address)) }
      : instance,
  )
  const virtualServers = keep(
    old.virtualServers,
    block => keys.has(keyOf(block)) || isTwin(block) || !knownVips.has(placeOf(block)),
  ).map(block => ({
    ...block,
    realServers: keep(
      block.realServers,
      ({ address }) =>
        !keys.has(keyOf(block)) || members.has(`${keyOf(block)} ${address}`) || isOwn(block, address),
    ),
  }))
  return isNarrowed ? { ...old, instances, virtualServers } : old
}

function keyOf({ name, protocol }: DescribedVirtualServer): string {
  return `${protocol} ${name}`
}

/** Returns the first VIP of a virtual server. The VIPs of firewall marks are unknown, so all marks count as one. */
function placeOf({ targets: [first] }: DescribedVirtualServer): string {
  return first?.kind === 'address' ? first.first : 'fwmark'
}
