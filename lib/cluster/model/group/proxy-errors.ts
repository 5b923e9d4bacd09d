/** A proxy may have logged why the requests fail. If the fix is on the proxy, nobody needs to look at its back ends. */

import { findBalancer, listPoolNames, type OwnProgram } from '@lvs/checks/balancers'
import { elsewhere, fix } from '@lvs/checks/core'
import { joinWords, say } from '@lvs/plugin/text'
import { findProgram } from '../hosts.ts'
import type { Parts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** An error that is so much older than the last failure belongs to another fault. That of our last request is one check old. */
const maxLeadSeconds: number = 90

export function addProxyFix(problem: Problem, parts: Parts): Problem {
  const { rule, place, traffic, values, services: [service] = [] } = problem
  const failure = traffic?.kind === 'failed' ? traffic.harm.failure : undefined
  const status = values.defect === 'invalid answers' ? 502 : (failure?.code ?? values.status)
  // With `status`, the proxy has only passed on the answer of a server.
  if (service === undefined || status === undefined || failure?.kind === 'status') return problem
  const host =
    traffic?.tree.director ?? (place === 'director' ? problem.host : parts.findVip(service.vip).holders[0])
  const program = findProgram(parts.findDirector(host), service.key)
  if (program === undefined) return problem
  const logged: string = findOwnError(problem, service, program) ?? ''
  const found = findBalancer(program.name).errorFixes?.find(
    each => each.status === status && (each.error?.test(logged) ?? failure?.kind === 'proxy'),
  )
  if (found === undefined) return problem
  const step = elsewhere(fix(`On ${host}, ${found.change}. Then reload ${program.name}`, program.reload))
  const others: string[] = service.branches.flatMap(({ director }) => (director === host ? [] : director))
  const repeat = others.length === 0 ? [] : [elsewhere(fix(`Check the same on ${joinWords(others, 3)}`))]
  // The other rules quote the log themselves.
  const lacksQuote: boolean = rule === 'website-failed' || rule === 'back-end-down'
  return {
    ...problem,
    text: lacksQuote ? say`${problem.text}. ${program.name} has logged: ${logged}` : problem.text,
    actions: problem.confirmation ? [step, problem.confirmation] : [step, ...repeat],
    hasOwnFix: true,
  }
}

/** All websites of a proxy may share one log. */
function findOwnError(
  { about, traffic }: Problem,
  service: Service,
  { error }: OwnProgram,
): string | undefined {
  if (error === undefined || error.seconds > (traffic?.harm.lastSeen ?? 0) + maxLeadSeconds) return undefined
  const names: string[] = about.websites?.map(each => each.replace(/\/.*/, '')) ?? []
  const named = service.websites.filter(website => website.names.some(each => names.includes(each)))
  const pools = new Set(about.pools ?? listPoolNames(named.length > 0 ? named : service.websites))
  return error.pools?.some(each => pools.has(each)) === false ? undefined : error.text
}
