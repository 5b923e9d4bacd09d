/** The way of the clients that a fault hurts, or would hurt. */
import { locateDefect } from '../../../balancers/defect.ts'
import { shortenKey } from '../../../core/service.ts'
import { type SettingKind, wordOfSetting } from '../../../core/setting.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Fault } from '../../model/fault.ts'
import type { Service } from '../../model/parts.ts'
import type { Problem } from '../../model/problem.ts'
import { findRule, hasTrait } from '../../rules/rule-index.ts'
import type { SectionDifference } from '../../wire/settings/pack.ts'
import type { GoodLook } from '../../wire/settings/schema.ts'
import { hasTakenOver } from './past.ts'

export interface Way {
  /** The hosts that the checks name. */
  readonly failing: ReadonlySet<string>
  /** These, and the others that the clients pass. */
  readonly hosts: ReadonlySet<string>
  /** The real servers of the same services that no check names. */
  readonly siblings: ReadonlySet<string>
  /** The directors that have served the clients before a failover. */
  readonly former: ReadonlySet<string>
  /** Clients get wrong answers, so their packets pass. */
  readonly isAnswered: boolean
  /** A proxy gets no packet through to its servers. */
  readonly isCut: boolean
  /** The addresses, ports and names of all that fails. */
  readonly words: ReadonlySet<string>
  /** The services, pools and websites that work. */
  readonly working: ReadonlySet<string>
  /** The rule of the cause is about such settings. */
  readonly blamed: readonly SettingKind[]
  readonly usesIpv6: boolean
}

const answers = ['error answer', 'answered', 'wrong content'] as const

export function findWay(
  { cause, alike, consequences, hurting }: Fault,
  good: GoodLook | undefined,
  cluster: Cluster,
): Way {
  const { index, findVip } = cluster
  // A symptom of two faults is only among the consequences of the first.
  const all: Problem[] = [...alike, ...consequences, ...hurting]
  const services: Service[] = [...new Set(all.flatMap(each => [...(each.services ?? [])]))]
  const vips: string[] = [
    ...new Set([...all.flatMap(each => [...(each.vips ?? [])]), ...services.flatMap(each => each.vip ?? [])]),
  ]
  const servers = new Set(all.flatMap(each => [...(each.servers ?? [])]))
  const behind = new Set(services.flatMap(each => index.serversOf(each)))
  // A director only witnesses the fault of one real server.
  const reporters = alike.filter(
    ({ place, rule, shows }) =>
      (place === 'director' || place === 'real server') && rule !== 'server-outlier' && shows !== 'answers',
  )
  const failing = servers.union(new Set(reporters.flatMap(({ host, peer }) => [host, peer ?? host])))
  const successors = cluster.directors.flatMap(({ name }) =>
    good && hasTakenOver(name, good, cluster) ? name : [],
  )
  const former =
    successors.length === 0 ? [] : (good?.active.filter(each => !cluster.findDirector(each)?.isActive) ?? [])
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
      ...successors,
      ...alike.flatMap(({ place, host }) => (place === 'director' ? host : [])),
      // Without a holder, each director may be at fault.
      ...vips.flatMap(each =>
        findVip(each).holders.length > 0 ? findVip(each).holders : cluster.directors.map(({ name }) => name),
      ),
      ...(servers.size > 0 ? [] : behind),
    ]),
    siblings: servers.size > 0 ? behind.difference(servers) : new Set(),
    former: new Set(former),
    isAnswered: all.some(({ rule, values }) => answers.some(trait => hasTrait(values.reason ?? rule, trait))),
    isCut: cause.values.defect !== undefined && locateDefect(cause.values.defect) === 'way',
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
