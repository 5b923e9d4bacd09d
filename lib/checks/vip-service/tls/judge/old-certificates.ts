import { elsewhere, fix } from '../../../../core/action.ts'
import { parseEndpoint } from '../../../../core/endpoint.ts'
import type { About, Finding, ProblemFacts } from '../../../../core/finding.ts'
import { hostAt, joinPhrases, listPhrases, type Phrase, say } from '../../../../core/phrase.ts'
import { worst } from '../../../../core/state.ts'
import { joinWords, plural } from '../../../../core/text.ts'
import type { RealServerVerdict, Verdict } from '../../connection/judge.ts'
import { report } from '../../rules.ts'
import { describeEnd } from './certificate.ts'

const rules = ['certificate-expires', 'certificate-untrusted']

/** Only its certificate is wrong. */
export function hasBadCertificate({ finding, tls }: Verdict): boolean {
  return finding.state !== 'OK' && tls !== undefined && rules.includes(finding.rule ?? '')
}

/** Reports bad certificates under the rule of the first one. */
export function reportCertificates(
  bad: readonly Verdict[],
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
 * The certificates of the real servers are the problem, and nothing else. Often a renewed one was not copied to all of them. The
 * health checks of keepalived accept every certificate, so these real servers still get clients. Which of them the connections
 * through the VIP have reached makes no difference.
 */
export function judgeCertificates(
  vip: readonly Verdict[],
  realServers: readonly RealServerVerdict[],
  about: About,
): Finding | undefined {
  const bad = realServers.filter(hasBadCertificate)
  const good = realServers.filter(({ finding }) => finding.state === 'OK')
  const isAll = [...vip, ...realServers].every(each => each.finding.state === 'OK' || hasBadCertificate(each))
  if (bad.length === 0 || !isAll) return undefined
  const parts = [...Map.groupBy(bad, describe)].map(
    ([what, alike]) => say`${hasOf(alike, good.length > 0)} ${what}`,
  )
  const hosts = joinWords(bad.map(({ name }) => parseEndpoint(name)?.host ?? name))
  const [text, hint] =
    good.length === 0
      ? [joinPhrases(parts, ', '), `Renew the certificate, copy it to ${hosts}, and reload the service there`]
      : [
          say`${joinPhrases(parts, ', ')}, but ${good.length > 3 ? `the other ${good.length} have` : hasOf(good)} a valid one`,
          `Copy the valid certificate to ${hosts}, and reload the service there`,
        ]
  const isRejected = ({ finding, tls }: Verdict) =>
    finding.rule === 'certificate-untrusted' || (tls?.daysLeft ?? 0) < 0
  const rejected = bad.filter(isRejected).length
  return reportCertificates(bad, text, {
    about: { ...about, realServers: [...new Set(bad.map(({ address }) => address))] },
    clients: rejected === 0 ? 'nothing yet' : rejected === realServers.length ? 'all fail' : 'some fail',
    values: vip.length > 1 ? { connections: vip.length, failed: vip.filter(hasBadCertificate).length } : {},
    actions: [elsewhere(fix(hint))],
  })
}

function describe({ tls, reason, finding }: Verdict): string {
  if (finding.rule !== 'certificate-expires' || tls === undefined)
    return `a certificate that clients reject (${reason})`
  return `a certificate that ${describeEnd(tls)}`
}

/** `192.0.2.21:443 has`, `192.0.2.21:443 and 192.0.2.22:443 have` */
function hasOf(servers: readonly RealServerVerdict[], still = false): Phrase {
  const names = listPhrases(servers.map(({ address, name }) => hostAt(address, name)))
  return say`${names} ${still ? 'still ' : ''}${plural(servers.length, 'has', 'have')}`
}

/** `1 of 2 certificates expired 3 days ago`; undefined if all connections got the same one, or if something else is wrong too. */
export function countCertificates(verdicts: readonly Verdict[]): string | undefined {
  const identify = ({ tls }: Verdict) => `${tls?.subject} ${tls?.issuer} ${tls?.validFrom} ${tls?.validTo}`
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
