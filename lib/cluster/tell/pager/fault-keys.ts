import type { Incident } from '../../diagnose/incidents.ts'
import type { Statement } from '../../model/problem.ts'
import { hasTrait } from '../../rules/rule-index.ts'

/** Each dead service of a director counts, although one tracked script may stand for all of them. */
export function listFaults({ alike, consequences }: Incident): Statement[] {
  return [...alike, ...consequences.filter(isDeadOnDirector)]
}

function isDeadOnDirector({ rule, place, values }: Statement): boolean {
  return hasTrait(values.reason ?? rule, 'no socket') && place === 'director'
}

/** What tells a fault from all others, as long as it lasts: its host, its kind, and its service. */
export function listFaultKeys(statement: Statement): string[] {
  const { rule, host, place, shows, servers, services = new Set() } = statement
  // Whoever notices it first, the fault is that of the real server.
  if (servers !== undefined && (shows === 'member' || shows === 'program'))
    return [...servers].map(name => `${name}\taway`)
  // A dead program and the tracked script that notices it later are one fault.
  if (isDeadOnDirector(statement))
    return [`${host}\ttracker`, ...[...services].map(({ key }) => `${host}\tdead ${key}`)]
  // The steps of a shutdown and a start are one fault.
  if (hasTrait(rule, 'absence') && place !== 'service') return [`${host}\taway`]
  const kind = shows === 'tracker' ? shows : rule
  const subjects = place === 'service' ? [...services].map(({ key }) => key) : [...(servers ?? [])]
  return subjects.length === 0 ? [`${host}\t${kind}`] : subjects.map(each => `${host}\t${kind} ${each}`)
}

export function hostOfFault(key: string): string {
  return key.split('\t', 1)[0] ?? ''
}
