import { listServing } from '@lvs/checks/balancers'
import { unique } from '@lvs/checks/core'
import { joinWords, say, withVerb } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findProgram } from '../hosts.ts'
import type { Parts, Service } from '../parts.ts'
import { isOfWebsite, type Problem } from '../problem.ts'

/** Names the director behind a failing service, and how the others answer. */
export function addComparison(problem: Problem, all: readonly Problem[], parts: Parts): Problem {
  const [service] = problem.services ?? []
  if (problem.state === 'UNKNOWN' || service === undefined) return problem
  // Nothing shows that the directors serve it themselves.
  if (service.direct.length === 0 && parts.directors.every(({ sockets }) => sockets.length === 0))
    return problem
  const compared: string | undefined = compareDirectors(problem, service, all, parts)
  if (compared === undefined) return problem
  const comparison: string = compared + describeProgram(problem, service, parts)
  return { ...problem, text: say`${problem.text}; ${comparison}`, values: { ...problem.values, comparison } }
}

/** What the holder knows about a failing service: the last error of its program, or else where that sends the clients. */
function describeProgram({ rule, values }: Problem, { key, vip, branches }: Service, parts: Parts): string {
  if (hasTrait(values.reason ?? rule, 'certificate')) return ''
  const holder = parts.findDirector(parts.findVip(vip).holders[0])
  const program = findProgram(holder, key)
  if (program?.error !== undefined && !values.namesCause)
    return `. ${program.name} on ${holder?.name} has logged: ${program.error.text}`
  const [pool, other] = branches.find(({ director }) => director === holder?.name)?.pools ?? []
  const names: string[] = pool === undefined ? [] : namesOf(listServing(pool))
  return names.length === 0 || other ? '' : `. ${program?.name} sends the clients to ${joinWords(names, 3)}`
}

/** `d1 holds the VIP, but d2 answers well`; undefined for a virtual server, and unless exactly one director holds it. */
function compareDirectors(
  { rule, values, hasOwnFix }: Problem,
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
  const isOfAnswer: boolean = ['status', 'broken-off', 'no-answer', 'content'].includes(`${reason}`)
  const outlook: string = isOfAnswer && !hasOwnFix ? ', so a failover would not help' : ''
  if (alike.length > 0)
    return `${start}, and ${withVerb(alike, 'fails', 'fail', 3)} in the same way${outlook}`
  const unready = problems.filter(
    each => each.values.role === 'standby' && !isOfWebsite(each) && each.services?.has(service),
  )
  const failing = unique([...failed, ...unready].map(({ host }) => host))
  return failing.length === 0 ? start : `${start}, and ${withVerb(failing, 'fails', 'fail', 3)} too`
}
