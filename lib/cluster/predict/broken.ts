/**
 * Finds the scripts, health checks, servers and connection sync that `status` reports as broken.
 * A prediction checks here before it relies on a part that the simulation takes from the configuration.
 */

import { isListedInExplains } from '@lvs/checks/rules'
import type { Action, ClusterComponent } from '@lvs/host/findings'
import type { SimulatedServer } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem } from '#model/names.ts'
import type { Concern, Problem } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { addHost } from './sentences.ts'

/** One use of a script on a director. */
interface ScriptUse {
  /** The keyword that names the script, such as `script`, `misc_path` or `notify_master`. */
  readonly keyword: string
  /** Absent if the director has not described it. */
  readonly program?: string | undefined
  readonly tracker?: string
  readonly instance?: string
  readonly service?: string
  readonly server?: string
}

/** Caches the problems by host, because each simulated failure needs those of some hosts. */
const byHost = new WeakMap<Cluster['problems'], ReadonlyMap<string, readonly Problem[]>>()

function listProblems({ problems }: Cluster, host: string): readonly Problem[] {
  const index = byHost.getOrInsertComputed(problems, () =>
    Map.groupBy(
      problems.filter(({ state }) => state === 'WARNING' || state === 'CRITICAL'),
      problem => problem.host,
    ),
  )
  return index.get(host) ?? []
}

/** True if a name is in the list of a problem. A problem without such a list may concern anything. */
export function covers(names: readonly string[] | undefined, name: string | undefined): boolean {
  return !names?.length || (name !== undefined && names.includes(name))
}

/** Finds the problem that breaks this use of a script, a certain one first. Returns undefined if none is known. */
export function findBrokenScript(cluster: Cluster, host: string, use: ScriptUse): Problem | undefined {
  const found: Problem[] = listProblems(cluster, host).filter(problem => breaksScript(problem, use))
  return found.find(isCertain) ?? found[0]
}

/**
 * True if a problem is about a faulty script, and concerns this use of it.
 * `values.keywords`, `values.script` (its program) and the lists in `about` each narrow the problem, unless they are absent.
 */
function breaksScript({ rule, about, values }: Problem, use: ScriptUse): boolean {
  if (!hasTrait(rule, 'script cannot run') && !hasTrait(rule, 'script misleads')) return false
  return (
    covers(values.keywords?.split(' '), use.keyword) &&
    (values.script === undefined || use.program === undefined || values.script === use.program) &&
    covers(about.trackers, use.tracker) &&
    covers(about.instances, use.instance) &&
    covers(about.services, use.service) &&
    covers(about.realServers, use.server)
  )
}

/**
 * True if a problem proves that the part is broken, false if it may still work.
 * A script that cannot run only proves that if its use is known. One that misleads does run, but may test the wrong thing.
 */
export function isCertain({ rule, about, values }: Problem): boolean {
  if (hasTrait(rule, 'script cannot run')) return (values.keywords ?? about.trackers) !== undefined
  return !hasTrait(rule, 'script misleads')
}

/**
 * Finds the problem because of which no health check of a real server would notice its death. undefined without health checks.
 * It is a problem whose rule declares this effect, or else a broken script if all checks of the server are MISC_CHECKs.
 */
export function findBrokenCheck(
  cluster: Cluster,
  host: string,
  service: string,
  { address: server, real }: SimulatedServer,
): Problem | undefined {
  if (!real?.checkers.length) return undefined
  const ofHealthCheck: Problem | undefined = listProblems(cluster, host).find(
    problem =>
      isListedInExplains(problem, { rule: 'failure-would-go-unnoticed' }) &&
      covers(problem.about.services, service) &&
      covers(problem.about.realServers, server),
  )
  if (ofHealthCheck !== undefined || real.checkers.some(({ type }) => type !== 'MISC_CHECK'))
    return ofHealthCheck
  return findBrokenScript(cluster, host, { keyword: 'misc_path', service, server })
}

/** The parts of a real server or a sorry server that clients need. */
const ofServer: ReadonlySet<ClusterComponent> = new Set(['host', 'program', 'delivery', 'tunnel', 'gateway'])

/**
 * Finds the problem that keeps the real server at `address` from serving the service with the key `service`.
 * `breaks` lists the components that fail. A problem concerns its `services`, or else those of its `vips`, or else all.
 */
export function findBrokenServer(cluster: Cluster, address: string, service: string): Problem | undefined {
  return listProblems(cluster, cluster.index.nameOf(address)).find(
    ({ place, state, values, services, vips, breaks = [] }) =>
      place === 'real server' &&
      // A problem with `mac` is a permanent neighbour entry for the gateway. It counts as a WARNING too: it may be wrong already.
      (state === 'CRITICAL' || (breaks.includes('gateway') && values.mac !== undefined)) &&
      breaks.some(part => ofServer.has(part)) &&
      cluster.index
        .findServices(service)
        .some(service => services?.has(service) ?? vips?.has(service.vip ?? '') ?? true),
  )
}

/** Finds a problem on these directors that keeps the sync daemon from copying connections. */
export function findBrokenSync(cluster: Cluster, hosts: readonly string[]): Problem | undefined {
  return hosts
    .flatMap(host => listProblems(cluster, host))
    .find(problem => isListedInExplains(problem, { rule: 'sync-would-not-help' }))
}

/** Returns the reason and the advice for a concern that results from a problem. */
export function explainByProblem(
  problem: Problem,
  cluster: Cluster,
): Pick<Concern, 'because' | 'actions' | 'values'> {
  const actions: Action[] = problem.actions.map(action => addHost(action, problem.host))
  return { because: describeProblem(problem, cluster, 'short'), actions, values: { reason: problem.rule } }
}
