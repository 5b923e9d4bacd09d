/** The keys under which the question about redundancy remembers a fault. A new key sends a mail. */

import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { listLostServers } from '#model/occurrences/troubles.ts'
import { isOfWebsite, type Problem } from '#model/problem.ts'
import { hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { Levels } from '#wire/levels.ts'

/** Before 0.12.0, a drained server had the key of its rule. An open alarm keeps that key, so that an upgrade sends no mail. */
export function keyOfLoss(server: string, { host, rule }: Problem, notified: Levels): string {
  const former: string = `${host}\t${rule} ${server}`
  return notified.has(former) ? former : keyOfAbsence(server)
}

function keyOfAbsence(host: string): string {
  return `${host}\taway`
}

/**
 * Each dead service of a director counts, although one tracked script may stand for all of them. A lost source and an absorbed
 * fault keep their keys, so that their alarms do not end.
 */
export function listFaults({ alike, consequences, absorbed = [] }: Fault): Problem[] {
  const own: Problem[] = consequences.filter(each => isDeadOnDirector(each) || each.rule === 'source-lost')
  return [...alike, ...own, ...absorbed.flatMap(listFaults)]
}

function isDeadOnDirector({ rule, place, values }: Problem): boolean {
  return hasTrait(values.reason ?? rule, 'no socket') && place === 'director'
}

const maxWebsites: number = 20

/** What tells a fault from all others, as long as it lasts: its host, its kind, and its service. */
export function listFaultKeys(problem: Problem, notified: Levels): string[] {
  const { rule, host, place, shows, servers, services = new Set() } = problem
  if (isOfWebsite(problem))
    return (problem.about.websites ?? []).slice(0, maxWebsites).map(name => `${host}\t${rule} ${name}`)
  const lost: string[] = listLostServers(problem)
  if (lost.length > 0) return lost.map(name => keyOfLoss(name, problem, notified))
  // A dead program and the tracked script that notices it later are one fault.
  if (isDeadOnDirector(problem))
    return [`${host}\ttracker`, ...[...services].map(({ key }) => `${host}\tdead ${key}`)]
  // The steps of a shutdown and a start are one fault.
  if (hasTrait(rule, 'absence') && place !== 'service') return [keyOfAbsence(host)]
  const kind = shows === 'tracker' ? shows : rule
  const subjects = place === 'service' ? [...services].map(({ key }) => key) : [...(servers ?? [])]
  return subjects.length === 0 ? [`${host}\t${kind}`] : subjects.map(each => `${host}\t${kind} ${each}`)
}

export function hostOfFault(key: string): string {
  return key.split('\t', 1)[0] ?? ''
}

/** A mistake in a file notifies at once, and the missing reload minutes later. Both are one edit. An open alarm keeps its key. */
export function findFirstSign(problem: Problem, { problems }: Cluster, notified: Levels): Problem {
  if (problem.rule !== 'config-not-loaded' || listFaultKeys(problem, notified).some(key => notified.has(key)))
    return problem
  const isNotifiedMistake = (each: Problem): boolean =>
    [each.host, each.peer].includes(problem.host) &&
    isMistakeInFile(each.check, each.rule) &&
    listFaultKeys(each, notified).some(key => notified.has(key))
  return problems.find(isNotifiedMistake) ?? problem
}
