/** Evaluates the certificates of all servers and names together, so that one certificate is one problem. */

import { parseAddress, parseEndpoint } from '@lvs/host/addresses'
import { elsewhere, fix, hostAt, orElse, type ProblemSubjects } from '@lvs/host/findings'
import { findEarliestExpiry, type TlsFacts } from '@lvs/host/requests'
import { group, type Metric, type Range } from '@lvs/plugin'
import { joinWords, type Phrase, plural, quote, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { describeServer, hostOf } from '../../connection/judge.ts'
import type { Handshake, ServiceAttempt, ServiceFacts } from '../../facts.ts'
import type { ServiceOptions } from '../../options.ts'
import { report } from '../../rules.ts'
import type { TestedService } from '../../vip/judge/connections.ts'
import { describeEnd, judgeCertificate } from './certificate.ts'

type Facts = ServiceFacts<ServiceAttempt>

/** A connection that has shown a certificate. */
interface SeenCertificate extends Handshake {
  readonly tls: TlsFacts
}

const untilExpired: Range = { start: 0, end: Infinity, inside: false }

/**
 * Returns the options for the requests. `handshakes` are the extra connections of --certificate-server and --certificate-name.
 * With them, `addCertificates` alone reports what expires soon.
 */
export function withoutExpiry<Options extends ServiceOptions>(options: Options, facts: Facts): Options {
  if (facts.handshakes === undefined || options.certificate === undefined) return options
  return { ...options, certificate: { warning: untilExpired, critical: untilExpired } }
}

/**
 * Adds the certificates to `service`, the result of the requests. That comes first, so an outage is in the first line.
 * `isCausedByCertificates` means that the requests have no other problem than a certificate.
 */
export function addCertificates(
  service: Finding,
  isCausedByCertificates: boolean,
  vip: TestedService,
  facts: Facts,
  options: ServiceOptions,
): Finding {
  const seen = listCertificates(facts)
  const issuers = reportUnknownIssuers(seen, vip)
  const title = `${vip.name} and its certificates`
  if (facts.handshakes === undefined)
    return issuers.length === 0 ? service : group(title, [service, ...issuers])
  const judged = seen.map(each => ({
    ...each,
    expiry: judgeCertificate(describeServer(each.endpoint, vip.about), each, options)?.finding,
  }))
  const isRejected = ({ trouble, tls }: SeenCertificate): boolean =>
    trouble !== undefined || findEarliestExpiry(tls).daysLeft < 0
  // All clients fail if each certificate for the main name is rejected. Only those of --certificate-name have a `name`.
  const isOutage = seen.every(each => each.name !== undefined || isRejected(each))
  const bad = judged.flatMap(each => {
    const { tls, trouble, expiry } = each
    const expires = expiry && expiry.state !== 'OK' && (!trouble || findEarliestExpiry(tls).daysLeft < 0)
    if (expires) return { ...each, key: `${tls.subject} ${describeEnd(tls)}` }
    return trouble ? { ...each, key: trouble.text, expiry: undefined } : []
  })
  const problems = [...Map.groupBy(bad, ({ key }) => key).values()].flatMap(alike => {
    const [first] = alike
    if (first === undefined) return []
    const { tls, trouble, expiry } = first
    const { has, about } = describeServers(alike, vip)
    const names = uniq(alike.map(({ name = facts.serverName ?? '' }) => name))
    const name =
      joinWords(
        names.filter(each => parseAddress(each) === undefined),
        2,
      ) || quote(tls.subject)
    const clients = !isRejected(first) ? 'nothing yet' : isOutage ? 'all fail' : 'some fail'
    const actions = (expiry?.actions ?? [trouble?.hint ?? []].flat().slice(0, 1)).map(elsewhere)
    if (expiry === undefined)
      return report(
        'certificate-untrusted',
        say`${has} an invalid certificate for ${name}: ${trouble?.text ?? ''}`,
        {
          about,
          clients,
          actions,
          values: { reason: 'certificate-untrusted' },
        },
      )
    return report('certificate-expires', say`${has} a certificate for ${name} that ${describeEnd(tls)}`, {
      about,
      clients,
      actions,
      state: expiry.state,
      values: { reason: 'certificate-expires', ...expiry.values },
    })
  })
  const [first, ...others] = problems
  const rest = withoutDays(service)
  // If bad certificates are why the requests fail, those failures become the evidence of the first certificate problem.
  const parts =
    first && isCausedByCertificates && service.state !== 'OK'
      ? [{ ...first, children: [rest] }, ...others]
      : [rest, ...problems]
  const metrics: Metric[] = judged.flatMap(({ expiry }) => expiry?.metrics ?? []).slice(0, 1)
  const all = [...parts, ...issuers]
  const [only = rest] = all
  if (all.length === 1) return { ...only, metrics: [...only.metrics, ...metrics] }
  return group(title, all, { metrics })
}

/** Lists the certificates of all connections before any redirect, the one that expires first at the beginning. */
function listCertificates({
  vip,
  certificates = [],
  realServers,
  handshakes = [],
}: Facts): SeenCertificate[] {
  const requests = [...vip, ...certificates].map(each => ({ ...each, isVip: true }))
  return [...requests, ...realServers.map(each => ({ ...each, isVip: false })), ...handshakes]
    .flatMap(({ firstConnection, connection, trouble, ...each }) => {
      const first = firstConnection ?? connection
      const rejection = firstConnection === undefined && trouble?.kind === 'untrusted' ? trouble : undefined
      return first?.tls ? { ...each, connection: first, tls: first.tls, trouble: rejection } : []
    })
    .toSorted((one, other) => findEarliestExpiry(one.tls).daysLeft - findEarliestExpiry(other.tls).daysLeft)
}

/** Names the real servers that have this certificate, or else the VIP, which only shows the certificate of one of them. */
function describeServers(
  alike: readonly SeenCertificate[],
  vip: TestedService,
): { has: Phrase; about: ProblemSubjects } {
  const direct = alike.filter(({ isVip }) => !isVip)
  if (direct.length === 0) return { has: `${vip.name} has`, about: vip.about }
  const servers = [
    ...new Map(direct.map(({ endpoint, connection }) => [endpoint, connection?.address ?? hostOf(endpoint)])),
  ].toSorted()
  const names = listPhrases(
    servers.map(([endpoint, address]) => hostAt(address, endpoint)),
    2,
  )
  return {
    has: say`${names} ${plural(servers.length, 'has', 'have')}`,
    about: { ...vip.about, realServers: uniq(servers.map(([, address]) => address)) },
  }
}

/** Reports the issuers that --any-name has accepted. The hints need no quotes, because Nagios removes them. */
function reportUnknownIssuers(seen: readonly SeenCertificate[], vip: TestedService): Finding[] {
  const unknown = seen.filter(({ tls }) => tls.hasUnknownIssuer)
  const tls = unknown[0]?.tls
  if (tls === undefined) return []
  const { has, about } = describeServers(unknown, vip)
  const address = vip.about.vips?.[0] ?? ''
  const key = `${address}${address.includes(':') ? ' ' : ':'}${parseEndpoint(vip.endpoint)?.port}`
  const declare = (condition: string, option: string): string =>
    `If ${condition}, add to the site file, and generate the objects again: services: { ${key}: { options: { ${option} } } }`
  const what =
    tls.issuer === tls.subject
      ? `a self-signed certificate for ${quote(tls.subject)}`
      : `a certificate for ${quote(tls.subject)} from the unknown issuer ${quote(tls.issuer)}`
  const actions = [
    fix(declare('clients trust this issuer', 'ca-cert: /path/to/ca.pem')),
    orElse(fix(declare('no client verifies it', 'no-verify: true'))),
  ]
  return [report('certificate-issuer-unknown', say`${has} ${what}`, { about, actions })]
}

function withoutDays(finding: Finding): Finding {
  const metrics = finding.metrics.filter(({ label }) => label !== 'certificate_days')
  return { ...finding, metrics, children: finding.children.map(withoutDays) }
}
