/** Improves the text and the actions of a problem with what the other problems and directors of the cluster show. */

import { findBalancer, listPoolNames, listServing, type OwnProgram } from '@lvs/balancers/pools'
import { namesOf } from '@lvs/host/data'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import { joinWords, say, withVerb } from '@lvs/plugin/text'
import { hasTrait } from '#rules/rule-index.ts'
import { findHandler } from '../evaluate/handler-index.ts'
import { findProgram } from '../hosts.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { hostsOf, isOfWebsite, type Problem } from '../problem.ts'
import { adviseOnExpiry } from './renewals.ts'

/** Returns a problem with the text and the actions that fit the other problems. Its state stays the same. */
export function refineProblemAdvice(problem: Problem, all: readonly Problem[], parts: ClusterParts): Problem {
  // Evidence contradicts a doubted problem, so it gets no fix that changes a host.
  const fixed: Problem = problem.isDoubted ? problem : addKnownFix(problem, parts)
  const compared: Problem = problem.check === 'check_vip_service' ? addComparison(fixed, all, parts) : fixed
  return findHandler(problem.rule).advise?.(compared, all, parts) ?? compared
}

function addKnownFix(problem: Problem, parts: ClusterParts): Problem {
  return (problem.values.reason ?? problem.rule) === 'certificate-expires'
    ? { ...problem, actions: adviseOnExpiry(problem, parts) }
    : addProxyFix(problem, parts)
}

/** Adds to the text of a failed test request which director has the VIP, and how the other directors respond. */
function addComparison(problem: Problem, all: readonly Problem[], parts: ClusterParts): Problem {
  const [service] = problem.services ?? []
  if (problem.state === 'UNKNOWN' || problem.isDoubted || service === undefined) return problem
  // Nothing shows that the directors serve it themselves.
  if (service.direct.length === 0 && parts.directors.every(({ sockets }) => sockets.length === 0))
    return problem
  const compared: string | undefined = compareDirectors(problem, service, all, parts)
  if (compared === undefined) return problem
  const comparison: string = compared + describeProgram(problem, service, parts)
  return { ...problem, text: say`${problem.text}; ${comparison}`, values: { ...problem.values, comparison } }
}

/**
 * Describes what the VIP owner knows about a failing service: the last error of its program, or else where that sends the
 * clients.
 */
function describeProgram(
  { rule, values }: Problem,
  { key, vip, branches }: Service,
  parts: ClusterParts,
): string {
  if (hasTrait(values.reason ?? rule, 'certificate')) return ''
  const vipOwner = parts.findDirector(parts.findVip(vip).holders[0])
  const program = findProgram(vipOwner, key)
  // With `namesCause`, the server has explained the failure itself, so the log adds nothing.
  if (program?.error !== undefined && !values.namesCause)
    return `. ${program.name} on ${vipOwner?.name} has logged: ${program.error.text}`
  const [pool, other] = branches.find(({ director }) => director === vipOwner?.name)?.pools ?? []
  const names: string[] = pool === undefined ? [] : namesOf(listServing(pool))
  return names.length === 0 || other ? '' : `. Backend of ${program?.name}: ${joinWords(names, 3)}`
}

/**
 * Compares the directors, as in `d1 holds the VIP, but d2 answers well`. `service.direct` has the response of each director at
 * its own address. Returns undefined for IPVS (which has a `scheduler`), and unless exactly one director has the VIP.
 */
function compareDirectors(
  { rule, clients, values, hasOwnFix }: Problem,
  service: Service,
  problems: readonly Problem[],
  { findVip, findDirector }: ClusterParts,
): string | undefined {
  const [holder, ...more] = findVip(service.vip).holders
  if (service.scheduler !== undefined || holder === undefined || more.length > 0) return undefined
  const reason = values.reason ?? rule
  const ownerPhrase = `${holder} holds the VIP`
  // A database reports such a fault about itself, whichever director the request has passed.
  if (hasTrait(reason, 'of database')) return undefined
  // The direct requests test neither the response time nor writes, so they allow no comparison for these faults.
  if (clients === 'slow' || hasTrait(reason, 'no writes')) return ownerPhrase
  // With `VIP only` or `closed`, a response at the own address comes from another program.
  const { socket } = findDirector(holder)?.sockets.find(({ key }) => key === service.key) ?? {}
  if (
    socket !== 'VIP only' &&
    socket !== 'closed' &&
    service.direct.some(({ host, problem }) => host === holder && !problem)
  )
    return `${ownerPhrase}, and answers well at its own address`
  const others = service.direct.filter(({ host }) => host !== holder)
  const working = others.flatMap(({ host }) => (service.answersOn(host).or(false) ? host : []))
  if (working.length > 0) return `${ownerPhrase}, but ${withVerb(working, 'answers', 'answer', 3)} well`
  const failed = others.filter(({ host }) => !service.answersOn(host).or(true))
  const failingAlike = failed.flatMap(({ host, problem }) => (problem?.rule === reason ? host : []))
  // The outlook needs an error response or no reply at all, and is omitted if the first action ends the fault (`hasOwnFix`).
  // It is also omitted if the server names its own cause, as a database does: "failover" could then mean that of the database.
  const isErrorOrSilence: boolean = hasTrait(reason, 'answered') || hasTrait(reason, 'no reply')
  const outlook: string =
    isErrorOrSilence && !hasOwnFix && !values.namesCause ? ', so a failover would not help' : ''
  if (failingAlike.length > 0)
    return `${ownerPhrase}, and ${withVerb(failingAlike, 'fails', 'fail', 3)} in the same way${outlook}`
  const unready = problems.filter(
    problem => problem.values.role === 'standby' && !isOfWebsite(problem) && problem.services?.has(service),
  )
  const failing = hostsOf([...failed, ...unready])
  return failing.length === 0
    ? ownerPhrase
    : `${ownerPhrase}, and ${withVerb(failing, 'fails', 'fail', 3)} too`
}

/**
 * A logged error that is this much older than the last failure belongs to another fault.
 * The limit exceeds one check interval, because the error may come from the test request of the previous run.
 */
const maxLeadSeconds: number = 90

/**
 * Sets the known fix if the proxy has logged why the requests fail.
 * If the fix is on the proxy, nobody needs to inspect its backends.
 */
function addProxyFix(problem: Problem, parts: ClusterParts): Problem {
  const { place, traffic, values, services: [service] = [] } = problem
  const failure = traffic?.kind === 'failed' ? traffic.impact.failure : undefined
  // The status that clients get. A backend with invalid responses makes the proxy answer 502.
  const status = values.defect === 'invalid answers' ? 502 : (failure?.code ?? values.status)
  // With `status`, the proxy has only passed on the response of a server.
  if (service === undefined || status === undefined || failure?.kind === 'status') return problem
  const host =
    traffic?.tree.director ?? (place === 'director' ? problem.host : parts.findVip(service.vip).holders[0])
  const program = findProgram(parts.findDirector(host), service.key)
  if (program === undefined) return problem
  const logged: string = findOwnError(problem, service, program) ?? ''
  // A known fix needs its status and its logged error. One without a pattern applies if the proxy has chosen the status itself.
  const found = findBalancer(program.name).errorFixes?.find(
    fix => fix.status === status && (fix.error?.test(logged) ?? failure?.kind === 'proxy'),
  )
  if (found === undefined) return problem
  const step = elsewhere(fix(`On ${host}, ${found.change}. Then reload ${program.name}`, program.reload))
  const others: string[] = service.branches.flatMap(({ director }) => (director === host ? [] : director))
  const repeat = others.length === 0 ? [] : [elsewhere(inspect(`Check the same on ${joinWords(others, 3)}`))]
  // Problems of the traffic and of check_vip_service quote the log elsewhere.
  const lacksQuote: boolean = traffic === undefined && problem.check !== 'check_vip_service'
  return {
    ...problem,
    text: lacksQuote ? say`${problem.text}. ${program.name} has logged: ${logged}` : problem.text,
    actions: problem.confirmation ? [step, problem.confirmation] : [step, ...repeat],
    hasOwnFix: true,
  }
}

/** Returns the last logged error of a proxy if it belongs to this problem. All websites of a proxy may share one log. */
function findOwnError(
  { about, traffic }: Problem,
  service: Service,
  { error }: OwnProgram,
): string | undefined {
  if (error === undefined || error.seconds > (traffic?.impact.lastSeen ?? 0) + maxLeadSeconds)
    return undefined
  const names: string[] = about.websites?.map(website => website.replace(/\/.*/, '')) ?? []
  const named = service.websites.filter(website => website.names.some(name => names.includes(name)))
  const pools = new Set(about.pools ?? listPoolNames(named.length > 0 ? named : service.websites))
  // `error.pools` are the pools whose servers have caused the error. If they are unknown, it counts.
  return error.pools?.some(pool => pools.has(pool)) === false ? undefined : error.text
}
