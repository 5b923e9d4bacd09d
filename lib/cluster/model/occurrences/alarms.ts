/** The alarms about real clients. The monitoring host keeps them, because they must outlast a failover and a silent log. */

import { showsStatus } from '#balancers/traffic/judge.ts'
import { mayBeOwn } from '#balancers/traffic/thresholds.ts'
import { clusterLimits } from '#core/limits.ts'
import type { Alarm, Occurrence, Seen } from '#wire/occurrences.ts'
import { listUnseenServices } from '../evaluate/lost-sources.ts'
import type { TrafficFinding } from '../evaluate/traffic/subject.ts'
import type { Facts } from '../facts.ts'
import { isBrief, type Problem } from '../problem.ts'
import { listActiveTrees } from '../traffic.ts'
import { isOutageOf, listEarlierOccurrences, listPresentOutages } from './outages.ts'

/** Returns the open and the ended alarms after this run. */
export function continueAlarms(facts: Facts, evaluated: readonly Problem[]): Occurrence[] {
  const { snapshot } = facts
  const { ended: now } = snapshot
  const outages: Seen[] = listPresentOutages(snapshot)
  const down = new Set(outages.flatMap(({ subject, isOfPage }) => (isOfPage ? [] : subject)))
  const findings: TrafficFinding[] = evaluated.flatMap(
    each => (each.place === 'service' && !isBrief(each) && each.traffic) || [],
  )
  // Our own requests show the end of an outage, so it needs no visitors for that.
  const isOfOutage = ({ services, pool, harm }: TrafficFinding): boolean =>
    outages.some(each => isOutageOf(each, services, pool) && (!each.isOfPage || mayBeOwn(harm)))
  const open = findings
    .filter(each => each.sighting !== undefined || (canProveRepair(each) && !isOfOutage(each)))
    .map(
      (each): Occurrence => ({
        kind: 'alarm',
        subject: each.id,
        first: each.sighting?.first ?? now,
        last: now,
        alarm: each.held ?? toAlarm(each, now),
      }),
    )
  const continued = new Set(findings.map(({ sighting }) => sighting))
  const others: Occurrence[] = listEarlierOccurrences(snapshot, 'alarm').filter(each => !continued.has(each))
  const shown = new Set(
    listActiveTrees(facts).flatMap(({ pools, websites }) =>
      [...pools, ...websites].flatMap(each => each.services),
    ),
  )
  const hidden = new Set([...down, ...listUnseenServices(facts)])
  const isJudged = ({ alarm }: Occurrence): boolean =>
    alarm?.services.some(key => shown.has(key) && !hidden.has(key)) === true
  return [
    ...open,
    ...others.map(each => (each.after === undefined && isJudged(each) ? { ...each, after: now } : each)),
  ]
}

/** Agents up to 0.12.0 send no past, and some sources only exist during a fault. */
function canProveRepair(finding: TrafficFinding): boolean {
  return finding.hasPast && (showsStatus(finding) || !mayBeOwn(finding.harm))
}

function toAlarm(finding: TrafficFinding, now: number): Alarm {
  const { kind, source, minMs, slowShare, isCritical, services, outliers } = finding
  const { lasted, lastSeen, proof, ...shown } = finding.harm
  return {
    kind,
    source,
    minMs,
    slowShare,
    isCritical,
    lasted,
    shown,
    proof,
    lastHarm: Math.round(now - 1000 * lastSeen),
    services: services.slice(0, clusterLimits.partsOfAlarm),
    outliers: outliers
      .slice(0, clusterLimits.partsOfAlarm)
      .map(({ server, seen }) => ({ name: server.name, proof: seen.proof })),
  }
}
