/** Writes the sentences that say on what evidence clients count as served. */

import { orderBy } from '@lvs/host/data'
import { formatPhrase, joinWords, plural, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { ClientTarget } from '#model/fault.ts'
import type { Service } from '#model/parts.ts'
import { isLeftOver } from '#model/services.ts'
import { listTargets } from '#model/target-names.ts'
import { listVipOwners } from '#model/vips.ts'
import { findClaim } from '#model/weigh/claim.ts'
import { beginSentence } from './first-line.ts'

/**
 * Describes a cluster whose clients are not affected, and claims only what was checked. `isSurprising` adds the word
 * "still", for a sentence that follows the word CRITICAL. `strength` is how much the evidence proves: nothing, that
 * connections open, that test requests succeed (`own requests`), or that real clients are `served`. `inDowntime` are the
 * websites or pools that are down on purpose.
 */
export function describeServed(cluster: Cluster, isSurprising = false): string {
  const pendingImpact: string | undefined = describePendingImpact(cluster)
  if (pendingImpact !== undefined) return pendingImpact
  const still: string = isSurprising ? 'still ' : ''
  const { strength, inDowntime } = findClaim(cluster)
  if (strength === 'not tested') return 'No check shows a problem for clients'
  const vipOwners = listVipOwners(cluster)
  if (strength === 'connections')
    return vipOwners.length === 0
      ? `The VIPs ${still}accept connections`
      : `${withVerb(vipOwners, `${still}accepts`, `${still}accept`, 3)} connections`
  const directors: string = joinWords(vipOwners, 3)
  const down: string = joinWords(inDowntime, 2)
  return strength === 'served'
    ? `Clients are ${still}served${directors && ` by ${directors}`}${down && `, except those of ${down}`}`
    : `Test requests ${still}succeed${directors && ` via ${directors}`}${down && `, except those to ${down}`}`
}

/** The beginning of an OK result while a fault is too new to notify. */
export const noLastingFault: string = 'The checks see no lasting fault'

/** True if `describeServed` mentions the test requests, so that no later line needs to. */
export function claimsOwnRequests(cluster: Cluster): boolean {
  return describePendingImpact(cluster) === undefined && findClaim(cluster).strength === 'own requests'
}

/**
 * Describes an impact on clients that has not lasted long enough to notify (`brief`).
 * One of a service comes before one of a host.
 */
export function describePendingImpact({ brief = [] }: Cluster): string | undefined {
  const [first] = brief.toSorted(orderBy(each => each.place !== 'service'))
  return first && `${beginSentence(formatPhrase(first.text))}, but that only notifies if it lasts`
}

/**
 * Describes the results of the test requests, which are the evidence for `describeServed`.
 * `test` is `asked`, `none` or `unconfirmed`. It omits the failing entries of the IPVS table that nobody uses (`isLeftOver`).
 * A failure in the downtime of a website is excused.
 */
export function describeTestResults({ services: all, problems }: Cluster): string {
  const services: Service[] = all.filter(service => !isLeftOver(service))
  if (services.length === 0) return 'The site file names no service, so only the VIPs are checked'
  const { asked, none, unconfirmed } = Object.groupBy(services, ({ test }) => test)
  const isExcused = (service: Service): boolean =>
    !service.answers.or(true) &&
    problems.some(problem => problem.values.downtime === 'website' && problem.services?.has(service))
  const { open, answering, excused } = Object.groupBy(asked ?? [], each =>
    isExcused(each) ? 'excused' : each.onlyConnects ? 'open' : 'answering',
  )
  const answer: string = [
    answering && `${listTargets(answering)} ${plural(answering.length, 'answers', 'answer')}`,
    open &&
      `${listTargets(open)} ${answering ? plural(open.length, 'accepts connections', 'accept connections') : plural(open.length, 'is open', 'are open')}`,
    excused && `${listTargets(excused)} ${plural(excused.length, 'fails', 'fail')} as planned`,
  ]
    .filter(Boolean)
    .join(', and ')
  const lack = none && `${answer ? `${answer}, but no` : 'No'} check connects to ${listTargets(none)}`
  return [lack ?? answer, unconfirmed && describeUnconfirmed(unconfirmed)].filter(Boolean).join('. ')
}

/** Describes services that got a datagram that needs no response, and sent none. They may be up or down. */
export function describeUnconfirmed(services: readonly ClientTarget[]): string {
  return `Nothing confirms ${listTargets(services)}, which need not answer`
}
