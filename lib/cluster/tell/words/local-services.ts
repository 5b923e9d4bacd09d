/** Sentences about the services that the directors serve themselves. */

import { isUntested, type Readiness } from '../../../checks/lvs-realserver/on-director/readiness.ts'
import { shortenKey } from '../../../core/service.ts'
import { joinWords, plural, shorten, withVerb } from '../../../core/text.ts'
import type { Graph } from '../../diagnose/graph.ts'
import { findStandbyAnswer } from '../../diagnose/standby-answers.ts'
import type { Statement } from '../../model/problems/statements.ts'
import type { VirtualService } from '../../wire/layout.ts'
import type { Look } from '../../wire/look.ts'

/** `d1 holds the VIP, but d2 answers well`; undefined if not exactly one director is known to hold it. */
export function compareDirectors(
  { rule, values }: Statement,
  service: VirtualService,
  statements: readonly Statement[],
  { direct = [], views }: Look,
  { holders }: Graph,
): string | undefined {
  const [holder, ...more] = holders.of(service.vip ?? '')
  if (holder === undefined || more.length > 0) return undefined
  const reason = values.reason ?? rule
  const start = `${holder} holds the VIP`
  // The direct requests have no limit for their time.
  if (reason === 'slow') return start
  const isOther = (host: string): boolean =>
    views.some(
      view =>
        view.host === host &&
        view.services?.some(
          ({ key, socket }) => key === service.key && ['VIP only', 'not started', 'closed'].includes(socket),
        ),
    )
  const answers = direct.filter(({ key, host }) => key === service.key && !isOther(host))
  const others = answers.filter(({ host }) => host !== holder)
  const hostsWith = (test: (rule: string | undefined) => boolean): string[] =>
    others.flatMap(({ host, problem }) => (test(problem?.rule) ? host : []))
  const [well, alike] = [hostsWith(each => each === undefined), hostsWith(each => each === reason)]
  if (answers.some(({ host, problem }) => host === holder && problem === undefined))
    return `${start}, and answers well at its own address`
  if (well.length > 0) return `${start}, but ${withVerb(well, 'answers', 'answer', 3)} well`
  if (alike.length > 0) return `${start}, and ${withVerb(alike, 'fails', 'fail', 3)} in the same way`
  const unready = statements.flatMap(each =>
    each.values.role === 'standby' && each.services?.has(service) ? each.host : [],
  )
  const failing = [...new Set([...hostsWith(() => true), ...unready])]
  return failing.length === 0 ? start : `${start}, and ${withVerb(failing, 'fails', 'fail', 3)} too`
}

/** A standby about which a run cannot tell whether it could serve. */
interface Untested {
  readonly host: string
  readonly key: string
  readonly socket: Readiness['socket']
}

function listUntested(facts: Look, graph: Graph): Untested[] {
  const failing = new Set(
    facts.reports.flatMap(report => (report.state !== 'OK' && graph.index.serviceOf(report)) || []),
  )
  return facts.views.flatMap(({ host, services = [] }) =>
    services.flatMap(({ key, isHeld, socket }) => {
      if (isHeld || hasProblem(host, key, facts)) return []
      if (isUntested({ socket })) return { host, key, socket }
      const [service] = graph.index.findServices(key)
      // Without a request to the VIP, nobody expects one to a standby. While the VIP fails, its sentence compares them.
      if (service === undefined || failing.has(service)) return []
      return findStandbyAnswer(host, service, facts, graph) === undefined ? { host, key, socket } : []
    }),
  )
}

function hasProblem(host: string, key: string, { reports }: Look): boolean {
  return reports.some(
    report =>
      report.host === host &&
      report.problems.some(({ rule, about }) => rule === 'standby-unready' && about?.services?.includes(key)),
  )
}

/** The directors that have given a good answer for each service whose VIP they do not have. */
export function listTestedStandbys(facts: Look, graph: Graph): string[] {
  const local = facts.layout.services.filter(({ scheduler }) => scheduler === undefined)
  return facts.layout.directors.flatMap(({ name }) => {
    const answers = local
      .filter(({ vip = '' }) => !graph.holders.of(vip).includes(name))
      .map(service => findStandbyAnswer(name, service, facts, graph))
    return answers.length > 0 && answers.every(each => each !== undefined && !each.problem) ? name : []
  })
}

const reasons: Readonly<Record<Readiness['socket'], string>> = {
  'not started': 'nothing listens there yet, but a notify script may start the service',
  'name server': 'a name server listens on other addresses there, and may add the VIP when it arrives',
  'VIP only': 'a program listens there on the VIP itself, so no request reaches this socket',
  open: 'a program listens there, but no request shows what clients would get',
  forwarded: 'its packet filter forwards the port, but no request shows what clients would get',
  hidden: 'it answers without a socket',
  closed: 'it has no socket for this port, but the director with the VIP answers without one',
  unknown: 'its keepalived.conf is unreadable, or keepalived has its own network namespace',
}

/** What a run does not know about these services, each a sentence. */
export function describeUntested(facts: Look, graph: Graph): string[] {
  const untested = Map.groupBy(listUntested(facts, graph), ({ host, socket }) => `${host} ${socket}`)
  const unasked = Map.groupBy(
    facts.views.filter(({ whyNoServices }) => whyNoServices !== undefined),
    ({ whyNoServices = '' }) => whyNoServices,
  )
  return [
    ...[...untested.values()].flatMap(same =>
      same
        .slice(0, 1)
        .map(({ host, socket }) => `${host} was not tested for ${listKeys(same)}: ${reasons[socket]}`),
    ),
    ...[...unasked].map(([reason, views]) => {
      const hosts = views.map(({ host }) => host)
      const agents = `the ${plural(hosts.length, 'agent', 'agents')} of ${joinWords(hosts, 3)}`
      return `${agents} did not check the local services (${shorten(reason, 120)}). Update the package there. With NRPE, also copy the new file from lvs-checks objects nrpe`
    }),
  ]
}

/** The end of a sentence that says that all is well: `, but the standby d2 was not tested`. */
export function describeReservation(facts: Look, graph: Graph): string {
  const { layout, views, planned = [] } = facts
  const unasked = views.flatMap(({ host, whyNoServices }) =>
    whyNoServices === undefined || graph.holders.isActive(host) ? [] : host,
  )
  const excused = [...planned, ...(unasked.length === 0 ? [] : listTestedStandbys(facts, graph))]
  const hosts = new Set([...listUntested(facts, graph).map(({ host }) => host), ...unasked]).difference(
    new Set(excused),
  )
  if (hosts.size === 0) return ''
  if (layout.isOneHost) return ', but its own service was not tested'
  return `, but the ${plural(hosts.size, 'standby', 'standbys')} ${withVerb([...hosts], 'was', 'were', 3)} not tested`
}

function listKeys(services: readonly { readonly key: string }[]): string {
  return joinWords([...new Set(services.map(({ key }) => shortenKey(key)))], 3)
}
