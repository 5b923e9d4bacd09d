/**
 * Describes each fault in which directors lose servers: where connections fail, which pools are affected, and when it began.
 * The description is the same for all balancers, so that simultaneous faults can be merged under one cause.
 */

import { isPaused, locateDefect, type Pool, type Server } from '@lvs/balancers/pools'
import { findMax } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { hasTrait } from '#rules/rule-index.ts'
import type { FailureLocation, Fault } from '../../fault.ts'
import { identifyProblem } from '../../occurrences/incidents.ts'
import { hostsOf, type Problem } from '../../problem.ts'
import type { FaultContext } from '../context.ts'

/** A time range that contains the moment in which something has begun. */
export interface OnsetWindow {
  readonly from: number
  readonly until: number
}

export interface ServerLoss {
  readonly fault: Fault
  readonly location: FailureLocation
  readonly directors: readonly string[]
  readonly pools: readonly Pool[]
  readonly servers: readonly Server[]
  readonly onset: OnsetWindow
}

/** Matches the failures of a health check in which no packet of the server returns. `E…` is an errno, such as EPERM. */
const ofSilence: RegExp =
  /^(?:silent|no-ping|no-host|denied|unreachable|own-drops|no-own-route|no-route-at-router|E[A-Z]+)$/

/**
 * Returns where the connections to the servers fail: `name`, `way` (the network path), `port` or `program`.
 * Undefined unless this problem of a director shows that. `values.failure` lists the failures of the health checks of keepalived.
 */
export function findFailureLocation(problem: Problem): FailureLocation | undefined {
  const { rule, place, shows, servers, values } = problem
  if (place !== 'director' || !servers?.size) return undefined
  if (blamesDirector(problem)) return 'way'
  if (hasTrait(rule, 'of backend')) return values.defect && locateDefect(values.defect)
  if ((shows !== 'pool' && shows !== 'member') || values.failure === undefined) return undefined
  const failures: string[] = `${values.failure}`.split(',')
  if (failures.every(failure => ofSilence.test(failure))) return 'way'
  return failures.every(failure => failure === 'closed-port') ? 'port' : 'program'
}

/** True if the rule of this problem has found the setting of the director that blocks the servers. */
export function blamesDirector({ rule }: Problem): boolean {
  return hasTrait(rule, 'blocks servers')
}

/**
 * Returns a loss for each fault whose cause has a failure location, and whose servers are found in the pools of its directors.
 */
export function listServerLosses(faults: readonly Fault[], context: FaultContext): ServerLoss[] {
  const entries = Map.groupBy(
    context.trees.flatMap(({ director, pools }) =>
      pools.flatMap(pool => pool.servers.map(server => ({ director, pool, server }))),
    ),
    ({ director, server }) => `${director} ${server.name}`,
  )
  // Returns the servers that a problem names, within its pools and services. They must be down, unless the director blocks them.
  const listEntries = (problem: Problem) => {
    const { host, servers = [], about } = problem
    const services = new Set(about.services)
    return [...servers]
      .flatMap(name => entries.get(`${host} ${name}`) ?? [])
      .filter(({ server }) => blamesDirector(problem) || isDown(server))
      .filter(({ pool }) => about.pools?.includes(pool.name) ?? true)
      .filter(({ pool }) => services.size === 0 || pool.services.some(key => services.has(key)))
  }
  return faults.flatMap((fault): ServerLoss | [] => {
    const location: FailureLocation | undefined = findFailureLocation(fault.cause)
    if (location === undefined) return []
    const own = fault.alike.flatMap(listEntries)
    if (own.length === 0) return []
    const servers: Server[] = own.map(({ server }) => server)
    return {
      fault,
      location,
      directors: hostsOf(fault.alike).toSorted(),
      pools: uniq(own.map(({ pool }) => pool)),
      servers,
      onset: findOnset(fault, context, servers),
    }
  })
}

/** True if a server is dead, or missing or at weight 0 in the IPVS table. One that the operator drains or disables is not. */
function isDown(server: Server): boolean {
  const { alive, whyUnused } = server
  return !isPaused(server) && (alive === 'no' || whyUnused === 'missing' || whyUnused === 'weight 0')
}

/**
 * Returns when a fault has begun: between the last run without it and the first run with it. `seconds` of a server is more exact,
 * but HAProxy resets it in a reload, so it only counts if it is not later than that first run.
 */
export function findOnset(
  { cause }: Fault,
  { occurrences, began, ended }: FaultContext,
  servers: readonly Server[] = [],
): OnsetWindow {
  const id: string = identifyProblem(cause)
  const { before = -Infinity, first = ended } =
    occurrences.find(({ subject, after }) => subject === id && after === undefined) ?? {}
  // The time since the latest change of state among the servers. The agent has measured it between `began` and `ended`.
  const ageMs: number = servers.reduce(
    (age, { seconds = Infinity }) => Math.min(age, seconds * 1000),
    Infinity,
  )
  return ageMs < Infinity && began - ageMs <= first
    ? { from: began - ageMs, until: ended - ageMs }
    : { from: before, until: first }
}

/** The assumed time that health checks need to notice a dead server, if the pool does not tell. */
const usualNoticeSeconds: number = 60
const slackSeconds: number = 5

/** Returns the time range in which the cause of a loss has occurred. Its health checks have needed some time to notice it. */
export function findCauseWindow({ onset: { from, until }, pools }: ServerLoss): OnsetWindow {
  const seconds: number = findMax(pools, ({ noticeSeconds = usualNoticeSeconds }) => noticeSeconds)
  return { from: from - (seconds + slackSeconds) * 1000, until }
}

export function doCoincide(one: OnsetWindow, other: OnsetWindow): boolean {
  return one.from <= other.until && other.from <= one.until
}
