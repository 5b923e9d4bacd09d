/** Joins the faults that the same change of a setting has triggered. */

import type { Fault } from '../../fault.ts'
import { identifySetting } from '../../settings/changes.ts'
import type { FaultContext } from '../context.ts'
import type { FaultPath } from '../suspects/fault-path.ts'
import { type RatedSuspect, rankSuspects, type SuspectRanking } from '../suspects/ranking.ts'
import { isBlamed } from '../suspects/rate.ts'
import { isAtReportedLine, listTriggers } from '../suspects/triggers.ts'
import { absorbFaults } from './merge.ts'

interface Candidate {
  readonly fault: Fault
  readonly way: FaultPath
  readonly triggers: ReadonlySet<string>
  /** The higher it is, the more its rule knows about the first trigger. */
  readonly rank: number
}

interface Group {
  readonly members: [Fault, ...Fault[]]
  /** The path of its first member. */
  readonly way: FaultPath
  /** The triggers that all members have. */
  triggers: ReadonlySet<string>
}

/** The maximum number of faults that are examined. The search for suspects takes long, so further faults stay apart. */
const maxFaults: number = 10

/**
 * Joins the faults with a common trigger. The one that knows the change best gives the cause and the next step.
 * The others become its consequences.
 */
export function joinByChange(context: FaultContext): readonly Fault[] {
  const open: Fault[] = context.faults.filter(({ isPlanned, cause }) => !isPlanned && !cause.isDoubted)
  const { settings } = context
  const hasChanges = (host: string): boolean => settings.readChanges(host).length > 0
  if (open.length < 2 || !settings.listHosts().some(hasChanges)) return context.faults
  const candidates: Candidate[] = open
    .slice(0, maxFaults)
    .flatMap(fault => describeFault(rankSuspects(fault, context)) ?? [])
    .sort((one, other) => other.rank - one.rank)
  const groups: Group[] = []
  for (const { fault, way: path, triggers } of candidates) {
    const group: Group | undefined = groups.find(
      group => !group.triggers.isDisjointFrom(triggers) && mayShareCause(group.way, path),
    )
    if (group === undefined) groups.push({ members: [fault], way: path, triggers })
    else {
      group.members.push(fault)
      group.triggers = group.triggers.intersection(triggers)
    }
  }
  return absorbFaults(
    groups.map(({ members }) => members),
    context,
  )
}

/**
 * True if two faults may have one cause. Lost packets hit many services.
 * But a wrong response comes from one program, which need not serve the other clients.
 */
function mayShareCause(one: FaultPath, other: FaultPath): boolean {
  if ([one, other].every(({ isAnswered, defect }) => !isAnswered || defect === 'way')) return true
  return (
    !listProxies(one).isDisjointFrom(listProxies(other)) ||
    one.services.some(service => other.services.includes(service)) ||
    one.failingServers.some(server => other.failingServers.includes(server))
  )
}

/** The names of the proxies that serve the clients of a path. One edit of their file may hit the VIPs of several directors. */
function listProxies({ services }: FaultPath): Set<string> {
  const balancers = services.flatMap(({ branches }) => branches.map(({ balancer }) => balancer))
  return new Set(balancers.flatMap(({ name, proxy }) => (proxy ? name : [])))
}

function describeFault(ranking: SuspectRanking | undefined): Candidate | undefined {
  const triggers: RatedSuspect[] = ranking === undefined ? [] : listTriggers(ranking)
  const [first] = triggers
  if (ranking === undefined || first === undefined) return undefined
  const { fault, way: path } = ranking.own
  const merits: boolean[] = [
    isBlamed(first.suspect, ranking.own),
    // A comparison of two directors does not know which one is wrong.
    fault.cause.peer === undefined,
    fault.state === 'CRITICAL',
    isAtReportedLine(first, fault.cause),
    fault.hurtsUsers,
    fault.cause.servers !== undefined,
  ]
  return {
    fault,
    way: path,
    triggers: new Set(triggers.map(identify)),
    rank: Number(merits.map(Number).join('')),
  }
}

/** Returns the key of a change. It omits the host, because the same edit of several hosts is one change. */
function identify({ suspect }: RatedSuspect): string {
  return `${identifySetting(suspect)}\n${suspect.before}\n${suspect.after}`
}
