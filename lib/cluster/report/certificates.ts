/**
 * Writes the result of `check_lvs_cluster --certificates only`. A certificate with a `time` before the end of the run is a saved
 * one that this run could not see. One without a `chain` was never seen. One without a `host` is that of the VIP.
 */

import { formatEndpoint, shortenKey } from '@lvs/host/addresses'
import { describeAge, describeDaysLeft, groupAlike, type NonEmpty, orderBy } from '@lvs/host/data'
import { type Action, fix, inspect, runCommand } from '@lvs/host/findings'
import { type State, severity, state } from '@lvs/plugin'
import { joinWords, mentionGaps } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { writeCommandLine } from '#load/options/command-line.ts'
import { dayMs } from '#model/certificates.ts'
import type { Cluster } from '#model/cluster.ts'
import { adviseConfirmation } from '#model/evaluate/traffic/actions.ts'
import { adviseReload } from '#model/group/renewals.ts'
import { castToKnownValues, type Finding } from '#rules/findings.ts'
import type { Certificate, CertificateChain } from '#wire/certificate.ts'
import { sanitizeForNotification } from './notifications/format.ts'

const maxListed: number = 20

export interface RatedCertificate extends Certificate {
  readonly chain: CertificateChain
  readonly days: number
  readonly state: State
}

/**
 * Rates the certificates that a check has seen by the days that they have left, worst first.
 * `limits` has the thresholds in days, and the state that the user has chosen for the rule, if any.
 */
export function rateCertificates({ certificates, ended }: Cluster): RatedCertificate[] {
  const rated = certificates.flatMap(({ chain, ...each }): RatedCertificate[] => {
    if (chain === undefined) return []
    const { warning, critical, state: chosenState } = each.limits
    const days: number = (chain.end - ended) / dayMs
    const level: State = days < critical ? 'CRITICAL' : days < warning ? 'WARNING' : 'OK'
    return [{ ...each, chain, days, state: level === 'OK' ? level : (chosenState ?? level) }]
  })
  return rated.toSorted(
    orderBy(
      each => severity(each.state),
      each => each.days,
    ),
  )
}

/**
 * Returns the verdict for `--certificates only`. Its first line is the whole notification. It reports the expiring certificates.
 * Without any, it is UNKNOWN if the certificate of a service was never seen on any host.
 * Otherwise it is OK, and names the next one.
 */
export function judgeCertificates(cluster: Cluster): Finding {
  const rated: RatedCertificate[] = rateCertificates(cluster)
  // Count a certificate once if both the request of a service and that of one of its websites have met it.
  const ofServices = new Set(
    rated.flatMap(({ service, website, chain }) => (website ? [] : `${service} ${chain.end}`)),
  )
  const distinct = rated.filter(
    ({ service, website, chain }) => !website || !ofServices.has(`${service} ${chain.end}`),
  )
  const expiring = groupAlike(distinct, ({ service, website }) => `${service} ${website}`).filter(
    ([{ state }]) => state !== 'OK',
  )
  const [worst, ...others] = expiring
  if (worst !== undefined) {
    const more: string = others.length === 0 ? '' : ` (and ${others.length} more)`
    const children = others.slice(0, maxListed).map(other => reportExpiring(other, cluster))
    return { ...reportExpiring(worst, cluster, more), children }
  }
  const seenServices = new Set(rated.flatMap(({ service, website }) => (website ? [] : service)))
  const neverSeen: Certificate[] = cluster.certificates.filter(({ chain }) => chain === undefined)
  const [soonest] = rated.toSorted((one, other) => one.days - other.days)
  const unseen = neverSeen.find(({ service }) => !seenServices.has(service))
  if (soonest === undefined || unseen !== undefined) {
    const subject: string = unseen ? `the certificate of ${namePlace(unseen, cluster)}` : 'any certificate'
    const status: string = writeCommandLine('status', cluster.naming)
    return state('UNKNOWN', sanitizeForNotification(`The check cannot see ${subject}`), {
      actions: [inspect('Look for the reason on the monitoring host', status)],
    })
  }
  const saved: RatedCertificate[] = rated.filter(({ time }) => time !== cluster.ended)
  const gaps: string[] = [...saved, ...neverSeen].map(each => each.host ?? namePlace(each, cluster))
  const next: string = `${nameCertificate(soonest, cluster)} ${describeEnd(soonest, cluster)}`
  const text: string = `No certificate needs a renewal yet. The ${next}`
  const past: string = `The check cannot see a certificate now. The last known ${next}`
  return saved.length === rated.length
    ? state('OK', sanitizeForNotification(past))
    : state('OK', sanitizeForNotification(text + mentionGaps(uniq(gaps))))
}

/**
 * Reports an expiring certificate. `certificates` are those of one service or website on all its hosts, worst first.
 * The fix is a reload if a renewed file waits for one, or else a copy from a host that has the new one, or else a renewal.
 */
function reportExpiring(certificates: NonEmpty<RatedCertificate>, cluster: Cluster, more = ''): Finding {
  const [worst] = certificates
  const alike: RatedCertificate[] = certificates.filter(({ chain }) => chain.end === worst.chain.end)
  const hosts: string[] = alike.flatMap(({ host }) => host ?? [])
  const renewed: RatedCertificate[] = certificates.filter(
    certificate => certificate.state === 'OK' && certificate.time === cluster.ended,
  )
  const source: string = renewed.find(({ host }) => host)?.host ?? 'the active server'
  // Some hosts have the new certificate already, and these were forgotten.
  const isForgotten: boolean = hosts.length > 0 && renewed.length > 0
  const [service] = cluster.index.findServices(worst.service)
  const serving: string[] = alike.flatMap(({ host }) => host ?? cluster.findVip(service?.vip).holders)
  const reload = adviseReload(worst.service, worst.website ?? service?.request?.host, serving, cluster)
  const action: Action =
    reload ??
    fix(
      isForgotten
        ? `Copy the newer one from ${source}, and reload the service`
        : `${worst.chain.issuer ? 'Get a new chain from the issuer' : 'Renew it'}, and reload the service`,
    )
  const latest: RatedCertificate = alike.reduce((one, other) => (other.time > one.time ? other : one))
  // The text only names the hosts if others have another certificate.
  const name: string = nameCertificate(worst, cluster, alike.length < certificates.length ? hosts : [])
  const text: string = `The ${name} ${describeEnd(latest, cluster)}${more}. ${action.text}`
  return {
    ...state(worst.state, sanitizeForNotification(text)),
    actions: [
      ...(reload?.command ? [runCommand(reload.command)] : []),
      ...(latest.time === cluster.ended ? [] : [adviseConfirmation('you have renewed it', cluster)]),
    ],
    rule: 'certificate-expires',
    about: { services: [worst.service], ...(worst.website && { websites: [worst.website] }) },
    clients: worst.days < 0 ? 'unknown' : 'nothing yet',
    values: castToKnownValues({ daysLeft: Math.floor(worst.days) }),
  }
}

/**
 * Names a certificate, such as `certificate of www.example.com at 192.0.2.10:443` or
 * `root certificate of www.example.com on web2`.
 * `issuer` is `intermediate` or `root` if that certificate expires before the server's own. `subject` may be empty.
 */
function nameCertificate(
  certificate: RatedCertificate,
  cluster: Cluster,
  hosts: readonly string[] = [],
): string {
  const { subject, issuer } = certificate.chain
  const place: string = namePlace(certificate, cluster)
  const owner: string = (issuer ? subject : (certificate.website ?? subject)) || place
  const where: string = hosts.length > 0 ? ` on ${joinWords(hosts, 3)}` : subject && ` at ${place}`
  return `${issuer ? `${issuer} ` : ''}certificate of ${owner}${where}`
}

function namePlace({ service }: Certificate, { index }: Cluster): string {
  const [{ vip, port } = {}] = index.findServices(service)
  return vip === undefined ? shortenKey(service) : formatEndpoint(vip, port)
}

function describeEnd({ days, time }: RatedCertificate, { ended }: Cluster): string {
  const end: string = describeDaysLeft(days)
  return time === ended ? end : `${end}, as seen ${describeAge((ended - time) / 1000)} ago`
}
