import type { About } from '../../../core/finding.ts'
import type { State } from '../../../core/state.ts'
import { findLinks, findRule } from '../../rules/rule-index.ts'
import type { ProblemData, Report, SentProblem } from '../../wire/answer.ts'
import type { Snapshot } from '../../wire/look.ts'
import { splitOlderHint } from '../../wire/older-hint.ts'
import type { Parts } from '../parts.ts'
import type { Place, Problem } from '../problem.ts'
import { believeAnswers } from './answered.ts'
import { limitToUsed } from './other-servers.ts'

/** A broken agent must not keep the judge busy. */
const mostOfHost = 200

/**
 * The problems of all checks, in the order of the configuration: that of the answers must not matter.
 * @param states from --state
 */
export function listStatements(
  { layout, reports, origins = [] }: Snapshot,
  cluster: Parts,
  states: ReadonlyMap<string, State>,
): Problem[] {
  const { index } = cluster
  const kinds = new Map<string, Place>([
    ...layout.realServers.map(({ name }) => [name, 'real server'] as const),
    ...layout.directors.map(({ name }) => [name, 'director'] as const),
  ])
  const placeOf = ({ host, check }: Report, { rule, state, values }: SentProblem): Place => {
    if (check === 'check_vip_service') return 'service'
    if (check === 'check_vip_ping' || (check === 'check_vip_conflict' && state !== 'UNKNOWN')) return 'VIP'
    // A director that serves a VIP itself reports its role.
    return check === 'check_lvs_realserver' && values?.role === undefined && rule !== 'door-failed'
      ? 'real server'
      : (kinds.get(host) ?? 'monitoring host')
  }
  const hosts = [...layout.directors, ...layout.realServers].map(({ name }) => name)
  const ranks = new Map([...hosts, ...layout.vips, ...cluster.services].map((each, at) => [each, at]))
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
    report.problems.flatMap((problem): Problem[] => {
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
      const reported = { rule, variant, state, text: phrase, host, check, peer, place }
      // Unlike a stale entry for a VIP, one that was set by hand on a director says nothing about the clients.
      const isPrivate: boolean =
        rule === 'stale-neighbour' && data.values.entry === 'permanent' && kinds.has(host)
      const links = isPrivate ? { breaks: [] } : findLinks(check, problem)
      const statement: Problem = { ...reported, ...data, ...subjects, ...own, ...links }
      return [limitToUsed(believeAnswers(statement, cluster, states.has(rule)), cluster)]
    }),
  )
  return [...Map.groupBy(all, ({ host }) => host).values()].flatMap(own => own.slice(0, mostOfHost))
}

/** For a problem that only the whole cluster shows, as if a check had reported it. */
export function toReport(host: string, check: string, problem: SentProblem): Report {
  return { host, check, target: '', state: problem.state, problems: [problem], metrics: [] }
}

function readData(problem: SentProblem, check: string, cluster: Parts): ProblemData {
  const { about, clients = 'unknown', values = {}, actions = [] } = problem
  return about === undefined ? adaptOlder(problem, check, cluster) : { about, clients, values, actions }
}

/** Agents before 0.4.0 send sentences, and the addresses in them. Only completeVips() reads such sentences. */
function adaptOlder(
  { rule, state, text, hint, mentions }: SentProblem,
  check: string,
  cluster: Parts,
): ProblemData {
  const about = cluster.index.readMentions(mentions)
  return {
    about: { ...about, vips: completeVips(about.vips ?? [], text, cluster) },
    clients: state === 'UNKNOWN' ? 'unknown' : (findRule(check, rule)?.clients ?? 'nothing yet'),
    // Nothing else shows whether two hosts report the same.
    values: { symptom: text },
    actions: splitOlderHint(hint),
  }
}

/** "and 2 more" are the other VIPs with the same wrong holders. Any other list stays incomplete, so that it hides no fault. */
function completeVips(named: readonly string[], text: string, { vips, findVip }: Parts): readonly string[] {
  const holdersOf = (vip: string) => {
    const { instances, holders } = findVip(vip)
    return instances.size > 0 && holders.length !== 1 ? holders.join() : undefined
  }
  const [wrong, ...others] = new Set(named.map(holdersOf))
  if (wrong === undefined || others.length > 0 || !/ and \d+ more/.test(text)) return named
  return vips.map(({ address }) => address).filter(vip => holdersOf(vip) === wrong)
}
