/**
 * Judges whether the problems that already affect clients last after a simulated event.
 * The verdict "safe" would be false if they do.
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
const known = new WeakMap<Cluster['problems'], readonly Problem[]>()
/** Caches a judge for each list of moves. The failures of all real servers have the same moves. */
const judgesAfter = new WeakMap<readonly Move[], Map<readonly Problem[], Judge>>()

type Judge = (leaving: string | undefined) => readonly Concern[]

/** Returns the problems that affect clients at present. Those that a connection has shown come first. */
export function listClientProblems({ problems, faults }: Cluster): readonly Problem[] {
  return known.getOrInsertComputed(problems, () => {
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

/** Returns one concern for the problems that last, or else a doubt for those whose outcome is unknown. */
function describeRest(lasts: readonly Problem[], unknown: readonly Problem[], cluster: Cluster): Concern[] {
  const [first] = [...lasts, ...unknown]
  if (first === undefined) return []
  // A proxy without a back end still accepts connections, so no request may have failed.
  const shown = (lasts.length > 0 ? lasts : unknown).filter(
    ({ place, rule, clients }) =>
      place === 'service' || (hasTrait(rule, 'of backend') && clients === 'all fail'),
  )
  const services = uniq(shown.flatMap(problem => [...(problem.services ?? [])]))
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

/** True if failed requests show a problem. A setting, or clients that no longer come, only suggest an outage. */
function isShownByRequests(problem: Problem): boolean {
  const { rule, isDoubted, traffic } = problem
  return (
    findBasis(problem) === 'observed' &&
    !isDoubted &&
    (traffic !== undefined || !hasTrait(rule, 'of traffic'))
  )
}

/** Returns the one real server behind a problem. When it is gone, health checks keep clients away from it. */
function findCulprit(problem: Problem, cluster: Cluster): string | undefined {
  const { place, servers, clients } = problem
  // A proxy has done what it can about a dead server, so nothing gets better if that is gone.
  if ((place === 'service' && clients === 'all fail') || hasTrait(problem.rule, 'of backend'))
    return undefined
  const reasons = place === 'service' && servers === undefined ? listRelated(problem, cluster) : [problem]
  const names = new Set(reasons.flatMap(reason => [...(reason.servers ?? [undefined])]))
  return names.size === 1 ? [...names][0] : undefined
}

/**
 * Decides whether a problem ends, for the worst of its VIPs. `next` maps each VIP to its owners after the event.
 * `holders` are the present owners, and `shows` is the component of which the problem is only a symptom.
 */
function findProblemOutcome(
  problem: Problem,
  next: ReadonlyMap<string, readonly string[]>,
  cluster: Cluster,
): ProblemOutcome {
  const { rule, place, host, shows, services, servers, values } = problem
  const vips = problem.vips?.size ? [...problem.vips].map(cluster.findVip) : cluster.vips
  // Evidence contradicts a doubted problem. The same one on the standby is dismissed, so only `weighed` still has it.
  const others: readonly Problem[] = problem.isDoubted ? cluster.weighed : cluster.problems
  const outcomes = vips.map(({ address, holders, isCertain }): ProblemOutcome => {
    const after = next.get(address)
    // The next director sends clients to the same server.
    if (hasTrait(rule, 'caused by server')) return 'lasts'
    if (after === undefined || (place === 'director' && after.includes(host))) return 'lasts'
    // `setBy` names what limits the MTU. The next director has the same tunnels, but it may have other routes and links.
    if (values.setBy !== undefined) return values.setBy === 'tunnel' ? 'lasts' : 'unknown'
    const [holder, second] = after
    const isSameThere = (each: Problem) =>
      each.host === holder &&
      (each.rule === rule || (problem.isDoubted && each.values.reason === rule)) &&
      !(services?.size && each.services?.isDisjointFrom(services))
    // A fault of a director ends unless the next one has it too. But missing answers (`answers`) may have their cause elsewhere.
    if (place === 'director' && shows !== 'answers') return others.some(isSameThere) ? 'lasts' : 'cured'
    if (place === 'real server' || place === 'monitoring host' || (place === 'service' && servers?.size))
      return 'lasts'
    // judgeVips() reports a VIP without exactly one holder.
    if (holder === undefined || second !== undefined) return 'cured'
    if (holders.length === 1 && holders[0] === holder) return 'lasts'
    // `witnesses` are the directors that do not have this fault.
    if (isOfWebsite(problem) && rule === 'certificate-expires')
      return problem.values.witnesses?.split(' ').includes(holder) ? 'cured' : 'lasts'
    if (holders.length === 0) return isCertain ? 'cured' : 'unknown'
    return holders.length > 1 && shows === 'sole owner'
      ? 'cured'
      : judgeMove(problem, holders, holder, cluster)
  })
  return (['lasts', 'unknown', 'cured'] as const).find(each => outcomes.includes(each)) ?? 'lasts'
}

/**
 * Decides whether a problem ends when its VIP moves.
 * That needs evidence: a request that only the new director answers, or a fault of the one that the VIP leaves.
 */
function judgeMove(problem: Problem, from: readonly string[], to: string, cluster: Cluster): ProblemOutcome {
  const [service] = problem.services ?? []
  const answers = from.includes(to) ? undefined : service?.answersOn(to).or(undefined)
  if (answers === false) return 'lasts'
  if (answers && service?.direct.some(({ host, problem }) => from.includes(host) && problem)) return 'cured'
  const related = listRelated(problem, cluster)
  const isThere = ({ rule, place, host }: Problem) =>
    place === 'real server' || hasTrait(rule, 'caused by server') || host === to
  if (problem.breaks?.includes('address') || related.some(isThere)) return 'lasts'
  return related.some(({ host, place }) => from.includes(host) && place === 'director') ? 'cured' : 'unknown'
}

/** Returns the problems that may be the reason for a failed request. A program on the directors needs no IPVS. */
function listRelated({ services: [service] = new Set() }: Problem, cluster: Cluster): Problem[] {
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
