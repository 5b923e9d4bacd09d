/**
 * Joins the faults that one changed setting has caused. Only a rule that blames this setting proves that.
 * For each fault, `blamed` are the changed settings that its rule blames, `isOpen` means that no rule knows its cause, and `good`
 * is the last snapshot without it.
 */

import { type NonEmpty, orderBy } from '@lvs/host/data'
import { findRule } from '#rules/rule-index.ts'
import type { Fault } from '../../fault.ts'
import { problemsOf } from '../../problem.ts'
import { identifySetting } from '../../settings/changes.ts'
import { type Inquiry, inquire } from '../changes/inquiry.ts'
import type { FaultContext } from '../context.ts'
import { findOnset } from './losses.ts'
import { absorbFaults } from './merge.ts'

interface Candidate extends Inquiry {
  readonly fault: Fault
}

/** The maximum number of faults that are examined. Comparing settings takes long, so further faults stay apart. */
const maxFaults: number = 10

/**
 * Returns all faults after joining. The fault whose rule knows the setting best leads, and the others become its consequences.
 * The candidates are sorted with the best leaders first. Each joins the first leader that it follows, or becomes a leader itself.
 */
export function joinByChange(context: FaultContext): readonly Fault[] {
  const joinable: Fault[] = context.faults.filter(({ isPlanned, cause }) => !isPlanned && !cause.isDoubted)
  const { settings } = context
  const hasChanges = (host: string): boolean => settings.readChanges(host).length > 0
  if (joinable.length < 2 || !settings.listHosts().some(hasChanges)) return context.faults
  const candidates: Candidate[] = joinable
    .slice(0, maxFaults)
    .flatMap(fault => {
      const inquiry: Inquiry | undefined = inquire(fault, context)
      return inquiry?.good === undefined ? [] : { ...inquiry, fault }
    })
    .sort(
      orderBy(
        ({ blamed, isOpen }) => isOpen || blamed.length === 0,
        // A comparison of two directors does not know which one is wrong.
        ({ fault }) => fault.cause.peer !== undefined,
        ({ fault }) => fault.state !== 'CRITICAL',
        candidate => !isAtReportedLine(candidate),
      ),
    )
  const groups = new Map<Candidate, NonEmpty<Fault>>()
  for (const candidate of candidates) {
    const leader: Candidate = groups.keys().find(other => follows(candidate, other, context)) ?? candidate
    groups.set(leader, [...(groups.get(leader) ?? []), candidate.fault])
  }
  return absorbFaults([...groups.values()], context)
}

/** True if a blamed change is in the very line of the file that the cause reports. */
function isAtReportedLine({ blamed, fault: { cause } }: Candidate): boolean {
  return blamed.some(({ place }) => place === `${cause.values.file}:${cause.values.line}`)
}

/**
 * True if the candidate is an effect of the change that the leader blames: both blame the same setting, or the candidate has no
 * cause of its own, lies behind the changed host, and did not begin earlier.
 */
function follows(candidate: Candidate, leader: Candidate, context: FaultContext): boolean {
  // `unlinked`: the candidate is a mistake in keepalived.conf that nothing links to a failure.
  if (leader.isOpen || leader.blamed.length === 0 || candidate.doubt === 'unlinked') return false
  const { cause, hurtsUsers } = candidate.fault
  const { values, services: ofLeader } = leader.fault.cause
  // A candidate with a `peer` is a difference between two directors. A leader with a `line` but without services is a mistake
  // outside of the virtual servers. It only explains that difference if its own line has changed.
  if (cause.peer && values.line && !ofLeader?.size && !isAtReportedLine(leader)) return false
  const settings = new Set(leader.blamed.map(identifySetting))
  // Of several changes, only the line of a mistake shows which one has caused it.
  if (candidate.blamed.length > 0)
    return (
      (settings.size === 1 || [candidate, leader].every(isAtReportedLine)) &&
      candidate.blamed.every(each => settings.has(identifySetting(each)))
    )
  const services = new Set(problemsOf(leader.fault).flatMap(problem => [...(problem.services ?? [])]))
  // The candidate only sees lost packets (`way`), or its rule blames settings of which none has changed.
  const isEffect: boolean = cause.shows === 'way' || findRule(cause.check, cause.rule)?.blames !== undefined
  const lacksCause: boolean = candidate.isOpen || (hurtsUsers && isEffect)
  // A leader that is not known to affect clients still counts if it is CRITICAL, and names all services of the candidate.
  const isForeseen: boolean =
    leader.fault.state === 'CRITICAL' && cause.services?.isSubsetOf(services) === true
  return (
    lacksCause &&
    (leader.fault.hurtsUsers || isForeseen) &&
    leader.blamed.some(({ hosts }) => hosts.some(host => candidate.hosts.has(host))) &&
    findOnset(leader.fault, context).from < findOnset(candidate.fault, context).until
  )
}
