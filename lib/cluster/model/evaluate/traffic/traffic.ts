/** Reports failed and slow requests of real clients, and the servers that do worse than the others of their pool. */

import { bucketRangeSeconds } from '@lvs/balancers/traffic'
import { orderBy } from '@lvs/host/data'
import type { Action, ProblemSubjects } from '@lvs/host/findings'
import { presentSeconds } from '@lvs/host/network'
import type { Facts } from '../../facts.ts'
import { findProgramOfTree } from '../../hosts.ts'
import type { ClusterParts, Service } from '../../parts.ts'
import { listVipsOf, type Problem } from '../../problem.ts'
import { adviseConfirmation, adviseOnTraffic } from './actions.ts'
import { listFindings } from './findings.ts'
import { describeCause, describeImpact, describeNumbers } from './sentences.ts'
import type { TrafficFinding } from './subject.ts'

/**
 * The maximum number of findings, so that a broken agent cannot keep the judge busy.
 * The open alarms come first, because they would end otherwise.
 */
const maxFindings: number = 50
/**
 * After this time without a proof, an alarm becomes UNKNOWN.
 * It outlasts a night without visitors, but after a day nobody knows whether its fault still exists.
 */
const maxUnprovenSeconds: number = 86_400

/**
 * Returns a problem for the impact of each finding, and a second one for its outliers if it has any.
 * A finding has an `occurrence` if its alarm is already open. `impact.lastSeen` is the seconds since the last affected request.
 */
export function judgeTraffic(facts: Facts): Problem[] {
  const findings: TrafficFinding[] = listFindings(facts)
    .toSorted(
      orderBy(
        ({ occurrence }) => !occurrence,
        ({ impact }) => -impact.failed,
      ),
    )
    .slice(0, maxFindings)
  return findings.flatMap(traffic => {
    const advice: Action[] = adviseOnTraffic(traffic, findings, facts)
    // If an open alarm has had no new impact for minutes, it may lack the visitors for a proof. A person can then end it.
    const confirmation: Action | undefined =
      traffic.occurrence && traffic.impact.lastSeen >= bucketRangeSeconds
        ? adviseConfirmation('you have fixed and tested it', facts.snapshot)
        : undefined
    const actions: Action[] = confirmation ? [confirmation, ...advice.slice(0, 1)] : advice
    // The variant is unique, so that a cause can list exactly this problem in its `explains`.
    const impact: Problem = {
      ...reportImpact(traffic, facts),
      variant: `${traffic.id} for ${traffic.services} on ${traffic.tree.director}`,
      actions,
      confirmation,
      traffic,
    }
    if (traffic.impact.lastSeen > maxUnprovenSeconds)
      return [
        {
          ...impact,
          state: 'UNKNOWN',
          clients: 'unknown',
          values: { ...impact.values, symptom: describeImpact(traffic) },
        },
      ]
    return traffic.outliers.length === 0 ? [impact] : [reportOutliers(traffic, impact), impact]
  })
}

function reportImpact(finding: TrafficFinding, parts: ClusterParts): Omit<Problem, 'actions'> {
  const { kind, impact, isCritical, websites, pool, tree } = finding
  const services: Service[] = finding.services.flatMap(key => parts.index.findServices(key))
  const vips: string[] = listVipsOf(services)
  const about: ProblemSubjects = {
    vips,
    services: finding.services,
    ...(websites.length > 0 && { websites }),
    ...(pool?.name && { pools: [pool.name] }),
  }
  return {
    rule: kind === 'failed' ? 'requests-failing' : 'requests-slow',
    state: isCritical ? 'CRITICAL' : 'WARNING',
    text: describeImpact(finding),
    clients: kind === 'failed' ? 'some fail' : 'slow',
    values: {
      requests: impact.requests,
      failed: impact.failed,
      seconds: impact.seconds,
      lasted: impact.lasted,
      symptom: describeCause(finding) + quoteError(finding, parts),
      numbers: describeNumbers(finding),
    },
    host: vips[0] ?? tree.director,
    check: 'check_lvs_cluster',
    place: 'service',
    about,
    vips: new Set(vips),
    services: new Set(services),
    breaks: [],
  }
}

/**
 * Returns a sentence with the proxy's last logged error, if it belongs to these failures.
 * A proxy logs no error if it only passes on the status of a server.
 */
function quoteError({ tree, kind, impact }: TrafficFinding, parts: ClusterParts): string {
  const { director, balancer } = tree
  const { error } = findProgramOfTree(tree, parts) ?? {}
  if (error === undefined || kind === 'slow' || impact.failure?.kind === 'status') return ''
  // An error belongs to another fault if it is older than 5 mean intervals between these failures, and than 10 seconds.
  const oldest: number = Math.min(presentSeconds, Math.max(10, (5 * impact.seconds) / impact.failed))
  return error.seconds > oldest ? '' : `. ${balancer.name} on ${director} has logged: ${error.text}`
}

function reportOutliers(finding: TrafficFinding, impact: Problem): Problem {
  const { tree, kind, outliers } = finding
  const names: string[] = outliers.map(({ server }) => server.name)
  const { vips, services } = impact.about
  return {
    ...impact,
    rule: 'server-outlier',
    variant: kind,
    text: describeCause(finding),
    values: { lasted: impact.values.lasted, symptom: impact.values.symptom },
    host: tree.director,
    place: 'director',
    about: { vips, services, [tree.balancer.proxy ? 'backEnds' : 'realServers']: names },
    servers: new Set(names),
  }
}
