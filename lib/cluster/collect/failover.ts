/**
 * Finds the results that a failover during the run has made outdated, so that their checks can run again.
 * A result has the `reports` of checks, and a `view` if it comes from an agent. In a view, `instances` shows the VIPs of a
 * director, and `services` what it serves itself. A service has a key such as `TCP 192.0.2.10:80`, and `isHeld` on the VIP owner.
 */

import type { ServiceReadiness } from '@lvs/checks/facts'
import { addressesOf, formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import { pause } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { secondsLeft } from '#agent/run-check.ts'
import type { HostView } from '#wire/answer.ts'
import { isUnsettled } from '#wire/floating.ts'
import type { Layout } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import type { AgentResults } from './agents.ts'

/** Runs the checks again whose results `isOld` selects, and returns all results. */
export type RepeatChecks = (
  results: readonly AgentResults[],
  isOld: (each: AgentResults) => boolean,
) => Promise<readonly AgentResults[]>

/**
 * Returns a predicate for the results of directors that hold the same VIP as another one, although their check_vip_conflict
 * is OK. Their agents may have run one after the other, with a failover in between.
 */
export function matchUnconfirmed(results: readonly AgentResults[]): (result: AgentResults) => boolean {
  const vipOwners = results.flatMap(({ view, reports }) => {
    const seesNoConflict = reports.every(
      ({ check, state }) => check !== 'check_vip_conflict' || state === 'OK',
    )
    const vips = new Set(view?.instances?.flatMap(({ held }) => held))
    return view === undefined || vips.size === 0 ? [] : [{ view, vips, isContent: seesNoConflict }]
  })
  const doubtful = vipOwners.filter(
    one => one.isContent && vipOwners.some(other => other !== one && !one.vips.isDisjointFrom(other.vips)),
  )
  return ({ view }) => doubtful.some(each => each.view === view)
}

/**
 * Returns a predicate for the results to repeat. It selects:
 * - a failed check of a VIP that has moved while the checks ran (`isJustTaken`)
 * - a test request that was refused or broken off, if a VIP has moved, or if the VIP owner shows that the port is not closed
 * - after any move, each director with local services, because a failover changes what it must serve
 */
export function matchInterrupted(results: readonly AgentResults[]): (result: AgentResults) => boolean {
  const instances = results.flatMap(({ view }) => view?.instances ?? [])
  const movedVips = new Set(instances.flatMap(({ isJustTaken, held }) => (isJustTaken ? held : [])))
  const hasMoved =
    movedVips.size > 0 ||
    mayBeStarting(results) ||
    results.some(({ view }) => view !== undefined && hasInconsistentVips(view))
  const heldServices = listServices(results).filter(({ isHeld }) => isHeld)
  // The service may have started on a new MASTER between the test request and the run of its agent.
  const isOutdatedRequest = ({ host, port, protocol, problems }: Report): boolean =>
    problems.some(({ rule }) => rule === 'refused' || rule === 'broken-off') &&
    heldServices.some(
      ({ key, socket }) =>
        key === `${protocol ?? 'TCP'} ${formatEndpoint(host, port)}` && (hasMoved || socket !== 'closed'),
    )
  return ({ reports, view }) =>
    reports.some(
      report => (report.state !== 'OK' && movedVips.has(report.host)) || isOutdatedRequest(report),
    ) ||
    (hasMoved && view?.services !== undefined)
}

/**
 * True if a service is closed on the VIP owner, and a notify script may be about to start it.
 * The socket state `not started`, on any director, shows that there is such a script.
 */
export function mayBeStarting(results: readonly AgentResults[]): boolean {
  const services = listServices(results)
  const scripted = new Set(services.flatMap(({ key, socket }) => (socket === 'not started' ? key : [])))
  return services.some(({ key, isHeld, socket }) => isHeld && socket === 'closed' && scripted.has(key))
}

function listServices(results: readonly AgentResults[]): ServiceReadiness[] {
  return results.flatMap(({ view }) => view?.services ?? [])
}

/** True if the checks of the instances and of the local services disagree about a VIP, so it has moved between them. */
function hasInconsistentVips({ instances = [], services = [] }: HostView): boolean {
  return services.some(({ key, isHeld }) => {
    const vip: string = parseEndpoint(key.slice(key.indexOf(' ') + 1))?.host ?? ''
    return instances.some(({ held, notHeld }) => (isHeld ? notHeld : held).includes(vip))
  })
}

/** Seconds that a script gets to move an address, and that the repeated queries need after that. */
const forScript = { wait: 2, check: 6 }

/**
 * Waits and queries the directors again if a floating address (one that a script moves) is not on exactly the MASTER.
 * The script only runs after the change of role. Then it repeats the failed checks of the addresses that have arrived.
 */
export async function awaitFloating(
  results: readonly AgentResults[],
  repeat: RepeatChecks,
  { floating = [] }: Layout,
  deadline: Deadline,
): Promise<readonly AgentResults[]> {
  const listUnsettled = (all: readonly AgentResults[]) => {
    const views = all.flatMap(({ view }) => view ?? [])
    return new Set(addressesOf(floating.filter(each => isUnsettled(each, views))))
  }
  const hasTime = (): boolean => secondsLeft(deadline) >= forScript.check
  const unsettled = listUnsettled(results)
  if (unsettled.size === 0 || secondsLeft(deadline) < forScript.wait + forScript.check) return results
  await pause(forScript.wait * 1000, deadline)
  const later = await repeat(results, ({ view }) => hasTime() && view?.instances !== undefined)
  const arrived = unsettled.difference(listUnsettled(later))
  const hasFailed = ({ host, state }: Report): boolean => state !== 'OK' && arrived.has(host)
  return hasTime() ? repeat(later, ({ reports }) => reports.some(hasFailed)) : later
}
