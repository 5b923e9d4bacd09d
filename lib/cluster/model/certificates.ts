/**
 * Collects the TLS certificates of a snapshot for the cluster model: at the VIPs, on real servers and directors, and of
 * websites.
 */

import { groupAlike } from '@lvs/host/data'
import type { State } from '@lvs/plugin'
import { AddressIndex } from '#load/plan/address-index.ts'
import type { Certificate, CertificateChain } from '#wire/certificate.ts'
import type { VirtualService } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import type { DirectAnswer, Snapshot } from '#wire/snapshot.ts'
import { findLimits, isExpiring } from '#wire/website-answers.ts'

/** For this many days, a saved certificate stands in for one that no check can see. After that, it may have been renewed. */
export const savedDays: number = 3
export const dayMs: number = 86_400_000

/**
 * Lists the certificates of each service that has expiry thresholds: at its VIP, on its real servers, and on the directors that
 * serve it. An entry without `chain` is one that no check has seen. `chosen` is the state from --state.
 */
export function listCertificates(snapshot: Snapshot, chosen?: State): Certificate[] {
  const { layout, reports, ended, lastCertificates = [] } = snapshot
  const saved: Certificate[] = lastCertificates.filter(each => stillCounts(each, snapshot))
  // `snapshot.problem` means that this run could check nothing.
  if (snapshot.problem !== undefined) return saved
  const requests = reports.filter(({ check }) => check === 'check_vip_service')
  if (saved.length === 0 && !requests.some(({ certificates }) => certificates)) return []
  const index = new AddressIndex(layout)
  const savedByService = Map.groupBy(saved, ({ service }) => service)
  return requests.flatMap(({ certificates, state, ...report }): Certificate[] => {
    const service = index.serviceOf(report)
    if (service === undefined) return []
    const earlier: Certificate[] = savedByService.get(service.key) ?? []
    // A check without a result keeps the saved certificates. Any other one without `certificates` has no expiry thresholds.
    if (certificates === undefined) return state === 'UNKNOWN' ? earlier : []
    const { vip, realServers } = certificates
    const limits = { ...certificates.limits, ...(chosen && { state: chosen }) }
    const places: CertificateAtHost[] = [
      { chain: vip },
      ...realServers.map(({ address, chain }) => ({ host: index.nameOf(address), chain })),
      ...listOnDirectors(service, vip, snapshot),
    ]
    return places.map(({ host, chain }) => {
      const standIn = chain === undefined ? earlier.find(each => each.host === host) : undefined
      return { service: service.key, host, chain, time: ended, ...standIn, limits }
    })
  })
}

/**
 * True if a saved certificate may stand in for one that cannot be seen. `time` is when a check has last seen it.
 * One that reaches its warning threshold within `savedDays` of that time stands in until --confirm-repair (`confirmed`).
 */
function stillCounts({ chain, time, limits }: Certificate, { ended, occurrences }: Snapshot): boolean {
  if (chain === undefined) return false
  const isNearExpiry: boolean = chain.end - time < (limits.warning + savedDays) * dayMs
  return isNearExpiry ? time > (occurrences?.confirmed ?? 0) : Math.abs(ended - time) < savedDays * dayMs
}

export function listAllCertificates(snapshot: Snapshot, chosen?: State): Certificate[] {
  return [...listCertificates(snapshot, chosen), ...listWebsiteCertificates(snapshot, chosen)]
}

/** Lists each certificate of the websites once for each place, with the first name that it serves. */
function listWebsiteCertificates({ websites, ended }: Snapshot, chosen?: State): Certificate[] {
  const all = (websites?.visits ?? []).flatMap(({ service, standby, name, answer }): Certificate | [] => {
    // `isForeign`: the certificate is meant for other names, as the default one of a proxy is.
    if (answer?.certificate === undefined || answer.certificate.isForeign) return []
    // Skip a saved response whose certificate has only reached the threshold since: it may have been renewed.
    if (isExpiring(answer, ended) && !isExpiring(answer, answer.time)) return []
    const { subject, end, issuer } = answer.certificate
    const limits = { ...findLimits(answer.certificate), state: chosen }
    return { service, host: standby, website: name, limits, chain: { subject, end, issuer }, time: ended }
  })
  const identify = ({ service, host, chain }: Certificate): string =>
    `${service} ${host} ${chain?.subject} ${chain?.end}`
  return groupAlike(all, identify).map(([first]) => first)
}

type CertificateAtHost = Pick<Certificate, 'host' | 'chain'>

/** Lists the certificate of each director for a service that a proxy on the directors serves. Only IPVS has a `scheduler`. */
function listOnDirectors(
  { key, scheduler }: VirtualService,
  ofVip: CertificateChain | undefined,
  { layout, views, direct = [] }: Snapshot,
): CertificateAtHost[] {
  if (scheduler !== undefined) return []
  return layout.directors.flatMap(({ name: host }): CertificateAtHost | CertificateAtHost[] => {
    // `direct` has the response of each director at its own address. It only shows the expiry time, so the VIP lends its subject.
    const end = direct.find(each => each.host === host && each.key === key)?.certificateEnd
    if (end !== undefined)
      return { host, chain: end === ofVip?.end ? ofVip : { subject: ofVip?.subject ?? '', end } }
    const services = views.find(view => view.host === host)?.services
    const own = services?.find(service => service.key === key)
    // Omit a director without this service, and the VIP owner, whose certificate the VIP shows. Any other one is unseen.
    return services !== undefined && (own === undefined || own.isHeld) ? [] : { host }
  })
}

/**
 * For `--certificates ignore`: returns the snapshot as it would be if no certificate were about to expire.
 * An expired one stays a fault. Returns the same object if no certificate is about to expire.
 */
export function ignoreExpiring(snapshot: Snapshot): Snapshot {
  const forgiveReport = (each: Report): Report => {
    // The check has also sent the result that it would have had if only an expired certificate counted.
    const withoutWarning = each.certificates?.withoutWarning
    return withoutWarning === undefined
      ? each
      : { ...each, ...withoutWarning, observed: withoutWarning.observed }
  }
  const forgiveAnswer = (each: DirectAnswer): DirectAnswer => {
    const { problem, ...withoutProblem } = each
    const isWarning: boolean = problem?.rule === 'certificate-expires' && !problem.doesHurt
    // Keep a warning without an expiry date, because listCertificates() could not report that certificate instead.
    return isWarning && each.certificateEnd !== undefined ? withoutProblem : each
  }
  const { websites } = snapshot
  const hasExpiring = websites?.visits.some(({ answer }) => answer && isExpiring(answer, answer.time))
  const hasWarning: boolean =
    snapshot.reports.some(each => forgiveReport(each) !== each) ||
    snapshot.direct?.some(each => forgiveAnswer(each) !== each) === true
  if (!hasExpiring && !hasWarning) return snapshot
  return {
    ...snapshot,
    reports: snapshot.reports.map(forgiveReport),
    direct: snapshot.direct?.map(forgiveAnswer),
    websites: websites && hasExpiring ? { ...websites, ignoresExpiring: true } : websites,
  }
}
