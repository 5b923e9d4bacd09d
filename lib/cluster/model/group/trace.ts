/**
 * Root cause analysis: follows each problem through the dependency graph to the problems that explain it. A problem `shows` that
 * one component fails, and `breaks` some. It is caused by the problems that break what its component depends on, and by those
 * that list it in `explains`. The component `other` stands for anything else on a host. A problem with a `peer` is a difference
 * between the files of two directors.
 */

import { isListedInExplains } from '@lvs/checks/rules'
import type { ClusterComponent } from '@lvs/host/findings'
import { severity } from '@lvs/plugin'
import { sortBy, uniq } from 'es-toolkit/array'
import type { Subjects } from '#load/plan/address-index.ts'
import { findRule, hasTrait, isMisreading, isMistakeInFile } from '#rules/rule-index.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { doClientsNotice, findBasis, isOutage, type Problem, places } from '../problem.ts'
import { DependencyGraph, type DependencyNode, doOverlap, isShared } from './graph.ts'

interface ProblemOrigin {
  /** The problems that nothing else explains. Such a problem is its own cause. */
  readonly causes: ReadonlySet<Problem>
  /** False if they are only possible causes. */
  readonly isCertain: boolean
}

/**
 * Returns the root causes of each problem. It links the problems, and chooses for each one which links count. Then it resolves
 * them in rounds, from the roots to their effects. A need is one service or VIP of a problem for which a cause must be found.
 */
export function traceOrigins(problems: readonly Problem[], parts: ClusterParts): Map<Problem, ProblemOrigin> {
  const needs = linkCauses(problems, parts)
  const needsOf = (problem: Problem) => needs.get(problem) ?? []
  // For each problem, the strictest filter whose links still explain it completely; undefined for a root cause. So a guess or a
  // possible cause only counts if no cause is proven, and a small flaw only explains an outage if nothing grave does.
  const linkFilters = new Map(
    problems.map(problem => [
      problem,
      [
        ...(problem.state === 'CRITICAL' && problem.clients !== 'slow' ? [isGrave] : []),
        isProven,
        isCertain,
        () => true,
      ].find(passes => selectLinks(needsOf(problem), passes) !== undefined),
    ]),
  )
  const origins = new Map<Problem, ProblemOrigin>()
  const markAsRoot = (problem: Problem) =>
    origins.set(problem, { causes: new Set([problem]), isCertain: true })
  // Returns the origin of a problem, or undefined while the origins of its own causes are still unknown.
  const settle = (problem: Problem): ProblemOrigin | undefined => {
    const links = selectLinks(
      needsOf(problem),
      link => origins.has(link.cause) && linkFilters.get(problem)?.(link) === true,
    )
    const upstream = links?.flatMap(({ cause }) => origins.get(cause) ?? []) ?? []
    const causes = new Set(uniq(upstream).flatMap(origin => [...origin.causes]))
    return (
      links && { causes, isCertain: links.every(isCertain) && upstream.every(origin => origin.isCertain) }
    )
  }
  for (const problem of problems) if (linkFilters.get(problem) === undefined) markAsRoot(problem)
  while (origins.size < problems.length) {
    const unresolved = problems.filter(problem => !origins.has(problem))
    const settled = unresolved.map(problem => [problem, settle(problem)] as const)
    for (const [problem, origin] of settled) if (origin !== undefined) origins.set(problem, origin)
    if (settled.some(([, origin]) => origin !== undefined)) continue
    // No progress means a cycle, as with two services that have the same broken real server. One member becomes the root.
    const causesOf = (problem: Problem) =>
      needsOf(problem).flatMap(({ links }) => links.map(({ cause }) => cause))
    // The choice must not depend on the order of the problems.
    const ranked = sortBy(unresolved, [({ place }) => -places.indexOf(place), 'host'])
    const mutual = ranked.find(each => causesOf(each).some(cause => causesOf(cause).includes(each)))
    const isInCycle = (problem: Problem): boolean => {
      const found = new Set(causesOf(problem))
      for (const each of found) if (!origins.has(each)) for (const cause of causesOf(each)) found.add(cause)
      return found.has(problem)
    }
    for (const each of [mutual ?? sortBy(ranked, ['rule']).find(isInCycle) ?? ranked].flat()) markAsRoot(each)
  }
  return origins
}

const isCertain = (link: CauseLink): boolean => link.isCertain
const isProven = (link: CauseLink): boolean => isCertain(link) && !hasTrait(link.cause.rule, 'guess')

/** True for a proven cause that can bring an outage: neither a symptom, nor a harmless mistake in a file, nor only slowness. */
function isGrave(link: CauseLink): boolean {
  const { check, rule, state, clients, place } = link.cause
  const isSmallMistake: boolean =
    state === 'WARNING' && clients === 'nothing yet' && isMistakeInFile(check, rule)
  return isProven(link) && place !== 'service' && !isSmallMistake && findRule(check, rule)?.clients !== 'slow'
}

/** Returns the links for which `passes` is true, if they meet all needs; undefined if a need stays open, or if there is none. */
function selectLinks(
  needs: readonly CauseRequirement[],
  passes: (link: CauseLink) => boolean,
): CauseLink[] | undefined {
  const used: CauseLink[][] = []
  for (const need of needs) {
    const links = need.links.filter(passes)
    // A cause for all servers wins: if no packet gets as far as the real servers, their own faults are not the cause.
    const forAll = links.filter(({ servers }) => servers === undefined)
    const covered = () => new Set(links.flatMap(({ servers = [] }) => [...servers]))
    if (links.length === 0 || (forAll.length === 0 && !need.servers.isSubsetOf(covered()))) return undefined
    used.push(forAll.length > 0 ? forAll : links)
  }
  return needs.length === 0 ? undefined : used.flat()
}

/** A problem on something that a symptom depends on. */
interface CauseLink {
  readonly cause: Problem
  /** False if it is only a possible cause. */
  readonly isCertain: boolean
  /** Set if the cause only explains the share of these real servers. */
  readonly servers?: ReadonlySet<string>
}

/** One service or VIP of a problem, with its possible causes. The problem is explained if each of them has a cause. */
interface CauseRequirement {
  readonly links: readonly CauseLink[]
  /** Each of these real servers needs a cause, unless one cause concerns them all. */
  readonly servers: ReadonlySet<string>
}

/** A problem of these parts only affects the real servers that it names. */
const ofSomeServers: readonly ClusterComponent[] = [
  ...(['host', 'program', 'delivery', 'tunnel', 'gateway'] as const),
  ...(['way', 'health check', 'member', 'answers', 'other'] as const),
]
/** A problem of these parts affects all VIPs, even if it names one. */
const forAllVips: readonly ClusterComponent[] = ['host', 'reach', 'way', 'health check', 'gateway']
/**
 * The maximum number of services and VIPs that are traced for one host.
 * A broken agent must not keep the judge busy, so its further symptoms get no cause.
 */
const maxFollowed = 5_000

/** Finds the possible causes of each problem: in the graph, by `explains`, and for two differing files among their mistakes. */
function linkCauses(problems: readonly Problem[], parts: ClusterParts): Map<Problem, CauseRequirement[]> {
  const graph = new DependencyGraph(parts)
  const byComponent = new Map<string, Problem[]>()
  const keyOf = (part: ClusterComponent, host: string | undefined) =>
    host === undefined ? part : `${part}/${host}`
  for (const problem of problems)
    for (const part of listBroken(problem))
      for (const host of isShared(part) ? [undefined] : [problem.host, problem.peer ?? []].flat())
        byComponent.getOrInsert(keyOf(part, host), []).push(problem)
  const findAt = ({ part, hosts = [] }: DependencyNode) =>
    (isShared(part) ? [undefined] : hosts).flatMap(host => byComponent.get(keyOf(part, host)) ?? [])
  // The problems that name their effects explicitly.
  const withExplains = problems.filter(({ explains }) => explains?.length)
  const unhealthy = new Set(
    problems.flatMap(({ shows, servers = [] }) =>
      shows === 'member' || shows === 'pool' ? [...servers] : [],
    ),
  )
  const findMisreadings = indexMisreadings(problems)
  const tracedByHost = new Map<string, number>()

  const findNeeds = (symptom: Problem): CauseRequirement[] => {
    const namingCauses = withExplains.filter(cause => cause !== symptom && isListedInExplains(cause, symptom))
    if (symptom.shows === undefined && namingCauses.length === 0 && symptom.peer === undefined) return []
    const traced = tracedByHost.get(symptom.host) ?? 0
    if (traced >= maxFollowed) return []
    const pieces = splitSymptom(symptom)
    tracedByHost.set(symptom.host, traced + pieces.length)
    return pieces.map(piece => {
      const subjects = graph.complete(piece)
      const nodes = listNodes(symptom, subjects, unhealthy, graph)
      const links = [
        ...nodes.flatMap(node =>
          findAt(node)
            .filter(cause => liesOn(node, cause, symptom, parts))
            .flatMap(cause => linkAt(node, cause, symptom) ?? []),
        ),
        ...namingCauses.flatMap(cause => linkByName(cause, symptom, subjects) ?? []),
        ...findMisreadings(symptom, piece).flatMap(cause => linkMisreading(cause, symptom) ?? []),
      ]
      const fitting = symptom.rule === 'wrong-source' ? links.filter(skipsDirector) : links
      return { links: fitting, servers: listServersToExplain(symptom, subjects, parts) }
    })
  }
  return new Map(problems.map(problem => [problem, findNeeds(problem)]))
}

/**
 * True if the cause is a return path that skips the director.
 * The server has responded, so nothing else explains a wrong source address.
 */
function skipsDirector({ cause: { breaks = [] } }: CauseLink): boolean {
  return breaks.includes('gateway')
}

/** Returns the components at which a problem may be a cause: its `breaks`, and for most problems of a host also `other`. */
function listBroken(problem: Problem): Set<ClusterComponent> {
  const { breaks, state, check, rule, peer, place } = problem
  const components = new Set(breaks)
  if (peer === undefined && isMistakeInFile(check, rule)) components.add('file')
  if (state === 'UNKNOWN' || place === 'service') return components
  if (place === 'VIP') return breaks === undefined ? components.add('VIP') : components
  const { vips, services, servers, instances, trackers } = problem
  // No service depends on a backup of keepalived.conf, or on a line outside the blocks of instances and servers.
  const isAside =
    check === 'check_keepalived_config' && !(vips ?? services ?? servers ?? instances ?? trackers)
  return isAside ? components : components.add('other')
}

/**
 * Splits a symptom into the pieces that each need a cause.
 * A problem about real servers is explained server by server, and any other one by service or by VIP.
 */
function splitSymptom(symptom: Problem): Subjects<Service>[] {
  const { servers, services, vips } = symptom
  if (servers !== undefined) return [symptom]
  if (services?.size)
    return [...services].map(service => ({
      ...symptom,
      services: new Set([service]),
      vips: service.vip === undefined ? vips : new Set([service.vip]),
    }))
  return vips === undefined ? [symptom] : [...vips].map(vip => ({ ...symptom, vips: new Set([vip]) }))
}

/**
 * Returns the part that a symptom shows, and all that it depends on.
 * `unhealthy` are the real servers that fail their health checks.
 */
function listNodes(
  { shows: part, host, place }: Problem,
  subjects: Subjects<Service>,
  unhealthy: ReadonlySet<string>,
  graph: DependencyGraph,
): DependencyNode[] {
  if (part === undefined) return []
  const hosts = place === 'service' ? [...(subjects.servers ?? [])] : [host]
  const nodes = [...graph.walk({ part, hosts, subjects, isCertain: true })]
  if (part !== 'reach' && part !== 'agent') return nodes
  // The monitoring host cannot reach this host or its agent. If the directors miss it too, only its own components can be the
  // cause: their nodes have the identical array `hosts`. Otherwise only certain dependencies count.
  return nodes.filter(node => (unhealthy.has(host) ? node.hosts === hosts : node.isCertain))
}

/** True if a problem at this node is about the same VIPs, services and servers as the symptom, so that it may cause it. */
function liesOn(
  { part, subjects }: DependencyNode,
  cause: Problem,
  symptom: Problem,
  { findVip }: ClusterParts,
): boolean {
  // Two symptoms of one part do not explain each other.
  if (cause.shows === symptom.shows || isListedInExplains(symptom, cause)) return false
  if (part === 'file') return canCause(cause, symptom)
  // Neither a standby nor a difference between two files matters while a director has the VIP.
  const isHeld = (vip: string) =>
    findVip(vip).holders.length > 0 &&
    (cause.peer !== undefined || !findVip(vip).holders.includes(cause.host))
  if (part === 'holder' && cause.place === 'director' && subjects.vips?.values().every(isHeld)) return false
  if (subjects.trackers === undefined && needsKnownTracker(cause, symptom)) return false
  // A cause on a director must name an interface or tracker that the subjects use. That test is skipped if the cause names
  // instances and the symptom is that of a VIP or service (a shared component): the instances already tell which VIPs need it.
  const comparesTrackers =
    cause.place === 'director' &&
    (part === 'interface' || part === 'tracker' || part === 'other') &&
    (cause.instances === undefined || !isShared(symptom.shows))
  return doOverlap(cause, subjects, [
    'services',
    ...(ofSomeServers.includes(part) ? (['servers'] as const) : []),
    ...(forAllVips.includes(part) ? [] : (['vips', 'instances'] as const)),
    ...(comparesTrackers ? (['interfaces', 'trackers'] as const) : []),
  ])
}

/**
 * True if the cause is a mistake in a script block, and can only explain a symptom that is known to track that script.
 * That holds for the symptom of a VIP or service, and for a cause that is a mere WARNING of the basis `lint`.
 * A graver mistake also explains an error in the log that names no script.
 */
function needsKnownTracker(cause: Problem, symptom: Problem): boolean {
  const { check, trackers, instances, state } = cause
  if (check !== 'check_keepalived_config' || trackers === undefined || instances !== undefined) return false
  return isShared(symptom.shows) || (state === 'WARNING' && findBasis(cause) === 'lint')
}

/** True if a mistake in keepalived.conf can cause an error in the log: a failed start, or a complaint of the parser. */
function canCause({ check, rule, state, trackers }: Problem, { variant, values }: Problem): boolean {
  // Only a CRITICAL mistake stops keepalived, and no mistake sends it SIGKILL.
  if (variant === 'service-failed')
    return state === 'CRITICAL' && !String(values.logged).includes('status=9/KILL')
  // A warning about a script is no parser error if keepalived says nothing about it while parsing (its rule has `silence`).
  const isOfScript: boolean = state === 'WARNING' && trackers !== undefined
  return variant !== 'config-error' || !isOfScript || findRule(check, rule)?.silence === undefined
}

/**
 * Links a cause at a node of the graph.
 * The link is certain if all dependencies up to the node are, or if both problems affect clients.
 */
function linkAt(
  { part, isCertain }: DependencyNode,
  cause: Problem,
  symptom: Problem,
): CauseLink | undefined {
  const servers = ofSomeServers.includes(part) ? cause.servers : undefined
  // A problem whose rule lists what it breaks is no cause of anything else.
  if (part === 'other' && cause.breaks?.includes('other') === false) return undefined
  // A faulty script without a tracker is a notify script, which only may be the cause.
  const isUntracked = part === 'tracker' && cause.trackers === undefined && symptom.shows !== 'tracker'
  const isForeseen = part === 'other' && doClientsNotice(cause) && doClientsNotice(symptom)
  if ((isCertain && !isUntracked) || isForeseen) return { cause, isCertain: true, servers }
  // If only some real servers fail, a problem of the whole director is an unlikely cause. Vanished clients have their own suspect.
  const isUnlikely: boolean =
    (symptom.servers !== undefined && servers === undefined) || hasTrait(symptom.rule, 'of traffic')
  return isUnlikely ? undefined : { cause, isCertain: false, servers }
}

/** Links a cause with an effect that its rule names explicitly. */
function linkByName(cause: Problem, effect: Problem, subjects: Subjects<Service>): CauseLink | undefined {
  // For an effect in the traffic of clients, linkTraffic() has compared the pools and servers already.
  if (hasTrait(effect.rule, 'of traffic')) return { cause, isCertain: true }
  const isAboutServers =
    cause.servers !== undefined && subjects.servers !== undefined && effect.place !== 'VIP'
  const isOfHost = ({ place, peer }: Problem) =>
    (place === 'director' || place === 'real server') && peer === undefined
  // The cause must be on the same host for an effect on a real server, and if both problems only concern their own host.
  const staysOnHost =
    effect.place === 'real server' ||
    (isOfHost(cause) && isOfHost(effect) && !isShared(effect.shows) && !isAboutServers)
  // One failing service does not explain another one as a whole, because a real server may fail on one port only.
  if (cause.place === 'service' && effect.place === 'service' && effect.servers === undefined)
    return undefined
  if (staysOnHost && cause.host !== effect.host) return undefined
  if (!doOverlap(cause, subjects, isAboutServers ? ['servers'] : ['vips', 'instances'])) return undefined
  return { cause, isCertain: true, servers: isAboutServers ? cause.servers : undefined }
}

/** Links a line that keepalived misreads with a difference between two directors. */
function linkMisreading(cause: Problem, difference: Problem): CauseLink | undefined {
  if (isListedInExplains(difference, cause)) return undefined
  return { cause, isCertain: cause.state === 'CRITICAL' }
}

/** Returns the real servers that each need a cause: all of a service for an outage or an empty pool, or else those named. */
function listServersToExplain(
  symptom: Problem,
  { services = new Set() }: Subjects<Service>,
  { index }: ClusterParts,
): ReadonlySet<string> {
  // With sh, mh, dh and lblc, all test connections go to one real server, so an outage does not prove that all fail.
  const isSpread = [...services].every(({ scheduler = '' }) => !/^[smd]h$|^lblc/.test(scheduler))
  const needsAll =
    (isOutage(symptom) && isSpread) || (symptom.shows === 'pool' && symptom.servers === undefined)
  return needsAll
    ? new Set([...services].flatMap(service => index.serversOf(service)))
    : (symptom.servers ?? new Set())
}

/**
 * Returns a function that finds the mistakes which may explain a difference between two files, because keepalived drops what it
 * cannot parse. A mistake that both files have does not count, nor a less severe one, which would hide the difference.
 * `missingFrom` is the director that lacks the setting, so only its mistakes count. A lower severity() is worse.
 */
function indexMisreadings(
  problems: readonly Problem[],
): (difference: Problem, piece: Subjects<Service>) => Problem[] {
  const ofHost = Map.groupBy(
    problems.filter(({ check, rule, peer }) => peer === undefined && isMisreading(check, rule)),
    ({ host }) => host,
  )
  const listOwn = (host: string, other: string, piece: Subjects<Service>): Problem[] => {
    const [here = [], there = []] = [host, other].map(name =>
      ofHost.get(name)?.filter(problem => concerns(problem, piece)),
    )
    return here.filter(({ rule }) => !there.some(problem => problem.rule === rule))
  }
  return ({ host, peer, state, values: { missingFrom } }, piece) =>
    peer === undefined
      ? []
      : [
          ...(missingFrom === 'peer' ? [] : listOwn(host, peer, piece)),
          ...(missingFrom === 'own' ? [] : listOwn(peer, host, piece)),
        ].filter(problem => severity(problem.state) <= severity(state))
}

/** True if a mistake in a file concerns these subjects. A mistake stays in its block, unless its rule has `leavesBlock`. */
function concerns(mistake: Problem, piece: Subjects<Service>): boolean {
  if ('leavesBlock' in (findRule(mistake.check, mistake.rule) ?? {})) return true
  const isOfInstance = ({ instances, services }: Subjects<Service>) =>
    instances !== undefined && services === undefined
  const isInBlock = ({ instances, services }: Subjects<Service>) => (instances ?? services) !== undefined
  return (
    isInBlock(mistake) &&
    isInBlock(piece) &&
    isOfInstance(mistake) === isOfInstance(piece) &&
    doOverlap(mistake, piece, ['instances', 'vips', 'services', 'servers'])
  )
}
