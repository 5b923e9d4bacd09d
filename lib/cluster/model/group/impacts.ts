import { hasTrait } from '#rules/rule-index.ts'
import type { ClientImpact, ClientTarget, Fault } from '../fault.ts'
import type { ClusterParts } from '../parts.ts'
import { isEmptyPool, isOfWebsite, type Problem } from '../problem.ts'
import { listTestedServices } from '../services.ts'

/**
 * Lists the worst impact of a fault on each service or VIP. An impact is seen if a request through the VIP has shown it (the
 * place `service`), and otherwise only expected. A seen impact wins. `hurting` are the problems that affect clients.
 */
export function listImpacts(
  { hurting: affecting, alike, consequences }: Omit<Fault, 'impacts'>,
  parts: ClusterParts,
): ClientImpact[] {
  const { seen = [], expected = [] } = Object.groupBy(affecting, ({ place }) =>
    place === 'service' ? 'seen' : 'expected',
  )
  const impacts = new Map<ClientTarget, ClientImpact>()
  // Returns the websites or pools that fail, if the rest of the service works.
  const findPart = (target: ClientTarget, problem: Problem): ClientImpact['part'] => {
    if (isOfWebsite(problem)) return { websites: problem.about.websites }
    const { websites, pools } =
      affecting.find(other => isEmptyPool(other) && typeof target !== 'string' && other.services?.has(target))
        ?.about ?? {}
    return (websites ?? pools) && { websites, pools }
  }
  const add = (problem: Problem, state: ClientImpact['state'] = problem.impact?.state ?? 'WARNING'): void => {
    const isSeen: boolean = problem.place === 'service'
    for (const target of problem.impact?.targets ?? []) {
      // Skip a service whose failed request is not among the problems of this fault: another fault explains it.
      if (!isSeen && seen.length > 0 && typeof target !== 'string' && !target.answers.or(true)) continue
      const known: ClientImpact | undefined = impacts.get(target)
      if (known === undefined || (known.isSeen === isSeen && state === 'CRITICAL' && known.state !== state))
        impacts.set(target, { target, state, problem, isSeen, part: findPart(target, problem) })
    }
  }
  for (const each of [...seen, ...expected]) add(each)
  // Ping is the only evidence for a VIP whose services get no test request.
  const isUnasked = (vip: string): boolean =>
    parts.index.isVip(vip) && listTestedServices(parts).every(service => service.vip !== vip)
  for (const problem of [...alike, ...consequences])
    if (problem.shows === 'VIP' && problem.state === 'CRITICAL' && isUnasked(problem.host))
      add(problem, 'CRITICAL')
  return [...impacts.values()]
}

/** True for an UNKNOWN that leaves open whether clients are served: a service or the whole cluster could not be tested. */
export function isDoubt({ state, place, rule, servers, values }: Problem): boolean {
  const isAboutVip = place === 'service' && servers === undefined && values.skipped === undefined
  return state === 'UNKNOWN' && (isAboutVip || hasTrait(rule, 'nothing checked'))
}
