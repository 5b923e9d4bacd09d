import { type Finding, state } from '../../../core/finding.ts'
import { severity } from '../../../core/state.ts'
import type { Conversation } from '../facts.ts'
import { addCertificate, type CertificateLimits, judgeCertificate } from './certificate.ts'
import { type ConnectionLimits, judgeShare } from './connections.ts'
import { countCertificates, hasBadCertificate } from './old-certificates.ts'
import { judgeFailure, type Verdict, withoutMetrics, withoutSubject } from './verdict.ts'

/** The verdict on a connection that has only read the certificate. */
export function judgeSample(
  { endpoint, connection, trouble }: Conversation,
  { certificate: limits }: { readonly certificate: CertificateLimits | undefined },
): Verdict {
  const certificate = judgeCertificate(endpoint, connection, limits)
  const failed = trouble && judgeFailure(endpoint, trouble)
  const isExpired = (connection?.tls?.daysLeft ?? 0) < 0
  const finding = failed ? addCertificate(failed, certificate, isExpired) : certificate
  return {
    finding: finding ?? state('OK', endpoint),
    reason: trouble?.text ?? (finding === undefined ? '' : withoutSubject(endpoint, finding.text)),
    seconds: undefined,
  }
}

const advice = 'Add --realserver RIP for each real server, or --config FILE, to see which one it is'

/**
 * Adds what further connections through the VIP have seen. A single connection meets the one real server that has an old
 * certificate, or no TLS at all, only now and then.
 * @param answered the verdict without them
 */
export function judgeSamples(
  vip: string,
  answered: Finding,
  asked: readonly Verdict[],
  samples: readonly Verdict[],
  limits: ConnectionLimits,
): Finding {
  if (samples.length === 0) return answered
  const all = [...asked, ...samples]
  const text = countCertificates(all.filter(each => each.finding.state === 'OK' || hasBadCertificate(each)))
  const [worstOne] = all
    .filter(hasBadCertificate)
    .toSorted((one, other) => severity(one.finding.state) - severity(other.finding.state))
  const children = [withoutMetrics(answered)]
  if (text !== undefined && worstOne !== undefined) {
    const { state: verdict, rule, metrics } = worstOne.finding
    return state(verdict, `${vip}: ${text}`, {
      rule,
      hint: advice,
      metrics: answered.metrics.map(each => metrics.find(({ label }) => label === each.label) ?? each),
      children,
    })
  }
  const isBroken = samples.some(({ finding }) => !['OK', 'UNKNOWN'].includes(finding.state))
  if (answered.state !== 'OK' || !isBroken) return answered
  return { ...judgeShare(vip, all, limits, advice), metrics: answered.metrics }
}
