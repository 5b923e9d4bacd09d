import { ipvs } from '@lvs/balancers/ipvs'
import { elsewhere, fix } from '@lvs/host/findings'
import type { OutcomeReason, PredictedServiceImpact } from '@lvs/host/simulation'
import { joinWords, plural, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findTableScript } from '#model/table-scripts.ts'
import { findSimulated } from '../moves.ts'
import {
  aboutServices,
  checkDrift,
  formatPlace,
  formatSeconds,
  listWrong,
  nameServices,
} from '../sentences.ts'
import { judgeLosses } from './broken-connections.ts'
import { findTreePool } from './lose.ts'
import { aboutCourses, type CourseGroup, findLongestNotice, judgeGroups, judgeOutcomes } from './outcomes.ts'
import { findPool, nameServers } from './places.ts'

/**
 * Judges what gets worse for the clients of virtual servers that move from `from` to `director`.
 * `wrong` lists dead or drained servers that get clients there. A `cause` says why its health checks have not run yet.
 */
export function judgeServices(
  cluster: Cluster,
  impacts: readonly PredictedServiceImpact[],
  { isPlanned }: { readonly isPlanned: boolean },
): Concern[] {
  if (impacts.length === 0) return []
  const served = impacts.filter(({ outcome }) => outcome === 'served')
  // Judges the served services in groups with the same key. A service whose key is false or undefined is skipped.
  const judgeServed = (judge: typeof judgeDrained, keyOf: Parameters<typeof judgeGroups>[1]) =>
    judgeGroups(served, keyOf, group => judge(group, cluster))
  // A notify script may add a missing virtual server at the failover. checkService() reports that doubt.
  const awaitsScript = ({ outcome, director }: PredictedServiceImpact): boolean =>
    outcome === 'missing' &&
    findTableScript(cluster.findDirector(director), findSimulated(cluster.situation, director)?.table) !==
      undefined
  return [
    ...judgeOutcomes(
      cluster,
      impacts.filter(moved => !awaitsScript(moved)),
    ),
    ...judgeServed(judgeUnchecked, ({ cause, wrong }) => cause && `${cause} ${wrong === undefined}`),
    ...judgeServed(judgeDrained, ({ cause, wrong }) => wrong && !cause && 'drained'),
    ...judgeServed(judgeFewer, impact => listLacking(impact).length > 0 && 'fewer'),
    ...judgeLosses(cluster, impacts, isPlanned),
  ]
}

/** For each reason why health checks have not run yet: its explanation, and the fix, to which "on DIRECTOR" is appended. */
const remedies: Readonly<Partial<Record<OutcomeReason, readonly [because: string, fix: string]>>> = {
  ha_suspend: ['with ha_suspend, its health checks only begin when it has the VIP', 'Remove ha_suspend'],
  start: [
    'after a start, keepalived uses all real servers until their health checks have failed',
    'Set preempt_delay above that time, or use nopreempt,',
  ],
  alpha: [
    'with alpha, keepalived uses a real server only after its health checks have passed',
    'Set preempt_delay above that time, or lower warmup,',
  ],
}

/** Warns that the health checks of the new director have not run yet: it uses dead servers, or with alpha has none at first. */
function judgeUnchecked(group: CourseGroup, cluster: Cluster): Concern {
  const [{ director, key, cause = 'start' }] = group
  const block = findPool(cluster, director, key)?.block
  const [because, action = ''] = remedies[block?.haSuspend ? 'ha_suspend' : cause] ?? []
  const dead = listWrong(group)
  const seconds = findLongestNotice(group)
  const time = Number.isFinite(seconds) ? `for up to ${formatSeconds(seconds)}` : 'at first'
  const services = nameServices(group)
  return {
    rule: dead.length > 0 ? 'dead-server-would-be-used' : 'servers-would-come-late',
    state: 'WARNING',
    text:
      dead.length > 0
        ? `${director} sends clients of ${services} to the dead ${joinWords(nameServers(cluster, dead), 3)} ${time}`
        : `${director} has no real server for ${services} ${time}`,
    because,
    actions: [elsewhere(fix(`${action} on ${director}`))],
    location: block?.haSuspend ? formatPlace(cluster, director, block.mark) : undefined,
    about: aboutServices(group, director, dead),
    values: { cause, seconds: Number.isFinite(seconds) ? seconds : undefined },
  }
}

/** Warns that a server which is drained on the old director gets clients from the new one. */
function judgeDrained(group: CourseGroup, cluster: Cluster): Concern {
  const [{ director, from }] = group
  const drained = listWrong(group)
  const names = nameServers(cluster, drained)
  return {
    rule: 'drained-server-would-be-used',
    state: 'WARNING',
    text: `${withVerb(names, 'gets', 'get', 3)} clients of ${nameServices(group)} again`,
    because: `${plural(names.length, 'it has', 'they have')} weight 0 on ${from}, but not on ${director}`,
    actions: [elsewhere(fix(`Use the same weights on ${director} as on ${from}`))],
    about: aboutServices(group, director, drained),
  }
}

/** Returns the servers that a service loses, if fewer get clients `after` than `before`. A sorry server does not count. */
export function listLacking({ before, after, was }: PredictedServiceImpact): string[] {
  if (was === 'sorry server' || before.length === 0) return []
  const remaining = new Set(after)
  return after.length < before.length ? before.filter(each => !remaining.has(each)) : []
}

/** Warns that the new director uses fewer servers than the old one. `pool` is only set behind a proxy. */
export function judgeFewer(group: CourseGroup, cluster: Cluster): Concern {
  const [{ director, from, pool }] = group
  const { noun } = findTreePool(cluster, group[0])?.balancer ?? ipvs
  const lacking = uniq(group.flatMap(listLacking))
  const names = nameServers(cluster, lacking)
  return {
    rule: 'fewer-servers-would-remain',
    state: 'WARNING',
    text: `fewer ${noun}s remain for ${nameServices(group)}`,
    because: `${withVerb(names, 'gets', 'get', 3)} clients from ${from}, but none from ${director}`,
    actions: [
      cluster.isFilesOnly
        ? elsewhere(fix('Use the same real servers and weights on all directors'))
        : pool === undefined
          ? checkDrift(director)
          : elsewhere(fix(`Compare the ${noun}s of ${director} with those of ${from}`)),
    ],
    about: aboutCourses(group, lacking),
  }
}
