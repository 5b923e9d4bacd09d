/** Reports a data source, such as a log, that a host has had and has lost. Without its source, a fault looks like health. */

import { findNamed, groupAlike, keysOf } from '@lvs/host/data'
import { elsewhere, fix, thisHost } from '@lvs/host/findings'
import { say } from '@lvs/plugin/text'
import { writeCommandLine } from '#load/options/command-line.ts'
import { report } from '#rules/cluster.ts'
import type { Facts } from '../facts.ts'
import type { RuleHandlers } from '../handlers.ts'
import { toProblem } from '../normalize/findings.ts'
import {
  type FailingSource,
  isOnlyForTraffic,
  listFailingSources,
  minMisses,
} from '../occurrences/sources.ts'
import type { Service } from '../parts.ts'
import { listVipsOf, type Problem } from '../problem.ts'
import { findTrafficThresholds } from '../traffic.ts'

export const sourceHandlers: RuleHandlers = { 'source-lost': { isDuplicate: isImpactStillSeen } }

/**
 * Reports the lost sources, at most one for each host. A source on which an open alarm was based is reported at once, as a doubt
 * about its services. Any other one must fail in `minMisses` runs, and not be excused by a downtime or another rule.
 */
export function judgeLostSources(facts: Facts): Problem[] {
  const { trafficSettings = [] } = facts.snapshot
  // True if the site file turns off the traffic thresholds for the whole cluster, and turns them on for no part of it.
  const ignoresTraffic: boolean =
    findTrafficThresholds(trafficSettings) === undefined && trafficSettings.every(({ isOff }) => isOff)
  const failing: FailingSource[] = listFailingSources(facts).filter(
    ({ source }) => !(ignoresTraffic && isOnlyForTraffic(source)),
  )
  const doubted: FailingSource[] = failing.filter(source => listUnproven(source, facts).length > 0)
  // One change often removes a source from all hosts, and the doubt then stands for all.
  // But a loss that began earlier (`after` is its first run) keeps its own alarm.
  const repeatsDoubt = ({ source, occurrence }: FailingSource): boolean =>
    doubted.some(
      failingSource =>
        failingSource.source.name === source.name &&
        Number(failingSource.occurrence.after) <= Number(occurrence.after),
    )
  return groupAlike(failing, ({ source }) => source.host).flatMap(same => {
    const needed: FailingSource | undefined = same.find(source => doubted.includes(source))
    if (needed !== undefined) return reportDoubt(needed, facts)
    const lost = same.find(({ isExcused, occurrence: { misses = 0 } }) => !isExcused && misses >= minMisses)
    return lost === undefined || repeatsDoubt(lost) ? [] : reportLoss(lost, facts)
  })
}

/** Returns the keys of the services whose open alarm has lost the source that it was based on. */
export function listUnseenServices(facts: Facts): Set<string> {
  return new Set(
    listFailingSources(facts)
      .flatMap(source => listUnproven(source, facts))
      .map(({ key }) => key),
  )
}

/**
 * Returns the services whose alarm was based on this source, unless its host is down, is a real server in maintenance, or is a
 * director that the VIP has left.
 * `alarms` has the keys of the services whose failures the source has shown in its last good run.
 */
function listUnproven({ source, occurrence: { alarms = [] } }: FailingSource, facts: Facts): Service[] {
  const host = facts.findDirector(source.host) ?? findNamed(facts.realServers, source.host)
  const isRealServer: boolean = facts.findDirector(source.host) === undefined
  if (!host?.isUp.or(true) || (isRealServer && host.isPlanned)) return []
  const hasMoved = ({ vip }: Service): boolean => {
    const vipOwners: readonly string[] = vip === undefined ? [] : facts.findVip(vip).holders
    return vipOwners.length > 0 && !vipOwners.includes(source.host)
  }
  return alarms
    .flatMap(key => facts.index.findServices(key))
    .filter(service => isRealServer || !hasMoved(service))
}

function reportLoss({ source }: FailingSource, facts: Facts): Problem {
  const { host, name, reason = 'it is not readable', actions = [] } = source
  const command: string = `${writeCommandLine('status', facts.snapshot.naming ?? [])} --forget-sources`
  const forget = elsewhere(fix('If you have removed it on purpose, run on the monitoring host', command))
  const finding = report('source-lost', say`${thisHost} has lost ${name}: ${reason}`, {
    actions: [...actions.slice(0, 1), forget],
  })
  return toProblem(host, finding, facts)
}

/**
 * Reports a lost source that had shown failures, as an UNKNOWN about its services.
 * That keeps the state of the clients from becoming OK, so it cannot wait for further runs.
 */
function reportDoubt(failing: FailingSource, facts: Facts): Problem {
  const { name, reason = 'it is not readable' } = failing.source
  const services: Service[] = listUnproven(failing, facts)
  const vips: string[] = listVipsOf(services)
  return {
    ...reportLoss(failing, facts),
    text: say`${thisHost} has lost ${name}, which had shown that clients are affected: ${reason}`,
    place: 'service',
    about: { vips, services: keysOf(services) },
    vips: new Set(vips),
    services: new Set(services),
    servers: undefined,
  }
}

/**
 * True if a test request fails for each service of a lost source.
 * The doubt after a lost source only keeps an alarm from ending, and a failing request does the same.
 * Only a doubt has the place `service`, so a plain loss is never a duplicate.
 */
function isImpactStillSeen({ place, services = new Set() }: Problem, all: readonly Problem[]): boolean {
  const seen: Problem[] = all.filter(
    problem => problem.check === 'check_vip_service' && problem.clients === 'all fail',
  )
  return (
    place === 'service' &&
    services.values().every(service => seen.some(problem => problem.services?.has(service)))
  )
}
