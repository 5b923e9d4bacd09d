/** Sentences about the sources and hosts that a run has not checked. */

import { describeAge, groupAlike, namesOf } from '@lvs/host/data'
import { suggestRequest, whyUnasked } from '@lvs/objects/plan'
import type { Gap } from '@lvs/plugin'
import { gapLimit } from '@lvs/plugin/runner'
import { count, formatHint, joinWords, mentionGaps, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { listReplicaGaps } from '#model/evaluate/replicas.ts'
import { nameService } from '#model/names.ts'
import { hostsOf } from '#model/problem.ts'
import { listProxyTrees } from '#model/trees.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { ConfigurationOrigin } from '#wire/snapshot.ts'

/** Lists the gaps of a run: each subject once, with its hosts. A gap is a source that a check has not read or understood. */
function listUnchecked(cluster: Cluster): Gap[] {
  const { gaps, isOneHost, services } = cluster
  const ofChecks: Gap[] = groupAlike(gaps, ({ subject }) => subject).map(same => {
    const hosts = isOneHost ? '' : ` for ${joinWords(hostsOf(same), 3)}`
    return { ...same[0], subject: same[0].subject + hosts }
  })
  return [
    ...ofChecks,
    ...listHiddenTraffic(cluster),
    ...listReplicaGaps(services.flatMap(({ replicas }) => replicas)),
  ]
}

/**
 * Returns the suffix of an OK sentence that names the gaps: ` (not checked: traffic control for r1)`.
 * `skipped` counts the real servers of a large cluster whose agents were not queried.
 */
export function mentionUnchecked(cluster: Cluster, more: readonly Gap[] = []): string {
  const agents =
    cluster.skipped === undefined ? [] : [`the agents of ${count(cluster.skipped, 'real server')}`]
  return mentionGaps([...[...listUnchecked(cluster), ...more].map(({ subject }) => subject), ...agents])
}

export function describeGap({ subject, reason, actions }: Gap): string {
  return [`not checked: ${subject}: ${reason}`, formatHint(actions)].filter(Boolean).join('. ')
}

/**
 * Describes what a run has not checked, one sentence for each gap.
 * A director whose configuration is unknown (from `nothing`) is left to `describeUnknownConfigurations`.
 */
export function describeUnchecked(cluster: Cluster): string[] {
  const { skipped, directors } = cluster
  return [
    ...describeUnprobedServices(cluster),
    ...(skipped === undefined
      ? []
      : [`the agents of ${count(skipped, 'real server')} were not asked: use a larger --max-hosts`]),
    ...describeOrigins(
      directors.flatMap(({ origin }) => (origin && origin.from !== 'nothing' ? origin : [])),
    ),
    ...describeUnreadFilters(cluster),
    ...dropRepeatedActions(listUnchecked(cluster).slice(0, gapLimit)).map(describeGap),
  ]
}

/** Keeps each hint only on its first gap. One missing permission often causes several gaps. */
function dropRepeatedActions(gaps: readonly Gap[]): Gap[] {
  const hints = gaps.map(({ actions }) => formatHint(actions))
  return gaps.map((gap, at) => (hints.indexOf(hints[at]) < at ? { ...gap, actions: [] } : gap))
}

/** Lists the logs and statistics whose failure hides the requests of real clients. Hosts with the same failure share one gap. */
export function listHiddenTraffic({ services, evidence }: Cluster): Gap[] {
  const failures = services
    .flatMap(({ key }) => evidence.ofService(key))
    .flatMap(({ reason, failure }) => (reason === 'source failed' && failure?.hidesRequests ? failure : []))
  return groupAlike(uniq(failures), failure => `${failure.name} ${failure.reason}`).map(same => {
    const [{ name, reason = '', actions = [] }] = same
    const hosts: string[] = same.map(({ host }) => host)
    return { subject: `${name} on ${joinWords(hosts, 3)}`, reason, actions }
  })
}

/** Describes the firewalls that an agent could not read. `filterGrant` is the command that permits it, or empty if none does. */
function describeUnreadFilters(cluster: Cluster): string[] {
  const unread = listAllHosts(cluster).filter(({ filterGrant }) => filterGrant !== undefined)
  return [...Map.groupBy(unread, ({ filterGrant }) => filterGrant)].slice(0, 3).map(([command, same]) => {
    const hosts: string = joinWords(uniq(namesOf(same)))
    return `the firewall of ${hosts} was not checked${command ? `. Run there as root: ${command}` : ''}`
  })
}

/**
 * Advises letting the agent read the statistics of HAProxy.
 * The advice is optional, and would distract from a fault whose cause is known.
 */
export function describeUnreadProxies(cluster: Cluster): string[] {
  const withPools = listProxyTrees(cluster).flatMap(({ director, pools }) =>
    pools.length > 0 ? director : [],
  )
  const hosts: string[] = cluster.directors.flatMap(({ name, programs }) =>
    programs.some(({ lacksStatistics }) => lacksStatistics) && withPools.includes(name) ? name : [],
  )
  const text: string = `HAProxy on ${joinWords(hosts, 3)} shows its queues and limits only in its statistics`
  return hosts.length === 0 ? [] : [`${text}. To let the agent read them, see: lvs-checks docs back-ends`]
}

/** Returns one sentence for each reason why UDP services got no test request, with the remedy. */
function describeUnprobedServices({ services, isOnlyConfiguration }: Cluster): string[] {
  if (isOnlyConfiguration) return []
  return [...Map.groupBy(services, ({ unasked }) => unasked)].flatMap(([why, own]) => {
    if (why === undefined) return []
    const names: string[] = own.map(nameService)
    const [key = ''] = names
    const example: string = `services: { "${key}": ${suggestRequest(key)} }`
    return `not checked: ${joinWords(names, 3)}, because ${whyUnasked[why]}. Name a test request in the site file: ${example}`
  })
}

/**
 * Returns remarks about the directors whose present configuration the check has not seen. `from` is its source: the `director`,
 * an `earlier answer`, a `copy` on the monitoring host, or `nothing`. `strangers` are unknown unicast peers.
 * `isAlone`: the director sends its adverts by multicast, and no other one is known.
 */
export function describeOrigins(origins: readonly ConfigurationOrigin[]): string[] {
  const own = origins.flatMap(origin => describeOrigin(origin) ?? [])
  if (origins[0]?.isAlone)
    return [...own, 'only one director is known: name the others too, so that they are checked']
  const strangers = uniq(origins.flatMap(origin => origin.strangers ?? []))
  const peers = `${plural(strangers.length, 'peer', 'peers')} ${joinWords(strangers)}`
  return strangers.length === 0 ? own : [...own, `no known director has the unicast ${peers}`]
}

export function describeUnknownConfigurations({ directors }: Cluster): string[] {
  return describeOrigins(directors.flatMap(({ origin }) => (origin?.from === 'nothing' ? origin : [])))
}

/**
 * Returns the remark about one director, or undefined if it has just described the files that it uses.
 * `loaded: 'no'`: keepalived has not loaded their last change. `age` is that of an earlier description, in seconds.
 */
function describeOrigin({
  host,
  from,
  file,
  loaded,
  age = 0,
  silence,
}: ConfigurationOrigin): string | undefined {
  const earlier = `is ${describeAge(age)} old`
  if (from === 'nothing')
    return `the configuration of ${host} is unknown, so its VIPs and services may be missing`
  if (from === 'copy')
    return `the copy ${file} stands in for ${host}, which does not report its configuration: ${silence}`
  if (loaded !== 'no')
    return from === 'director' ? undefined : `the last known description of ${host} ${earlier}`
  const effect = from === 'director' ? 'so it may still run other settings' : `so its description ${earlier}`
  return `keepalived on ${host} has not loaded the last change of ${file}, ${effect}`
}
