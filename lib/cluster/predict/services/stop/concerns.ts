/**
 * Judges whether a server can be stopped without affecting clients: its weights, its connections, and the order of the steps.
 * In `DrainProgress`, `uses` are its pools in any balancer, `shares` its virtual servers of IPVS, and `serving` those of them
 * that send it clients. `open` counts its established connections, and is undefined if unknown. `flows` counts its UDP entries.
 * In a pool, `isActive` means that this director has the clients, and `own` are the entries of this server.
 * A use has `share` for IPVS, and `membership` for a proxy.
 */

import { addressesOf } from '@lvs/host/addresses'
import { findMax, namesOf } from '@lvs/host/data'
import { elsewhere, fix, inspect, orElse } from '@lvs/host/findings'
import {
  isDown,
  isServing,
  type PredictedServiceImpact,
  predictOutcome,
  type SimulatedServer,
} from '@lvs/host/simulation'
import { count, joinWords, plural, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import {
  aboutServices,
  expireTemplates,
  formatSeconds,
  nameServices,
  setOnDirectors,
} from '../../sentences.ts'
import { reportUncounted } from '../broken-connections.ts'
import { adviseOnHash, explainHash, impacts } from '../outcomes.ts'
import { nameServers } from '../places.ts'
import {
  type DrainProgress,
  formatConnections,
  keepsClients,
  type PoolUse,
  type VirtualServerMembership,
} from './progress.ts'

function describeShares(shares: readonly VirtualServerMembership[], { host }: DrainProgress) {
  const pools = shares.map(({ pool }) => pool)
  return {
    services: nameServices(pools),
    directors: joinWords(uniq(shares.map(({ director }) => director.name))),
    about: aboutServices(pools, undefined, host.addresses),
  }
}

function describeUses(uses: readonly PoolUse[], { host }: DrainProgress) {
  const services = uses.flatMap(use => use.services)
  const isBehindProxy: boolean = uses.some(({ membership }) => membership)
  return {
    services: nameServices(services),
    directors: uniq(uses.map(({ director }) => director)),
    about: {
      ...aboutServices(services, undefined, host.addresses),
      ...(isBehindProxy && { backEnds: [host.name] }),
    },
  }
}

/** Reports that the server is the leader of a database. A drain takes the writers away, but gives them no other leader. */
export function* judgeLeading({ host, leading }: DrainProgress): Generator<Concern> {
  const services = leading.flatMap(use => (use.isCertain ? use.services : []))
  if (services.length === 0) return
  yield {
    rule: impacts['no server'].rule,
    state: 'CRITICAL',
    text: impacts['no server'].tell(nameServices(services)),
    because: `${host.name} is the leader, and a drain does not promote another server`,
    actions: [elsewhere(fix('Make another server the leader of the database first'))],
    about: aboutServices(services, undefined, host.addresses),
    values: { outcome: 'no server', cause: 'leader' },
  }
}

/** Warns if the server still gets new clients, or would get them after a failover. */
export function* judgeWeights(
  progress: DrainProgress,
  serviceImpacts: readonly PredictedServiceImpact[],
): Generator<Concern> {
  const { host, uses } = progress
  const serving: PoolUse[] = uses.filter(({ isServing }) => isServing)
  if (serving.length === 0) return
  const active: PoolUse[] = serving.filter(({ isActive }) => isActive)
  const { services, about } = describeUses(active.length > 0 ? active : serving, progress)
  const seconds: number = findMax(serviceImpacts, ({ noticed }) => noticed?.most)
  const common = {
    state: 'WARNING',
    because: `${host.name} is not drained on ${joinWords(describeUses(serving, progress).directors)}`,
    actions: [elsewhere(fix(`Drain ${host.name} first`))],
    about,
  } as const
  yield active.length > 0
    ? {
        ...common,
        rule: 'server-not-drained',
        text: `some requests to ${services} may fail${seconds > 0 ? ` for up to ${formatSeconds(seconds)}` : ''}`,
        values: { seconds: seconds || undefined },
      }
    : {
        ...common,
        rule: 'standby-not-drained',
        text: `a failover may send clients of ${services} to ${host.name}`,
      }
}

/**
 * Reports the clients that the server still has, or that come back although it has weight 0. `sticky` are the virtual servers
 * with persistent clients, and `reusable` counts the ended connections that conn_reuse_mode 0 would use again.
 */
export function* judgeClients(progress: DrainProgress): Generator<Concern> {
  const { host, uses, open, flows, sticky, remembered: saved, reusable } = progress
  const withConnections = uses.filter(
    ({ isActive, share, open }) =>
      isActive && (share ? share.own.some(({ entries }) => entries > 0) : open !== 0),
  )
  const { directors: names, about } = describeUses(withConnections, progress)
  const directors: string = joinWords(names)
  const wait = elsewhere(fix('Wait, and ask again'))
  const list = elsewhere(
    inspect(`List the connections on ${directors}`, formatConnections(withConnections) ?? 'ipvsadm -Lnc'),
  )
  const uncountedProxy: PoolUse | undefined = withConnections.find(
    ({ membership, open }) => membership && open === undefined,
  )
  const uncounted: string = uncountedProxy
    ? `${uncountedProxy.balancer.name} does not show the agent its connections`
    : `${directors} has entries for ${host.name}, but its agent does not report which of them are open`
  // If a proxy does not show its connections, that only matters once the server is drained.
  if (open === undefined && !(uncountedProxy && uses.some(({ isServing }) => isServing)))
    yield reportUncounted(uncounted, about, list, wait)
  const left = [(open ?? 0) > 0 && count(open ?? 0, 'open connection'), flows > 0 && count(flows, 'UDP flow')]
  if (left.some(Boolean))
    yield {
      rule: 'connections-would-break',
      state: 'WARNING',
      text: `${left.filter(Boolean).join(' and ')} ${plural((open ?? 0) + flows, 'breaks', 'break')}`,
      because: `${directors} still forwards ${plural((open ?? 0) + flows, 'it', 'them')} to ${host.name}`,
      actions: [wait, list],
      about,
      values: { broken: open, flows },
    }
  if (sticky.length > 0) {
    const ofSticky = describeShares(sticky, progress)
    // It is only a WARNING if the sysctl is known to be 0, and the persistent clients were counted. Otherwise it is UNKNOWN.
    const isKnown = sticky.every(({ director }) => director.kernel?.settings.expire_quiescent_template === 0)
    yield {
      rule: 'clients-would-stay',
      state: isKnown && saved !== undefined ? 'WARNING' : 'UNKNOWN',
      text: `${saved ? count(saved.clients, 'persistent client') : 'persistent clients'} of ${ofSticky.services} may come back, and fail`,
      because: `weight 0 does not keep them away unless net.ipv4.vs.expire_quiescent_template is 1 on ${ofSticky.directors}`,
      actions: expireTemplates,
      about: ofSticky.about,
      values: { clients: saved?.clients, seconds: saved?.seconds },
    }
  }
  if (reusable > 0)
    yield {
      rule: 'ports-would-be-reused',
      state: 'WARNING',
      text: 'a client that uses its source port again may fail',
      because: `with net.ipv4.vs.conn_reuse_mode 0, ${directors} sends it to ${host.name} despite weight 0`,
      actions: [
        wait,
        ...setOnDirectors([['net.ipv4.vs.conn_reuse_mode', 1]]).map(action =>
          // The sysctl is an alternative to waiting. The step that makes it permanent (`isLasting`) follows it as it is.
          action.isLasting ? action : orElse(action),
        ),
      ],
      about,
      values: { entries: reusable },
    }
}

/** Reports the impact that an earlier step already has: a VIP removed before the service has stopped, or a harmful weight 0. */
export function* judgeOrder(progress: DrainProgress): Generator<Concern> {
  const { host, shares, serving, service, binding, open = 0 } = progress
  // `binding` says whether the server has its VIPs on lo.
  const isRemoved = binding === 'removed' || binding === 'partly removed'
  if (isRemoved && service === 'runs') {
    const isAffecting = serving.length > 0 || open > 0
    yield {
      rule: 'vip-removed-first',
      state: isAffecting ? 'CRITICAL' : 'OK',
      text: isAffecting
        ? 'its clients get no answer, as is already the case'
        : 'no client notices, although the order is wrong',
      because: `${host.name} lacks a VIP while its service runs, so its health checks still pass`,
      actions: [elsewhere(fix(`Stop the service on ${host.name} now, or add the VIP again`))],
      about: describeShares(serving, progress).about,
    }
  }
  // Drained: the file gives the server weight 0 (`real`), or the table does and no failing health check explains that.
  const drained = shares.filter(
    ({ isActive, own, pool }) =>
      isActive &&
      own.some(server => server.real?.weight === 0 || (server.weight === 0 && !isDown(server, pool))),
  )
  for (const [outcome, same] of Map.groupBy(drained, ({ pool }) => predictOutcome(pool).outcome)) {
    const { services, directors, about } = describeShares(same, progress)
    const hasWeightZeroInTable = same.some(({ own }) => own.some(({ weight }) => weight === 0))
    if (outcome === 'some refused' && hasWeightZeroInTable) {
      const scheduler = same[0]?.pool.scheduler ?? ''
      yield {
        rule: 'clients-would-be-refused',
        state: 'CRITICAL',
        text: `some clients of ${services} are refused, as is already the case`,
        because: explainHash(scheduler, ` on ${directors}`, true),
        actions: [elsewhere(fix(`${adviseOnHash(scheduler, services)} on all directors`))],
        about,
      }
    }
    if (outcome === 'sorry server' || outcome === 'no server')
      yield {
        rule: impacts[outcome].rule,
        state: 'CRITICAL',
        text: `clients of ${services} keep getting ${outcome === 'no server' ? 'no answer' : 'the sorry server'}`,
        because: `too few real servers have remained on ${directors} since ${host.name} has weight 0`,
        actions: [elsewhere(fix(`Give ${host.name} its weight back, or bring another real server back`))],
        about,
      }
  }
}

/** Warns if other real servers of the same services are out too. That only matters as long as this server has clients. */
export function* judgeOthers(progress: DrainProgress, cluster: Cluster): Generator<Concern> {
  const { host, serving } = progress
  const others = serving.flatMap(({ pool }) =>
    pool.members.filter(({ address, real }) => real !== undefined && !host.addresses.includes(address)),
  )
  const name = (members: readonly SimulatedServer[]) => nameServers(cluster, addressesOf(members))
  const withoutClients = name(others.filter(other => !isServing(other)))
  const hosts = uniq([...name(others), ...namesOf(cluster.situation.directors)])
  const inMaintenance = hosts.filter(
    each => cluster.planned.includes(each) && !withoutClients.includes(each) && each !== host.name,
  )
  if (serving.length === 0 || withoutClients.length + inMaintenance.length === 0) return
  const reasons = [
    withoutClients.length > 0 && `${withVerb(withoutClients, 'gets', 'get', 3)} no clients`,
    inMaintenance.length > 0 && `${withVerb(inMaintenance, 'is', 'are', 3)} in maintenance`,
  ]
  yield {
    rule: 'other-maintenance',
    state: 'WARNING',
    text: `${joinWords([host.name, ...withoutClients, ...inMaintenance], 4)} are out at the same time`,
    because: reasons.filter(Boolean).join(', and '),
    actions: [elsewhere(fix(`Bring ${joinWords([...withoutClients, ...inMaintenance], 3)} back first`))],
    about: describeShares(serving, progress).about,
  }
}

/** Advises, before the drain, on a setting with which persistent clients would never leave. */
export function* advisePersistence(progress: DrainProgress): Generator<Concern> {
  const memberships = progress.serving.filter(
    membership =>
      keepsClients(membership) && membership.director.kernel?.settings.expire_quiescent_template === 0,
  )
  if (memberships.length === 0) return
  const { services, directors, about } = describeShares(memberships, progress)
  yield {
    rule: 'drain-would-not-end',
    state: 'OK',
    text: `weight 0 will not keep persistent clients of ${services} away`,
    because: `net.ipv4.vs.expire_quiescent_template is 0 on ${directors}`,
    actions: expireTemplates,
    about,
  }
}
