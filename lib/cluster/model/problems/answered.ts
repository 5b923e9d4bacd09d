/** An agent concludes from files and settings. Only the monitoring host sees that its requests are answered. */

import { ifClientsConnect } from '../../../checks/connected-clients.ts'
import { claims, describeRisk, nextStart } from '../../../checks/keepalived-config/running/claims.ts'
import { withoutForecast } from '../../../checks/lvs-realserver/words.ts'
import { say } from '../../../core/phrase.ts'
import { findRule, isMisreading } from '../../rules/rule-index.ts'
import type { Parts, Service, Vip } from '../parts.ts'
import type { Statement } from '../problem.ts'

/**
 * Corrects a statement of a director that claims an outage, although this run was served.
 * @param isRestated --state has set its state
 */
export function believeAnswers(statement: Statement, parts: Parts, isRestated: boolean): Statement {
  const { place, state, check } = statement
  if (place !== 'director' || state === 'UNKNOWN') return statement
  const correct = check === 'check_keepalived_config' ? correctMistake : correctSetting
  const corrected: Statement | undefined = correct(statement, parts)
  if (corrected === undefined || !isAnswered(statement, parts)) return statement
  return isRestated ? { ...corrected, state } : corrected
}

function correctMistake(statement: Statement, parts: Parts): Statement | undefined {
  const { host, check, rule, state, variant, peer, text } = statement
  if (variant === nextStart || peer !== undefined) return undefined
  const { origin, description } = parts.findDirector(host) ?? {}
  const claimsOutage: boolean = claims[rule] === 'no answer'
  const risk: Statement = {
    ...statement,
    text: describeRisk(text),
    variant: nextStart,
    clients: 'nothing yet',
  }
  if ((origin?.loaded ?? description?.loaded) === 'no')
    return claimsOutage || (state === 'CRITICAL' && isMisreading(check, rule)) ? risk : undefined
  if (!claimsOutage) return undefined
  return isHolder(statement, parts)
    ? { ...risk, state: 'WARNING' }
    : { ...statement, text: describeRisk(text, 'failover'), clients: 'nothing yet' }
}

/** Other clients may take another way than the monitoring host, so the problem remains. */
function correctSetting(statement: Statement, parts: Parts): Statement | undefined {
  const { check, rule, clients, text } = statement
  const isImplied: boolean = findRule(check, rule)?.cases?.[ifClientsConnect] !== undefined
  if (clients !== 'all fail' || !isImplied || !isHolder(statement, parts)) return undefined
  return {
    ...statement,
    state: 'WARNING',
    clients: 'some fail',
    text: say`the monitoring host is served, although ${withoutForecast(text)}`,
  }
}

function listVips({ vips }: Statement, parts: Parts): readonly Vip[] {
  return vips?.size ? [...vips].map(parts.findVip) : parts.vips
}

/** Only then have the requests passed this director. */
function isHolder(statement: Statement, parts: Parts): boolean {
  return listVips(statement, parts).every(({ holders }) => holders.join() === statement.host)
}

/** A request has passed for each service that the statement is about. For a VIP without a service, a ping counts. */
function isAnswered(statement: Statement, parts: Parts): boolean {
  const areServed = (services: readonly Service[]): boolean =>
    services.length > 0 && services.every(({ answers }) => answers.or(false))
  if (statement.services?.size) return areServed([...statement.services])
  const vips: readonly Vip[] = listVips(statement, parts)
  const isServed = ({ address, answersPing }: Vip): boolean => {
    const own: Service[] = parts.services.filter(({ vip }) => vip === address)
    return own.length === 0 ? answersPing.or(false) : areServed(own.filter(({ test }) => test === 'asked'))
  }
  return vips.length > 0 && vips.every(isServed)
}
