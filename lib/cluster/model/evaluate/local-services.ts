/** Puts together what the directors, the VIP and the direct requests show about a service that the directors serve themselves. */

import { spellLog } from '../../../balancers/balancers.ts'
import { listServing } from '../../../balancers/tree.ts'
import { elsewhere, fix, look } from '../../../core/action.ts'
import { say, thisHost } from '../../../core/phrase.ts'
import type { State } from '../../../core/state.ts'
import { joinWords, withVerb } from '../../../core/text.ts'
import { clusterRules } from '../../rules/cluster.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Snapshot } from '../../wire/look.ts'
import { listSockets, nameService } from '../names.ts'
import type { Parts, Service, Vip } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** @param states from --state */
export function addLocalServices(
  problems: readonly Problem[],
  facts: Snapshot,
  parts: Parts,
  states: ReadonlyMap<string, State>,
): Problem[] {
  if (facts.direct === undefined && facts.views.every(({ services }) => services === undefined))
    return [...problems]
  const kept = dropRefuted(problems, facts, parts).filter(each => !isOfErrorPage(each, problems))
  const state = states.get('standby-failed') ?? clusterRules['standby-failed'].state
  const all = [...kept, ...(state === 'OK' ? [] : reportStandbys(kept, state, parts))]
  return all.map(each => addComparison(linkPing(linkTrackers(each, all)), all, parts))
}

/** An error page lacks the expected text too. That is one fault. */
function isOfErrorPage({ rule, shows, services = new Set() }: Problem, all: readonly Problem[]): boolean {
  if (shows !== 'content' || rule === 'status' || hasTrait(rule, 'certificate')) return false
  return all.some(each => each.rule === 'status' && each.services?.isDisjointFrom(services) === false)
}

/**
 * It assumes the interface on which clients arrive, but a proxy often has several. A missing route or a dead gateway is certain,
 * although the monitoring host may not need them.
 */
function isGuess({ rule, values: { cause, gateway } }: Problem): boolean {
  if (rule !== 'no-route-back') return hasTrait(rule, 'way back')
  return gateway !== undefined || /^(?:device|detour) /.test(`${cause}`)
}

/** Without root, a director does not see that its packet filter forwards a port. An answer shows that it does. */
function dropRefuted(problems: readonly Problem[], facts: Snapshot, { index }: Parts): Problem[] {
  const accepting = new Set(
    facts.reports.flatMap(report => {
      const isAsked = report.check === 'check_vip_service' && report.state !== 'UNKNOWN'
      const service =
        isAsked && !report.observed?.requests?.some(each => each.isUnconfirmed)
          ? index.serviceOf(report)
          : undefined
      const fails = problems.some(each => each.shows === 'service' && service && each.services?.has(service))
      return service === undefined || fails ? [] : service
    }),
  )
  const concernsOnly = ({ services }: Problem, test: (service: Service) => boolean): boolean =>
    services !== undefined && services.size > 0 && services.values().every(test)
  const lacksWitness = ({ vips = new Set() }: Problem): boolean =>
    facts.reports.every(
      each => each.check !== 'check_vip_service' || !vips.has(index.serviceOf(each)?.vip ?? ''),
    ) && problems.every(each => each.shows !== 'VIP' || each.vips?.isDisjointFrom(vips) === true)
  const refuted = problems.filter(
    each =>
      each.values.role === 'holder' &&
      (isGuess(each) || hasTrait(each.rule, 'no socket')) &&
      (concernsOnly(each, service => accepting.has(service)) || (isGuess(each) && lacksWitness(each))),
  )
  const hidden = new Set(
    facts.views.flatMap(({ services = [] }) =>
      services.flatMap(({ key, socket }) => (socket === 'hidden' ? key : [])),
    ),
  )
  const isServed = ({ host, values }: Problem, service: Service): boolean =>
    refuted.some(({ rule, services }) => rule === values.reason && services?.has(service)) ||
    (hasTrait(values.reason, 'no socket') && hidden.has(service.key)) ||
    (values.reason === 'service-down' &&
      facts.direct?.some(each => each.host === host && each.key === service.key && !each.problem) === true)
  return problems.filter(
    each =>
      !refuted.includes(each) &&
      !(each.rule === 'standby-unready' && concernsOnly(each, service => isServed(each, service))),
  )
}

function reportStandbys(
  problems: readonly Problem[],
  state: State,
  { services, findVip, findDirector }: Parts,
): Problem[] {
  const answers = services.flatMap(service => service.direct.map(each => ({ ...each, service })))
  return answers.flatMap(({ host, key, problem, service }): Problem | Problem[] => {
    const { vip, port } = service
    if (vip === undefined || problem === undefined) return []
    if (!isOwnFault(host, service, problems, findVip(vip))) return []
    // Its agent knows why.
    const explains = ({ values, breaks = [] }: Problem) =>
      values.role === 'proxy' ? breaks.length > 0 : values.role
    if (problems.some(each => each.host === host && explains(each) && each.services?.has(service))) return []
    const { programs = [] } = findDirector(host) ?? {}
    const { name: program, unit, error } = programs.find(each => each.services.includes(key)) ?? {}
    const logged: string = error === undefined ? '' : `. ${program} there has logged: ${error.text}`
    const name = nameService(service)
    const isCertificate: boolean =
      problem.rule === 'certificate-expires' || problem.rule === 'certificate-untrusted'
    const log: string | undefined = program && spellLog({ name: program, unit })
    const action = isCertificate
      ? fix(
          `On ${host}, install a valid certificate with its full chain, and reload ${program ?? 'the service'}`,
        )
      : error !== undefined && log !== undefined
        ? look(`On ${host}, read the whole error`, `sudo ${log}`)
        : look(
            `On ${host}, find the program. Read its log, and compare its settings with those on ${findVip(vip).holders[0] ?? 'the MASTER'}`,
            `sudo ${listSockets(service)} sport = :${port}`,
          )
    return {
      rule: 'standby-failed',
      variant: problem.rule,
      state,
      text: problem.doesHurt
        ? say`${thisHost} would not serve after a failover: it fails the request for ${name} (${problem.symptom})${logged}`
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
    }
  })
}

/** A dead service and the tracked script that notices it are one fault. A script that names the program describes it best. */
function linkTrackers(problem: Problem, all: readonly Problem[]): Problem {
  const { host, rule, values, explains = [] } = problem
  const namesProgram = (each: Problem): boolean =>
    each.shows === 'tracker' && each.values.program !== undefined
  if (namesProgram(problem))
    return { ...problem, explains: [...explains, 'service-down', 'standby-unready:service-down'] }
  if (values.role === undefined || values.role === 'proxy' || problem.state === 'UNKNOWN') return problem
  const own = rule === 'standby-unready' ? { ...problem, variant: `${values.reason}` } : problem
  const isDead =
    hasTrait(values.reason ?? rule, 'no socket') ||
    (values.reason ?? rule) === 'not-accepted' ||
    rule === 'standby-failed'
  if (!isDead || all.some(each => each.host === host && namesProgram(each))) return own
  return {
    ...own,
    explains: [...explains, 'script-failed', ...(values.role === 'holder' ? ['no-takeover'] : [])],
  }
}

/** A wrong route, or a rule for all protocols, stops the ping of the VIP too. */
function linkPing(problem: Problem): Problem {
  const { rule, values, explains = [] } = problem
  const isGeneral =
    rule === 'firewall-refuses' ? !/tcp|udp|port/.test(`${values.filterRule}`) : hasTrait(rule, 'way back')
  if (values.role !== 'holder' || !isGeneral) return problem
  return { ...problem, explains: [...explains, 'no-reply', 'unreachable'] }
}

/** Names the director behind a failing service, and how the others answer. */
function addComparison(problem: Problem, all: readonly Problem[], parts: Parts): Problem {
  const [service] = problem.services ?? []
  if (problem.place !== 'service' || problem.state === 'UNKNOWN' || service === undefined) return problem
  const compared = compareDirectors(problem, service, all, parts)
  if (compared === undefined) return problem
  const comparison: string = compared + describeProgram(problem, service, parts)
  return {
    ...problem,
    text: say`${problem.text}; ${comparison}`,
    values: { ...problem.values, comparison },
  }
}

/** What the holder knows about a failing service: the last error of its program, or else where that sends the clients. */
function describeProgram({ rule, values }: Problem, { key, vip, branches }: Service, parts: Parts): string {
  if (hasTrait(values.reason ?? rule, 'certificate')) return ''
  const holder = parts.findDirector(parts.findVip(vip).holders[0])
  const program = holder?.programs.find(({ services }) => services.includes(key))
  if (program?.error !== undefined && !values.namesCause)
    return `. ${program.name} on ${holder?.name} has logged: ${program.error.text}`
  const [pool, other] = branches.find(({ director }) => director === holder?.name)?.pools ?? []
  const names: string[] = pool === undefined ? [] : listServing(pool).map(({ name }) => name)
  return names.length === 0 || other ? '' : `. ${program?.name} sends the clients to ${joinWords(names, 3)}`
}

/** All directors may share a broken back end. So a standby has a fault of its own only if the holder does not have it too. */
function isOwnFault(host: string, service: Service, problems: readonly Problem[], { holders }: Vip): boolean {
  if (holders.includes(host) || service.answersOn(host).or(true)) return false
  const [own, usual] = [[host], holders].map(hosts => service.direct.find(each => hosts.includes(each.host)))
  const ofVip = problems.filter(({ place, services }) => place === 'service' && services?.has(service))
  const reasons = [usual?.problem?.rule, ...ofVip.map(({ rule, values }) => values.reason ?? rule)]
  // Without an answer of the holder, only a working VIP shows that the back ends work.
  return !reasons.includes(own?.problem?.rule) && (usual !== undefined || ofVip.length === 0)
}

/** `d1 holds the VIP, but d2 answers well`; undefined for a virtual server, and unless exactly one director holds it. */
function compareDirectors(
  { rule, values }: Problem,
  service: Service,
  problems: readonly Problem[],
  { findVip, findDirector }: Parts,
): string | undefined {
  const [holder, ...more] = findVip(service.vip).holders
  if (service.scheduler !== undefined || holder === undefined || more.length > 0) return undefined
  const reason = values.reason ?? rule
  const start = `${holder} holds the VIP`
  if (hasTrait(reason, 'of database')) return undefined
  // The direct requests have no limit for their time, and they need no writes.
  if (reason === 'slow' || reason === 'read-only' || reason === 'writes-refused') return start
  const { socket } = findDirector(holder)?.sockets.find(({ key }) => key === service.key) ?? {}
  if (
    socket !== 'VIP only' &&
    socket !== 'closed' &&
    service.direct.some(({ host, problem }) => host === holder && !problem)
  )
    return `${start}, and answers well at its own address`
  const others = service.direct.filter(({ host }) => host !== holder)
  const well = others.flatMap(({ host }) => (service.answersOn(host).or(false) ? host : []))
  if (well.length > 0) return `${start}, but ${withVerb(well, 'answers', 'answer', 3)} well`
  const failed = others.filter(({ host }) => !service.answersOn(host).or(true))
  const alike = failed.flatMap(({ host, problem }) => (problem?.rule === reason ? host : []))
  const isBehind: boolean = ['status', 'broken-off', 'no-answer', 'content'].includes(`${reason}`)
  const guess: string = isBehind ? ', so the cause probably lies behind them' : ''
  if (alike.length > 0) return `${start}, and ${withVerb(alike, 'fails', 'fail', 3)} in the same way${guess}`
  const unready = problems.filter(each => each.values.role === 'standby' && each.services?.has(service))
  const failing = [...new Set([...failed, ...unready].map(({ host }) => host))]
  return failing.length === 0 ? start : `${start}, and ${withVerb(failing, 'fails', 'fail', 3)} too`
}
