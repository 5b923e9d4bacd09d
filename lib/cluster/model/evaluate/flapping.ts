/** Finds the cause of a flapping VRRP instance by comparing the logs of all directors. */

import { adviseOnCause, type Counted, countCauses, describeCause, joinClauses } from '@lvs/checks/rules'
import { findNamed, orderBy } from '@lvs/host/data'
import { elsewhere, inspect, joinAbout, placeholder } from '@lvs/host/findings'
import { worst } from '@lvs/plugin'
import { formatPhrase, joinWords, type Phrase, say } from '@lvs/plugin/text'
import { externalCauseKinds } from '#rules/cluster.ts'
import type { Instance, RoleDisruption } from '#wire/answer.ts'
import type { Facts } from '../facts.ts'
import { arePartners } from '../filtered-adverts.ts'
import type { RuleHandlers } from '../handlers.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** A disturbance of the VRRP roles, with the director that has logged it. */
interface HostDisturbance extends RoleDisruption {
  readonly host: string
}

/**
 * The maximum seconds from a cause on one director to the takeover by another one, including the time between the responses
 * of their agents.
 */
const maxTakeoverSeconds = 20
/** Seconds by which the responses of two agents may differ. */
const slackSeconds = 5

/** For a kind of cause, the log error that reports the same fault. */
const logErrorsOf = new Map([
  ['slow script', 'log-errors:script-slow'],
  ['crash', 'log-errors:unclean-end'],
])

export const flappingHandlers: RuleHandlers = { flapping: { isDuplicate: isFlappingTraced } }

/**
 * Reports flapping on the director that causes it.
 * Each director reports that its roles come and go, but the cause is in only one of their logs.
 * It takes the instance with most role changes, counts the causes in the logs of all its directors, and returns one problem for
 * the `main` cause. That problem has no `report`, and replaces the findings of the single directors.
 */
export function judgeFlapping(facts: Facts): Problem[] {
  // `values.window` is the period in which the check has counted the role changes, such as `10 min`.
  const flapping = facts.findings.filter(
    ({ rule, values }) => rule === 'flapping' && values.window !== undefined,
  )
  const [busiest] = flapping.toSorted(orderBy(({ values }) => -Number(values.changes)))
  if (busiest === undefined || facts.isOneHost) return []
  const name = String(busiest.values.instance)
  const partners = findPartners(busiest.host, name, facts)
  const causes = countCauses(listRoots(partners), ({ host, text }) => `${host} ${text}`)
  const [main] = causes
  if (main === undefined) return []
  // Other instances may have other causes.
  const joined = flapping.filter(({ host, instances }) => instances?.has(partners.get(host)?.name ?? ''))
  const areAllKnown = facts.directors.every(({ name }) => partners.get(name)?.past !== undefined)
  const allDirectors = areAllKnown ? [...partners.keys()] : []
  const rest = causes.slice(1).map(cause => formatPhrase(describe(cause, allDirectors, cause.host)))
  // With the placeholder, the sentence needs no `on lvs1,` before it. The empty first clause gives the others their separator.
  const why = say`${describe(main, allDirectors, placeholder('host', main.host))}${joinClauses(['', ...rest])}`
  const { changes, window } = busiest.values
  const text = say`${why}, so ${name} changed its role ${`${changes} times within ${window}`}`
  const named = main.name === undefined ? [] : [main.name]
  const isLink = main.kind === 'link'
  const isTracker = ['script', 'slow script', 'process', 'file', 'BFD'].includes(main.kind)
  const about = joinAbout([
    ...joined.map(problem => problem.about),
    isLink ? { interfaces: named } : isTracker ? { trackers: named } : {},
  ])
  const device = findNamed(facts.instances, name)?.interfaces?.[0]
  const advice = adviseOnCause(main, device)
  const problem: Problem = {
    ...busiest,
    report: undefined,
    host: main.host,
    state: worst(joined.map(({ state }) => state)),
    text,
    about,
    vips: about.vips && new Set(about.vips),
    instances: about.instances && new Set(about.instances),
    interfaces: about.interfaces && new Set(about.interfaces),
    trackers: about.trackers && new Set(about.trackers),
    // `instance` limits the possible causes to the problems of this director. A fault of another one cannot explain this log.
    shows: isLink || isTracker || main.kind === 'stop' ? 'instance' : busiest.shows,
    values: { ...busiest.values, cause: main.kind },
    // The further advice for missing adverts is to read the logs of the other directors. If all are known, the network remains.
    actions: main.kind === 'no adverts' && areAllKnown ? [...advice.slice(0, 1), checkSwitch] : advice,
    explains: (busiest.explains ?? []).concat(logErrorsOf.get(main.kind) ?? []),
  }
  return [problem]
}

const checkSwitch = elsewhere(inspect('Check the firewalls and the switch between the directors'))

/** Returns the events that began role changes of an instance on any director, without those that only follow from another one. */
export function listRootDisturbances(host: string, instance: string, parts: ClusterParts): HostDisturbance[] {
  return listRoots(findPartners(host, instance, parts))
}

/** Returns the same instance on each director, by the name of the director. */
function findPartners(
  host: string,
  name: string,
  { directors, findDirector }: ClusterParts,
): Map<string, Instance> {
  const instance = findDirector(host)
    ?.instances.or([])
    .find(observedInstance => observedInstance.name === name)
  const isSame = (each: Instance) =>
    instance === undefined ? each.name === name : arePartners(instance, each)
  return new Map(
    directors.flatMap(({ name, instances }) => {
      const same: Instance | undefined = instances.or([]).find(isSame)
      return same === undefined ? [] : [[name, same]]
    }),
  )
}

/**
 * Returns the disturbances that no log of another director explains, oldest first. `seconds` and `ended` are ages, so a larger
 * number is earlier. `upsets` are the events that began role changes. Missing or lower adverts have an external cause.
 */
function listRoots(partners: ReadonlyMap<string, Instance>): HostDisturbance[] {
  const all = [...partners].flatMap(([host, { past }]) =>
    (past?.upsets ?? []).map(upset => ({ ...upset, host })),
  )
  const isLocalCause = ({ kind }: RoleDisruption): boolean => !externalCauseKinds.includes(kind)
  // True if a cause precedes the effect on another director, by at most `maxTakeoverSeconds`.
  // keepalived only logs a stall or a crash when it is over, so these only have to precede the end of the effect.
  const doesExplain = (cause: HostDisturbance, effect: HostDisturbance): boolean =>
    cause.host !== effect.host &&
    cause.seconds <= effect.seconds + maxTakeoverSeconds &&
    cause.seconds >= (['stall', 'crash'].includes(cause.kind) ? effect.ended : effect.seconds) - slackSeconds
  const local = all.filter(isLocalCause)
  const external = all.filter(each => !isLocalCause(each) && !local.some(cause => doesExplain(cause, each)))
  // A `lower advert` is only the echo of a change elsewhere. It only counts if the logs show no local cause at all.
  const roots = [...local, ...external.filter(({ kind }) => kind !== 'lower advert' || local.length === 0)]
  return roots.toSorted((one, other) => other.seconds - one.seconds)
}

/** Describes one cause of flapping. `allDirectors` is empty unless the logs of all directors are known. */
function describe(
  { detail, ...cause }: Counted<HostDisturbance>,
  allDirectors: readonly string[],
  host: Phrase,
): Phrase {
  const others = allDirectors.filter(name => name !== cause.host)
  // Without a text and a count, describeCause() only writes the detail in brackets, which belongs after the host.
  const end = describeCause({ ...cause, text: '', times: undefined, detail })
  if (cause.kind !== 'no adverts' || others.length !== 1) return say`${describeCause(cause)} on ${host}${end}`
  return say`${host} ${describeCause({ ...cause, text: `missed the adverts of ${joinWords(others)}` })}${end}`
}

/** True if judgeFlapping() has replaced this finding of one director. Only the finding of a single check has a `report`. */
function isFlappingTraced({ rule, report, values, instances }: Problem, all: readonly Problem[]): boolean {
  if (report === undefined || values.window === undefined) return false
  return all.some(
    other => other.rule === rule && !other.report && instances?.isSubsetOf(other.instances ?? new Set()),
  )
}
