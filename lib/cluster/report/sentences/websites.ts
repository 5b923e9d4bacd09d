/**
 * Sentences about the websites that a check run has requested, and about those that it has not.
 * A visit is a test request with its last `answer`, which may be from an earlier run. With `standby`, it goes to that director
 * for its certificate. With `isPaused`, it is not sent, because its pool or its service is down.
 */

import { shortenKey } from '@lvs/host/addresses'
import { describeAge, groupAlike, namesOf } from '@lvs/host/data'
import { count, formatCount, joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { describeFailure, nameVisit } from '#model/evaluate/websites.ts'
import { findClaim, type HealthClaim } from '#model/weigh/claim.ts'
import { clusterLimits } from '#wire/limits.ts'
import { findCertificateLoss, ratePage } from '#wire/website-answers.ts'
import type { SkippedWebsite, WebsiteRequest } from '#wire/websites.ts'
import { makeLines, type OutputLine } from './budget.ts'

const giveUrl: string = 'To check one, list its name under websites in the site file'
const addUrl: string = 'Add a url under websites in the site file'

const reasons: Readonly<Record<SkippedWebsite['reason'], string>> = {
  wildcard: `a wildcard is not a name. ${giveUrl}`,
  pattern: `a regular expression is not a name. ${giveUrl}`,
  'client certificate': 'clients need a certificate',
  'PROXY protocol': 'some clients must send the PROXY protocol',
  'HTTP/2': 'the port speaks only HTTP/2',
  'no answer': 'the proxy closes the connection on purpose',
  'no page': `no rule shows a page for all clients. ${addUrl}`,
  'no service': 'the service is unknown. Add service under websites in the site file',
  excluded: 'excluded by the site file',
  limit: `the cluster exceeds the limit of ${formatCount(clusterLimits.visits)} requests to websites`,
  unknown: 'the check does not know a valid request',
}

const maxRemarks: number = 5

/**
 * Says how old the oldest response is. Returns undefined if all responses are from this run.
 * `page` has the time of the status if only the TLS handshake was repeated since.
 */
function describeOldest(visits: readonly WebsiteRequest[], { began, ended }: Cluster): string | undefined {
  const oldest: number = visits.reduce(
    (time, visit) => Math.min(time, (!visit.isPaused && (visit.answer?.page ?? visit.answer)?.time) || time),
    began,
  )
  return oldest < began ? `the oldest answer is ${describeAge((ended - oldest) / 1000)} old` : undefined
}

/**
 * Counts the websites that respond:
 * `5 websites answer`, `32 websites answer (268 are not checked, and the oldest answer is 4 min old)`.
 * Returns undefined without websites.
 * `ofServices` are the websites that the test request of their service covers.
 */
export function countAnswering(
  cluster: Cluster,
  { uncheckedWebsites, inDowntime }: HealthClaim,
): string | undefined {
  const { visits = [], ofServices = [] } = cluster.websites ?? {}
  const excluded = new Set([...uncheckedWebsites, ...inDowntime])
  const good: WebsiteRequest[] = visits.filter(
    visit => !visit.standby && !visit.isPaused && ratePage(visit) === 'good' && !excluded.has(visit.name),
  )
  const uncheckedCount: number = uncheckedWebsites.length
  if (good.length === 0)
    return uncheckedCount === 0
      ? undefined
      : `${count(uncheckedCount, 'website')} ${plural(uncheckedCount, 'is', 'are')} not checked`
  const answering = new Set([...namesOf(good), ...ofServices]).difference(excluded)
  const doubts: string = [
    uncheckedCount > 0 && `${uncheckedCount} ${plural(uncheckedCount, 'is', 'are')} not checked`,
    describeOldest(good, cluster),
  ]
    .filter(Boolean)
    .join(', and ')
  return `${count(answering.size, 'website')} ${plural(answering.size, 'answers', 'answer')}${doubts && ` (${doubts})`}`
}

/**
 * Describes which websites were not checked, and why: requests that no run has sent yet, VIPs and standbys that this
 * run could not reach (`unreached`), requests that fail without an alarm, and `skipped` websites. Only -v shows a
 * line of the kind `detail`.
 */
export function describeWebsites(cluster: Cluster): OutputLine[] {
  const { visits = [], skipped = [], unreached = [] } = cluster.websites ?? {}
  const active: WebsiteRequest[] = visits.filter(({ isPaused }) => !isPaused)
  const unreachedKeys = new Set(unreached.map(({ service, standby }) => `${service} ${standby}`))
  const waiting: WebsiteRequest[] = active.filter(
    each => !each.answer && !unreachedKeys.has(`${each.service} ${each.standby}`),
  )
  const unchecked = new Set(findClaim(cluster).uncheckedWebsites)
  // The requests that fail without an alarm, because the website may refuse the monitoring host on purpose.
  // That includes any failure on a standby, and a 4xx (`rejected`) of a website without other evidence.
  // A 4xx alarms if the site file has `listed` the URL.
  const unproven: WebsiteRequest[] = active.filter(
    each =>
      ratePage(each) === 'unproven' ||
      (each.standby
        ? each.answer?.failure
        : each.answer?.rejected && each.kind !== 'listed' && unchecked.has(each.name)),
  )
  // The websites that have never had a certificate for their own name. One that is only named by its VIP has no such name.
  const foreign: WebsiteRequest[] = active.filter(
    each =>
      !each.standby &&
      each.name !== each.vip &&
      each.answer?.certificate?.isForeign &&
      !findCertificateLoss(each),
  )
  const list = (some: readonly WebsiteRequest[]): string => joinWords(uniq(some.map(nameVisit)), 3)
  const oldest: string | undefined = describeOldest(active, cluster)
  const progress: string[] = [
    ...(waiting.length === 0
      ? []
      : [`the next check runs will send ${count(waiting.length, 'more request')}`]),
    ...(oldest === undefined ? [] : [oldest]),
  ]
  const gaps: string[] = [
    ...unreached
      .slice(0, maxRemarks)
      .map(({ service, standby, reason }) =>
        standby === undefined
          ? `not checked: the websites of ${shortenKey(service)}: ${reason}`
          : `not checked: the certificates of the websites of ${shortenKey(service)} on ${standby}: ${reason}`,
      ),
    ...groupAlike(unproven, each => `${each.standby} ${describeFailure(each)}`)
      .slice(0, maxRemarks)
      .map(own =>
        own[0].standby === undefined
          ? `not checked: ${list(own)}: the request fails (${describeFailure(own[0])}), perhaps on purpose. ${addUrl}`
          : `not checked: the certificate of ${list(own)} on ${own[0].standby}: ${describeFailure(own[0])}`,
      ),
  ]
  return [
    ...makeLines(
      waiting.length > 0 ? 'gap' : 'detail',
      progress.length === 0 ? [] : [`websites and their certificates: ${progress.join(', and ')}`],
    ),
    ...makeLines('gap', gaps),
    ...makeLines(
      'detail',
      foreign.length === 0
        ? []
        : [`skipped: the certificate of ${list(foreign)}: it is meant for other names`],
    ),
    ...groupAlike(skipped, ({ reason }) => reason).map((own): OutputLine => {
      const [{ reason }] = own
      const names: string = joinWords(namesOf(own))
      return {
        // The user has configured these two on purpose, so only -v shows them.
        kind: reason === 'excluded' || reason === 'no answer' ? 'detail' : 'gap',
        text: `skipped: the ${plural(own.length, 'website', 'websites')} ${names}: ${reasons[reason]}`,
      }
    }),
  ]
}
