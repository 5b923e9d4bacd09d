/** Puts together what the directors, the VIP and the direct requests show about a service that the directors serve themselves. */

import { elsewhere, look } from '../../../core/action.ts'
import { say, thisHost } from '../../../core/phrase.ts'
import type { RuleId } from '../../../core/rule.ts'
import type { State } from '../../../core/state.ts'
import { isUnconfirmed } from '../../diagnose/clients.ts'
import type { Graph } from '../../diagnose/graph.ts'
import { findStandbyAnswer } from '../../diagnose/standby-answers.ts'
import { clusterRules } from '../../rules/cluster.ts'
import { nameService } from '../../tell/words/consequences.ts'
import { compareDirectors } from '../../tell/words/local-services.ts'
import { listSockets } from '../../tell/words/steps.ts'
import type { VirtualService } from '../../wire/layout.ts'
import type { Look } from '../../wire/look.ts'
import type { Statement } from './statements.ts'

const ofSocket: readonly string[] = ['service-down', 'service-not-on-vip'] satisfies RuleId[]
const ofWay: readonly string[] = ['rp-filter', 'vrf', 'no-route-back'] satisfies RuleId[]
const ofPing: readonly RuleId[] = ['no-reply', 'unreachable']

/** @param states from --state */
export function addLocalServices(
  statements: readonly Statement[],
  facts: Look,
  graph: Graph,
  states: ReadonlyMap<string, State>,
): Statement[] {
  if (facts.direct === undefined && facts.views.every(({ services }) => services === undefined))
    return [...statements]
  const kept = dropRefuted(statements, facts, graph).filter(each => !isOfErrorPage(each, statements))
  const state = states.get('standby-failed') ?? clusterRules['standby-failed'].state
  const all = [...kept, ...(state === 'OK' ? [] : reportStandbys(kept, state, facts, graph))]
  return all.map(each => addComparison(linkPing(linkTrackers(each, all)), all, facts, graph))
}

/** An error page lacks the expected text too. That is one fault. */
function isOfErrorPage({ rule, shows, services = new Set() }: Statement, all: readonly Statement[]): boolean {
  if (shows !== 'content' || rule === 'status' || rule.startsWith('certificate')) return false
  return all.some(each => each.rule === 'status' && each.services?.isDisjointFrom(services) === false)
}

/**
 * It assumes the interface on which clients arrive, but a proxy often has several. A missing route or a dead gateway is certain,
 * although the monitoring host may not need them.
 */
function isGuess({ rule, values: { cause, gateway } }: Statement): boolean {
  if (rule !== 'no-route-back') return ofWay.includes(rule)
  return gateway !== undefined || /^(?:device|detour) /.test(`${cause}`)
}

/** Without root, a director does not see that its packet filter forwards a port. An answer shows that it does. */
function dropRefuted(statements: readonly Statement[], facts: Look, { index }: Graph): Statement[] {
  const accepting = new Set(
    facts.reports.flatMap(report => {
      const isAsked = report.check === 'check_vip_service' && report.state !== 'UNKNOWN'
      const service = isAsked && !isUnconfirmed(report) ? index.serviceOf(report) : undefined
      const fails = statements.some(
        each => each.shows === 'service' && service && each.services?.has(service),
      )
      return service === undefined || fails ? [] : service
    }),
  )
  const concernsOnly = ({ services }: Statement, test: (service: VirtualService) => boolean): boolean =>
    services !== undefined && services.size > 0 && services.values().every(test)
  const lacksWitness = ({ vips = new Set() }: Statement): boolean =>
    facts.reports.every(
      each => each.check !== 'check_vip_service' || !vips.has(index.serviceOf(each)?.vip ?? ''),
    ) && statements.every(each => !ofPing.includes(each.rule) || each.vips?.isDisjointFrom(vips) === true)
  const refuted = statements.filter(
    each =>
      each.values.role === 'holder' &&
      (isGuess(each) || ofSocket.includes(each.rule)) &&
      (concernsOnly(each, service => accepting.has(service)) || (isGuess(each) && lacksWitness(each))),
  )
  const hidden = new Set(
    facts.views.flatMap(({ services = [] }) =>
      services.flatMap(({ key, socket }) => (socket === 'hidden' ? key : [])),
    ),
  )
  const isServed = ({ host, values }: Statement, service: VirtualService): boolean =>
    refuted.some(({ rule, services }) => rule === values.reason && services?.has(service)) ||
    (ofSocket.includes(`${values.reason}`) && hidden.has(service.key)) ||
    (values.reason === 'service-down' &&
      facts.direct?.some(each => each.host === host && each.key === service.key && !each.problem) === true)
  return statements.filter(
    each =>
      !refuted.includes(each) &&
      !(each.rule === 'standby-unready' && concernsOnly(each, service => isServed(each, service))),
  )
}

function reportStandbys(
  statements: readonly Statement[],
  state: State,
  facts: Look,
  graph: Graph,
): Statement[] {
  return (facts.direct ?? []).flatMap(({ host, key }): Statement[] => {
    const [service] = graph.index.findServices(key)
    const { problem } = (service && findStandbyAnswer(host, service, facts, graph)) ?? {}
    if (service?.vip === undefined || problem === undefined) return []
    // Its agent knows why.
    if (statements.some(each => each.host === host && each.values.role && each.services?.has(service)))
      return []
    const { vip, port } = service
    const name = nameService(service)
    const action = look(
      `On ${host}, find the program. Read its log, and compare its settings with those on ${graph.holders.of(vip)[0]}`,
      `sudo ${listSockets(service)} sport = :${port}`,
    )
    return [
      {
        rule: 'standby-failed',
        variant: problem.rule,
        state,
        phrase: problem.doesHurt
          ? say`${thisHost} would not serve after a failover: it fails the request for ${name} (${problem.symptom})`
          : say`the standby ${thisHost} still answers for ${name}, but with a problem (${problem.symptom})`,
        host,
        check: 'check_lvs_cluster',
        place: 'director',
        about: { vips: [vip], services: [key] },
        vips: new Set([vip]),
        services: new Set([service]),
        clients: 'nothing yet',
        values: { role: 'standby', reason: problem.rule, symptom: problem.symptom },
        actions: [elsewhere(action)],
        breaks: [],
      },
    ]
  })
}

/** A dead service and the tracked script that notices it are one fault. A script that names the program describes it best. */
function linkTrackers(statement: Statement, all: readonly Statement[]): Statement {
  const { host, rule, values, explains = [] } = statement
  const namesProgram = (each: Statement): boolean =>
    each.shows === 'tracker' && each.values.program !== undefined
  if (namesProgram(statement))
    return { ...statement, explains: [...explains, 'service-down', 'standby-unready:service-down'] }
  if (values.role === undefined || statement.state === 'UNKNOWN') return statement
  const own = rule === 'standby-unready' ? { ...statement, variant: `${values.reason}` } : statement
  const isDead =
    [...ofSocket, 'not-accepted'].includes(`${values.reason ?? rule}`) || rule === 'standby-failed'
  if (!isDead || all.some(each => each.host === host && namesProgram(each))) return own
  return {
    ...own,
    explains: [...explains, 'script-failed', ...(values.role === 'holder' ? ['no-takeover'] : [])],
  }
}

/** A wrong route, or a rule for all protocols, stops the ping of the VIP too. */
function linkPing(statement: Statement): Statement {
  const { rule, values, explains = [] } = statement
  const isGeneral =
    rule === 'firewall-refuses' ? !/tcp|udp|port/.test(`${values.filterRule}`) : ofWay.includes(rule)
  if (values.role !== 'holder' || !isGeneral) return statement
  return { ...statement, explains: [...explains, ...ofPing] }
}

/** Names the director behind a failing service, and how the others answer. */
function addComparison(
  statement: Statement,
  all: readonly Statement[],
  facts: Look,
  graph: Graph,
): Statement {
  const [service] = statement.services ?? []
  if (statement.place !== 'service' || statement.state === 'UNKNOWN' || service === undefined)
    return statement
  const comparison =
    service.scheduler === undefined ? compareDirectors(statement, service, all, facts, graph) : undefined
  if (comparison === undefined) return statement
  return {
    ...statement,
    phrase: say`${statement.phrase}; ${comparison}`,
    values: { ...statement.values, comparison },
  }
}
