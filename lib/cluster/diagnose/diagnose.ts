import { type State, worst } from '../../core/state.ts'
import { count, withVerb } from '../../core/text.ts'
import { findFilteredAdverts } from '../model/problems/filtered-adverts.ts'
import { joinFlapping } from '../model/problems/flapping.ts'
import { correctRoles } from '../model/problems/floating-roles.ts'
import { addLocalServices } from '../model/problems/local-services.ts'
import { judgeMovedAddresses } from '../model/problems/moved-addresses.ts'
import { listStatements, type Statement } from '../model/problems/statements.ts'
import { addOwnership } from '../model/problems/vip-ownership.ts'
import { type Brief, summarizeConsequences } from '../tell/words/consequences.ts'
import { describeGaps, describeSkipped, describeUnreadFilters, mentionUnchecked } from '../tell/words/gaps.ts'
import { adviseHealthCheck, describeDisagreement } from '../tell/words/health-checks.ts'
import { describeHealthy } from '../tell/words/healthy.ts'
import { describeReservation, describeUntested } from '../tell/words/local-services.ts'
import { describeAgreement, describeOrigins } from '../tell/words/origins.ts'
import { describeOutlook } from '../tell/words/outlook.ts'
import { describeIncident } from '../tell/words/sentence.ts'
import { describeShares } from '../tell/words/shares.ts'
import { adviseStay } from '../tell/words/stay.ts'
import { listSteps, type NextStep } from '../tell/words/steps.ts'
import { adviseOnServices, describeLack, describeUnasked } from '../tell/words/unchecked-services.ts'
import { describeVacancy } from '../tell/words/vacancy.ts'
import type { Look } from '../wire/look.ts'
import { isUnconfirmed } from './clients.ts'
import { Graph } from './graph.ts'
import { findDisagreement } from './health-checks.ts'
import { findIncidents, type Incident } from './incidents.ts'
import { expectPlanned } from './planned.ts'
import { findStay, type Stay } from './stay/stay.ts'

/** What is wrong with a cluster. */
export interface Diagnosis {
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  readonly causes: readonly Cause[]
  /** What follows from planned work. It does not change the state. */
  readonly planned: readonly Cause[]
  /** The number of checks that are not OK. */
  readonly alarms: number
  /** What else the reader should know, each a sentence. */
  readonly remarks: readonly string[]
  readonly graph: Graph
}

export interface Cause extends Incident {
  readonly sentence: string
  /** The consequence that the sentence names. */
  readonly headline: Brief | undefined
  /** All other consequences. */
  readonly follows: readonly Brief[]
  readonly steps: readonly NextStep[]
  /** Why the VIP has not left the director on which its service fails. */
  readonly stay?: Stay
}

const mostPlanned = 10

/**
 * Tells causes from their consequences.
 * @param states from --state
 */
export function diagnose(gathered: Look, states: ReadonlyMap<string, State> = new Map()): Diagnosis {
  const facts = correctRoles(gathered)
  const { reports, problem } = facts
  const graph = new Graph(facts)
  const chosen = new Map([...(facts.states ?? []).map(each => [each.rule, each.state] as const), ...states])
  const known = { ...facts, reports: [...reports, ...findFilteredAdverts(facts)] }
  const all = { ...facts, reports: [...known.reports, ...judgeMovedAddresses(known, graph.holders)] }
  const statements =
    problem === undefined
      ? addOwnership(listStatements(all, graph, chosen), facts, graph.holders)
      : [reportUnreadable(problem)]
  const { causes = [], planned = [] } = Object.groupBy(
    findIncidents(
      addLocalServices(joinFlapping(statements, facts), facts, graph, chosen),
      graph,
      expectPlanned(facts),
    ).map(each => addHealthCheck(explain(each, graph, findStay(each, facts, graph)), facts, graph)),
    ({ isPlanned }) => (isPlanned ? 'planned' : 'causes'),
  )
  return {
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence:
      causes[0]?.sentence ??
      (facts.isOnlyConfiguration
        ? describeAgreement(facts)
        : describeHealthy(facts, graph) + (describeLack(facts) ?? describeReservation(facts, graph))) +
        mentionUnchecked(facts),
    causes,
    planned,
    alarms: reports.filter(({ state }) => state !== 'OK').length,
    remarks: [
      ...describePlanned(facts, planned),
      ...describeOutlook(facts),
      ...describeServices(facts, causes),
      ...describeUntested(facts, graph),
      ...describeShares(facts, graph),
      ...adviseOnServices(facts, graph),
      ...describeUnasked(facts),
      ...describeSkipped(facts),
      ...describeOrigins(facts.origins),
      ...describeUnreadFilters(facts),
      ...describeGaps(facts),
    ],
    graph,
  }
}

function reportUnreadable({ text, actions = [] }: NonNullable<Look['problem']>): Statement {
  const place = { host: '', check: 'check_lvs_cluster', place: 'monitoring host' } as const
  return {
    rule: 'cluster-unreadable',
    state: 'UNKNOWN',
    phrase: text,
    about: {},
    clients: 'unknown',
    values: {},
    actions,
    ...place,
  }
}

function explain(incident: Incident, graph: Graph, stay: Stay | undefined): Cause {
  const { cause, consequences, uncertain } = incident
  const [certain = [], possible = []] = [false, true].map(is =>
    summarizeConsequences(
      consequences.filter(each => uncertain.has(each) === is),
      graph,
    ),
  )
  // The sentence about a service already says what clients get.
  const [result, guess] = [certain, possible].map(all =>
    all.find(({ isHeadline }) => isHeadline && cause.place !== 'service'),
  )
  return {
    ...incident,
    sentence:
      describeIncident({ ...incident, stay }, result?.text, guess?.text, graph) +
      describeVacancy(incident, graph),
    headline: result ?? guess,
    follows: [
      ...certain.filter(each => each !== result),
      ...possible.filter(each => each !== guess).map(each => ({ ...each, text: `perhaps: ${each.text}` })),
    ],
    steps: [...listSteps(incident, graph), ...adviseStay(stay)],
    stay,
  }
}

function addHealthCheck(cause: Cause, facts: Look, graph: Graph): Cause {
  const found = findDisagreement(cause, facts, graph)
  if (found === undefined) return cause
  const sentence = `${cause.sentence}. ${describeDisagreement(found)}`
  return { ...cause, sentence, steps: [...cause.steps, adviseHealthCheck(found)] }
}

/** At night, this decides how urgent it is. */
function describeServices({ reports }: Look, causes: readonly Cause[]): string[] {
  const services = reports.filter(each => each.check === 'check_vip_service' && !isUnconfirmed(each))
  const answer = services.every(({ problems }) => problems.every(({ rule }) => rule === 'realserver-failed'))
  if (causes.length === 0 || services.length === 0 || !answer || causes.some(({ hurtsUsers }) => hurtsUsers))
    return []
  return [
    services.length === 1
      ? 'the checked service still answers'
      : `all ${services.length} checked services still answer`,
  ]
}

function describePlanned({ planned: hosts = [] }: Look, planned: readonly Cause[]): string[] {
  const lines = planned.slice(0, mostPlanned).map(({ sentence }) => `planned: ${sentence}`)
  if (planned.length > mostPlanned)
    lines.push(`planned: ${count(planned.length - mostPlanned, 'more fault')}`)
  return hosts.length === 0 ? [] : [`${withVerb(hosts)} in maintenance`, ...lines]
}
