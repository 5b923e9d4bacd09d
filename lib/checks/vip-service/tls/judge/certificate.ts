import { describeDays } from '../../../../core/days.ts'
import { type Finding, group } from '../../../../core/finding.ts'
import { judgeMetric, type Metric } from '../../../../core/metric.ts'
import { say } from '../../../../core/phrase.ts'
import { describeRange, type Range } from '../../../../core/range.ts'
import { quote } from '../../../../core/text.ts'
import type { ConnectionFacts, TlsFacts } from '../../../../probe/net/connection-facts.ts'
import { type Server, type Verdict, withoutMetrics } from '../../connection/judge.ts'

/** The days that a certificate must still be valid, as -C and -D give them. */
export interface CertificateLimits {
  readonly warning: Range
  readonly critical: Range
}

/** Judges the days a certificate has left; undefined if nobody asks for them, or if no certificate was seen. */
export function judgeCertificate(
  { name, report }: Server,
  connection: ConnectionFacts | undefined,
  limits: CertificateLimits | undefined,
): Pick<Verdict, 'finding' | 'reason'> | undefined {
  const tls = connection?.tls
  if (limits === undefined || tls === undefined) return undefined
  const metric: Metric = { label: 'certificate_days', value: Math.floor(tls.daysLeft), unit: '', ...limits }
  const isExpired = tls.daysLeft < 0
  const state = isExpired ? 'CRITICAL' : judgeMetric(metric)
  const limit = state === 'CRITICAL' ? limits.critical : limits.warning
  const expected = state === 'OK' || isExpired ? '' : `, expected ${describeRange(limit, 'days')}`
  const reason = `certificate ${quote(tls.subject)} ${describeEnd(tls)}, on ${tls.validTo}${expected}`
  const finding = report('certificate-expires', say`${name}: ${reason}`, {
    state,
    clients: isExpired ? 'all fail' : 'nothing yet',
    values: { daysLeft: metric.value },
    metrics: [metric],
  })
  return { finding, reason }
}

/** `expired 3 days ago` */
export function describeEnd({ daysLeft }: TlsFacts): string {
  return daysLeft < 0 ? `expired ${describeDays(-daysLeft)} ago` : `expires in ${describeDays(daysLeft)}`
}

/** A failed connection together with its certificate, which is not reported twice if it has expired. */
export function addCertificate(failed: Finding, certificate: Finding | undefined, expired: boolean): Finding {
  if (certificate === undefined) return failed
  const metrics = [...failed.metrics, ...certificate.metrics]
  if (failed.rule === 'certificate-untrusted' && expired) return { ...certificate, metrics }
  if (certificate.state === 'OK') return { ...failed, metrics }
  return group('the connection and its certificate', [failed, certificate].map(withoutMetrics), { metrics })
}
