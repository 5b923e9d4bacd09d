/** Tells the concerns that only repeat a fault from the weaknesses that would remain after its repair. */

import { isNamed, type Part } from '@lvs/checks/rules'
import type { Concern, Problem } from '#model/problem.ts'
import { covers } from '#predict/broken.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { findLinks, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'

const subjects = ['vips', 'services', 'websites', 'trackers'] as const

const election: readonly Part[] = ['adverts', 'instance', 'holder']
const servers: readonly Part[] = ['entry', 'member', 'pool', 'forwarding']

/** The parts whose faults lead to a concern: by its reason, or else by its rule. */
const origins: Readonly<Partial<Record<ReasonId | Concern['rule'], readonly Part[]>>> = {
  FAULT: election,
  deaf: ['adverts'],
  'no such instance': election,
  'sync group': election,
  'not run': ['tracker'],
  'tracker ignored': ['tracker'],
  table: servers,
  'vip-would-split': election,
  'vip-would-vanish': election,
  'gateway-would-part': ['NAT'],
  'service-would-be-missing': ['entry'],
  'no-server-would-remain': servers,
  'sorry-server-would-answer': servers,
  'fewer-servers-would-remain': servers,
  'quorum-would-be-lost': servers,
  'failure-would-go-unnoticed': ['choice'],
}

export function repeatsFault(concern: Concern, problems: readonly Problem[]): boolean {
  const { state, about, values: { reason, isPresent } = {} } = concern
  if (isPresent) return true
  if (state === 'OK' || state === 'UNKNOWN') return false
  if (problems.some(each => each.rule === reason || explains(each, concern))) return true
  if (isUdpByMistake(concern, problems)) return true
  // The pools of a proxy are played as they are, and they may share their servers.
  if (about.backEnds !== undefined)
    return origins[concern.rule] === servers && problems.some(({ rule }) => hasTrait(rule, 'of back end'))
  const causes: Problem[] = problems.filter(each => mayCause(each, concern))
  // A concern about several things is news unless a problem covers each of them.
  return (
    causes.length > 0 &&
    subjects.every(kind =>
      (about[kind] ?? []).every(name => causes.some(each => covers(each.about[kind], name))),
    )
  )
}

/** Without a valid protocol, keepalived uses UDP. The weaknesses of UDP end when that line is fixed. */
function isUdpByMistake(
  { rule, about: { services = [] }, values }: Concern,
  problems: readonly Problem[],
): boolean {
  if (rule !== 'clients-would-stay' || values?.cause === 'persistence') return false
  const mistaken: string[] = problems.flatMap(each =>
    each.rule === 'no-protocol' || each.rule === 'unknown-protocol' ? (each.about.services ?? []) : [],
  )
  return services.length > 0 && services.every(key => mistaken.includes(key))
}

function explains(problem: Problem, { rule, about, values = {} }: Concern): boolean {
  return (
    isNamed(findLinks(problem.check, problem), { rule, variant: values.reason ?? values.cause }) &&
    subjects.every(
      kind => !about[kind]?.length || about[kind].some(name => covers(problem.about[kind], name)),
    )
  )
}

function mayCause(problem: Problem, { rule, about, values: { reason } = {} }: Concern): boolean {
  const parts: readonly Part[] = origins[reason ?? rule] ?? []
  // The IPVS tables are played as configured, so only a mistake in a file changes them.
  const isPlayed: boolean = about.services === undefined || isMistakeInFile(problem.check, problem.rule)
  return isPlayed && parts.some(part => problem.shows === part || problem.breaks?.includes(part))
}
