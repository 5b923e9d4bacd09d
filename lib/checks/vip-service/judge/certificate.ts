import { describeDays } from '../../../core/days.ts'
import { type Finding, group, state } from '../../../core/finding.ts'
import { judgeMetric, type Metric } from '../../../core/metric.ts'
import { describeRange, type Range } from '../../../core/range.ts'
import { quote } from '../../../core/text.ts'
import type { ConnectionFacts } from '../../../probe/net/connection-facts.ts'
import { withoutMetrics } from './verdict.ts'

/** The days that a certificate must still be valid, as -C and -D give them. */
export interface CertificateLimits {
  readonly warning: Range
  readonly critical: Range
}

/** Judges the days a certificate has left; undefined if nobody asks for them, or if no certificate was seen. */
export function judgeCertificate(
  subject: string,
  connection: ConnectionFacts | undefined,
  limits: CertificateLimits | undefined,
): Finding | undefined {
  const tls = connection?.tls
  if (limits === undefined || tls === undefined) return undefined
  const metric: Metric = { label: 'certificate_days', value: Math.floor(tls.daysLeft), unit: '', ...limits }
  const extras = { rule: 'certificate-expires', metrics: [metric] }
  const certificate = `${subject}: certificate ${quote(tls.subject)}`
  if (tls.daysLeft < 0) {
    const text = `${certificate} expired ${describeDays(-tls.daysLeft)} ago, on ${tls.validTo}`
    return state('CRITICAL', text, extras)
  }
  const verdict = judgeMetric(metric)
  const limit = verdict === 'CRITICAL' ? limits.critical : limits.warning
  const expected = verdict === 'OK' ? '' : `, expected ${describeRange(limit, 'days')}`
  const text = `${certificate} expires in ${describeDays(tls.daysLeft)}, on ${tls.validTo}${expected}`
  return state(verdict, text, extras)
}

/** A failed connection together with its certificate, which is not reported twice if it has expired. */
export function addCertificate(failed: Finding, certificate: Finding | undefined, expired: boolean): Finding {
  if (certificate === undefined) return failed
  const metrics = [...failed.metrics, ...certificate.metrics]
  if (failed.rule === 'certificate-untrusted' && expired) return { ...certificate, metrics }
  if (certificate.state === 'OK') return { ...failed, metrics }
  return group('the connection and its certificate', [failed, certificate].map(withoutMetrics), { metrics })
}
