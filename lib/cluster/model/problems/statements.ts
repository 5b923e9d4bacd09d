import type { About } from '../../../core/finding.ts'
import type { Phrase } from '../../../core/phrase.ts'
import type { Links } from '../../../core/rule.ts'
import type { State } from '../../../core/state.ts'
import { findLinks } from '../../rules/rule-index.ts'
import type { Subjects } from '../../site/address-index.ts'
import type { ProblemData, Report, SentProblem } from '../../wire/answer.ts'
import type { Look } from '../../wire/look.ts'
import { adaptOlder, type Cluster } from './older-agents.ts'

/** In the order in which an operator looks for a fault. */
export const places = ['monitoring host', 'director', 'real server', 'VIP', 'service'] as const
export type Place = (typeof places)[number]

/** A problem, with its place in the cluster. */
export interface Statement
  extends Pick<SentProblem, 'rule' | 'variant' | 'state'>,
    ProblemData,
    Subjects,
    Links,
    Pick<Report, 'host' | 'check' | 'peer'> {
  readonly place: Place
  /** Only lib/cluster/tell/ uses it. */
  readonly phrase: Phrase
}

/** A broken agent must not keep the judge busy. */
const mostOfHost = 200

/**
 * The problems of all checks, in the order of the configuration: that of the answers must not matter.
 * @param states from --state
 */
export function listStatements(
  { reports, origins = [] }: Look,
  cluster: Cluster,
  states: ReadonlyMap<string, State>,
): Statement[] {
  const { layout, index } = cluster
  const kinds = new Map<string, Place>([
    ...layout.realServers.map(({ name }) => [name, 'real server'] as const),
    ...layout.directors.map(({ name }) => [name, 'director'] as const),
  ])
  const placeOf = ({ host, check }: Report, { state, values }: SentProblem): Place => {
    if (check === 'check_vip_service') return 'service'
    if (check === 'check_vip_ping' || (check === 'check_vip_conflict' && state !== 'UNKNOWN')) return 'VIP'
    // A director that serves a VIP itself reports its role.
    return check === 'check_lvs_realserver' && values?.role === undefined
      ? 'real server'
      : (kinds.get(host) ?? 'monitoring host')
  }
  const hosts = [...layout.directors, ...layout.realServers].map(({ name }) => name)
  const ranks = new Map([...hosts, ...layout.vips, ...layout.services].map((each, at) => [each, at]))
  const rankOf = (report: Report) => ranks.get(index.serviceOf(report) ?? report.host) ?? -1
  const nameOf = ({ check, target }: Report) => `${check} ${target}`
  const ordered = reports
    .filter(({ problems }) => problems.length > 0)
    .toSorted((one, other) => rankOf(one) - rankOf(other) || (nameOf(one) < nameOf(other) ? -1 : 1))
  // The checks of a director read its files. A VIP that keepalived has not loaded from there yet is not missing.
  const ahead = origins.flatMap(({ host, from, loaded }) =>
    from === 'earlier answer' && loaded === 'no' ? host : [],
  )
  const isEarly = ({ host, check }: Report, { vips = [] }: About) =>
    ahead.includes(host) &&
    check !== 'check_keepalived_config' &&
    vips.length > 0 &&
    !vips.some(vip => index.isVip(vip))
  const all = ordered.flatMap(report =>
    report.problems.flatMap((problem): Statement[] => {
      const { host, check, peer } = report
      const { rule, variant, text, phrase = text } = problem
      const state = states.get(rule) ?? problem.state
      if (state === 'OK') return []
      const place = placeOf(report, problem)
      const data = readData(problem, check, cluster)
      if (isEarly(report, data.about)) return []
      const subjects = index.findSubjects(report, data.about)
      const own = place === 'real server' && {
        servers: new Set([host]),
        services: subjects.services ?? index.findServed(host, data.values),
      }
      return [
        {
          rule,
          variant,
          state,
          phrase,
          host,
          check,
          peer,
          place,
          ...data,
          ...subjects,
          ...own,
          ...findLinks(check, problem),
        },
      ]
    }),
  )
  return [...Map.groupBy(all, ({ host }) => host).values()].flatMap(own => own.slice(0, mostOfHost))
}

export function readData(problem: SentProblem, check: string, cluster: Cluster): ProblemData {
  const { about, clients = 'unknown', values = {}, actions = [] } = problem
  return about === undefined ? adaptOlder(problem, check, cluster) : { about, clients, values, actions }
}

/** Several connections to a service were tried, and all have failed. */
export function isOutage({ shows, clients, values }: Statement): boolean {
  return shows === 'service' && clients === 'all fail' && Number(values.connections) > 1
}

export function hostsOf(statements: readonly Statement[]): string[] {
  return [...new Set(statements.map(({ host }) => host))]
}

export function doClientsNotice({ clients }: Statement): boolean {
  return clients !== 'nothing yet' && clients !== 'unknown'
}

/** What a statement is about, with the name of its director or real server. */
export function aboutOf({ about, host }: Statement): About {
  return { ...about, host: host || undefined }
}
