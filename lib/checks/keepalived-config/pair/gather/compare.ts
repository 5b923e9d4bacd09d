import { say } from '../../../../core/phrase.ts'
import type { DescribedInstance, DescribedModel } from '../../../../parsers/keepalived/configuration.ts'
import { directors } from '../directors.ts'
import { contrast, type Difference, difference, missing } from './difference.ts'
import { compareGroups } from './groups.ts'
import { compareInstances } from './instances.ts'
import { matchInstances } from './match.ts'
import { type Addresses, compareServers } from './servers.ts'

type Global = DescribedModel['global']
type SyncDaemon = NonNullable<Global['syncDaemon']>['value']

/** Where the configurations of two directors do not fit together. Compares passwords, but never shows them. */
export function compareModels(
  own: DescribedModel,
  peer: DescribedModel,
  addresses: Addresses = {},
): Difference[] {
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

function reportMissing({ name, routerId, mark }: DescribedInstance, has: 'own' | 'peer'): Difference {
  const subject = routerId === undefined ? name : `${name} (virtual_router_id ${routerId.value})`
  return missing('pair-instance', subject, { has, mark }, ': nobody takes over its VIPs')
}

function compareRouterIds({ routerId: own }: Global, { routerId: peer }: Global): Difference[] {
  if (own === undefined || own.value !== peer?.value) return []
  const text = say`router_id is ${own.value} on ${directors.both}`
  const hint = 'Write the name of its host on each director'
  return [difference('pair-host-name', text, hint, [own.mark, peer.mark], { value: own.value })]
}

function compareSyncDaemons(
  { syncDaemon: own }: Global,
  { syncDaemon: peer }: Global,
  pairs: readonly (readonly [DescribedInstance, DescribedInstance])[],
): Difference[] {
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
    return report(describeId(own.value), describeId(peer.value), 'Use the same id on both directors')
  const [here, there] = [describePlace(own.value), describePlace(peer.value)]
  if (here !== there) return report(here, there, 'Use the same group and port on both directors')
  // The same network may have another interface on the other host. The instances show which one.
  const [network, other] = [own.value.interface, peer.value.interface]
  const same = pairs.flatMap(([a, b]) => (a.interface?.value === network ? (b.interface?.value ?? []) : []))
  const isKnown = pairs.some(([, b]) => b.interface?.value === other)
  if (same.length === 0 || !isKnown || same.includes(other)) return []
  const text = say`${contrast('lvs_sync_daemon uses', network, other)}: these are two networks`
  const hint = say`Use ${same[0] ?? ''} on ${directors.peer}`
  return [difference(rule, text, hint, marks, { own: network, peer: other })]
}
