/**
 * Reports the faults of a standby that would affect its clients after a failover.
 * `breaks` of a problem lists the components that fail because of it. `shows` is the component of which it is only a symptom.
 */

import { groupAlike, keysOf } from '@lvs/host/data'
import { type ClusterComponent, fix } from '@lvs/host/findings'
import type { SimulatedCluster, TableRow } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem, nameService } from '#model/names.ts'
import type { Director, Service } from '#model/parts.ts'
import { type Concern, doClientsNotice, type Problem } from '#model/problem.ts'
import { findRule, hasTrait } from '#rules/rule-index.ts'
import { explainByProblem, findBrokenScript } from '../broken.ts'
import { findSimulated, hasMoved, listNames, type Move } from '../moves.ts'
import { addHost, joinServices, makeGap, serviceFails, unpredictable } from '../sentences.ts'
import type { ProvenFailover } from './past-failovers.ts'

/** The components that the packets of clients need. `arrival`: they get in. `way`: they reach a real server. `holder`: ARP. */
const onThePath: ReadonlySet<ClusterComponent> = new Set(['arrival', 'forwarding', 'NAT', 'way', 'holder'])

/** Returns the VIPs that move to each director. */
export function groupArrivals(moves: readonly Move[]): Map<string, ReadonlySet<string>> {
  const arrived = moves.filter(move => hasMoved(move) && move.after.length === 1 && !move.doubt)
  const groups = groupAlike(arrived, ({ after }) => after[0])
  return new Map(groups.map(moves => [moves[0].after.join(), new Set(moves.flatMap(({ vips }) => vips))]))
}

/** Returns a concern for each present problem of a director that takes over, if it lies on the path of the clients. */
export function judgeStandbyFaults(moves: readonly Move[], cluster: Cluster): Concern[] {
  if (cluster.problems.length === 0) return []
  const arrivals = groupArrivals(moves)
  return cluster.problems.flatMap(problem => judgeStandbyFault(problem, arrivals.get(problem.host), cluster))
}

/**
 * True if a problem concerns the program that would serve the clients, such as a second process on its port.
 * Problems of its backends, and those that clients notice already, are judged elsewhere.
 */
function impairsProgram(problem: Problem): boolean {
  const { rule, breaks = [] } = problem
  return breaks.includes('program') && !hasTrait(rule, 'of backend') && !doClientsNotice(problem)
}

/**
 * True for a problem of a director that would affect clients, and that the simulation does not cover.
 * `role: 'standby'` marks a problem of a service that this standby would serve itself, such as a failed test request.
 */
function isStandbyFault(problem: Problem): boolean {
  const { rule, check, place, state, shows, values, breaks = [] } = problem
  if (place !== 'director' || state === 'UNKNOWN') return false
  if (values.role === 'standby' || impairsProgram(problem)) return true
  // A problem of the host itself, such as a lack of memory, only counts if its rule declares an impact on `clients`.
  if (hasTrait(rule, 'of own host')) return findRule(check, rule)?.clients !== undefined
  // The IPVS table differs from the file. The simulation covers its entries and weights, but not how they forward or choose.
  if (shows === 'loaded file') return breaks.includes('forwarding') || breaks.includes('choice')
  // The simulation of the election covers interfaces, keepalived itself and the roles.
  return (
    check === 'check_lvs_director' &&
    !breaks.includes('interface') &&
    !breaks.includes('keepalived') &&
    shows !== 'roles' &&
    breaks.some(component => onThePath.has(component))
  )
}

/**
 * Returns the concern for one problem. `arrived` are the VIPs that its host takes over, or undefined if it gets none.
 * A problem that names services or VIPs only counts if one of them arrives. A firewall mark without a VIP always may.
 */
function judgeStandbyFault(
  problem: Problem,
  arrived: ReadonlySet<string> | undefined,
  cluster: Cluster,
): Concern | [] {
  if (arrived === undefined || !isStandbyFault(problem)) return []
  const { host, rule, services, values } = problem
  const concerned = [...(services ?? [])].filter(({ vip }) => vip === undefined || arrived.has(vip))
  const vips = [...(problem.vips ?? arrived)].filter(vip => arrived.has(vip))
  if (vips.length === 0 || (services?.size && concerned.length === 0)) return []
  const names = joinWords(
    problem.about.websites ?? (concerned.length > 0 ? concerned.map(nameService) : vips),
    3,
  )
  const outcomes = {
    all: ['CRITICAL', `cannot serve ${names}`],
    some: ['CRITICAL', `cannot serve all clients of ${names}`],
    unknown: ['UNKNOWN', `may not serve all clients of ${names}`],
    none: ['WARNING', `serves ${names} with a problem`],
  } as const
  const [state, outcome] = outcomes[findFailing(problem, concerned, vips, cluster)]
  return {
    rule: state === 'UNKNOWN' ? 'cannot-predict' : 'service-would-fail',
    state,
    text: `${host} takes over, but ${outcome}`,
    because:
      problem.check === 'check_lvs_realserver' && values.symptom
        ? `on ${host}, ${values.symptom}`
        : describeProblem(problem, cluster, 'short'),
    actions: problem.actions.map(action => addHost(action, host)),
    about: { host, vips, services: keysOf(concerned) },
    values: { reason: rule, director: host },
  }
}

/** False if the IPVS table of this director sends no client to this address. */
function mayUseServer(director: Director | undefined, server: string): boolean {
  const rows: TableRow[] = [...(director?.table.or(undefined)?.values() ?? [])]
  return (
    rows.length === 0 ||
    rows.some(({ servers }) => servers.some(([address, , , weight]) => address === server && weight > 0))
  )
}

/** Returns which clients would fail because of a problem of the next VIP owner. */
function findFailing(
  problem: Problem,
  concerned: readonly Service[],
  vips: readonly string[],
  { weighed, findDirector, findVip }: Cluster,
): 'all' | 'some' | 'unknown' | 'none' {
  const { host, rule, check, values } = problem
  if (values.role === 'standby') {
    if (check === 'check_lvs_realserver') return 'all'
    // `direct` has the results of the test requests to the own address of each director.
    const affects = ({ direct }: Service): boolean =>
      direct.some(each => each.host === host && each.problem?.doesHurt)
    // A test request to the standby has failed. It affects clients unless it has only found a risk (`doesHurt` is false).
    // Only the problem of a certificate has `isHarmful`: it is missing or has expired.
    return (values.isHarmful ?? concerned.some(affects)) ? 'all' : 'none'
  }
  if (hasTrait(rule, 'of own host')) return 'none'
  // A test request only shows what one process does for one client.
  if (impairsProgram(problem)) return 'unknown'
  // The health checks have removed these servers, and the simulation judges those that remain.
  const { realServers = [] } = problem.about
  const isRemoved = (address: string): boolean => !mayUseServer(findDirector(host), address)
  if (problem.breaks?.includes('way') && realServers.length > 0 && realServers.every(isRemoved)) return 'none'
  const { state, clients } = findRule(check, rule) ?? {}
  if (state === 'CRITICAL') return 'all'
  // A failover makes nothing worse if another host has the same problem, and each VIP owner too. `weighed` includes dismissed ones.
  const hosts = new Set(weighed.flatMap(other => (other.rule === rule ? other.host : []))).add(host)
  if (hosts.size > 1 && vips.every(vip => findVip(vip).holders.every(owner => hosts.has(owner))))
    return 'none'
  // The table has a server or a port that no health check tests.
  if (problem.shows === 'loaded file') return 'unknown'
  return clients === 'some fail' && check === 'check_lvs_director' ? 'some' : 'none'
}

/**
 * Reports real servers behind NAT whose gateway does not follow a failover. They send their responses to the wrong director.
 * Their problem affects no client so far (`nothing yet`), so a VIP that returns to its present owner (`holders`) is skipped.
 */
export function judgeFixedGateways(moves: readonly Move[], cluster: Cluster): Concern[] {
  const fixed: Problem[] = cluster.problems.filter(
    ({ breaks, clients }) => breaks?.includes('gateway') && clients === 'nothing yet',
  )
  if (fixed.length === 0) return []
  return [...groupArrivals(moves)].flatMap(([host, arrived]) =>
    fixed.flatMap((problem): Concern | [] => {
      const services = cluster.services.filter(
        service =>
          arrived.has(service.vip ?? '') &&
          !cluster.findVip(service.vip).holders.includes(host) &&
          service.servers.some(
            ({ method, address }) => method === 'NAT' && cluster.index.nameOf(address) === problem.host,
          ),
      )
      if (services.length === 0) return []
      return {
        ...serviceFails,
        text: `${host} takes over, but clients of ${joinServices(services)} get no answer from ${problem.host}`,
        about: { host, vips: [...arrived], services: keysOf(services) },
        ...explainByProblem(problem, cluster),
      }
    }),
  )
}

/**
 * Returns a doubt if a notify script of the new MASTER is broken.
 * The evidence for the hops does not show what the script must do, and an earlier test was made with a working one.
 */
export function judgeNotifyScripts(
  moves: readonly Move[],
  after: SimulatedCluster,
  cluster: Cluster,
): Concern[] {
  const found = moves
    .filter(move => hasMoved(move) && !move.doubt)
    .flatMap(move => {
      const [host = ''] = move.after
      const own = findSimulated(after, host)?.model.instances.find(
        ({ name, vips }) => name === move.instance || vips.some(({ address }) => move.vips.includes(address)),
      )
      const script = own?.candidate?.notify
      const problem = script && findBrokenScript(cluster, host, { ...script, instance: own.name })
      return problem ? { move, host, problem, keyword: script.keyword } : []
    })
  return groupAlike(found, ({ problem }) => problem).map(same => {
    const [{ host, problem, keyword }] = same
    const names: string = joinWords(
      same.flatMap(({ move }) => listNames(move)),
      3,
    )
    return {
      ...unpredictable,
      text: `it is unknown whether ${host} serves ${names} without its ${keyword} script`,
      about: { host, vips: same.flatMap(({ move }) => move.vips) },
      ...explainByProblem(problem, cluster),
    }
  })
}

/**
 * Returns a gap for the notify script of each new MASTER, because it only runs at a failover.
 * A recorded failover (`proven`) removes the gap, and so does failover-tested in the site file (`isVouched`).
 */
export function* listScripts(
  moves: readonly Move[],
  cluster: Cluster,
  proven: readonly ProvenFailover[],
): Generator<Gap> {
  for (const [host, vips] of groupArrivals(moves)) {
    const { instances = [] } = findSimulated(cluster.situation, host)?.model ?? {}
    const names = new Set(
      moves.flatMap(move => (hasMoved(move) && move.after.includes(host) ? move.instance : [])),
    )
    const [script] = instances.flatMap(instance =>
      names.has(instance.name) || instance.vips.some(({ address }) => vips.has(address))
        ? (instance.candidate?.notify ?? [])
        : [],
    )
    const isTested = (): boolean =>
      [...vips, ...cluster.services.filter(({ vip = '' }) => vips.has(vip))].some(cluster.isVouched)
    if (script === undefined || isTested() || proven.some(failover => failover.host === host)) continue
    const subject: string = `what ${script.keyword} ${script.program} does on ${host}`
    yield makeGap(subject, 'that only shows when it becomes MASTER', fix('Test a failover at a quiet time'))
  }
}
