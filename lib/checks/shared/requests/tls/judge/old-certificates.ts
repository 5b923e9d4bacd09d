/** Reports expiring or invalid certificates on some of the real servers behind a VIP. */

import { addressesOf } from '@lvs/host/addresses'
import { elsewhere, fix, hostAt, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { findEarliestExpiry } from '@lvs/host/requests'
import { group, severity, state, worst } from '@lvs/plugin'
import { joinPhrases, joinWords, type Phrase, plural, say } from '@lvs/plugin/text'
import { type ProblemFacts, withoutMetrics } from '#core/finding.ts'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  describeServer,
  hasFailed,
  hostOf,
  type RealServerVerdict,
} from '../../connection/judge.ts'
import { judgeFailure } from '../../connection/judge-failure.ts'
import type { ServiceAttempt } from '../../facts.ts'
import type { HttpGiven } from '../../http/options.ts'
import type { ServiceOptions } from '../../options.ts'
import { report } from '../../rules.ts'
import type { TcpGiven } from '../../tcp/options.ts'
import { judgeShare, summarizeAttempts, type TestedService } from '../../vip/judge/connections.ts'
import { countCertificates, describeEnd, hasBadCertificate, judgeCertificate } from './certificate.ts'

/** Reports bad certificates under the rule of the first one. */
function reportCertificates(
  bad: readonly AttemptVerdict[],
  text: Phrase,
  facts: Omit<ProblemFacts, 'case' | 'state' | 'metric'>,
): Finding {
  const rule = bad[0]?.finding.rule
  const all = { ...facts, values: { ...facts.values, reason: rule } }
  if (rule === 'certificate-untrusted') return report(rule, text, all)
  return report('certificate-expires', text, {
    ...all,
    state: worst(bad.map(({ finding }) => finding.state)),
  })
}

/**
 * Reports the certificates of the real servers, if they are the only problem.
 * Often a renewed one was not copied to all of them.
 * The health checks of keepalived accept every certificate, so these real servers still get clients.
 * Which of them the connections through the VIP have reached makes no difference.
 */
export function judgeCertificates(
  vip: readonly AttemptVerdict[],
  realServers: readonly RealServerVerdict[],
  about: ProblemSubjects,
): Finding | undefined {
  const bad = realServers.filter(hasBadCertificate)
  const good = realServers.filter(({ finding }) => finding.state === 'OK')
  const hasNoOtherProblem = [...vip, ...realServers].every(
    verdict => verdict.finding.state === 'OK' || hasBadCertificate(verdict),
  )
  if (bad.length === 0 || !hasNoOtherProblem) return undefined
  const parts = [...Map.groupBy(bad, describe)].map(
    ([what, alike]) => say`${hasOf(alike, good.length > 0)} ${what}`,
  )
  const hosts = joinWords(bad.map(({ name }) => hostOf(name)))
  const [text, hint] =
    good.length === 0
      ? [joinPhrases(parts, ', '), `Renew the certificate, copy it to ${hosts}, and reload the service there`]
      : [
          say`${joinPhrases(parts, ', ')}, but ${good.length > 3 ? `the other ${good.length} have` : hasOf(good)} a valid one`,
          `Copy the valid certificate to ${hosts}, and reload the service there`,
        ]
  const isRejected = ({ finding, tls }: AttemptVerdict) =>
    finding.rule === 'certificate-untrusted' || (tls !== undefined && findEarliestExpiry(tls).daysLeft < 0)
  const rejected = bad.filter(isRejected).length
  return reportCertificates(bad, text, {
    about: { ...about, realServers: [...new Set(addressesOf(bad))] },
    clients: rejected === 0 ? 'nothing yet' : rejected === realServers.length ? 'all fail' : 'some fail',
    values: vip.length > 1 ? { connections: vip.length, failed: vip.filter(hasBadCertificate).length } : {},
    actions: [elsewhere(fix(hint))],
  })
}

function describe({ tls, reason, finding }: AttemptVerdict): string {
  if (finding.rule !== 'certificate-expires' || tls === undefined)
    return `a certificate that clients reject (${reason})`
  return `a certificate that ${describeEnd(tls)}`
}

/** Begins a sentence: `192.0.2.21:443 has`, `192.0.2.21:443 and 192.0.2.22:443 have`. */
function hasOf(servers: readonly RealServerVerdict[], still = false): Phrase {
  const names = listPhrases(servers.map(({ address, name }) => hostAt(address, name)))
  return say`${names} ${still ? 'still ' : ''}${plural(servers.length, 'has', 'have')}`
}

/** Evaluates a connection that has only read the certificate. */
export function judgeSample(
  attempt: ServiceAttempt,
  options: HttpGiven | TcpGiven,
  about: ProblemSubjects,
): AttemptVerdict {
  const server = describeServer(attempt.endpoint, about)
  if (attempt.trouble !== undefined) return judgeFailure(server, attempt, attempt.trouble, options)
  return judgeCertificate(server, attempt, options) ?? { finding: state('OK', attempt.endpoint), reason: '' }
}

const findServer = inspect(
  'If the VIP has real servers, add --realserver RIP for each, or --config FILE, to see which one it is',
)
const findProcess = inspect(
  'On the active director, look for an old process of the service, or a backend with an old certificate',
)

/**
 * Adds what `samples`, the extra connections through the VIP that only read the certificate, have seen.
 * A single connection only sometimes reaches the one real server that has an old certificate, or no TLS at all.
 * `asked` are the test requests, and `answered` is their result.
 */
export function judgeSamples(
  vip: TestedService,
  answered: Finding,
  asked: readonly AttemptVerdict[],
  samples: readonly AttemptVerdict[],
  limits: ServiceOptions,
): Finding {
  if (samples.length === 0) return answered
  const advice = [limits['on-directors'] ? findProcess : findServer]
  const all = [...asked, ...samples]
  const text = countCertificates(
    all.filter(verdict => verdict.finding.state === 'OK' || hasBadCertificate(verdict)),
  )
  const [worstOne] = all
    .filter(hasBadCertificate)
    .toSorted((one, other) => severity(one.finding.state) - severity(other.finding.state))
  const evidence = withoutMetrics(answered)
  const hasOtherProblem = asked.some(verdict => hasFailed(verdict.finding) && !hasBadCertificate(verdict))
  if (text !== undefined && worstOne !== undefined) {
    const days = worstOne.finding.metrics.find(({ label }) => label === 'certificate_days')
    const finding = reportCertificates([worstOne], `${vip.name}: ${text}`, {
      about: vip.about,
      ...summarizeAttempts(all),
      actions: advice,
      metrics: answered.metrics.map(metric => (metric.label === days?.label ? days : metric)),
      children: hasOtherProblem ? [] : [evidence],
    })
    return hasOtherProblem ? group(`${vip.name} and its certificates`, [evidence, finding]) : finding
  }
  const isBroken = samples.some(({ finding }) => hasFailed(finding))
  if (answered.state !== 'OK' || !isBroken) return answered
  return { ...judgeShare(vip, all, limits, advice), metrics: answered.metrics }
}
