import type { State } from '../../core/state.ts'
import type { Atlas, Subjects } from '../address-index.ts'
import type { ClusterFacts, Problem, Report } from '../facts.ts'

/** In the order in which an operator looks for a fault. */
export const places = ['monitoring host', 'director', 'real server', 'VIP', 'service'] as const
export type Place = (typeof places)[number]

/** A problem, with its place in the cluster. */
export interface Statement
  extends Omit<Problem, 'mentions'>,
    Subjects,
    Pick<Report, 'host' | 'check' | 'peer'> {
  readonly place: Place
  /** Several connections were tried, and all have failed. */
  readonly isTotal?: boolean
}

/** A broken agent must not keep the judge busy. */
const mostOfHost = 200

/**
 * The problems of all checks.
 * @param states from --state
 */
export function listStatements(
  { layout, reports }: ClusterFacts,
  atlas: Atlas,
  states: ReadonlyMap<string, State>,
): Statement[] {
  const kinds = new Map<string, Place>([
    ...layout.realServers.map(({ name }) => [name, 'real server'] as const),
    ...layout.directors.map(({ name }) => [name, 'director'] as const),
  ])
  const placeOf = ({ host, check }: Report, { state }: Problem): Place => {
    if (check === 'check_vip_service') return 'service'
    if (check === 'check_vip_ping' || (check === 'check_vip_conflict' && state !== 'UNKNOWN')) return 'VIP'
    return check === 'check_lvs_realserver' ? 'real server' : (kinds.get(host) ?? 'monitoring host')
  }
  const all = reports.flatMap(report =>
    report.problems.flatMap((problem): Statement[] => {
      const { mentions: _, ...said } = problem
      const { host, check, peer } = report
      const state = states.get(problem.rule) ?? problem.state
      if (state === 'OK') return []
      const place = placeOf(report, problem)
      const subjects = atlas.findSubjects(report, problem)
      const servers = place === 'real server' ? new Set([host]) : subjects.servers
      return [
        { ...said, ...subjects, servers, state, host, check, peer, place, isTotal: hasAllFailed(report) },
      ]
    }),
  )
  return [...Map.groupBy(all, ({ host }) => host).values()].flatMap(own => own.slice(0, mostOfHost))
}

function hasAllFailed({ metrics }: Report): boolean {
  return metrics.some(({ label, value }) => label === 'failed' && value === 100)
}
