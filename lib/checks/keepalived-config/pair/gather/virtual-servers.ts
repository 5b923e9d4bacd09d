/** Compares the virtual servers and real servers of two directors. */

import { formatEndpoint } from '@lvs/host/addresses'
import {
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVirtualServer,
  findTwinMarks,
  listOwnServers,
  type VirtualServerTarget,
} from '@lvs/host/keepalived-conf'
import type { Side } from '../directors.ts'
import { contrast, difference, missing, type PeerDifference, pairUp, useSame } from './difference.ts'

/** The own addresses of the two directors, as far as they are known. */
export type Addresses = Readonly<Partial<Record<Side, readonly string[]>>>

/** A service of a director: one target of a virtual server. */
interface NamedTarget {
  readonly name: string
  readonly server: DescribedVirtualServer
  readonly target: VirtualServerTarget
}

/** Compares virtual servers service by service: one director may have them in a group, the other one by one. */
export function compareServers(
  own: DescribedModel,
  peer: DescribedModel,
  addresses: Addresses,
): PeerDifference[] {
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
