import { look } from '../../../../core/action.ts'
import { type About, type Finding, state } from '../../../../core/finding.ts'
import { severity } from '../../../../core/state.ts'
import {
  describeServer,
  hasFailed,
  judgeFailure,
  type Verdict,
  withoutMetrics,
} from '../../connection/judge.ts'
import type { Conversation } from '../../facts.ts'
import { type ConnectionLimits, judgeShare, sumUp, type VirtualService } from '../../vip/judge/connections.ts'
import { addCertificate, type CertificateLimits, judgeCertificate } from './certificate.ts'
import { countCertificates, hasBadCertificate, reportCertificates } from './old-certificates.ts'

/** The verdict on a connection that has only read the certificate. */
export function judgeSample(
  { endpoint, connection, trouble }: Conversation,
  { certificate: limits }: { readonly certificate: CertificateLimits | undefined },
  about: About,
): Verdict {
  const server = describeServer(endpoint, about)
  const { finding: certificate, reason = '' } = judgeCertificate(server, connection, limits) ?? {}
  const failed = trouble && judgeFailure(server, trouble)
  const isExpired = (connection?.tls?.daysLeft ?? 0) < 0
  const finding = failed ? addCertificate(failed, certificate, isExpired) : certificate
  return {
    finding: finding ?? state('OK', endpoint),
    reason: trouble?.text ?? reason,
    seconds: undefined,
  }
}

const advice = [look('Add --realserver RIP for each real server, or --config FILE, to see which one it is')]

/**
 * Adds what further connections through the VIP have seen. A single connection meets the one real server that has an old
 * certificate, or no TLS at all, only now and then.
 * @param answered the verdict without them
 */
export function judgeSamples(
  vip: VirtualService,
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
    const { metrics } = worstOne.finding
    return reportCertificates([worstOne], `${vip.name}: ${text}`, {
      about: vip.about,
      ...sumUp(all),
      actions: advice,
      metrics: answered.metrics.map(each => metrics.find(({ label }) => label === each.label) ?? each),
      children,
    })
  }
  const isBroken = samples.some(({ finding }) => hasFailed(finding))
  if (answered.state !== 'OK' || !isBroken) return answered
  return { ...judgeShare(vip, all, limits, advice), metrics: answered.metrics }
}
