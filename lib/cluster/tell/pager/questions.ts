import type { State } from '../../../core/state.ts'
import { joinWords, withVerb } from '../../../core/text.ts'
import { Clients, type Harm, isDoubt, type Target } from '../../diagnose/clients.ts'
import type { Cause, Diagnosis } from '../../diagnose/diagnose.ts'
import { isGuess } from '../../diagnose/incidents.ts'
import type { Holders } from '../../model/holders.ts'
import { findWorst, joinLevels, type Levels } from '../../wire/levels.ts'
import type { Look } from '../../wire/look.ts'
import { describeAsked, describeHarms, describeServed, listTargets } from '../words/clients.ts'
import { mentionUnchecked } from '../words/gaps.ts'
import { describeReservation } from '../words/local-services.ts'
import { describeCauseAlone } from '../words/sentence.ts'
import { hostOfFault, listFaultKeys, listFaults } from './fault-keys.ts'
import type { Present } from './news.ts'
import { listWeaknesses } from './weaknesses.ts'

/** One thing that is wrong. */
export interface Trouble {
  /** The same in each run, as long as it lasts. */
  readonly key: string
  readonly level: State
  /** undefined if the check cannot tell, although nothing has failed. */
  readonly cause: Cause | undefined
  readonly harm?: Harm
}

/** The answer to `--about`, before anybody knows what is new in it. */
export interface Answer extends Present {
  readonly troubles: readonly Trouble[]
  /** Who is affected by some of these troubles. The first sentence begins the notification. */
  describeWho(troubles: readonly Trouble[]): readonly { readonly state: State; readonly text: string }[]
  describeCause(cause: Cause | undefined): string
  /** The second sentence if nothing is wrong. */
  readonly allClear: string
  /** The beginning of a notification about an end, while something else lasts. */
  describeEnd(keys: readonly string[], who: string): string
}

/** What both questions need to know about clients. */
interface Outlook {
  readonly clients: Clients
  /** Their harms, and what leaves them in doubt. */
  readonly troubles: readonly Trouble[]
}

const wholeCluster = 'cluster'
/** A second key of a service. Many clients are CRITICAL already, but it is news if all of them fail. */
const forAll = ' for all'
const keyOfTarget = (target: Target): string => (typeof target === 'string' ? target : target.key)

/** Do clients get their service? */
export function askAboutClients(facts: Look, diagnosis: Diagnosis): Answer {
  const { layout } = facts
  const outlook = lookAtClients(facts, diagnosis)
  const { troubles, clients } = outlook
  const levels = listLevels(troubles)
  const targets = new Map([...layout.vips, ...layout.services].map(each => [keyOfTarget(each), each]))
  return {
    troubles,
    levels,
    stateOf: some => findWorst(some.values()),
    isHidden: key => levels.has(wholeCluster) || levels.get(key.replace(forAll, '')) === 'UNKNOWN',
    describeWho: some => describeWho(some, facts, diagnosis),
    describeCause: cause => describeCause(cause, diagnosis),
    allClear: describeAsked(layout, clients),
    describeEnd(keys, who) {
      const back = keys.flatMap(key => targets.get(key.replace(forAll, '')) ?? [])
      return back.length === 0
        ? describeMove(who)
        : `Clients get answers from ${listTargets(back)} again. Not over yet: ${who}`
    },
  }
}

/**
 * Is anything broken that clients do not feel yet?
 * @param told faults with an alarm. They do not end when clients begin to feel them
 * @param whatIf the call of `lvs-checks what-if` for this cluster
 */
export function askAboutRedundancy(facts: Look, diagnosis: Diagnosis, told: Levels, whatIf: string): Answer {
  const outlook = lookAtClients(facts, diagnosis)
  const named = new Set(outlook.troubles.flatMap(({ cause, harm }) => (harm && cause) ?? []))
  const lacksTakeover = named.values().some(({ alike }) => alike.some(({ rule }) => rule === 'no-takeover'))
  const isFelt = (incident: Cause) => {
    const { cause } = incident
    // A mere guess may be a fault of its own, but a tracked script watches the service.
    if (named.has(incident)) return !isGuess(incident) || cause.shows === 'tracker'
    if (isDoubt(cause)) return facts.problem === undefined
    // This is why the VIP stays with a dead service.
    return (
      lacksTakeover &&
      (cause.rule === 'keepalived-not-running' || (cause.rule === 'host-down' && cause.place === 'director'))
    )
  }
  const felt = new Set(diagnosis.causes.filter(isFelt))
  const faults = diagnosis.causes.flatMap(cause =>
    listFaults(cause).flatMap(each =>
      listFaultKeys(each).flatMap(key => {
        const level = felt.has(cause) ? told.get(key) : each.state
        return level === undefined ? [] : { key, level, cause }
      }),
    ),
  )
  const troubles: readonly Trouble[] = [...faults, ...listWeaknesses(facts, told, whatIf)]
  const unchecked = mentionUnchecked(facts, facts.outlook?.unseen)
  const planned = facts.planned ?? []
  const silent = facts.reports.flatMap(({ host, problems }) =>
    problems.some(({ rule }) => rule === 'agent-silent') && !planned.includes(host) ? host : [],
  )
  const [who] = describeWho(outlook.troubles, facts, diagnosis)
  const isWell = outlook.troubles.length === 0
  return {
    troubles,
    levels: listLevels(troubles),
    stateOf: some => (findWorst(some.values()) === 'CRITICAL' ? 'WARNING' : findWorst(some.values())),
    isHidden: key => facts.problem !== undefined || silent.includes(hostOfFault(key)),
    describeWho: () => (who === undefined ? [] : [who]),
    // It must not look like the cause of an outage.
    describeCause: cause =>
      (named.size > 0 && cause?.isPlanned === false && !named.has(cause) ? 'Another fault: ' : '') +
      describeCause(cause, diagnosis),
    allClear:
      planned.length > 0
        ? `${withVerb(planned, 'is', 'are', 3)} in maintenance, and nothing else is broken${unchecked}`
        : `Nothing ${isWell ? '' : 'else '}is broken${describeReservation(facts, diagnosis.graph)}${unchecked}`,
    describeEnd(keys, who) {
      const hosts = [...new Set(keys.map(hostOfFault).filter(Boolean))]
      const excused = hosts.filter(host => planned.includes(host))
      if (excused.length > 0)
        return `${who}. ${withVerb(excused, 'is', 'are', 3)} in maintenance, but more is broken`
      return `${who}. A fault${hosts.length === 0 ? '' : ` of ${joinWords(hosts, 3)}`} has ended, but more is broken`
    },
  }
}

function lookAtClients(facts: Look, { causes, planned, graph }: Diagnosis): Outlook {
  const clients = new Clients(facts, graph)
  const harms = causes.flatMap(cause =>
    clients.listHarms(cause).flatMap(harm => {
      const key = keyOfTarget(harm.target)
      const { clients: impact, values } = harm.statement
      // Some clients accept any certificate.
      const isTotal = harm.isSeen && impact === 'all fail' && !String(values.reason).startsWith('certificate')
      const keys = isTotal ? [key, key + forAll] : [key]
      return keys.map(each => ({ key: each, level: harm.state, cause, harm }))
    }),
  )
  const doubts = [...causes, ...planned].flatMap(cause =>
    [...cause.alike, ...cause.consequences].filter(isDoubt).flatMap(({ services }) => {
      const keys = services?.size ? [...services].map(({ key }) => key) : [wholeCluster]
      return keys.map((key): Trouble => ({ key, level: 'UNKNOWN', cause }))
    }),
  )
  const troubles: Trouble[] = [...harms, ...doubts]
  if (troubles.length > 0 || hasWitness(facts, clients, graph.holders)) return { clients, troubles }
  const cause = causes.find(({ state }) => state === 'UNKNOWN')
  return { clients, troubles: [{ key: wholeCluster, level: 'UNKNOWN', cause }] }
}

/** A connection, a ping for a cluster without services, or the table of an active director. */
function hasWitness({ layout, reports, views }: Look, { asked }: Clients, holders: Holders): boolean {
  if (asked.size > 0) return true
  if (layout.isOneHost) return false
  const active = views.filter(({ host }) => holders.isActive(host))
  if (layout.services.length > 0) return active.some(({ table }) => table !== undefined)
  return active.length > 0 || reports.some(({ check, state }) => check === 'check_vip_ping' && state === 'OK')
}

export function describeMove(who: string): string {
  return `Not over yet, the main service keeps this alarm: ${who}`
}

export function listLevels(troubles: readonly Trouble[]): Levels {
  return joinLevels([troubles.map(({ key, level }) => [key, level] as const)])
}

function describeWho(
  troubles: readonly Trouble[],
  facts: Look,
  { graph }: Diagnosis,
): { state: State; text: string }[] {
  if (troubles.length === 0)
    return [{ state: 'OK', text: describeServed(facts.layout, new Clients(facts, graph), graph.holders) }]
  const doubt = { state: 'UNKNOWN', text: 'The check cannot tell whether clients are served' } as const
  const harms = describeHarms(troubles.flatMap(({ harm }) => harm ?? []))
  return troubles.some(({ harm }) => harm === undefined) ? [...harms, doubt] : harms
}

function describeCause(cause: Cause | undefined, { graph }: Diagnosis): string {
  if (cause !== undefined) return describeCauseAlone(cause, graph)
  return graph.layout.isOneHost
    ? 'One host alone does not show it: use --site FILE on the monitoring host'
    : 'No check connects to a service, and no director shows that it forwards: name a service in the site file'
}
