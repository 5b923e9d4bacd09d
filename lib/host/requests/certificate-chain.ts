/** Follows the chain of a server's certificate to the roots of the system, and finds when it expires. */

import { X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import { type DetailedPeerCertificate, getCACertificates, type TLSSocket } from 'node:tls'
import type { Deadline } from '@lvs/plugin'
import { months } from '#data/days.ts'
import type { TlsFacts } from './connection-facts.ts'
import type { TlsRequest } from './target.ts'

let roots: string | undefined

/** A server may send hundreds of certificates, but real chains have at most five. */
const maxChainLength = 12

export function findExpiringIssuer(
  secured: TLSSocket,
  certificate: DetailedPeerCertificate,
  { ca }: TlsRequest,
  deadline: Deadline,
): TlsFacts['expiringIssuer'] {
  // The chain of Node shows whether the search is necessary, which has to read all roots.
  const expires = Date.parse(certificate.valid_to)
  if (!listIssuers(certificate).some(issuer => Date.parse(issuer.valid_to) < expires)) return undefined
  const own = secured.getPeerX509Certificate()
  if (own === undefined) return undefined
  const end = findChainEnd(own, listIssuers(own), parseRoots(ca ?? systemRoots()))
  if (!expiresBefore(end, own)) return undefined
  return {
    kind: end.subject === end.issuer ? 'root' : 'intermediate',
    subject: nameOf(end.toLegacyObject().subject),
    validTo: isoDate(end.validTo),
    daysLeft: (Date.parse(end.validTo) - deadline.today()) / 86_400_000,
  }
}

function listIssuers<T extends { readonly issuerCertificate?: T | undefined }>(certificate: T): T[] {
  const issuers: T[] = []
  for (
    let at = certificate.issuerCertificate;
    at && issuers.length < maxChainLength;
    at = at.issuerCertificate
  )
    if (issuers.includes(at)) break
    else issuers.push(at)
  return issuers
}

let parsedRoots: { readonly text: string; readonly certificates: readonly X509Certificate[] } | undefined

function parseRoots(text: string): readonly X509Certificate[] {
  if (parsedRoots?.text === text) return parsedRoots.certificates
  const blocks = new Set(text.match(/-----BEGIN [A-Z ]*CERTIFICATE-----[^-]*-----END [A-Z ]*-----/g))
  const certificates = [...blocks].flatMap(block => {
    try {
      return new X509Certificate(block)
    } catch {
      // OpenSSL does not trust it either.
      return []
    }
  })
  parsedRoots = { text, certificates }
  return certificates
}

/** A path from the certificate of a server towards a root. */
interface Path {
  readonly last: X509Certificate
  /** The certificate of this path that expires first. */
  readonly end: X509Certificate
}

/**
 * Returns the certificate whose expiry makes clients reject the server.
 * Clients need only one valid path to a root that they trust.
 * So a superfluous or cross-signed certificate has no effect, as long as another path lasts longer.
 * `sent` are the other certificates that the server has sent, and `trusted` are those of this host.
 */
function findChainEnd(
  certificate: X509Certificate,
  sent: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): X509Certificate {
  const unused = new Set([...trusted, ...sent])
  const paths: Path[] = [{ last: certificate, end: certificate }]
  let untrusted: X509Certificate | undefined
  // The path that lasts longest comes first.
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    const { last, end } = path
    const isRoot = last.subject === last.issuer && last.checkIssued(last)
    if (isRoot && trusted.includes(last)) return end
    const issuers = [...unused].filter(
      x509Certificate => last.checkIssued(x509Certificate) && last.verify(x509Certificate.publicKey),
    )
    if (issuers.length === 0) untrusted ??= end
    for (const issuer of issuers) {
      unused.delete(issuer)
      paths.push({ last: issuer, end: expiresBefore(issuer, end) ? issuer : end })
    }
    paths.sort((one, other) => Date.parse(one.end.validTo) - Date.parse(other.end.validTo))
  }
  return untrusted ?? certificate
}

function expiresBefore(one: X509Certificate, other: X509Certificate): boolean {
  return Date.parse(one.validTo) < Date.parse(other.validTo)
}

/** The root certificates of Node and of the system, as one PEM text. */
export function systemRoots(): string {
  roots ??= [...getCACertificates('default'), ...readSystemRoots()].join('\n')
  return roots
}

/**
 * Reads the root certificates of the system, if one of OpenSSL's locations exists.
 * On a host without certificates, Node would print a warning on stderr.
 */
function readSystemRoots(): string[] {
  const { SSL_CERT_DIR = '/etc/ssl/certs', SSL_CERT_FILE = '/etc/ssl/cert.pem' } = process.env
  const places: string[] = [...SSL_CERT_DIR.split(':'), SSL_CERT_FILE]
  return places.some(path => existsSync(path)) ? getCACertificates('system') : []
}

export function nameOf(name: DetailedPeerCertificate['subject'] | undefined): string {
  const shown: unknown = name?.CN ?? name?.O ?? ''
  return String(Array.isArray(shown) ? shown.join(', ') : shown)
}

/** Converts OpenSSL's `Jan  2 03:04:05 2026 GMT` to RFC 3339. A Date would load the time zones, which cost 1 MB. */
export function isoDate(printed = ''): string {
  const [name = '', day = '', time = '', year = ''] = printed.split(' ').filter(word => word !== '')
  const month = months.indexOf(name) + 1
  if (month === 0) return ''
  return `${year.padStart(4, '0')}-${`${month}`.padStart(2, '0')}-${day.padStart(2, '0')}T${time.slice(0, 8)}Z`
}
