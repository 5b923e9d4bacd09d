/**
 * Checks the hops that clients pass on a director: its address, its firewall, the service and a server.
 * Each check returns yes, no or unknown, and a hop without evidence is unknown.
 * In `HopContext`, `director` gets the clients, `after` is its state after the event, and `from` had the clients before.
 * `isProven`: a test request has passed this director. `isFilesOnly`: no host was queried, so all count as healthy.
 * A service without `scheduler` is a program on the director. One with `origin` is a virtual server from a rules file, or one
 * that only the IPVS `table` shows. `isUnused`: no run has seen a client of it. `x.or(y)` is y if the observation x is unknown.
 */

import { hasServer, type Pool } from '@lvs/balancers/pools'
import { type Action, daemon, elsewhere, firewallKind, fix, runCommand } from '@lvs/host/findings'
import { findScript, gatewaysOf } from '@lvs/host/keepalived-conf'
import {
  hasHealthCheck,
  isServing,
  type PredictedServiceImpact,
  poolsOf,
  predictOutcome,
  type ServiceOutcome,
  type SimulatedCluster,
  type SimulatedServer,
  translateKey,
} from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem } from '#model/names.ts'
import type { Director, Service } from '#model/parts.ts'
import { findTableScript } from '#model/table-scripts.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findBrokenCheck } from '../broken.ts'
import { describeSilence } from '../doubts.ts'
import { findProxyGap } from '../gaps.ts'
import { findSimulated } from '../moves.ts'
import {
  adviseUpgrade,
  checkDrift,
  describeUnknownVipOwner,
  explainUnknownTable,
  fitToHost,
} from '../sentences.ts'
import { type Hop, type HopContext, type HopReason, yes } from './hop.ts'

/** Returns a hop whose result is unknown, with its reason. */
export function makeUnknownHop(
  host: string,
  id: ReasonId,
  because: string,
  more: Partial<HopReason> = {},
): Hop {
  const describe = (names: string): string => `it is unknown whether ${host} serves ${names}`
  return { is: 'unknown', reason: { id, host, because, actions: [], describe, ...more } }
}

/** Returns an unknown hop that no check can see. A past failover, or `failover-tested` in the site file, may settle it. */
function cannotTest(host: string, id: ReasonId, because: string, ...actions: readonly Action[]): Hop {
  return makeUnknownHop(host, id, because, { actions, isUntestable: true })
}

/** Checks that the loaded configuration of each running keepalived is known, because each takes part in the election. */
export function checkFiles(cluster: Cluster, after: SimulatedCluster): Hop {
  const ofVip = { describe: describeUnknownVipOwner, isOfVip: true } as const
  for (const { name, model, silence, copy, description, keepalived } of cluster.directors) {
    if (!keepalived.or(true)) continue
    // keepalived runs, but the director has not sent its configuration in this run (`silence`).
    if (silence !== undefined && keepalived.or(false)) {
      const source: string = copy === undefined ? 'Its last description' : `The copy ${copy}`
      const update = adviseUpgrade(name)
      const because: string = `${describeSilence(name, silence)}. ${source} may be outdated`
      return makeUnknownHop(name, 'outdated', because, { ...ofVip, actions: silence.hint ?? [update] })
    }
    // The model is still the same object unless the event loads a file there, which would end this doubt.
    if (description?.loaded === 'unknown' && findSimulated(after, name)?.model === model) {
      const reload = fitToHost(cluster, name, fix(`Reload keepalived on ${name}`, daemon.reload))
      const because: string = `no log shows that keepalived on ${name} has loaded its present files`
      return makeUnknownHop(name, 'load unseen', because, { ...ofVip, actions: [reload] })
    }
  }
  return yes
}

/** The sources that other code handles: the election judges the log, and `checkService` the table. */
const judgedElsewhere = ['unread log', 'unread table'] as const
const ofHost: ReadonlySet<string> = new Set(['check_lvs_director', 'check_lvs_realserver'])

/** Caches the hops of each director, because each simulated failure needs them. */
const knownHosts = new WeakMap<Director, Readonly<Record<'address' | 'filter', Hop>>>()

/** Returns unknown if the agent could not read a source of this hop, because that may hide a reason why clients fail. */
export function checkSources(hop: 'address' | 'filter', { cluster, director, isProven }: HopContext): Hop {
  return isProven ? yes : knownHosts.getOrInsertComputed(director, () => readSources(director, cluster))[hop]
}

/**
 * Returns both hops of a director. An UNKNOWN problem about its firewall decides `filter`, and any other one `address`.
 * `filterGrant` is set if the agent could not read the firewall: the command that allows it, or empty if none helps.
 */
function readSources({ name, filterGrant }: Director, cluster: Cluster): Record<'address' | 'filter', Hop> {
  const unread = cluster.problems.filter(
    problem =>
      problem.host === name &&
      problem.state === 'UNKNOWN' &&
      ofHost.has(problem.check) &&
      !judgedElsewhere.some(trait => hasTrait(problem.rule, trait)),
  )
  const findUnread = (isFilter: boolean): Hop | undefined => {
    const first = unread.find(problem => hasTrait(problem.rule, 'unread firewall') === isFilter)
    return (
      first &&
      makeUnknownHop(name, first.rule, describeProblem(first, cluster, 'short'), { actions: first.actions })
    )
  }
  const gap = cluster.gaps.find(({ host, kind }) => host === name && kind === firewallKind)
  const ofFilter = (because: string, actions: HopReason['actions']): Hop =>
    cannotTest(name, 'filter unseen', because, ...actions)
  const grant = filterGrant ? [runCommand(filterGrant, `Run on ${name} as root`)] : []
  const filter: Hop | undefined =
    filterGrant === undefined
      ? gap && ofFilter(`${gap.subject} on ${name} was not checked: ${gap.reason}`, gap.actions.slice(0, 1))
      : ofFilter(`the agent of ${name} cannot read its firewall`, grant)
  return { address: findUnread(false) ?? yes, filter: findUnread(true) ?? filter ?? yes }
}

/**
 * True if a program has responded at the own address of this director (`direct`), at most with a mere risk.
 * `answersOn` is unknown if that response says nothing about the VIP, for example because another program has given it.
 */
function hasAnswered(service: Service, host: string): boolean {
  const answers = service.direct.length > 0 ? service.answersOn(host).or(undefined) : undefined
  return answers !== undefined && service.direct.some(each => each.host === host && !each.problem?.doesHurt)
}

/** Checks the firewall of the director, apart from the rule that keepalived adds. */
export function checkFilter(context: HopContext): Hop {
  const { service, director } = context
  return service === undefined || hasAnswered(service, director.name) ? yes : checkSources('filter', context)
}

/** For each state of a socket that proves nothing: why the service counts as untested. */
const withoutSocket: Readonly<Record<string, string>> = {
  'not started': 'nothing listens there yet, and only a failover shows whether a script starts the service',
  'name server': 'its name server has no socket for the VIP, and may not open one when the VIP arrives',
  forwarded: 'its firewall forwards the port, but no request shows that a program answers',
  closed: 'it has no socket for this port',
}

/**
 * Checks that the director has the service. A program needs a response, or a socket for the VIP.
 * A virtual server needs an entry in the IPVS table. That is unknown if another program or a script fills it, or if it is unread.
 */
export function checkService(context: HopContext, impact: PredictedServiceImpact | undefined): Hop {
  const { cluster, service, director, after, isProven } = context
  const { name, sockets, whyNoServices } = director
  if (service === undefined) return yes
  // At a restart, a notify script may empty the table and fill it again. An earlier response does not prove that.
  const isRefilled: boolean =
    service.origin === 'table' &&
    findSimulated(cluster.situation, name)?.keepalived === 'stopped' &&
    after.keepalived === 'running' &&
    findScript(director.model.instances) !== undefined
  if (isProven && !isRefilled) return yes
  if (service.scheduler === undefined) {
    if (cluster.isFilesOnly || hasAnswered(service, name)) return yes
    const { socket = 'unknown' } = sockets.find(({ key }) => key === service.key) ?? {}
    // `hidden`: the port responds without a socket, for example through the IPVS table of another program.
    if (socket === 'open' || socket === 'VIP only' || socket === 'hidden') return yes
    const why: string = withoutSocket[socket] ?? whyNoServices ?? 'its agent has not reported its sockets'
    return cannotTest(name, 'untested', `${name} was not tested: ${why}`)
  }
  if (service.isUnused) return yes
  const table = findTable(director, after, service)
  // A notify script or Pacemaker may fill the table at a failover.
  const mayGetEntry = findScript(director.model.instances) ?? director.description?.withoutKeepalived
  // The entry of another program only counts if this director has the clients already, and keeps them.
  const staysAsItIs: boolean =
    !isRefilled && director.isActive && context.from.includes(name) && hasEntry(table, service)
  if (service.origin === 'table' && !staysAsItIs && (hasEntry(table, service) || mayGetEntry)) {
    const because: string = `the checks do not know which program fills the IPVS table of ${name}`
    return cannotTest(name, 'other program', because)
  }
  const script = findTableScript(director, table)
  if (script !== undefined) {
    const because: string = `${name} has no virtual server as standby. Only a failover shows whether ${script.keyword} ${script.program} adds it`
    return cannotTest(name, 'table by script', because)
  }
  // An unread table is a doubt, unless keepalived provides the service and only starts: it then fills the table from its file.
  const isUnread: boolean = table === undefined && !cluster.isFilesOnly
  if (
    isUnread &&
    (service.origin !== undefined || findSimulated(cluster.situation, name)?.keepalived === 'running')
  )
    return { is: 'unknown', reason: { id: 'table unseen', host: name, ...explainUnknownTable(name) } }
  return findOutcome(context, service, impact) === 'missing'
    ? refuse(context, 'it lacks the virtual server')
    : yes
}

/**
 * Checks that a server responds. A program must not fail the request to the own address of the director.
 * A virtual server needs, in this order: a real server that gets clients, with NAT a return path, and a sign that one responds.
 */
export function checkServer(context: HopContext, impact: PredictedServiceImpact | undefined): Hop {
  const { cluster, service, director, after, isProven } = context
  const { name } = director
  if (service === undefined || isProven) return yes
  if (service.scheduler === undefined)
    return service.answersOn(name).or(true) || hasAnswered(service, name)
      ? checkPools(context, service)
      : cannotTest(name, 'own address', `${name} fails the request at its own address`)
  // If another program or a script may add the virtual server, its real servers come with it. checkService() reports that doubt.
  const table = findTable(director, after, service)
  const lacksEntry: boolean = service.origin !== undefined && !hasEntry(table, service)
  if (service.isUnused || lacksEntry || findTableScript(director, table) !== undefined) return yes
  const outcome: ServiceOutcome = findOutcome(context, service, impact)
  if (outcome === 'some refused') return refuse(context, 'its scheduler chooses a real server with weight 0')
  if (outcome !== 'served') return refuse(context, 'no real server gets its clients')
  // `after.model` is another object if the event loads a new file. The prediction of the reload judges that.
  if (cluster.isFilesOnly || after.model !== director.model) return yes
  if (lacksGateway(context, service)) {
    const because =
      'with NAT, answers must pass the director, but no VIP can be the gateway of the real servers'
    const move = fix('Let keepalived move their gateway together with the VIP')
    return cannotTest(name, 'gateway unseen', because, move)
  }
  if (mayNeedSnat(context, service)) {
    const because = `the real servers do not use a VIP as their gateway, and no check shows that ${name} has SNAT`
    return cannotTest(name, 'SNAT unseen', because)
  }
  if (service.answers.or(false)) return yes
  const isKnownToRespond = (member: SimulatedServer): boolean =>
    (hasHealthCheck(member) && !findBrokenCheck(cluster, name, service.key, member)) ||
    [...cluster.realServers, ...cluster.directors].some(
      ({ addresses, listens }) => addresses.includes(member.address) && listens.or(false),
    )
  const serving: readonly SimulatedServer[] = poolsOf(after).get(service.key)?.members.filter(isServing) ?? []
  if (serving.length === 0 || serving.some(isKnownToRespond)) return yes
  const because = 'no health check, request or agent shows that a real server answers'
  return cannotTest(name, 'servers unseen', because, fix('Add a health check to each real_server'))
}

/**
 * Checks that each pool of the proxy has a working server, if the director takes the clients over.
 * A request only shows one pool, so it only counts if there is no other, and if it does more than connect (`onlyConnects`).
 */
function checkPools({ cluster, director: { name, programs }, from }: HopContext, service: Service): Hop {
  if (from.includes(name) || cluster.isFilesOnly) return yes
  const pools: readonly Pool[] = service.branches.find(({ director }) => director === name)?.pools ?? []
  const unprovenPools: string[] = pools.flatMap(pool =>
    hasServer(pool) === 'unknown' && !cluster.unusedPools.includes(pool.name) ? pool.name : [],
  )
  const unreadProxy = programs.find(
    program => program.hasUnknownPools && program.services.includes(service.key),
  )
  if (
    unreadProxy === undefined &&
    (unprovenPools.length === 0 ||
      (pools.length === 1 && !service.onlyConnects && hasAnswered(service, name)))
  )
    return yes
  const because: string = unreadProxy
    ? `${unreadProxy.name} on ${name} has not shown all its pools`
    : `no check on ${name} shows a working server of ${joinWords(unprovenPools, 3)}`
  const gap = findProxyGap(name, cluster)
  return makeUnknownHop(name, 'pools unseen', because, {
    actions: gap?.actions.slice(0, 1) ?? [],
    isUntestable: true,
    isByDesign: true,
  })
}

/**
 * True if a service uses NAT, but no VIP can be the gateway of its real servers.
 * A gateway is in their network, or is a VIP without a service. SNAT needs none, but no check sees that.
 */
function lacksGateway({ cluster, director, after, from }: HopContext, { key, servers }: Service): boolean {
  if (from.includes(director.name) || servers.every(({ method }) => method !== 'NAT')) return false
  const hasSpareVip = (): boolean =>
    new Set(cluster.services.flatMap(({ vip }) => vip ?? [])).size < cluster.vips.length
  return !gatewaysOf(after.model).has(key) && !hasSpareVip()
}

/** True if a VIP is in the network of the real servers, but their agents show that they do not use it as their gateway. */
function mayNeedSnat({ cluster, director, after, from }: HopContext, service: Service): boolean {
  if (from.includes(director.name) || !gatewaysOf(after.model).has(service.key)) return false
  const names: string[] = cluster.index.serversOf(service)
  return cluster.realServers.some(server => names.includes(server.name) && !server.usesGatewayVip.or(true))
}

/**
 * Returns the IPVS table after the event.
 * A stop, a start or a reload of keepalived leaves the entries of other programs as they are.
 */
function findTable(
  director: Director,
  after: HopContext['after'],
  { origin }: Service,
): HopContext['after']['table'] {
  return origin === undefined ? after.table : director.table.or(undefined)?.values().toArray()
}

function hasEntry(table: HopContext['after']['table'], { key }: Service): boolean {
  return table?.some(row => row.key === key) === true
}

/**
 * Returns what the clients of a service get from the IPVS table. `impact` is the simulated result if the service has moved.
 * If the director loads another file (`after.model` is another object), the prediction of the reload judges that.
 */
function findOutcome(
  { cluster, director, after }: HopContext,
  service: Service,
  impact: PredictedServiceImpact | undefined,
): ServiceOutcome {
  if (after.model !== director.model && service.origin === undefined) return 'served'
  const key: string = translateKey(service.key, after, cluster.situation)
  const pool = poolsOf(after).get(key)
  if (impact !== undefined) return impact.outcome
  if (pool !== undefined) return predictOutcome(pool).outcome
  // The kernel also serves a virtual server that the file lacks.
  const row = findTable(director, after, service)?.find(row => row.key === key)
  if (row === undefined) return 'missing'
  return row.servers.some(([, , , weight]) => weight > 0) ? 'served' : 'no server'
}

function refuse({ cluster, director: { name: host } }: HopContext, why: string): Hop {
  const actions = [cluster.isFilesOnly ? elsewhere(fix(`Correct the file of ${host}`)) : checkDrift(host)]
  const describe = (names: string): string => `${host} cannot serve ${names}`
  return { is: 'no', reason: { id: 'table', host, because: why, actions, describe } }
}
