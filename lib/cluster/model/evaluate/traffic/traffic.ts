/** Reports the harm that real clients have had, and the servers that stand out. */

import { courseSeconds, presentSeconds } from '@lvs/checks/balancers'
import { type About, type Action, elsewhere, fix, orderBy } from '@lvs/checks/core'
import { writeCommandLine } from '#site/options/command-line.ts'
import type { Facts } from '../../facts.ts'
import { findProgramOfTree } from '../../hosts.ts'
import type { Parts, Service } from '../../parts.ts'
import { listVipsOf, type Problem } from '../../problem.ts'
import { listUnseenServices } from '../lost-sources.ts'
import { adviseOnTraffic } from './actions.ts'
import { listFindings } from './findings.ts'
import type { TrafficFinding } from './subject.ts'
import { describeCause, describeHarm, describeNumbers } from './words.ts'

/** A broken agent must not keep the judge busy. The open alarms come first, because they would end otherwise. */
const maxFindings: number = 50
/** An alarm outlasts a night without visitors. After a day, nobody knows whether its fault still exists. */
const maxUnprovenSeconds: number = 86_400
export function judgeTraffic(facts: Facts): Problem[] {
  const findings: TrafficFinding[] = listFindings(facts, listUnseenServices(facts))
    .toSorted(
      orderBy(
        ({ sighting }) => !sighting,
        ({ harm }) => -harm.failed,
      ),
    )
    .slice(0, maxFindings)
  return findings.flatMap((traffic, at) => {
    const advice: Action[] = adviseOnTraffic(traffic, findings, facts)
    const confirmation: Action | undefined = adviseConfirmation(traffic, facts)
    const actions: Action[] = confirmation ? [confirmation, ...advice.slice(0, 1)] : advice
    // The variant lets a cause name this harm, and no other.
    const harm: Problem = { ...reportHarm(traffic, facts), variant: `${at}`, actions, confirmation, traffic }
    if (traffic.harm.lastSeen > maxUnprovenSeconds)
      return [
        {
          ...harm,
          state: 'UNKNOWN',
          clients: 'unknown',
          values: { ...harm.values, symptom: describeHarm(traffic) },
        },
      ]
    return traffic.outliers.length === 0 ? [harm] : [reportOutliers(traffic, harm), harm]
  })
}

/** Without visitors, only a person can tell that a fault is fixed. */
function adviseConfirmation({ harm, sighting }: TrafficFinding, { snapshot }: Facts): Action | undefined {
  if (sighting === undefined || harm.lastSeen < courseSeconds) return undefined
  const command: string = `${writeCommandLine('status', snapshot.naming ?? [])} --confirm-repair`
  return elsewhere(fix('If you have fixed and tested it, run on the monitoring host', command))
}

function reportHarm(finding: TrafficFinding, parts: Parts): Omit<Problem, 'actions'> {
  const { kind, harm, isCritical, websites, pool, tree } = finding
  const services: Service[] = finding.services.flatMap(key => parts.index.findServices(key))
  const vips: string[] = listVipsOf(services)
  const about: About = {
    vips,
    services: finding.services,
    ...(websites.length > 0 && { websites }),
    ...(pool?.name && { pools: [pool.name] }),
  }
  return {
    rule: kind === 'failed' ? 'requests-failing' : 'requests-slow',
    state: isCritical ? 'CRITICAL' : 'WARNING',
    text: describeHarm(finding),
    clients: kind === 'failed' ? 'some fail' : 'slow',
    values: {
      requests: harm.requests,
      failed: harm.failed,
      seconds: harm.seconds,
      lasted: harm.lasted,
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

/** A proxy logs no error if it only passes on the status of a server. */
function quoteError({ tree, kind, harm }: TrafficFinding, parts: Parts): string {
  const { director, balancer } = tree
  const { error } = findProgramOfTree(tree, parts) ?? {}
  if (error === undefined || kind === 'slow' || harm.failure?.kind === 'status') return ''
  // An older error belongs to another fault, because these failures come more often.
  const oldest: number = Math.min(presentSeconds, Math.max(10, (5 * harm.seconds) / harm.failed))
  return error.seconds > oldest ? '' : `. ${balancer.name} on ${director} has logged: ${error.text}`
}

function reportOutliers(finding: TrafficFinding, harm: Problem): Problem {
  const { tree, kind, outliers } = finding
  const names: string[] = outliers.map(({ server }) => server.name)
  const { vips, services } = harm.about
  return {
    ...harm,
    rule: 'server-outlier',
    variant: kind,
    text: describeCause(finding),
    values: { lasted: harm.values.lasted, symptom: harm.values.symptom },
    host: tree.director,
    place: 'director',
    about: { vips, services, [tree.balancer.proxy ? 'backEnds' : 'realServers']: names },
    servers: new Set(names),
  }
}
