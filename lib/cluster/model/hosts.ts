/** Builds the directors and real servers of the cluster model from the results in a snapshot. */

import type { OwnProgram } from '@lvs/balancers/pools'
import type { FailingTracker, ObservedFacts } from '@lvs/checks/facts'
import { findNamed, namesOf } from '@lvs/host/data'
import { undescribed } from '#load/file/directors.ts'
import type { HostView, Instance } from '#wire/answer.ts'
import type { NamedHost } from '#wire/layout.ts'
import { joinObserved } from '#wire/merge-observed.ts'
import type { Report } from '#wire/report.ts'
import type { DirectorConfiguration, Snapshot } from '#wire/snapshot.ts'
import { listAdvertDrops } from './filtered-adverts.ts'
import {
  type ClusterParts,
  type ClusterRealServer,
  type Director,
  type DirectorTree,
  Observation,
  type ObservedInstance,
} from './parts.ts'

/**
 * Returns each configured director and real server with what this run has observed. An `Observation` of undefined is unknown.
 * A report is the result of one check. A view is what an agent has sent about its host, so a silent host has none.
 */
export function listHosts(
  snapshot: Snapshot,
  findVip: ClusterParts['findVip'],
): Pick<ClusterParts, 'directors' | 'realServers'> {
  const { layout, planned = [] } = snapshot
  const reportsOf = Map.groupBy(snapshot.reports, ({ host }) => host)
  // The list is reversed so that the first view of a host wins.
  const views = new Map(snapshot.views.toReversed().map(view => [view.host, view]))
  const makeHost = (named: NamedHost): ClusterRealServer => {
    const reports: readonly Report[] = reportsOf.get(named.name) ?? []
    const view: HostView | undefined = views.get(named.name)
    const { agentAnswers = view && true, answersPing, fullDisks } = joinFacts(reports)
    return {
      ...named,
      isPlanned: planned.includes(named.name),
      isUp: observeUp(view, reports),
      agent: new Observation(agentAnswers),
      answersPing: new Observation(answersPing),
      filterGrant: reports.find(({ filterGrant }) => filterGrant !== undefined)?.filterGrant,
      fullDisks,
      sockets: view?.services ?? [],
      ...readRealServer(reports.flatMap(({ observed }) => observed ?? [])),
    }
  }
  const floatingOwners = (layout.floating ?? []).flatMap(({ address }) => findVip(address).holders)
  const makeDirector = (named: NamedHost): Director => {
    const { name } = named
    return {
      ...makeHost(named),
      ...readConfiguration(name, snapshot),
      ...readDirector(views.get(name), reportsOf.get(name) ?? [], floatingOwners.includes(name), snapshot),
    }
  }
  return { directors: layout.directors.map(makeDirector), realServers: layout.realServers.map(makeHost) }
}

export function joinFacts(reports: readonly Report[]): ObservedFacts {
  return joinObserved(reports.flatMap(({ observed }) => observed ?? []))
}

/** Returns whether a host is up. It is down if neither its host check nor its agent gets a response. */
export function observeUp(view: HostView | undefined, reports: readonly Report[]): Observation {
  return new Observation(view ? true : joinFacts(reports).isUp)
}

/** Returns the keepalived.conf of a director, or an empty model if it is unknown. `next` is an edit that is not loaded yet. */
function readConfiguration(name: string, { sources = [], origins = [], reports }: Snapshot) {
  const source: DirectorConfiguration = findNamed(sources, name) ?? {
    name,
    configId: name,
    model: undescribed({}).model,
  }
  return {
    ...source,
    description: source.description && { ...source.description, model: source.model },
    next: source.description?.edited?.model,
    origin: origins.find(({ host }) => host === name),
    isCompared: reports.some(({ host, peer }) => peer !== undefined && [host, peer].includes(name)),
  }
}

/** Returns the observed state of a director. `holdsFloating`: it has an address that a script moves, and not keepalived. */
function readDirector(
  view: HostView | undefined,
  reports: readonly Report[],
  holdsFloating: boolean,
  snapshot: Snapshot,
) {
  const { instances, table, kernel, history, clock = { ahead: 0, error: 0 } } = view ?? {}
  const { keepalivedRuns = true, failing = [], stuck = [], lostAdverts = [], ...facts } = joinFacts(reports)
  // Without `instances`, it is unknown whether keepalived runs. A check only sends `keepalivedRuns` if it is false.
  const runs: boolean | undefined =
    instances && keepalivedRuns && instances.every(({ role }) => role !== 'stopped')
  const dropsIncomingAdverts: boolean = view !== undefined && listAdvertDrops(view, snapshot.views).length > 0
  return {
    keepalived: new Observation(runs),
    manager: view?.manager,
    programs: view?.programs?.map(({ pools: _pools, websites: _websites, ...program }) => program) ?? [],
    instances: new Observation(
      instances?.map(instance => markFollower(instance, failing, snapshot.leaderScripts ?? [])),
    ),
    failing,
    stoppers: readStoppingScripts(reports),
    stuck,
    lostAdverts: dropsIncomingAdverts ? [...lostAdverts, 'in' as const] : lostAdverts,
    // A director without any instance does not use VRRP, so it always counts as active.
    isActive:
      holdsFloating || instances?.length === 0 || instances?.some(({ held }) => held.length > 0) === true,
    table: new Observation(table && new Map(table.map(row => [row.key, row]))),
    kernel: new Observation(kernel),
    links: view?.links,
    igmpSenders: view?.igmpSenders,
    lacksSyncDaemon: facts.lacksSyncDaemon === true,
    shares: reports.flatMap(({ shares = [] }) => shares),
    whyNoServices: view?.whyNoServices,
    history: new Observation(history),
    // Ignore a clock offset within the error of its measurement, or within one second: a log is often no more exact.
    clock: { ...clock, ahead: Math.abs(clock.ahead) > Math.max(1_000, clock.error) ? clock.ahead : 0 },
  }
}

/** Returns the tracked scripts that stop keepalived, and whether that moves the VIPs. */
function readStoppingScripts(reports: readonly Report[]): Director['stoppers'] {
  return new Map(
    reports
      .flatMap(({ stoppers = [] }) => stoppers)
      .flatMap(({ about, values }) =>
        (about?.trackers ?? []).map(name => [name, values?.movesVips ?? 'maybe'] as const),
      ),
  )
}

/** Marks an instance that is only in FAULT state because of leader scripts, which fail on a database follower on purpose. */
function markFollower(
  instance: Instance,
  failing: readonly FailingTracker[],
  leaderScripts: readonly string[],
): ObservedInstance {
  if (instance.role !== 'FAULT') return instance
  // The failing trackers, according to the log (`standing`) and to the findings of the checks (`failing`).
  const reasons: string[] = namesOf([
    ...(instance.standing?.trackers ?? []).filter(({ state }) => state === 'fails'),
    ...failing.filter(({ instances }) => instances.includes(instance.name)),
  ])
  const isFollower: boolean = reasons.length > 0 && reasons.every(name => leaderScripts.includes(name))
  return isFollower ? { ...instance, isFollower } : instance
}

/** Returns the role of an instance for the cluster: a database follower is a standby, although keepalived calls its state FAULT. */
export function findRole({ role, isFollower }: ObservedInstance): Instance['role'] {
  return isFollower ? 'BACKUP' : role
}

/**
 * Merges what the agent of a real server has observed. It checks each VIP in a call of its own.
 * `elsewhere` counts the VIPs that are not on lo, but on another interface or redirected by a rule.
 */
function readRealServer(
  all: readonly ObservedFacts[],
): Pick<ClusterRealServer, 'listens' | 'usesGatewayVip' | 'binding' | 'hasVipsElsewhere'> {
  const isTrueForAnyVip = (fact: 'listens' | 'usesGatewayVip'): Observation => {
    const known: boolean[] = all.flatMap(each => each[fact] ?? [])
    return new Observation(known.length === 0 ? undefined : known.includes(true))
  }
  const vips = all.flatMap(each => each.vips ?? [])
  return {
    listens: isTrueForAnyVip('listens'),
    usesGatewayVip: isTrueForAnyVip('usesGatewayVip'),
    binding: new Observation(findBinding(vips)),
    ...(vips.some(({ elsewhere }) => elsewhere > 0) && { hasVipsElsewhere: true }),
  }
}

/** Compares how many VIPs a real server has (`bound`) and needs. Undefined if it needs none, or if that is unknown. */
function findBinding(
  vips: readonly NonNullable<ObservedFacts['vips']>[],
): 'bound' | 'partly removed' | 'removed' | undefined {
  if (vips.every(({ needed }) => needed === 0) || vips.some(({ bound }) => bound === undefined))
    return undefined
  if (vips.every(({ bound }) => bound === 0)) return 'removed'
  return vips.every(({ needed, bound }) => bound === needed) ? 'bound' : 'partly removed'
}

/** The program that serves a service on a director. */
export function findProgram(director: Director | undefined, service: string): OwnProgram | undefined {
  return director?.programs.find(({ services }) => services.includes(service))
}

/** The program that a tree describes. Undefined for IPVS. */
export function findProgramOfTree(
  { director, balancer }: DirectorTree,
  { findDirector }: ClusterParts,
): OwnProgram | undefined {
  return findNamed(findDirector(director)?.programs ?? [], balancer.name)
}
