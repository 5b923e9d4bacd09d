import {
  type DescribedModel,
  type DescribedVirtualServer,
  findTwinMarks,
  isOwnServer,
  matchInstances,
} from '@lvs/checks/parsers'
import type { Outcome } from '@lvs/checks/probe'
import { type DirectorSource, vipsOf } from '#site/file/directors.ts'
import type { Description } from '#wire/description/description.ts'

/** All that may tell what a director has. */
export interface SourceClues {
  /** As the site file or the command line names it, with its copy if it has one. */
  readonly named: DirectorSource
  /** Its last known description. The time is in milliseconds since the epoch. */
  earlier?: { readonly description: Description; readonly time: number }
  /** undefined while it has not answered. */
  answer?: Outcome<Description>
}

/** The director wins. If it does not answer, the newer of its last known description and its copy counts. */
export function chooseSource({ named, earlier, answer }: SourceClues, now: number): DirectorSource {
  const fresh = answer?.ok ? answer.value : undefined
  const silence = answer?.ok === false ? answer : undefined
  const use = (description: Description) => ({ ...named, description, model: description.model })
  if (earlier !== undefined) {
    const { description, time } = earlier
    const age = Math.max(0, now - time) / 1000
    if (fresh === undefined && time >= (named.copy?.modified ?? 0))
      return { ...use(description), age, silence, ...(answer === undefined && { isAwaited: true }) }
    // Somebody has edited the file, but keepalived still uses what it had then.
    if (fresh?.loaded === 'no' && description.loaded !== 'no' && age < (fresh.loadedAgo ?? 0))
      return {
        ...use({ ...description, loaded: 'no', manager: fresh.manager, edited: fresh }),
        age,
        isCurrent: true,
        next: fresh.model,
      }
    // Without a process, the agent can only guess the path.
    if (fresh?.loaded === 'stopped' && fresh.file !== description.file) return { ...use(description), age }
  }
  return fresh === undefined ? { ...named, silence } : { ...use(fresh), isCurrent: true }
}

/**
 * Removes from the old model of a silent director what the others have given up since. It keeps only those instances and
 * VIPs about which no other director knows anything. Returns the same object if nothing was removed.
 * @param current the models of the directors that have answered
 * @param addresses those of the silent director
 */
export function narrowModel(
  old: DescribedModel,
  current: readonly DescribedModel[],
  addresses?: readonly string[],
): DescribedModel {
  if (current.length === 0) return old
  const shared = new Set(
    current.flatMap(each => matchInstances(old.instances, each.instances).pairs.map(([own]) => own)),
  )
  const blocks = current.flatMap(({ virtualServers }) => virtualServers)
  const vips = new Set(current.flatMap(({ instances }) => instances.flatMap(vipsOf)))
  const covered = new Set([...vips, ...[...shared].flatMap(vipsOf), ...blocks.map(placeOf)])
  const members = new Set(
    blocks.flatMap(block => block.realServers.map(({ address }) => `${keyOf(block)} ${address}`)),
  )
  const keys = new Set(blocks.map(keyOf))
  // The others never had these: the director itself as its server, and its number for a firewall mark.
  const isOwn = (block: DescribedVirtualServer, address: string): boolean =>
    isOwnServer(address, { block, model: old, addresses }) &&
    blocks.some(
      other => keyOf(other) === keyOf(block) && other.realServers.length === block.realServers.length,
    )
  const twins = new Set(current.flatMap(each => findTwinMarks(old, each).map(({ own }) => own)))
  const isTwin = ({ targets }: DescribedVirtualServer): boolean =>
    targets.some(each => each.kind === 'fwmark' && twins.has(each.fwmark))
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
    block => keys.has(keyOf(block)) || isTwin(block) || !covered.has(placeOf(block)),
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

/** Its first VIP. Nobody knows the VIPs of firewall marks, so they count as one. */
function placeOf({ targets: [first] }: DescribedVirtualServer): string {
  return first?.kind === 'address' ? first.first : 'fwmark'
}
