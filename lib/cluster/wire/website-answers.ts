/**
 * Rates the responses and certificates of websites.
 * Each snapshot repeats the requests with a bad response, and the model reports them.
 * A visit is a test request with its last `answer`. With `standby`, it went to that director instead of the VIP.
 * A certificate `isForeign` if it is meant for other names, and its `problem` is why this host rejects it.
 */

import { orderBy } from '@lvs/host/data'
import type { WebsiteAnswer, WebsiteRequest } from './websites.ts'

const dayMs: number = 86_400_000

/** The milliseconds after which a monitoring system repeats a good request. A person gets new responses in each call. */
export const intervals = { page: 300_000, certificate: 3_600_000 } as const

/**
 * Returns the thresholds of a certificate, in days before it expires: a sixth of its lifetime, at most 14 days, and half of that.
 * Issuers renew a certificate when a third of its lifetime is left, and some only last for hours.
 */
export function findLimits({ start, end }: NonNullable<WebsiteAnswer['certificate']>): {
  readonly warning: number
  readonly critical: number
} {
  const warning: number = Math.min(14, Math.max(0, end - start) / dayMs / 6)
  return { warning, critical: warning / 2 }
}

/**
 * True if the certificate is about to expire.
 * One for other names (`isForeign`) does not count: clients that accept it accept an expired one too.
 */
export function isExpiring({ certificate }: Pick<WebsiteAnswer, 'certificate'>, now: number): boolean {
  if (certificate === undefined || certificate.isForeign) return false
  return certificate.end - now < findLimits(certificate).warning * dayMs
}

/**
 * Returns what the certificate at the VIP has lost: its matching name, or trust. `named` and `trusted` are the times at which the
 * website last had these. Some websites never have a valid certificate, so only a loss counts.
 * An expired certificate is no loss of trust: `isExpiring` covers it.
 */
export function findCertificateLoss({
  standby,
  answer,
}: Pick<WebsiteRequest, 'standby' | 'answer'>): 'name' | 'trust' | undefined {
  if (standby !== undefined || answer?.certificate === undefined) return undefined
  const { time, certificate, named, trusted } = answer
  if (certificate.isForeign) return named ? 'name' : undefined
  return certificate.problem && certificate.end > time && trusted ? 'trust' : undefined
}

/** Forgets the better certificate of a website, if --confirm-repair came after the response that shows its loss. */
export function acceptCertificate(answer: WebsiteAnswer, confirmed: number): WebsiteAnswer {
  const isAccepted: boolean = answer.time <= confirmed && findCertificateLoss({ answer }) !== undefined
  return isAccepted ? { ...answer, named: undefined, trusted: undefined } : answer
}

/**
 * Rates the response to a request. A 4xx only fails a URL that the site file lists (`listed`).
 * A failure is `bad` for such a URL, and after an earlier response has counted (`isProven`). So is a 5xx of a page that the proxy
 * is known to have (`discovered`). Any other is `unproven`: the proxy may refuse the monitoring host on purpose.
 */
export function ratePage({
  kind,
  answer,
}: Pick<WebsiteRequest, 'kind' | 'answer'>): 'good' | 'bad' | 'unproven' | undefined {
  if (answer === undefined) return undefined
  const { status = 0, failure, isProven } = answer
  if (failure === undefined && status < (kind === 'listed' ? 400 : 500)) return 'good'
  return isProven || kind === 'listed' || (kind === 'discovered' && failure === undefined)
    ? 'bad'
    : 'unproven'
}

/** Returns a function that finds the certificate that the VIP shows for the website of a request. */
export function indexCertificates(
  visits: readonly WebsiteRequest[],
): (visit: WebsiteRequest) => WebsiteAnswer['certificate'] {
  const atVip: WebsiteRequest[] = visits.filter(
    ({ standby, answer }) => standby === undefined && answer?.certificate,
  )
  const oldestFirst: WebsiteRequest[] = atVip.toSorted(orderBy(({ answer }) => answer?.time ?? 0))
  const found = new Map(oldestFirst.map(each => [`${each.service} ${each.name}`, each.answer?.certificate]))
  return ({ service, name }) => found.get(`${service} ${name}`)
}

/** True if the VIP has a certificate for this name, but the standby shows another one. */
export function lacksCertificate(
  { standby, answer }: WebsiteRequest,
  ofVip: WebsiteAnswer['certificate'],
): boolean {
  return (
    standby !== undefined &&
    answer?.certificate?.isForeign === true &&
    ofVip !== undefined &&
    !ofVip.isForeign
  )
}

export function identifyVisit({ service, name, path = '', standby = '' }: WebsiteRequest): string {
  return `${service} ${name}${path} ${standby}`
}

/** Returns a predicate for the responses that cause an alarm. Each snapshot repeats their requests. */
export function makeBadTest(
  visits: readonly WebsiteRequest[],
  now: number,
): (visit: WebsiteRequest) => boolean {
  const findAtVip = indexCertificates(visits)
  return visit =>
    visit.answer !== undefined &&
    (ratePage(visit) === 'bad' ||
      findCertificateLoss(visit) !== undefined ||
      isExpiring(visit.answer, now) ||
      lacksCertificate(visit, findAtVip(visit)))
}
