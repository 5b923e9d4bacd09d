import {
  type DescribedInstance,
  type DescribedModel,
  type InstancePair,
  matchInstances,
  type SyncGroup,
} from '@lvs/host/keepalived-conf'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { directors, opposite, type Side } from '../directors.ts'
import { contrast, difference, missing, type PeerDifference, useSame } from './difference.ts'
import { compareInstances } from './instances.ts'
import { type Addresses, compareServers } from './virtual-servers.ts'

type Global = DescribedModel['global']
type SyncDaemon = NonNullable<Global['syncDaemon']>['value']

/**
 * Returns the differences between the configurations of two directors that keep them from working together.
 * It compares passwords, but never shows them.
 */
export function compareModels(
  own: DescribedModel,
  peer: DescribedModel,
  addresses: Addresses = {},
): PeerDifference[] {
  const { pairs, ownOnly, peerOnly } = matchInstances(own.instances, peer.instances)
  return [
    ...compareRouterIds(own.global, peer.global),
    ...compareSyncDaemons(own.global, peer.global, pairs),
    ...ownOnly.map(each => reportMissing(each, 'own')),
    ...peerOnly.map(each => reportMissing(each, 'peer')),
    ...pairs.flatMap(([here, there]) => compareInstances(here, there)),
    ...compareGroups(own, peer, pairs),
    ...compareServers(own, peer, addresses),
  ]
}

function reportMissing({ name, routerId, mark }: DescribedInstance, has: Side): PeerDifference {
  const subject = routerId === undefined ? name : `${name} (virtual_router_id ${routerId.value})`
  return missing('pair-instance', subject, { has, mark }, ': nobody takes over its VIPs')
}

function compareRouterIds({ routerId: own }: Global, { routerId: peer }: Global): PeerDifference[] {
  if (own === undefined || own.value !== peer?.value) return []
  const text = say`router_id is ${own.value} on ${directors.both}`
  const hint = 'Write the name of its host on each director'
  return [difference('pair-host-name', text, hint, [own.mark, peer.mark], { value: own.value })]
}

function compareSyncDaemons(
  { syncDaemon: own }: Global,
  { syncDaemon: peer }: Global,
  pairs: readonly InstancePair[],
): PeerDifference[] {
  const rule = 'pair-sync-daemon'
  if (own === undefined || peer === undefined) {
    if (own === peer) return []
    const has = own === undefined ? 'peer' : 'own'
    return [missing(rule, 'lvs_sync_daemon', { has, mark: (own ?? peer)?.mark })]
  }
  const marks = [own.mark, peer.mark]
  const report = (here: string, there: string, hint: string) => [
    difference(rule, contrast('lvs_sync_daemon has', here, there), hint, marks, { own: here, peer: there }),
  ]
  const describeId = ({ id }: SyncDaemon) => (id === undefined ? 'no id' : `id ${id}`)
  const describePlace = ({ group = '224.0.0.81', port = 8848 }: SyncDaemon) => `group ${group} port ${port}`
  if (own.value.id !== peer.value.id)
    return report(describeId(own.value), describeId(peer.value), useSame('id'))
  const [here, there] = [describePlace(own.value), describePlace(peer.value)]
  if (here !== there) return report(here, there, useSame('group and port'))
  // The same network may have another interface on the other host. The instances show which one.
  const [network, other] = [own.value.interface, peer.value.interface]
  const same = pairs.flatMap(([a, b]) => (a.interface?.value === network ? (b.interface?.value ?? []) : []))
  const isKnown = pairs.some(([, b]) => b.interface?.value === other)
  if (same.length === 0 || !isKnown || same.includes(other)) return []
  const text = say`${contrast('lvs_sync_daemon uses', network, other)}: these are two networks`
  const hint = say`Use ${same[0] ?? ''} on ${directors.peer}`
  return [difference(rule, text, hint, marks, { own: network, peer: other })]
}

/** A sync group with its members by the names that they have on this director. */
interface MatchedGroup extends SyncGroup {
  readonly names: readonly string[]
}

/**
 * Compares the sync groups. Instances that move together on one director have to move together on the other.
 * The names of groups may differ.
 * Groups of one instance have no effect, and an instance that only one director has is reported elsewhere.
 */
function compareGroups(
  own: DescribedModel,
  peer: DescribedModel,
  pairs: readonly InstancePair[],
): PeerDifference[] {
  const here = listGroups(own, new Map(pairs.map(([a]) => [a.name, a.name])))
  const there = listGroups(peer, new Map(pairs.map(([a, b]) => [b.name, a.name])))
  const [ownKeys, peerKeys] = [new Set(here.map(keyOf)), new Set(there.map(keyOf))]
  const ownOnly = here.filter(group => !peerKeys.has(keyOf(group)))
  const peerOnly = there.filter(group => !ownKeys.has(keyOf(group)))
  return [
    ...ownOnly.map(group => {
      const other = peerOnly.find(matchedGroup => overlaps(matchedGroup, group))
      return reportGroups(describeGroup(group, 'own', other), group, other)
    }),
    ...peerOnly
      .filter(group => !ownOnly.some(matchedGroup => overlaps(matchedGroup, group)))
      .map(group => reportGroups(describeGroup(group, 'peer'), undefined, group)),
  ]
}

function listGroups({ syncGroups }: DescribedModel, names: ReadonlyMap<string, string>): MatchedGroup[] {
  return syncGroups
    .map(group => ({
      ...group,
      names: group.members.flatMap(({ value }) => names.get(value) ?? []).toSorted(),
    }))
    .filter(group => group.names.length > 1)
}

function keyOf({ names }: MatchedGroup): string {
  return names.join(' ')
}

function overlaps(a: MatchedGroup, b: MatchedGroup): boolean {
  return a.names.some(name => b.names.includes(name))
}

function describeGroup({ name, names }: MatchedGroup, has: Side, other?: MatchedGroup): Phrase {
  const lacks = directors[opposite(has)]
  const instead = other === undefined ? 'no such group' : `a group of ${joinWords(other.names)}`
  return say`the sync groups differ: ${name} has ${joinWords(names)} on ${directors[has]}, but ${lacks} has ${instead}`
}

function reportGroups(
  text: Phrase,
  group: MatchedGroup | undefined,
  peer: MatchedGroup | undefined,
): PeerDifference {
  const hint = 'Give both directors the same vrrp_sync_group'
  const values = { own: group?.name, peer: peer?.name }
  return difference('pair-sync-group', text, hint, [group?.mark, peer?.mark], values)
}
