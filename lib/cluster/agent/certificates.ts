import type { ServiceAttempt, ServiceFacts } from '@lvs/checks/facts'
import type { ServiceOptions } from '@lvs/checks/options'
import type { FindingOf } from '@lvs/checks/rules'
import type { Call } from '@lvs/checks/runtime'
import { parseEndpoint } from '@lvs/host/addresses'
import { orderBy } from '@lvs/host/data'
import { findEarliestExpiry } from '@lvs/host/requests'
import type { Range } from '@lvs/plugin'
import { applyStates } from '@lvs/plugin/runner'
import { shorten } from '@lvs/plugin/text'
import type { CertificateChain } from '#wire/certificate.ts'
import type { Report } from '#wire/report.ts'
import { summarize } from '#wire/summarize.ts'

/** A threshold in days that only an expired certificate violates. */
const untilExpired: Range = { start: 0, end: Infinity, inside: false }

/**
 * Extracts the certificates and their expiry from the facts of check_vip_service, whose result only names the worst problem.
 * Without --certificate, it only returns the first expiry. If one expires soon, `withoutWarning` is the result that the
 * check would have if only expired certificates counted.
 */
export function summarizeCertificates(
  call: Call,
  facts: unknown,
): Pick<Report, 'certificateEnd' | 'certificates'> {
  if (call.check.name !== 'check_vip_service' || facts === undefined) return {}
  const { vip, realServers, certificates = [], handshakes = [] } = facts as ServiceFacts<ServiceAttempt>
  const all: ServiceAttempt[] = [...vip, ...realServers, ...certificates, ...handshakes]
  const first: CertificateChain | undefined = findFirstToExpire(all)
  const { certificate: days, state } = call.values as unknown as Partial<ServiceOptions>
  if (days === undefined) return first ? { certificateEnd: first.end } : {}
  const isExpiring: boolean = all.some(
    attempt => (findTls(attempt)?.daysLeft ?? Infinity) < days.warning.start,
  )
  const lenient = { ...call.values, certificate: { warning: untilExpired, critical: untilExpired } }
  const direct = [...realServers, ...handshakes.filter(({ isVip }) => !isVip)]
  const rest = isExpiring
    ? summarize(applyStates(call, call.mode.judge(facts, lenient) as FindingOf))
    : undefined
  return {
    certificateEnd: first?.end,
    certificates: {
      limits: {
        warning: days.warning.start,
        critical: days.critical.start,
        state: state?.findLast(({ rule }) => rule === 'certificate-expires')?.state,
      },
      vip: findFirstToExpire([...vip, ...certificates, ...handshakes.filter(({ isVip }) => isVip)]),
      realServers: [...Map.groupBy(direct, ({ endpoint }) => endpoint)].map(([endpoint, attempts]) => ({
        address: parseEndpoint(endpoint)?.host ?? endpoint,
        chain: findFirstToExpire(attempts),
      })),
      withoutWarning: rest && { state: rest.state, problems: rest.problems, observed: rest.observed },
    },
  }
}

function findTls({ connection, firstConnection = connection }: ServiceAttempt) {
  const tls = firstConnection?.tls
  return tls && { ...findEarliestExpiry(tls), subject: tls.subject, issuer: tls.expiringIssuer?.kind }
}

function findFirstToExpire(attempts: readonly ServiceAttempt[]): CertificateChain | undefined {
  return attempts
    .flatMap(attempt => findTls(attempt) ?? [])
    .map(({ subject, validTo, issuer }) => ({
      subject: shorten(subject, 64),
      end: Date.parse(validTo),
      issuer,
    }))
    .filter(({ end }) => Number.isFinite(end))
    .toSorted(orderBy(each => each.end))[0]
}
