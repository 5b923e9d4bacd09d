import { describeDaysLeft } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { findEarliestExpiry, type TlsFacts } from '@lvs/host/requests'
import { judgeMetric, type Metric } from '@lvs/plugin'
import { describeRange, quote, say } from '@lvs/plugin/text'
import type { AttemptVerdict, ProbedServer } from '../../connection/judge.ts'
import type { ServiceAttempt } from '../../facts.ts'
import type { ServiceOptions } from '../../options.ts'

/**
 * Evaluates the days until the certificate chain expires.
 * Returns undefined if no threshold is given, or if no certificate was seen.
 */
export function judgeCertificate(
  { name, report }: ProbedServer,
  { connection, firstConnection = connection }: ServiceAttempt,
  { certificate: limits }: ServiceOptions,
): AttemptVerdict | undefined {
  const tls = firstConnection?.tls
  if (limits === undefined || tls === undefined) return undefined
  const { subject, daysLeft, validTo } = findEarliestExpiry(tls)
  const metric: Metric = { label: 'certificate_days', value: Math.floor(daysLeft), unit: '', ...limits }
  const isExpired = daysLeft < 0
  const state = isExpired ? 'CRITICAL' : judgeMetric(metric)
  const limit = state === 'CRITICAL' ? limits.critical : limits.warning
  const expected = state === 'OK' || isExpired ? '' : `, expected ${describeRange(limit, 'days')}`
  const kind = tls.expiringIssuer?.kind
  const reason = `${kind ? `${kind} ` : ''}certificate ${quote(subject)} ${describeDaysLeft(daysLeft)}, on ${validTo}${expected}`
  const finding = report('certificate-expires', say`${name}: ${reason}`, {
    state,
    clients: isExpired ? 'all fail' : 'nothing yet',
    values: { daysLeft: metric.value },
    metrics: [metric],
    actions: [
      fix(
        kind
          ? 'Get a new chain from the issuer, install it, and reload the service'
          : 'Renew the certificate, and reload the service',
      ),
    ],
  })
  return { finding, reason }
}

/** Describes the expiry: `expired 3 days ago`, `expires in 4 days with its issuer 'R3'`. */
export function describeEnd(tls: TlsFacts): string {
  const issuer = tls.expiringIssuer && ` with its issuer ${quote(tls.expiringIssuer.subject)}`
  return `${describeDaysLeft(findEarliestExpiry(tls).daysLeft)}${issuer ?? ''}`
}

const rules = ['certificate-expires', 'certificate-untrusted']

/** True if only the certificate of an attempt is wrong. */
export function hasBadCertificate({ finding, tls }: AttemptVerdict): boolean {
  return finding.state !== 'OK' && tls !== undefined && rules.includes(finding.rule ?? '')
}

/**
 * Counts the bad certificates: `1 of 2 certificates expired 3 days ago`.
 * Returns undefined if all connections got the same one, or if something else is wrong too.
 */
export function countCertificates(verdicts: readonly AttemptVerdict[]): string | undefined {
  const identify = ({ tls }: AttemptVerdict) =>
    `${tls?.subject} ${tls?.issuer} ${tls?.validFrom} ${tls?.validTo} ${tls?.expiringIssuer?.validTo}`
  const failed = verdicts.filter(({ finding }) => finding.state !== 'OK')
  const [first] = failed
  const all = new Set(verdicts.map(identify)).size
  const bad = new Set(failed.map(identify)).size
  if (first?.tls === undefined || !failed.every(hasBadCertificate) || bad === all) return undefined
  const what =
    first.finding.rule === 'certificate-expires'
      ? describeEnd(first.tls)
      : `is rejected by clients (${first.reason})`
  return `${bad} of ${all} certificates ${what}`
}
