/**
 * Judges whether the problems that already affect clients last after a simulated event. "Safe" would be false if they do.
 * The `place` of a problem is where it was found. `service` means that connections through a VIP have shown it.
 * `clients` is its impact, such as `all fail`. `breaks` lists the components that fail because of it, and `shows` is the
 * component of which it is only a symptom. `services`, `vips` and `servers` are undefined if it names none.
 */

import { keysOf, orderBy } from '@lvs/host/data'
import { elsewhere, joinAbout } from '@lvs/host/findings'
import { severity } from '@lvs/plugin'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem, nameService } from '#model/names.ts'
import { type Concern, doClientsNotice, findBasis, isOfWebsite, type Problem } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Move } from './moves.ts'
import { findCause, unpredictable } from './sentences.ts'

/** What an event does to a problem that already affects clients. */
type ProblemOutcome = 'cured' | 'lasts' | 'unknown'

/** Caches the result of `listClientProblems`, because each simulated failure needs it. */
const knownClientProblems = new WeakMap<Cluster['problems'], readonly Problem[]>()
/** Caches a judge for each list of moves. The failures of all real servers have the same moves. */
const judgesAfter = new WeakMap<readonly Move[], Map<readonly Problem[], Judge>>()

/** Returns the concerns about the problems that last. `leaving` names the real server that the event takes out, if any. */
type Judge = (leaving: string | undefined) => readonly Concern[]

/** Returns the problems that affect clients at present. Those that a connection has shown come first. */
export function listClientProblems({ problems, faults }: Cluster): readonly Problem[] {
  return knownClientProblems.getOrInsertComputed(problems, () => {
    const affectingClients = new Set(
      faults.flatMap(({ hurting: affecting, impacts }) => [
        ...affecting,
        ...impacts.map(({ problem }) => problem),
      ]),
    )
    return problems
      .filter(problem => affectingClients.has(problem))
      .toSorted(
        orderBy(
          each => each.place !== 'service',
          each => severity(each.state),
        ),
      )
  })
}

/**
 * Returns a concern if present problems last after the event.
 * `moves` says where each VIP is afterwards, and `leaving` is the real server that the event takes out.
 */
export function judgePresent(moves: readonly Move[], cluster: Cluster, leaving?: string): readonly Concern[] {
  const affecting = listClientProblems(cluster)
  if (affecting.length === 0) return []
  const judges = judgesAfter.getOrInsertComputed(moves, () => new Map())
  return judges.getOrInsertComputed(affecting, () => makeJudge(affecting, moves, cluster))(leaving)
}

/** Builds the function that judges the loss of one real server. All servers that cause no problem share one result. */
function makeJudge(affecting: readonly Problem[], moves: readonly Move[], cluster: Cluster): Judge {
  const next = new Map(moves.flatMap(({ vips, after }) => vips.map(vip => [vip, after] as const)))
  const outcomes = new Map(affecting.map(problem => [problem, findProblemOutcome(problem, next, cluster)]))
  const byCulprit = Map.groupBy(affecting, problem => findCulprit(problem, cluster))
  const judgeWithout = (cured: readonly Problem[]): Concern[] => {
    const { lasts = [], unknown = [] } = Object.groupBy(affecting, each =>
      cured.includes(each) ? 'cured' : (outcomes.get(each) ?? 'lasts'),
    )
    return describeRest(lasts, unknown, cluster)
  }
  const usual: Concern[] = judgeWithout([])
  return leaving => {
    const cured: Problem[] | undefined = leaving === undefined ? undefined : byCulprit.get(leaving)
    return cured === undefined ? usual : judgeWithout(cured)
  }
}

/**
 * Returns one concern for the problems that last, or else a doubt for those whose outcome is unknown.
 * `isPresent` tells the callers that the event has not caused this concern.
 */
function describeRest(lasts: readonly Problem[], unknown: readonly Problem[], cluster: Cluster): Concern[] {
  const [first] = [...lasts, ...unknown]
  if (first === undefined) return []
  // The problems that name failing services. A proxy without a backend counts: it accepts connections, so no request may fail.
  const ofFailingServices = (lasts.length > 0 ? lasts : unknown).filter(
    ({ place, rule, clients }) =>
      place === 'service' || (hasTrait(rule, 'of backend') && clients === 'all fail'),
  )
  const services = uniq(ofFailingServices.flatMap(problem => [...(problem.services ?? [])]))
  const { websites = [], pools = [] } = joinAbout(lasts.map(({ about }) => about))
  const names =
    websites.length + pools.length === 0
      ? services.map(nameService)
      : websites.length > 0
        ? websites
        : pools.map(pool => `the pool ${pool}`)
  const common = {
    because: describeProblem(first, cluster, 'short'),
    actions: [elsewhere(findCause)],
    about: { services: keysOf(services) },
    values: { reason: first.rule, isPresent: true },
  }
  if (lasts.length === 0) return [{ ...doubtCure(names), ...common }]
  const state = lasts.some(last => last.state === 'CRITICAL') ? 'CRITICAL' : 'WARNING'
  const still: string = lasts.some(last => last.state === state && isShownByRequests(last))
    ? 'still'
    : 'probably still'
  const [one, several] = state === 'CRITICAL' ? ['fails', 'fail'] : ['has a problem', 'have a problem']
  const text = `${names.length === 0 ? 'clients are still at risk' : withVerb(names, `${still} ${one}`, `${still} ${several}`, 3)}, as now`
  return [{ rule: 'service-would-fail', state, text, ...common }]
}

/**
 * True if failed requests show a problem, and no evidence contradicts it (`isDoubted`). A setting only suggests an outage.
 * So does a problem of real traffic that has no requests (`traffic`) to show, such as clients that no longer come.
 */
function isShownByRequests(problem: Problem): boolean {
  const { rule, isDoubted, traffic } = problem
  return (
    findBasis(problem) === 'observed' &&
    !isDoubted &&
    (traffic !== undefined || !hasTrait(rule, 'of traffic'))
  )
}

/** Returns the one real server behind a problem, or undefined. When it is gone, health checks keep clients away from it. */
function findCulprit(problem: Problem, cluster: Cluster): string | undefined {
  const { place, servers, clients } = problem
  // The loss of a server does not end the outage of a whole service. And a proxy has done what it can about a dead backend.
  if ((place === 'service' && clients === 'all fail') || hasTrait(problem.rule, 'of backend'))
    return undefined
  const reasons = place === 'service' && servers === undefined ? listRelated(problem, cluster) : [problem]
  // A reason without servers adds undefined, so that no server counts as the only culprit.
  const names = new Set(reasons.flatMap(reason => [...(reason.servers ?? [undefined])]))
  return names.size === 1 ? [...names][0] : undefined
}

/**
 * Decides whether a problem ends, for the worst of its VIPs. For each VIP, the first condition that applies decides.
 * `holders` are its present owners, and `isCertain` says that each director has reported whether it has the VIP.
 */
function findProblemOutcome(
  problem: Problem,
  ownersAfter: ReadonlyMap<string, readonly string[]>,
  cluster: Cluster,
): ProblemOutcome {
  const { rule, place, host, shows, services, servers, values } = problem
  const vips = problem.vips?.size ? [...problem.vips].map(cluster.findVip) : cluster.vips
  // Evidence contradicts a doubted problem. The same one on the standby is dismissed, so only `weighed` still has it.
  const comparable: readonly Problem[] = problem.isDoubted ? cluster.weighed : cluster.problems
  const outcomes = vips.map(({ address, holders, isCertain }): ProblemOutcome => {
    const after = ownersAfter.get(address)
    // The next director sends clients to the same server.
    if (hasTrait(rule, 'caused by server')) return 'lasts'
    // The simulation does not move this VIP, or the faulty director has it afterwards.
    if (after === undefined || (place === 'director' && after.includes(host))) return 'lasts'
    // `setBy` names what limits the MTU. The next director has the same tunnels, but it may have other routes and links.
    if (values.setBy !== undefined) return values.setBy === 'tunnel' ? 'lasts' : 'unknown'
    const [newOwner, secondOwner] = after
    // The new owner has the same problem for one of the same services. A summarizing problem names that rule in `values.reason`.
    const isSameOnNewOwner = (each: Problem) =>
      each.host === newOwner &&
      (each.rule === rule || (problem.isDoubted && each.values.reason === rule)) &&
      !(services?.size && each.services?.isDisjointFrom(services))
    // A fault of a director ends unless the next one has it too. But missing answers (`answers`) may have their cause elsewhere.
    if (place === 'director' && shows !== 'answers')
      return comparable.some(isSameOnNewOwner) ? 'lasts' : 'cured'
    // A failover repairs neither the monitoring host nor a real server, including one that a failed connection names.
    if (place === 'real server' || place === 'monitoring host' || (place === 'service' && servers?.size))
      return 'lasts'
    // judgeVips() reports a VIP without exactly one owner, so this file must not report it again.
    if (newOwner === undefined || secondOwner !== undefined) return 'cured'
    if (holders.length === 1 && holders[0] === newOwner) return 'lasts'
    // `witnesses` are the directors that do not have this fault.
    if (isOfWebsite(problem) && rule === 'certificate-expires')
      return problem.values.witnesses?.split(' ').includes(newOwner) ? 'cured' : 'lasts'
    // A VIP without an owner gets one. Below: a split brain (`sole owner`) ends, because one owner remains.
    if (holders.length === 0) return isCertain ? 'cured' : 'unknown'
    return holders.length > 1 && shows === 'sole owner'
      ? 'cured'
      : judgeMove(problem, holders, newOwner, cluster)
  })
  return (['lasts', 'unknown', 'cured'] as const).find(each => outcomes.includes(each)) ?? 'lasts'
}

/**
 * Decides whether a problem ends when its VIP moves. That needs evidence: a request to the own address of each director
 * (`direct`) that only the new one answers, or a fault of the director that the VIP leaves.
 */
function judgeMove(problem: Problem, from: readonly string[], to: string, cluster: Cluster): ProblemOutcome {
  const [service] = problem.services ?? []
  const answers = from.includes(to) ? undefined : service?.answersOn(to).or(undefined)
  if (answers === false) return 'lasts'
  if (answers && service?.direct.some(({ host, problem }) => from.includes(host) && problem)) return 'cured'
  const related = listRelated(problem, cluster)
  const survivesMove = ({ rule, place, host }: Problem) =>
    place === 'real server' || hasTrait(rule, 'caused by server') || host === to
  // `address`: a foreign host uses the VIP too, whichever director has it.
  if (problem.breaks?.includes('address') || related.some(survivesMove)) return 'lasts'
  return related.some(({ host, place }) => from.includes(host) && place === 'director') ? 'cured' : 'unknown'
}

/**
 * Returns the problems that may be the reason for a failed request: those on the path of its first service that affect clients.
 * Other failed requests and missing answers (`answers`) are symptoms, not reasons.
 */
function listRelated({ services: [service] = new Set() }: Problem, cluster: Cluster): Problem[] {
  // The first list that a problem has decides: its services, its servers or its VIPs. One without any concerns each virtual
  // server (`scheduler`). It only concerns a program on the directors if it keeps packets from getting in (`arrival`).
  const isOnThePath = ({ services, vips, servers, breaks = [] }: Problem) =>
    service === undefined ||
    (services?.has(service) ??
      (servers && service.servers.some(({ address }) => servers.has(cluster.index.nameOf(address)))) ??
      vips?.has(service.vip ?? '') ??
      (service.scheduler !== undefined || breaks.includes('arrival')))
  const affectsClients = (problem: Problem) =>
    problem.place === 'real server' ? listClientProblems(cluster).includes(problem) : doClientsNotice(problem)
  return cluster.problems.filter(
    problem =>
      problem.place !== 'service' &&
      problem.shows !== 'answers' &&
      isOnThePath(problem) &&
      affectsClients(problem),
  )
}

/** Returns the doubt whether an event ends a present problem. The model does not know every cause of an outage. */
export function doubtCure(names: readonly string[]): Pick<Concern, 'rule' | 'state' | 'text'> {
  return {
    ...unpredictable,
    text: `it is unknown whether that ends the problem of ${joinWords(names, 3) || 'clients'}`,
  }
}
