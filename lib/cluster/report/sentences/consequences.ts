/** Summarizes the consequences of a fault in short phrases, one for each kind of problem. */

import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { joinWords, plural, separateBrackets, shorten, splitSentences, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem, nameService } from '#model/names.ts'
import { hostsOf, type Problem } from '#model/problem.ts'
import type { VirtualService } from '#wire/layout.ts'

/** Consequences of one kind, in a few words. */
export interface ConsequenceSummary {
  readonly text: string
  readonly problems: readonly Problem[]
  /** True if the phrase belongs in the sentence about the cause. */
  readonly isHeadline: boolean
}

/**
 * A test and its phrase. `shows` is the component that a problem shows to fail: `sole owner` (split brain), `holder` (nobody has
 * the VIP), `address` (a foreign host has it), `member` (keepalived has removed a server), and so on. The first match wins.
 */
interface ConsequenceKind {
  readonly is: (problem: Problem) => boolean
  readonly say: (problems: NonEmpty<Problem>, cluster: Cluster) => string
}

/**
 * The kinds of consequences that belong in the sentence about the cause. The most important ones come first.
 * `breaks` lists the components that fail because of a problem. With `VIP` among them, clients cannot reach the VIP.
 */
const headlines: readonly ConsequenceKind[] = [
  {
    is: ({ shows, breaks }) => shows === 'sole owner' && breaks?.includes('VIP') === true,
    say: ([first], cluster) => describeBriefly(first, cluster),
  },
  {
    is: ({ shows, breaks }) => shows === 'holder' && breaks?.includes('VIP') === true,
    say: all => `no host answers for ${listVips(all)}`,
  },
  {
    is: ({ shows }) => shows === 'address',
    say: all => `${all[0].servers ? 'a real server' : 'another host'} answers for ${listVips(all)}`,
  },
  {
    is: ({ shows, check, clients }) =>
      shows === 'pool' && check === 'check_ipvs_drift' && clients !== 'some fail',
    say: all => `${sayOfServices(all, 'lacks', 'lack')} usable real servers on ${listHosts(all)}`,
  },
  {
    is: ({ rule }) => rule === 'wrong-source',
    say: all =>
      `${sayOf(listServers(all), 'answers', 'answer')} clients of ${listServices(all)} from a wrong address`,
  },
  {
    // A dead real server to which IPVS still sends clients. `direct` says how a direct connection to it has failed.
    is: ({ values }) => values.direct !== undefined,
    say: all => sayOf(listServers(all), 'does not answer its clients', 'do not answer their clients'),
  },
  {
    is: ({ shows, clients }) => shows === 'service' && clients === 'all fail',
    say: all => sayOfServices(all, 'fails', 'fail'),
  },
  {
    is: ({ shows }) => shows === 'service',
    say: all => `some connections to ${listServices(all)} fail or are slow`,
  },
  {
    is: ({ shows }) => shows === 'content',
    say: all => sayOfServices(all, 'gives wrong answers', 'give wrong answers'),
  },
  {
    is: ({ shows, check, clients }) =>
      shows === 'member' && check === 'check_ipvs_drift' && clients === 'some fail',
    say: all =>
      `UDP clients stay with ${joinWords(listServers(all), 3)}, ${all[0].values.missing ? 'because net.ipv4.vs.expire_nodest_conn is 0' : 'despite weight 0'}`,
  },
  {
    is: ({ shows }) => shows === 'member',
    say: all => `${sayOf(listServers(all), 'fails', 'fail')} the health checks of ${listHosts(all)}`,
  },
  {
    is: ({ shows, state }) => shows === 'VIP' && state === 'CRITICAL',
    say: all => `ping to ${listVips(all)} fails`,
  },
]

/**
 * All kinds. `program`: a server fails at its own address. `entry`, `table`: IPVS lacks virtual servers. `answers`: a director
 * forwards clients that get no response. `agent`: NRPE or ssh is silent.
 */
const kinds: readonly ConsequenceKind[] = [
  ...headlines,
  {
    is: ({ shows, place }) => shows === 'program' && place === 'service',
    say: all => `${sayOf(listServers(all), 'fails', 'fail')} a direct request`,
  },
  {
    is: ({ shows }) => shows === 'entry' || shows === 'table',
    say: all => `virtual servers are missing on ${listHosts(all)}`,
  },
  {
    is: ({ shows }) => shows === 'answers',
    say: all => `${sayOf(hostsOf(all), 'sees', 'see')} clients without an answer`,
  },
  { is: ({ shows }) => shows === 'agent', say: all => `the checks on ${listHosts(all)} have no results` },
]

/**
 * Folds the consequences of a cause into a few phrases, in the order of `kinds`.
 * Problems without a kind come last, by their rule.
 */
export function summarizeConsequences(problems: readonly Problem[], cluster: Cluster): ConsequenceSummary[] {
  const findKind = (problem: Problem) => kinds.find(({ is }) => is(problem))
  const rankOf = ({ kind }: { kind?: ConsequenceKind }) =>
    kind === undefined ? kinds.length : kinds.indexOf(kind)
  return groupAlike(problems, problem => findKind(problem) ?? problem.rule)
    .map(problems => ({ own: problems, kind: findKind(problems[0]) }))
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map(({ own, kind }) => ({
      text: kind?.say(own, cluster) ?? describeAlike(own, cluster),
      problems: own,
      isHeadline: kind !== undefined && headlines.includes(kind),
    }))
}

/** Returns the first sentence of a problem, without what clients would get. */
function describeBriefly(problem: Problem, cluster: Cluster): string {
  return shorten(splitSentences(describeProblem(problem, cluster, 'short'))[0] ?? '', 100)
}

/** Describes the problems of one rule by the first one, and names the other hosts. */
function describeAlike(problems: NonEmpty<Problem>, cluster: Cluster): string {
  const others: string = joinWords(hostsOf(problems).slice(1), 3)
  return separateBrackets(describeBriefly(problems[0], cluster) + (others && ` (also on ${others})`))
}

function servicesOf(problems: readonly Problem[]): VirtualService[] {
  return uniq(problems.flatMap(({ services = [] }) => [...services]))
}

function listServices(problems: readonly Problem[]): string {
  const services = servicesOf(problems)
  if (services.length === 0) return 'several services'
  return services.length > 2 ? `${services.length} services` : joinWords(services.map(nameService))
}

function sayOfServices(problems: readonly Problem[], one: string, several: string): string {
  return `${listServices(problems)} ${plural(servicesOf(problems).length, one, several)}`
}

function sayOf(names: readonly string[], one: string, several: string): string {
  return names.length === 0 ? `real servers ${several}` : withVerb(names, one, several, 3)
}

function listServers(problems: readonly Problem[]): string[] {
  return uniq(problems.flatMap(({ servers = [] }) => [...servers]))
}

function listHosts(problems: readonly Problem[]): string {
  return joinWords(hostsOf(problems), 3)
}

function listVips(problems: readonly Problem[]): string {
  const vips = uniq(problems.flatMap(({ vips = [] }) => [...vips]))
  if (vips.length === 0) return 'several VIPs'
  return vips.length > 2 ? `${vips.length} VIPs` : joinWords(vips)
}
