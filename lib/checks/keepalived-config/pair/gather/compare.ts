import { formatEndpoint } from '@lvs/host/addresses'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVirtualServer,
  findTwinMarks,
  type InstancePair,
  listOwnServers,
  matchInstances,
  type SyncGroup,
  type VirtualServerTarget,
} from '@lvs/host/keepalived-conf'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { directors, opposite, type Side } from '../directors.ts'
import { contrast, difference, missing, type PeerDifference, pairUp, useSame } from './difference.ts'
import { compareInstances } from './instances.ts'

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

/** The own addresses of the two directors, as far as they are known. */
type Addresses = Readonly<Partial<Record<Side, readonly string[]>>>

/** A service of a director: one target of a virtual server. */
interface NamedTarget {
  readonly name: string
  readonly server: DescribedVirtualServer
  readonly target: VirtualServerTarget
}

/** Compares virtual servers service by service: one director may have them in a group, the other one by one. */
function compareServers(own: DescribedModel, peer: DescribedModel, addresses: Addresses): PeerDifference[] {
  // Two directors may use different firewall marks for the same service. This maps the mark of the peer to the own one.
  const twins = new Map(
    findTwinMarks(own, peer).map(mark => [nameMark(mark.peer, mark.family), nameMark(mark.own, mark.family)]),
  )
  const { both, surplus } = pairUp(
    listServices(own),
    listServices(peer),
    ({ name }) => twins.get(name) ?? name,
  )
  // Each pair of virtual servers is compared once, however many services they share.
  const seen = new Map<DescribedVirtualServer, Set<DescribedVirtualServer>>()
  const pairs = both.filter(([a, b]) => {
    const others = seen.getOrInsertComputed(a.server, () => new Set())
    return !others.has(b.server) && others.add(b.server)
  })
  return [
    ...pairs.flatMap(([a, b]) => {
      const [here, there] =
        listOwnServers([
          { block: a.server, model: own, addresses: addresses.own },
          { block: b.server, model: peer, addresses: addresses.peer },
        ]) ?? []
      const other = here === undefined ? b.server : replaceAddress(b.server, there, here)
      return [...compareSettings(a.name, a.server, other), ...compareRealServers(a.name, a.server, other)]
    }),
    ...surplus.map(({ item: { name, target }, has }) =>
      missing('pair-virtual-server', `virtual server ${name}`, { has, mark: target.mark }),
    ),
  ]
}

/**
 * Replaces the address of a server in a virtual server.
 * If each director has itself as a server, the two addresses mean the same.
 */
function replaceAddress(
  block: DescribedVirtualServer,
  old: string | undefined,
  address: string,
): DescribedVirtualServer {
  const { realServers, sorryServer } = block
  return {
    ...block,
    realServers: realServers.map(server => (server.address === old ? { ...server, address } : server)),
    sorryServer: sorryServer && sorryServer.address === old ? { ...sorryServer, address } : sorryServer,
  }
}

function nameMark(mark: number, family: 4 | 6): string {
  return `fwmark ${mark}${family === 6 ? ' (IPv6)' : ''}`
}

function listServices({ virtualServers }: DescribedModel): NamedTarget[] {
  return virtualServers.flatMap(server =>
    server.targets.map(target => ({ name: nameOf(server, target), server, target })),
  )
}

function nameOf({ protocol }: DescribedVirtualServer, target: VirtualServerTarget): string {
  if (target.kind === 'fwmark') return nameMark(target.fwmark, target.family)
  const { first, last, port } = target
  return `${protocol} ${formatEndpoint(first, port)}${first === last ? '' : ` to ${last}`}`
}

function compareSettings(
  name: string,
  own: DescribedVirtualServer,
  peer: DescribedVirtualServer,
): PeerDifference[] {
  const [here, there] = [settingsOf(own), settingsOf(peer)]
  return Object.entries(here).flatMap(([setting, value]) => {
    const other = there[setting] ?? ''
    if (value === other) return []
    const text = contrast(`${setting} of virtual server ${name} is`, value, other)
    const hint = useSame('setting')
    return difference('pair-setting', text, hint, [own.mark, peer.mark], { setting, own: value, peer: other })
  })
}

/** Returns all settings that decide how a virtual server balances, as the output names them. */
function settingsOf(server: DescribedVirtualServer): Readonly<Record<string, string>> {
  const { scheduler, flags, persistence, quorum, hysteresis, onePacket, haSuspend, sorryServer } = server
  const { timeout, granularity, engine = '' } = persistence ?? {}
  return {
    lb_algo: [scheduler, ...flags].join(' '),
    persistence:
      persistence === undefined ? 'off' : `${timeout} s with granularity ${granularity} ${engine}`.trimEnd(),
    quorum: `${quorum} with hysteresis ${hysteresis}`,
    ops: onePacket ? 'on' : 'off',
    ha_suspend: haSuspend ? 'on' : 'off',
    sorry_server:
      sorryServer === undefined
        ? 'missing'
        : `${formatEndpoint(sorryServer.address, sorryServer.port)} with ${sorryServer.method}`,
  }
}

const serverSettings = [
  { key: 'method', setting: 'forwarding method', rule: 'pair-forwarding' },
  { key: 'weight', setting: 'weight', rule: 'pair-setting' },
] as const

function compareRealServers(
  service: string,
  own: DescribedVirtualServer,
  peer: DescribedVirtualServer,
): PeerDifference[] {
  const { both, surplus } = pairUp(own.realServers, peer.realServers, endpointOf)
  const describe = (server: DescribedRealServer) => `real server ${endpointOf(server)} of ${service}`
  return [
    ...both.flatMap(([here, there]) =>
      serverSettings.flatMap(({ key, setting, rule }) => {
        if (here[key] === there[key]) return []
        const text = contrast(`${describe(here)} has ${setting}`, here[key], there[key])
        const values = { setting, own: here[key], peer: there[key] }
        const hint = useSame(setting)
        return difference(rule, text, hint, [here.mark, there.mark], values)
      }),
    ),
    ...surplus.map(({ item, has }) => ({
      ...missing('pair-real-server', describe(item), { has, mark: item.mark, within: { own, peer } }),
      affected: [item.mark],
    })),
  ]
}

function endpointOf({ address, port }: DescribedRealServer): string {
  return formatEndpoint(address, port)
}
