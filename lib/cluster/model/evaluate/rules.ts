/** The second stage of the cluster model: runs each rule on the facts, and sorts the problems. */

import { addressesOf } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { report } from '#rules/cluster.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Facts } from '../facts.ts'
import { listAdvertDrops } from '../filtered-adverts.ts'
import { readSentProblem, toProblem } from '../normalize/findings.ts'
import type { ClusterParts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { judgeAnnouncements } from './announcements.ts'
import { judgeFlapping } from './flapping.ts'
import { judgeUnstarted } from './floating-roles.ts'
import { judgeFullServices } from './full-services.ts'
import { judgeGateways } from './gateways.ts'
import { judgeHealthPorts } from './health-ports.ts'
import { interpretFinding } from './interpret.ts'
import { judgeLeaderships } from './leaders.ts'
import { judgeLostSources } from './lost-sources.ts'
import { judgeMovedAddresses } from './moved-addresses.ts'
import { judgeReplicas } from './replicas.ts'
import { judgeSnat } from './snat.ts'
import { judgeStandbys } from './standbys.ts'
import { judgePacketLoss } from './traffic/segments.ts'
import { judgeSilences } from './traffic/silence.ts'
import { judgeTraffic } from './traffic/traffic.ts'
import { judgeTrees } from './trees.ts'
import { judgeTunnels } from './tunnels.ts'
import { judgeOwnership } from './vip-ownership.ts'
import { judgeWebsites } from './websites.ts'

/** A rule of the cluster. It only adds problems, and never sees those of another rule, so their order does not matter. */
export type ClusterRule = (facts: Facts) => readonly Problem[]

export const rules: readonly ClusterRule[] = [
  judgeAnnouncements,
  judgeFindings,
  judgeFlapping,
  judgeFullServices,
  judgeGateways,
  judgeHealthPorts,
  judgeLeaderships,
  judgePacketLoss,
  judgeLostAdverts,
  judgeLostSources,
  judgeMovedAddresses,
  judgeOwnership,
  judgeReplicas,
  judgeSilences,
  judgeSnat,
  judgeStandbys,
  judgeTraffic,
  judgeTrees,
  judgeTunnels,
  judgeUnstarted,
  judgeWebsites,
]

/** Returns the problems of all rules. `snapshot.problem` means that nothing was checked, which is then the only problem. */
export function evaluate(facts: Facts, chosen: readonly ClusterRule[] = rules): Problem[] {
  if (facts.snapshot.problem !== undefined) return [reportUnreadable(facts.snapshot.problem, facts)]
  const problems: Problem[] = chosen.flatMap(rule => rule(facts))
  return sortProblems(problems, facts)
}

function judgeFindings(facts: Facts): Problem[] {
  return facts.findings.flatMap(finding => interpretFinding(finding, facts) ?? [])
}

function judgeLostAdverts(facts: Facts): Problem[] {
  const { views } = facts.snapshot
  return views.flatMap(view =>
    listAdvertDrops(view, views).map(drop =>
      readSentProblem(drop, { host: view.host, check: 'check_lvs_director' }, facts),
    ),
  )
}

function reportUnreadable(
  { text, actions, isCutOff }: NonNullable<Snapshot['problem']>,
  parts: ClusterParts,
): Problem {
  return toProblem(
    '',
    report(isCutOff ? 'monitoring-host-cut-off' : 'cluster-unreadable', text, { actions }),
    parts,
  )
}

/**
 * Sorts problems in the order of the configuration, not that of the responses or the rules.
 * The findings of one check keep their order.
 */
function sortProblems(
  problems: readonly Problem[],
  { directors, realServers, vips, services, index }: ClusterParts,
): Problem[] {
  const hosts: string[] = namesOf([...directors, ...realServers])
  const parts: (string | Service | undefined)[] = [...hosts, ...addressesOf(vips), ...services]
  const ranks = new Map(parts.map((part, at) => [part, at]))
  // The findings of single checks (which have a `report`) come first, then the problems of the cluster's rules, then those of
  // client traffic. The host, the service and the name decide a tie, in this order.
  const rank = ({ host, report, traffic }: Problem): number[] => [
    report ? 0 : traffic ? 2 : 1,
    ranks.get(host) ?? -1,
    ranks.get(report && index.serviceOf(report)) ?? -1,
  ]
  const name = ({ check, rule, report }: Problem): string => `${check} ${report?.target ?? rule}`
  return problems
    .map(problem => ({ problem, rank: rank(problem), name: name(problem) }))
    .toSorted(
      (one, other) =>
        one.rank.map((each, at) => each - (other.rank[at] ?? 0)).find(Boolean) ??
        Number(one.name > other.name) - Number(one.name < other.name),
    )
    .map(({ problem }) => problem)
}
