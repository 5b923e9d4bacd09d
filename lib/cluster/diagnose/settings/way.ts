/** How near a setting lies to the way of the failing clients. It only orders facts, and proves nothing. */
import { shortenKey } from '../../../core/service.ts'
import { type SettingKind, wordOfSetting } from '../../../core/setting.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Service } from '../../model/parts.ts'
import type { Statement } from '../../model/problem.ts'
import type { OnHosts } from '../../model/settings/changes.ts'
import { findRule, hasTrait } from '../../rules/rule-index.ts'
import type { SectionDifference } from '../../wire/settings/pack.ts'
import type { Fault } from '../fault.ts'

export interface Way {
  /** The hosts that the checks name. */
  readonly failing: ReadonlySet<string>
  /** These, and the others that the clients pass. */
  readonly hosts: ReadonlySet<string>
  /** The real servers of the same services that no check names. */
  readonly siblings: ReadonlySet<string>
  /** The addresses, ports and names of all that fails. */
  readonly words: ReadonlySet<string>
  /** The services, pools and websites that work. */
  readonly working: ReadonlySet<string>
  /** The rule of the cause is about such settings. */
  readonly blamed: readonly SettingKind[]
  readonly usesIpv6: boolean
}

export function findWay({ cause, alike, consequences }: Fault, cluster: Cluster): Way {
  const { index, findVip } = cluster
  const all: Statement[] = [...alike, ...consequences]
  const services: Service[] = [...new Set(all.flatMap(each => [...(each.services ?? [])]))]
  const vips: string[] = [
    ...new Set([...all.flatMap(each => [...(each.vips ?? [])]), ...services.flatMap(each => each.vip ?? [])]),
  ]
  const servers = new Set(all.flatMap(each => [...(each.servers ?? [])]))
  const behind = new Set(services.flatMap(each => index.serversOf(each)))
  const failing = servers.union(new Set(alike.flatMap(({ host, peer }) => [host, peer ?? host])))
  const pools = cluster.trees.flatMap(each => each.pools)
  const named: string[] = [
    ...all.flatMap(({ about }) => Object.values(about).flat()),
    ...vips,
    ...cluster.realServers.flatMap(({ name, addresses }) => (servers.has(name) ? addresses : [])),
    ...pools.flatMap(pool =>
      pool.servers.flatMap(({ name, address }) => (servers.has(name) ? [address, pool.name] : [])),
    ),
  ]
  const words = new Set(
    named
      .join(' ')
      .replace(/\b(?:TCP|UDP) /g, '')
      .match(wordOfSetting),
  )
  const others: Service[] =
    services.length === 0 ? [] : [...new Set(cluster.services).difference(new Set(services))]
  const otherPools = all.some(({ about }) => about.pools) ? pools.filter(({ name }) => !words.has(name)) : []
  return {
    failing,
    hosts: new Set([
      ...failing,
      ...vips.flatMap(each => findVip(each).holders),
      ...(servers.size > 0 ? [] : behind),
    ]),
    siblings: servers.size > 0 ? behind.difference(servers) : new Set(),
    words,
    working: new Set([...others.map(({ key }) => shortenKey(key)), ...otherPools.map(({ name }) => name)]),
    blamed: hasTrait(cause.values.reason ?? cause.rule, 'certificate')
      ? ['certificate']
      : (findRule(cause.check, cause.rule)?.blames ?? []),
    usesIpv6: (vips.length > 0 ? vips : cluster.vips.map(({ address }) => address)).some(each =>
      each.includes(':'),
    ),
  }
}

/** A listener or a start usually follows from another change, and most sysctls only tune. */
const weights: Readonly<Record<SettingKind, number>> = {
  name: 4,
  keepalived: 4,
  proxy: 4,
  filter: 4,
  link: 4,
  ipvs: 3,
  address: 3,
  route: 3,
  sysctl: 2,
  program: 2,
  listener: 0,
  certificate: 0,
}

/** A higher number comes first. */
export function rate(difference: OnHosts<SectionDifference>, way: Way): number {
  const { kind, name, hosts } = difference
  const isOn = (some: ReadonlySet<string>): boolean => hosts.some(each => some.has(each))
  const reasons: readonly (readonly [applies: boolean, points: number])[] = [
    [isOn(way.hosts), 4],
    [isOn(way.failing), 1],
    [isOn(way.failing) && way.blamed.includes(kind), 3],
    [namesFailing(difference, way), 2],
    [isOn(way.siblings), -3],
    [isBeside(difference, way), -5],
    [name === 'start', -2],
  ]
  return reasons.reduce((sum, [applies, points]) => sum + (applies ? points : 0), weights[kind])
}

export function namesFailing(
  { kind, within, name, before = '', after = '' }: SectionDifference,
  { words }: Way,
): boolean {
  const own: string[] = [...within, name, before, after].join(' ').match(wordOfSetting) ?? []
  // Elsewhere, a number is seldom a port.
  return own.some(word => words.has(word) && (kind === 'filter' || !/^\d+$/.test(word)))
}

/** It belongs to another service, pool or address family. */
export function isBeside({ within: [outer], name }: SectionDifference, { working, usesIpv6 }: Way): boolean {
  return (
    (outer !== undefined && working.has(outer.split(' ').at(-1) ?? '')) ||
    (!usesIpv6 && /ipv6|ip6|::/i.test(name))
  )
}
