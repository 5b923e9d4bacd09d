/** Summarizes the consequences of a fault in short phrases, one for each kind of problem. */

import { groupAlike, type NonEmpty, unique } from '@lvs/checks/core'
import { joinWords, plural, shorten, splitSentences, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem, nameService } from '#model/names.ts'
import { hostsOf, type Problem } from '#model/problem.ts'
import type { RuleId } from '#rules/findings.ts'
import type { VirtualService } from '#wire/layout.ts'

/** Consequences of one kind, in a few words. */
export interface ConsequenceSummary {
  readonly text: string
  readonly problems: readonly Problem[]
  /** True if the phrase belongs in the sentence about the cause. */
  readonly isHeadline: boolean
}

interface ConsequenceKind {
  readonly is: (problem: Problem) => boolean
  readonly say: (problems: NonEmpty<Problem>, cluster: Cluster) => string
}

const has =
  (...rules: readonly RuleId[]) =>
  ({ rule }: Problem) =>
    rules.includes(rule)

/** The kinds of consequences that belong in the sentence about the cause. The most important ones come first. */
const headlines: readonly ConsequenceKind[] = [
  {
    is: ({ rule, variant }) =>
      rule === 'split-brain' || (rule === 'floating-misplaced' && variant === 'two-masters'),
    say: ([first], cluster) => describeProblem(first, cluster, 'short'),
  },
  { is: has('vip-unanswered'), say: all => `no host answers for ${listVips(all)}` },
  { is: has('realserver-answers'), say: all => `a real server answers for ${listVips(all)}` },
  { is: has('address-conflict', 'duplicate-on-holder'), say: all => `two hosts answer for ${listVips(all)}` },
  {
    is: has('no-real-server'),
    say: all => `${sayOfServices(all, 'has', 'have')} no usable real server on ${listHosts(all)}`,
  },
  { is: has('quorum-lost'), say: all => `${sayOfServices(all, 'has lost its', 'have lost their')} quorum` },
  {
    is: has('sorry-server-active'),
    say: all => `${sayOfServices(all, 'uses its', 'use their')} sorry server`,
  },
  {
    is: has('wrong-source'),
    say: all =>
      `${sayOf(listServers(all), 'answers', 'answer')} clients of ${listServices(all)} from a wrong address`,
  },
  {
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
    is: ({ shows }) => shows === 'member',
    say: all => `${sayOf(listServers(all), 'fails', 'fail')} the health checks of ${listHosts(all)}`,
  },
  {
    is: ({ shows, state }) => shows === 'VIP' && state === 'CRITICAL',
    say: all => `ping to ${listVips(all)} fails`,
  },
  {
    is: ({ rule, values }) => rule === 'flapping' && values.cause !== undefined,
    say: ([first]) =>
      `${first.values.instance} changed its role ${first.values.changes} times within ${first.values.window}`,
  },
]

const kinds: readonly ConsequenceKind[] = [
  ...headlines,
  {
    is: has('realserver-failed'),
    say: all => `${sayOf(listServers(all), 'fails', 'fail')} a direct request`,
  },
  {
    is: has('virtual-server-missing', 'table-empty'),
    say: all => `virtual servers are missing on ${listHosts(all)}`,
  },
  { is: has('role-unexpected'), say: all => `${sayOf(hostsOf(all), 'has', 'have')} an unexpected role` },
  { is: has('log-errors'), say: all => `keepalived logs errors on ${listHosts(all)}` },
  {
    is: has('clients-unanswered', 'nat-answers-lost'),
    say: all => `${sayOf(hostsOf(all), 'sees', 'see')} clients without an answer`,
  },
  { is: has('config-error'), say: all => `the IPVS table of ${listHosts(all)} cannot be compared` },
  { is: has('agent-silent'), say: all => `the checks on ${listHosts(all)} have no results` },
  { is: has('off-link'), say: all => `${listHosts(all)} cannot check who answers for ${listVips(all)}` },
  { is: has('standby-unready'), say: all => `${listHosts(all)} would not serve after a failover` },
  {
    is: ({ rule, shows, place }) =>
      rule === 'no-ping-reply' || (shows === 'reach' && place === 'real server'),
    say: all => `ping to ${listHosts(all)} fails`,
  },
]

/** Folds the consequences of a cause into a few phrases. */
export function summarizeConsequences(problems: readonly Problem[], cluster: Cluster): ConsequenceSummary[] {
  const findKind = (problem: Problem) => kinds.find(({ is }) => is(problem))
  const rankOf = ({ kind }: { kind?: ConsequenceKind }) =>
    kind === undefined ? kinds.length : kinds.indexOf(kind)
  return groupAlike(problems, problem => findKind(problem) ?? problem.rule)
    .map(problems => ({ own: problems, kind: findKind(problems[0]) }))
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map(({ own, kind }) => ({
      text:
        kind?.say(own, cluster) ?? shorten(splitSentences(describeProblem(own[0], cluster))[0] ?? '', 100),
      problems: own,
      isHeadline: kind !== undefined && headlines.includes(kind),
    }))
}

function servicesOf(problems: readonly Problem[]): VirtualService[] {
  return unique(problems.flatMap(({ services = [] }) => [...services]))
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
  return unique(problems.flatMap(({ servers = [] }) => [...servers]))
}

function listHosts(problems: readonly Problem[]): string {
  return joinWords(hostsOf(problems), 3)
}

function listVips(problems: readonly Problem[]): string {
  const vips = unique(problems.flatMap(({ vips = [] }) => [...vips]))
  if (vips.length === 0) return 'several VIPs'
  return vips.length > 2 ? `${vips.length} VIPs` : joinWords(vips)
}
