/** An agent concludes from files and settings. Only the monitoring host sees that its requests are answered. */

import { ifClientsConnect } from '../../../checks/connected-clients.ts'
import { claims, describeRisk, nextStart } from '../../../checks/keepalived-config/running/claims.ts'
import { withoutForecast } from '../../../checks/lvs-realserver/words.ts'
import { say } from '../../../core/phrase.ts'
import { findRule, isMisreading } from '../../rules/rule-index.ts'
import type { Parts, Service, Vip } from '../parts.ts'
import type { Problem } from '../problem.ts'

/**
 * Corrects a statement of a director that claims an outage, although this run was served.
 * @param isRestated --state has set its state
 */
export function believeAnswers(problem: Problem, parts: Parts, isRestated: boolean): Problem {
  const { place, state, check } = problem
  if (place !== 'director' || state === 'UNKNOWN') return problem
  const correct = check === 'check_keepalived_config' ? correctMistake : correctSetting
  const corrected: Problem | undefined = correct(problem, parts)
  if (corrected === undefined || !isAnswered(problem, parts)) return problem
  return isRestated ? { ...corrected, state } : corrected
}

function correctMistake(problem: Problem, parts: Parts): Problem | undefined {
  const { host, check, rule, state, variant, peer, text } = problem
  if (variant === nextStart || peer !== undefined) return undefined
  const { origin, description } = parts.findDirector(host) ?? {}
  const claimsOutage: boolean = claims[rule] === 'no answer'
  const risk: Problem = {
    ...problem,
    text: describeRisk(text),
    variant: nextStart,
    clients: 'nothing yet',
  }
  if ((origin?.loaded ?? description?.loaded) === 'no')
    return claimsOutage || (state === 'CRITICAL' && isMisreading(check, rule)) ? risk : undefined
  if (!claimsOutage) return undefined
  return isHolder(problem, parts)
    ? { ...risk, state: 'WARNING' }
    : { ...problem, text: describeRisk(text, 'failover'), clients: 'nothing yet' }
}

/** Other clients may take another way than the monitoring host, so the problem remains. */
function correctSetting(problem: Problem, parts: Parts): Problem | undefined {
  const { check, rule, clients, text } = problem
  const isImplied: boolean = findRule(check, rule)?.cases?.[ifClientsConnect] !== undefined
  if (clients !== 'all fail' || !isImplied || !isHolder(problem, parts)) return undefined
  return {
    ...problem,
    state: 'WARNING',
    clients: 'some fail',
    text: say`the monitoring host is served, although ${withoutForecast(text)}`,
  }
}

function listVips({ vips }: Problem, parts: Parts): readonly Vip[] {
  return vips?.size ? [...vips].map(parts.findVip) : parts.vips
}

/** Only then have the requests passed this director. */
function isHolder(problem: Problem, parts: Parts): boolean {
  return listVips(problem, parts).every(({ holders }) => holders.join() === problem.host)
}

/** A request has passed for each service that the statement is about. For a VIP without a service, a ping counts. */
function isAnswered(problem: Problem, parts: Parts): boolean {
  const areServed = (services: readonly Service[]): boolean =>
    services.length > 0 && services.every(({ answers }) => answers.or(false))
  if (problem.services?.size) return areServed([...problem.services])
  const vips: readonly Vip[] = listVips(problem, parts)
  const isServed = ({ address, answersPing }: Vip): boolean => {
    const own: Service[] = parts.services.filter(({ vip }) => vip === address)
    return own.length === 0 ? answersPing.or(false) : areServed(own.filter(({ test }) => test === 'asked'))
  }
  return vips.length > 0 && vips.every(isServed)
}
