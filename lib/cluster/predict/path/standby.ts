/** A request only proves the network of the holder. That proof also holds for a standby with the same settings. */

import { familyOf, fix, inspect, type SettingKind } from '@lvs/checks/core'
import { findScript } from '@lvs/checks/parsers'
import { findDevice } from '@lvs/checks/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import type { ClusterSettings } from '#model/settings/settings.ts'
import { describeDifference } from '#model/settings/words.ts'
import { isServing, type Member, poolsOf } from '#simulation/ipvs/pool.ts'
import { translateKey } from '#simulation/ipvs/twins.ts'
import { writeCommandLine } from '#site/options/command-line.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import { findSimulated } from '../moves.ts'
import { doubt } from './evidence.ts'
import { type Hop, type Visit, yes } from './hop.ts'
import { type Effect, findEffect, type Path } from './path.ts'

const ofNetwork: readonly SettingKind[] = ['link', 'address', 'route', 'sysctl', 'filter']

/** Each service of each failure asks for them. */
const known = new WeakMap<ClusterSettings, Map<string, readonly SectionDifference[]>>()

export function compareNetworks(
  { settings }: Cluster,
  holder: string,
  host: string,
): readonly SectionDifference[] {
  return known
    .getOrInsertComputed(settings, () => new Map())
    .getOrInsertComputed(
      `${holder} ${host}`,
      () => settings.compare(settings.of(holder, ofNetwork), settings.of(host, ofNetwork)).differences,
    )
}

export function checkNetwork(visit: Visit): Hop {
  const { cluster, service, director, from } = visit
  const { name: host } = director
  const [holder = host] = from
  const vip: string | undefined = visit.vip ?? cluster.vips[0]?.address
  if (service === undefined || service.isUnused || vip === undefined || from.includes(host)) return yes
  // After a restart, the VIP returns to the director that has it now.
  if (visit.isProven || cluster.findVip(vip).holders.includes(host)) return yes
  if (![holder, host].every(each => cluster.settings.hasSent(each))) return yes
  const differences: readonly SectionDifference[] = compareNetworks(cluster, holder, host)
  if (differences.length === 0) return yes
  const path: Path = describePath(visit, service, vip)
  const found = differences.flatMap(difference => {
    const effect: Effect | undefined = findEffect(difference, path)
    return effect === undefined ? [] : { difference, effect }
  })
  const worst = found.find(({ effect }) => effect.is === 'stops') ?? found[0]
  if (worst === undefined) return yes
  const { difference, effect } = worst
  const because: string = describeDifference(difference, holder, host, cluster.ended)
  const isScripted: boolean = difference.kind !== 'link' && findScript(director.model.instances) !== undefined
  const diff: string = writeCommandLine('diff', cluster.naming)
  // The holder may be the wrong one, although it answers our request.
  const compare = inspect('Find the wrong setting', diff)
  const reason = { id: 'network differs', host, because, actions: [compare] } as const
  if (effect.is === 'stops' && !isScripted) {
    const describe = (names: string): string => `${host} takes over, but cannot serve ${effect.whom} ${names}`
    const actions = [fix(`Correct this setting on ${host}, also in the files for its next boot`)]
    return { is: 'no', reason: { ...reason, actions, describe } }
  }
  const describe = (names: string): string => `it is unknown whether ${host} serves all clients of ${names}`
  const ofScript =
    isScripted &&
    ({
      id: 'network by script',
      because: `${because}. A notify script may change that`,
      actions: [],
    } as const)
  return { is: 'unknown', reason: { ...reason, ...ofScript, describe, isUntestable: true } }
}

/** A health check goes to the own address of a real server, so it passes with each forwarding method. */
export function checkMethod({ cluster, service, director, after, from, isProven }: Visit): Hop {
  const { name: host } = director
  const holder = findSimulated(cluster.situation, from[0] ?? '')
  // The prediction of a reload asks the real servers about a new method.
  const hasNewFile: boolean =
    after.model !== director.model || holder?.model !== cluster.findDirector(from[0])?.model
  if (service === undefined || holder === undefined || from.includes(host) || isProven || hasNewFile)
    return yes
  const proven = new Map(
    poolsOf(holder)
      .get(service.key)
      ?.members.map(({ address, real }) => [address, real?.method]),
  )
  const other: Member | undefined = poolsOf(after)
    .get(translateKey(service.key, after, cluster.situation))
    ?.members.filter(isServing)
    .find(({ address, real }) => real && real.method !== (proven.get(address) ?? real.method))
  if (other === undefined) return yes
  const because: string = `${host} forwards to ${other.address} with ${other.real?.method}, but ${holder.name} with ${proven.get(other.address)}. No health check tests that`
  return doubt(host, 'method differs', because, { actions: [fix('Use the same lb_kind on all directors')] })
}

function describePath({ cluster: { settings }, director }: Visit, service: Service, vip: string): Path {
  const { name: host, model, addresses } = director
  const servers: string[] = service.servers.map(({ address }) => address)
  const methods = new Set(service.servers.map(({ method }) => method))
  const kind = service.scheduler === undefined ? 'program' : methods.has('NAT') ? 'NAT' : 'direct'
  const ofVip = model.instances.flatMap(instance =>
    instance.vips.flatMap(each => (each.address === vip && findDevice(instance, each)) || []),
  )
  const ofServers: string[] = servers.flatMap(each => settings.findOwnSubnet(host, each)?.device ?? [])
  const filtersSenders: boolean = settings
    .list(host, 'sysctl')
    .some(
      ({ name, value }) =>
        value !== '0' && ['all', ...ofVip].some(each => name.endsWith(`.${each}.rp_filter`)),
    )
  const isMarked: boolean = service.key.startsWith('FWM')
  const isServer: boolean = servers.some(each => addresses.includes(each))
  return {
    vip,
    servers,
    kind,
    isServer,
    isMarked,
    ports: service.port && !isMarked ? [service.port, ...service.servers.map(({ port }) => port)] : [],
    devices: [...ofVip, ...ofServers],
    needsRoute: kind !== 'direct' || methods.has('TUN') || filtersSenders || isServer,
    hasDefaultRoute: settings
      .list(host, 'route')
      .some(({ name, value }) => name === 'route default' && value.includes(':') === (familyOf(vip) === 6)),
  }
}
