import { describeDays } from '../../../core/days.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import { type Finding, state } from '../../../core/finding.ts'
import { worst } from '../../../core/state.ts'
import { joinWords } from '../../../core/text.ts'
import type { TlsFacts } from '../../../probe/net/connection-facts.ts'
import type { Verdict } from './verdict.ts'

const rules = ['certificate-expires', 'certificate-untrusted']

/** Only its certificate is wrong. */
export function hasBadCertificate({ finding, tls }: Verdict): boolean {
  return finding.state !== 'OK' && tls !== undefined && rules.includes(finding.rule ?? '')
}

/**
 * The certificates of the real servers are the problem, and nothing else. Often a renewed one was not copied to all of them. The
 * health checks of keepalived accept every certificate, so these real servers still get clients. Which of them the connections
 * through the VIP have reached makes no difference.
 */
export function judgeCertificates(
  vip: readonly Verdict[],
  realServers: readonly (Verdict & { readonly name: string })[],
): Finding | undefined {
  const bad = realServers.filter(hasBadCertificate)
  const good = realServers.filter(({ finding }) => finding.state === 'OK')
  const [first] = bad
  const isAll = [...vip, ...realServers].every(each => each.finding.state === 'OK' || hasBadCertificate(each))
  if (first === undefined || !isAll) return undefined
  const parts = [...Map.groupBy(bad, describe)].map(
    ([what, alike]) => `${hasOf(alike, good.length > 0)} ${what}`,
  )
  const hosts = joinWords(bad.map(({ name }) => parseEndpoint(name)?.host ?? name))
  const [text, hint] =
    good.length === 0
      ? [parts.join(', '), `Renew the certificate, copy it to ${hosts}, and reload the service there`]
      : [
          `${parts.join(', ')}, but ${good.length > 3 ? `the other ${good.length} have` : hasOf(good)} a valid one`,
          `Copy the valid certificate to ${hosts}, and reload the service there`,
        ]
  return state(worst(bad.map(({ finding }) => finding.state)), text, { rule: first.finding.rule, hint })
}

function describe({ tls, reason, finding }: Verdict): string {
  if (finding.rule !== 'certificate-expires' || tls === undefined)
    return `a certificate that clients reject (${reason})`
  return `a certificate that ${describeEnd(tls)}`
}

/** `expired 3 days ago` */
function describeEnd({ daysLeft }: TlsFacts): string {
  return daysLeft < 0 ? `expired ${describeDays(-daysLeft)} ago` : `expires in ${describeDays(daysLeft)}`
}

/** `192.0.2.21:443 has`, `192.0.2.21:443 and 192.0.2.22:443 have` */
function hasOf(servers: readonly { readonly name: string }[], still = false): string {
  return `${joinWords(servers.map(({ name }) => name))} ${still ? 'still ' : ''}${servers.length === 1 ? 'has' : 'have'}`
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
