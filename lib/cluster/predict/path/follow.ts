/**
 * Follows the clients of each service from hop to hop: a director has the VIP (`holder`), it keeps the `address`, its `filter`
 * lets them in, it has the `service`, and a `server` responds. A good verdict needs a yes for each hop.
 * `x.or(y)` is y if the observation x is unknown. `service.answers` is the result of the test request through the VIP.
 */

import { addressesOf } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import type { Event, PredictedServiceImpact, SimulatedCluster } from '@lvs/host/simulation'
import { type Cluster, hasConfiguration } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import type { Concern, Problem } from '#model/problem.ts'
import { judgeVips } from '../judge-vips.ts'
import { findSimulated, hasMoved, type Move } from '../moves.ts'
import { listClientProblems } from '../present-problems.ts'
import { describeUnknownVipOwner } from '../sentences.ts'
import { judgeServices } from '../services/judge.ts'
import { judgeTakeover } from '../services/takeover.ts'
import { checkDrop, judgeStaleDrops } from './drops.ts'
import { checkFiles, checkFilter, checkServer, checkService, checkSources } from './evidence.ts'
import { type Hop, type HopContext, type HopName, hopNames, yes } from './hop.ts'
import { applyPastFailover, indexHandovers } from './past-failovers.ts'
import { checkMethod, checkNetwork } from './standby.ts'
import { judgeFixedGateways, judgeNotifyScripts, judgeStandbyFaults } from './standby-faults.ts'

/** The cluster after some simulated events. */
export interface StateAfterEvent {
  readonly events: readonly Event[]
  readonly after: SimulatedCluster
  readonly vips: readonly Move[]
  readonly services: readonly PredictedServiceImpact[]
  readonly isPlanned: boolean
}

export interface ServicePath {
  /** With neither a service nor a VIP, the path stands for the VIPs and services that no director has described. */
  readonly service: Service | undefined
  readonly vip: string | undefined
  readonly hops: Readonly<Record<HopName, Hop>>
}

export interface ServicePaths {
  /** One path for each service, and for each VIP without a service. */
  readonly ways: readonly ServicePath[]
  /** The concerns of the simulation and the checks. A hop that one of them decides has no reason of its own. */
  readonly objections: readonly Concern[]
}

const unknown: Hop = { is: 'unknown' }
const no: Hop = { is: 'no' }
/** The hop of a problem that already affects clients. It may be mild, so it must not hide a doubt about the event. */
const alreadyFailing: Hop = { is: 'no' }
/** The hops of a path that a request through the VIP has passed. */
const allPassed: ServicePath['hops'] = { holder: yes, address: yes, filter: yes, service: yes, server: yes }
/** The hops behind a VIP owner that is unknown or absent, about which nothing is known. */
const allUnknown: ServicePath['hops'] = {
  holder: unknown,
  address: unknown,
  filter: unknown,
  service: unknown,
  server: unknown,
}

/**
 * Returns the path of each service after an event, or at present if `afterEvent` is absent.
 * For each service, it finds the one director that gets the clients, and then decides each hop from the concerns of the
 * simulation (`objections`) and from the checks. A tested or recorded failover turns a hop that no check can see into a yes.
 */
export function followClients(cluster: Cluster, afterEvent?: StateAfterEvent): ServicePaths {
  const objections = listObjections(cluster, afterEvent)
  const findObjection = indexObjections(objections)
  const { after: situation = cluster.situation, vips: moves = [], services = [] } = afterEvent ?? {}
  const moveOf = new Map<string | undefined, Move>(moves.flatMap(move => move.vips.map(vip => [vip, move])))
  const impactOf = new Map(services.map(service => [service.key, service]))
  const filesHop: Hop = afterEvent ? checkFiles(cluster, situation) : yes
  const unmanagedHop: Hop = afterEvent ? checkUnmanaged(cluster, afterEvent) : yes
  const usualOwners: readonly string[] = findUsualVipOwner(cluster, afterEvent)
  const handovers = indexHandovers(afterEvent?.events, moves)

  const follow = (service: Service | undefined, vip: string | undefined): ServicePath['hops'] => {
    const [move, observedVip] = [moveOf.get(vip), cluster.findVip(vip)]
    const isAffected: boolean = hasAffectedClients(cluster, service, vip)
    // A test request has a result, and no problem affects the clients. So a failed request without an impact counts too.
    const isServed: boolean = !isAffected && service?.answers.or(undefined) !== undefined
    if (afterEvent === undefined && (isServed || (service?.answers ?? observedVip.answersPing).or(false)))
      return allPassed
    const impact = service && impactOf.get(service.key)
    const isMovedByVrrp: boolean = afterEvent ? move !== undefined : observedVip.instances.size > 0
    // The owners come from the simulation of the VIP, or else of the service (`impact`), or else from the present state.
    const vipOwners =
      move?.after ?? (impact ? [impact.director] : isMovedByVrrp ? observedVip.holders : usualOwners)
    const [director, after] = [
      cluster.findDirector(vipOwners[0]),
      findSimulated(situation, vipOwners[0] ?? ''),
    ]
    const objected = (hop: HopName): Hop | undefined => findObjection(hop, service, vip)
    const address: Hop = isMovedByVrrp || vip === undefined ? yes : vouch(unmanagedHop, cluster, service, vip)
    // The path ends at the first hop unless exactly one known director has the VIP. `isCertain`: all have reported on it.
    if (move?.doubt || vipOwners.length !== 1 || director === undefined || after === undefined) {
      const isKnown: boolean = afterEvent ? !move?.doubt : observedVip.isCertain
      return {
        ...allUnknown,
        holder: objected('holder') ?? (address.is !== 'yes' ? address : isKnown ? no : unknown),
      }
    }
    const from = move?.before ?? (impact?.from ? [impact.from] : vipOwners)
    const hasClientsAtPresent: boolean =
      observedVip.instances.size > 0 ? observedVip.holders.includes(director.name) : director.isActive
    const context: HopContext = {
      cluster,
      service,
      vip,
      director,
      after,
      from,
      isProven: isServed && hasClientsAtPresent,
    }
    // The clients keep their director and their problem. `judgePresent` reports that problem, so most checks are skipped.
    const isStillAffected: boolean = isAffected && from.includes(director.name)
    // Skip the comparison of the networks if a concern already stops the clients at the service: it has the better advice.
    const networkHop: Hop = objected('service')?.is === 'no' ? yes : checkNetwork(context)
    // A hop is the first no among the concerns and the checks, or else the first result that is not yes.
    const decide = (hop: HopName, ...checked: readonly Hop[]): Hop => {
      const evidence: Hop[] = [
        objected(hop) ?? yes,
        ...checked.map(each =>
          applyPastFailover(vouch(each, cluster, service, vip), context, handovers.get(vip)),
        ),
      ]
      return evidence.find(isFinal) ?? evidence.find(({ is }) => is !== 'yes') ?? yes
    }
    return {
      holder: decide('holder', filesHop),
      address: decide('address', address, isStillAffected ? yes : checkSources('address', context)),
      filter: decide('filter', checkDrop(context), isStillAffected ? yes : checkFilter(context), networkHop),
      service: decide('service', isStillAffected ? yes : checkService(context, impact)),
      server: decide(
        'server',
        checkMethod(context),
        isStillAffected ? alreadyFailing : checkServer(context, impact),
      ),
    }
  }

  const vips = new Set(afterEvent ? moveOf.keys() : addressesOf(cluster.vips))
  const vipsWithoutService = vips.difference(new Set(cluster.services.map(({ vip }) => vip)))
  // The directors were asked for their configuration, but none has sent it, and this host has no copy.
  const isUndescribed: boolean =
    hasConfiguration(cluster) && cluster.directors.every(({ description, copy }) => !description && !copy)
  const paths: ServicePath[] = [
    ...cluster.services.map(service => ({ service, vip: service.vip, hops: follow(service, service.vip) })),
    ...[...vipsWithoutService].map(vip => ({ service: undefined, vip, hops: follow(undefined, vip) })),
    ...(isUndescribed ? [{ service: undefined, vip: undefined, hops: allUnknown }] : []),
  ]
  return { ways: paths, objections: Object.values(objections).flat() }
}

/** Returns the hop at which a path ends: the first no, or else the first unknown. Returns undefined if each is a yes. */
export function findEnd({ hops }: ServicePath): HopName | undefined {
  return hopNames.find(name => isFinal(hops[name])) ?? hopNames.find(name => hops[name].is !== 'yes')
}

/** True for a no that ends the path. `alreadyFailing` looks like `no`, and only its identity tells them apart. */
function isFinal(hop: Hop): boolean {
  return hop.is === 'no' && hop !== alreadyFailing
}

type Objections = Partial<Record<HopName, readonly Concern[]>>

/** Returns the concerns of the simulation by the hop that they decide. `missing`: the director lacks a virtual server. */
function listObjections(cluster: Cluster, afterEvent: StateAfterEvent | undefined): Objections {
  if (afterEvent === undefined) return {}
  const { vips, after, services, isPlanned } = afterEvent
  const { entries = [], servers = [] } = Object.groupBy(
    judgeServices(cluster, services, { isPlanned }),
    ({ values }) => (values?.outcome === 'missing' ? 'entries' : 'servers'),
  )
  return {
    holder: judgeVips(vips, cluster),
    filter: judgeStaleDrops(vips, after, cluster),
    service: [...judgeStandbyFaults(vips, cluster), ...judgeNotifyScripts(vips, after, cluster), ...entries],
    server: [...servers, ...judgeTakeover(vips, cluster), ...judgeFixedGateways(vips, cluster)],
  }
}

/** Returns a function that finds what the concerns say about a hop: no for CRITICAL, unknown for UNKNOWN, or else undefined. */
function indexObjections(objections: Objections) {
  const found = new Map<string, Hop>()
  for (const hop of hopNames)
    for (const { state, about } of objections[hop] ?? [])
      for (const subject of about.services?.length ? about.services : (about.vips ?? [])) {
        if (state === 'CRITICAL') found.set(`${hop} ${subject}`, no)
        if (state === 'UNKNOWN') found.getOrInsert(`${hop} ${subject}`, unknown)
      }
  return (hop: HopName, service: Service | undefined, vip: string | undefined): Hop | undefined =>
    found.size === 0 ? undefined : (found.get(`${hop} ${service?.key}`) ?? found.get(`${hop} ${vip}`))
}

/**
 * Returns the director that gets the clients of a firewall mark, or of an address that no instance moves: a list of at most one.
 * That is the first director with a VIP. Without VRRP, it is the first one that may still run.
 */
function findUsualVipOwner({ directors }: Cluster, afterEvent: StateAfterEvent | undefined): string[] {
  const candidates =
    afterEvent === undefined
      ? directors.filter(({ isActive }) => isActive)
      : afterEvent.after.directors.filter(({ name, keepalived }) =>
          afterEvent.vips.length > 0
            ? afterEvent.vips.some(({ after }) => after.includes(name))
            : keepalived === 'running' || keepalived === 'unknown',
        )
  return namesOf(candidates.slice(0, 1))
}

/** Returns the hop for the addresses that no instance moves. A router or another program decides where their clients go. */
function checkUnmanaged({ situation }: Cluster, { events, vips }: StateAfterEvent): Hop {
  const leaving = events.find(({ kind }) => kind === 'dies' || kind === 'stops')
  const usesVrrp: boolean = vips.length > 0
  // Nothing changes unless a VIP moves, or without VRRP a director leaves. A router often reaches such addresses through a VIP.
  if (usesVrrp ? !vips.some(hasMoved) : leaving === undefined) return yes
  const shared = { isOfVip: true, isByDesign: usesVrrp ? undefined : true } as const
  if (!usesVrrp && situation.directors.length === 1) {
    const because: string = `${leaving?.director} is the only director`
    const describe = (names: string): string => `clients of ${names} get no answer`
    return {
      is: 'no',
      reason: { ...shared, rule: 'vip-would-vanish', id: 'alone', because, actions: [], describe },
    }
  }
  const unmanaged = { ...shared, id: 'unmanaged', isUntestable: true } as const
  if (!usesVrrp) {
    const because: string =
      'the directors use no VRRP, and the checks cannot see whether a router withdraws its route'
    const describe = (names: string): string => `clients of ${names} may still be sent there`
    const test: string = 'Switch a director off once, at a quiet time. If clients are served'
    return { is: 'unknown', reason: { ...unmanaged, because, actions: [], test, describe } }
  }
  const declare = fix(
    'If the address follows an instance, declare it as floating',
    'lvs-checks docs site-file',
  )
  const because: string = 'the VRRP instances only move other addresses'
  return {
    is: 'unknown',
    reason: { ...unmanaged, because, actions: [declare], describe: describeUnknownVipOwner },
  }
}

/** Turns an untestable hop into a yes if the site file lists its service under failover-tested. */
function vouch(hop: Hop, { isVouched }: Cluster, service: Service | undefined, vip: string | undefined): Hop {
  return hop.reason?.isUntestable && isVouched(service ?? vip) ? yes : hop
}

/**
 * Caches the affected services and VIPs, because each simulated failure needs them.
 * `all` stands for a fault that names neither.
 */
const knownAffected = new WeakMap<Cluster['problems'], ReadonlySet<Service | string | undefined>>()

function hasAffectedClients(
  cluster: Cluster,
  service: Service | undefined,
  vip: string | undefined,
): boolean {
  const listTargets = ({ services, vips }: Problem): (Service | string)[] =>
    services?.size ? [...services] : vips?.size ? [...vips] : ['all']
  const affected = knownAffected.getOrInsertComputed(
    cluster.problems,
    () => new Set(listClientProblems(cluster).flatMap(listTargets)),
  )
  return affected.has('all') || affected.has(service) || affected.has(vip)
}
