/**
 * Computes the hosts, services and names that the clients of a fault depend on.
 * The search for suspects uses them to decide which changed settings matter.
 */

import { locateDefect, type Pool, type Server, splitAddress, sumPresent } from '@lvs/checks/balancers'
import { addressesOf, namesOf, type SettingKind, shortenKey, unique } from '@lvs/checks/core'
import type { ClusterComponent } from '@lvs/checks/rules'
import { withoutChecksum, wordOfSetting } from '#core/setting-values.ts'
import { findRule, hasTrait } from '#rules/rule-index.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import { isFailing } from '../../evidence/clients.ts'
import type { Fault } from '../../fault.ts'
import type { Service } from '../../parts.ts'
import type { Problem } from '../../problem.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'
import { hasTakenOver } from './recent-changes.ts'

/** The path of the clients that a fault affects, or would affect. */
export interface FaultPath {
  /** The hosts that the checks name. */
  readonly failing: ReadonlySet<string>
  /** The failing hosts, and the other hosts that the clients pass through. */
  readonly hosts: ReadonlySet<string>
  /** The real servers that a check names, or whose own traffic fails. */
  readonly failingServers: readonly string[]
  /** The real servers of the same services that no check names. */
  readonly siblings: ReadonlySet<string>
  /** The directors that have taken over since the last good snapshot. */
  readonly successors: readonly string[]
  /** True if clients get wrong responses, which proves that their packets pass. */
  readonly isAnswered: boolean
  /** True if the response may come from a proxy that cannot reach its servers. */
  readonly isGatewayError: boolean
  /** Where the defect of a backend lies, if a backend is the cause. */
  readonly defect: ReturnType<typeof locateDefect> | undefined
  /** True if a failing director still reaches other servers. */
  readonly reachesOthers: boolean
  /** True if the fault concerns VRRP, or which director holds a VIP. */
  readonly isOfElection: boolean
  readonly services: readonly Service[]
  /** The addresses, ports and names of everything that fails. */
  readonly words: ReadonlySet<string>
  /** The addresses of the failing servers, or else of all servers of these services. */
  readonly endpoints: readonly { readonly host?: string | undefined; readonly port?: number | undefined }[]
  /** The services, pools and websites that work. */
  readonly working: ReadonlySet<string>
  /** The kinds of settings that the rule of the cause blames. */
  readonly blamed: readonly SettingKind[]
  readonly usesIpv6: boolean
}

const answers = ['error answer', 'wrong content'] as const
const ofElection: readonly ClusterComponent[] = [
  'file',
  'keepalived',
  'tracker',
  'instance',
  'adverts',
  'holder',
  'sole owner',
  'roles',
  'VIP',
]

export function findFaultPath(
  { cause, alike, consequences, hurting: affecting }: Fault,
  good: GoodSnapshot | undefined,
  context: FaultContext,
): FaultPath {
  const { index, findVip } = context
  // A symptom of two faults is only among the consequences of the first.
  const all: Problem[] = [...alike, ...consequences, ...affecting]
  const services: Service[] = unique(all.flatMap(problem => [...(problem.services ?? [])]))
  const vips: string[] = unique([
    ...all.flatMap(problem => [...(problem.vips ?? [])]),
    ...services.flatMap(service => service.vip ?? []),
  ])
  const servers = new Set(all.flatMap(problem => [...(problem.servers ?? [])]))
  const behind = new Set(services.flatMap(service => index.serversOf(service)))
  // When one real server fails, the director that reports it is only a witness.
  const reporters = alike.filter(
    ({ place, traffic, shows }) =>
      (place === 'director' || place === 'real server') && traffic === undefined && shows !== 'answers',
  )
  const failing = servers.union(new Set(reporters.flatMap(({ host, peer }) => [host, peer ?? host])))
  const successors = context.directors.flatMap(({ name }) =>
    good && hasTakenOver(name, good, context) ? name : [],
  )
  const { pools, names, otherNames } = splitTrees(all, services, context)
  const backends = servers.union(new Set(all.flatMap(({ about }) => about.backEnds ?? [])))
  const members = pools.flatMap(pool => pool.servers)
  const down = members.filter(({ name, host = name }) => backends.has(name) || backends.has(host))
  const named: string[] = [
    ...all.flatMap(({ about }) => Object.values(about).flat()),
    ...vips,
    ...names,
    `${cause.values.address ?? ''}`,
    ...context.realServers.flatMap(({ name, addresses }) => (servers.has(name) ? addresses : [])),
    ...addressesOf(down),
  ]
  const words = new Set(
    named
      .join(' ')
      .replace(/\b(?:TCP|UDP) /g, '')
      .match(wordOfSetting),
  )
  const others: Service[] =
    services.length === 0 ? [] : [...new Set(context.services).difference(new Set(services))]
  const statuses: number[] = all.flatMap(problem => findStatus(problem) ?? [])
  const parts: ClusterComponent[] = all.flatMap(({ shows = [], breaks = [] }) => [shows, breaks].flat())
  return {
    failing,
    hosts: new Set([
      ...failing,
      ...successors,
      ...alike.flatMap(({ place, host }) => (place === 'director' ? host : [])),
      // Without a holder, each director may be at fault.
      ...vips.flatMap(vip =>
        findVip(vip).holders.length > 0 ? findVip(vip).holders : namesOf(context.directors),
      ),
      ...(servers.size > 0 ? [] : behind),
    ]),
    failingServers: [...behind].filter(
      each =>
        servers.has(each) ||
        members.some(server => (server.host ?? server.name) === each && hasFailures(server)),
    ),
    siblings: servers.size > 0 ? behind.difference(servers) : new Set(),
    successors,
    isAnswered: statuses.length > 0,
    isGatewayError: statuses.some(status => [0, 502, 503, 504].includes(status)),
    isOfElection: parts.some(part => ofElection.includes(part)),
    reachesOthers: context.trees.some(
      ({ director, pools }) =>
        failing.has(director) && pools.some(pool => pool.servers.some(({ alive }) => alive === 'yes')),
    ),
    defect: cause.values.defect && locateDefect(cause.values.defect),
    services,
    words,
    endpoints: (down.length > 0 ? down : members).map(({ address }) => splitAddress(address)),
    working: new Set([...others.map(({ key }) => shortenKey(key)), ...otherNames]),
    blamed: hasTrait(cause.values.reason ?? cause.rule, 'certificate')
      ? ['certificate']
      : ((findRule(cause.check, `${cause.values.reason}`) ?? findRule(cause.check, cause.rule))?.blames ??
        []),
    usesIpv6: (vips.length > 0 ? vips : addressesOf(context.vips)).some(each => each.includes(':')),
  }
}

function hasFailures({ traffic = [] }: Server): boolean {
  return traffic.some(traffic => traffic.source === 'log' && isFailing(sumPresent(traffic)))
}

/** Returns the HTTP status of a wrong response, or 0 if the status is unknown. Returns undefined if clients get no response. */
function findStatus({ rule, values, traffic }: Problem): number | undefined {
  const { kind, code = 0 } = (traffic?.outliers[0]?.seen ?? traffic?.impact)?.failure ?? {}
  if (kind === 'status' || kind === 'proxy' || code >= 500) return code
  const isAnswer: boolean = answers.some(trait => hasTrait(values.reason ?? rule, trait))
  return isAnswer ? Number(values.status) || 0 : undefined
}

/** Finds the failing pools, the names of these and of their websites, and the names of all others. */
function splitTrees(
  all: readonly Problem[],
  services: readonly Service[],
  { trees }: FaultContext,
): { pools: Pool[]; names: string[]; otherNames: string[] } {
  const list = (key: 'pools' | 'websites'): Set<string | undefined> =>
    new Set(all.flatMap(({ about }) => about[key] ?? []))
  const websites = trees.flatMap(tree => tree.websites)
  const allPools: Pool[] = trees.flatMap(tree => tree.pools)
  // A host may fail in one pool only.
  const backends = new Set(
    all.flatMap(({ about, traffic }) => (about.pools || traffic?.pool ? [] : (about.backEnds ?? []))),
  )
  const asked = new Set([...list('websites')].map(each => each?.split('/')[0] ?? ''))
  const named = websites.filter(({ names }) => names.some(name => asked.has(name)))
  const failing = new Set([
    ...list('pools'),
    ...all.flatMap(({ traffic }) => (traffic?.tree.balancer.proxy && traffic.pool ? traffic.pool.name : [])),
    ...allPools.flatMap(({ name, servers }) =>
      servers.some(server => backends.has(server.name)) ? name : [],
    ),
  ])
  if (failing.size === 0) for (const { pool } of named.flatMap(({ routes }) => routes)) failing.add(pool)
  const pools: Pool[] = allPools.filter(({ name }) => failing.has(name))
  if (pools.length + named.length === 0)
    return { pools: services.flatMap(service => service.pools), names: [], otherNames: [] }
  // One block often redirects for all names, so only a pool makes another name fail too.
  const served = websites.filter(({ routes }) => routes.some(({ pool }) => pool && failing.has(pool)))
  const names = new Set([...namesOf(pools), ...asked, ...served.flatMap(website => website.names)])
  const allNames: string[] = [...namesOf(allPools), ...websites.flatMap(website => website.names)]
  return { pools, names: [...names], otherNames: allNames.filter(name => name !== '' && !names.has(name)) }
}

/** Splits the blocks, the name and both values of a changed setting into words. */
export function listSettingWords({ within, name, before = '', after = '' }: SectionDifference): string[] {
  return withoutChecksum([...within, name, before, after].join(' ')).match(wordOfSetting) ?? []
}

/** True if a setting mentions an address or name that fails. A plain number does not count, because it is seldom a port. */
export function mentionsFailingPart(difference: SectionDifference, { words }: FaultPath): boolean {
  return listSettingWords(difference).some(word => words.has(word) && !/^\d+$/.test(word))
}

/** True if a setting belongs to another service, website, pool or address family than the fault. */
export function isUnrelatedSetting(difference: SectionDifference, path: FaultPath): boolean {
  const { kind, name, within, before, after } = difference
  if (!path.usesIpv6 && /ipv6|ip6|::/i.test(name)) return true
  const block: string = withoutChecksum(kind === 'certificate' ? name : (within[0] ?? before ?? after ?? ''))
  // A renamed pool still works. But a virtual server with a new port or protocol has lost its clients.
  const blocks: string[] =
    kind === 'proxy' && within.length === 0 ? [block, withoutChecksum(after ?? '')] : [block]
  return name !== 'protocol' && blocks.some(block => path.working.has(block.split(' ').at(-1) ?? ''))
}
