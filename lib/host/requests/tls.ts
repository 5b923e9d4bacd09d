/** Starts TLS on an open connection, verifies the server's certificate, and finds when its chain expires. */

import { X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import type { Socket } from 'node:net'
import {
  checkServerIdentity,
  connect as connectTls,
  createSecureContext,
  type DetailedPeerCertificate,
  getCACertificates,
  type PeerCertificate,
  type SecureContext,
  type TLSSocket,
} from 'node:tls'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { codeOf, quote, quoteWord } from '@lvs/plugin/text'
import { parseAddress } from '#addresses/address.ts'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { describeDays, months } from '#data/days.ts'
import { fix, type Hint, inspect, orElse } from '#findings/action.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Connection, ConnectionFacts, TlsFacts } from './connection-facts.ts'
import { explainSocketError, noAnswer } from './socket-error.ts'
import type { TlsRequest } from './target.ts'

/** Problems that other root certificates may solve. */
const issuerProblems = new Set([
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
])

/** The estimated garbage of one handshake. */
const handshakeBytes = 100_000

/**
 * Returns a cached TLS context with the keys, roots and versions of a request. Creating one takes time.
 * It fails if the client certificate or the CA file is invalid.
 */
export function prepareTlsContext(given: TlsRequest): Outcome<SecureContext> {
  const request: TlsRequest = given.usesAllRoots ? { ...given, ca: systemRoots() } : given
  const known = prepared.find(each => settings.every(name => each.request[name] === request[name]))
  if (known !== undefined) return known.context
  const context = makeContext(request)
  prepared = [{ request, context }, ...prepared.slice(0, 7)]
  return context
}

const settings = ['minVersion', 'maxVersion', 'ciphers', 'ca', 'certificate', 'key'] as const
/** The most recently created contexts. Connections share a context, because one with the roots of the system needs 2 MB. */
let prepared: readonly { request: TlsRequest; context: Outcome<SecureContext> }[] = []

function makeContext(request: TlsRequest): Outcome<SecureContext> {
  try {
    // OpenSSL ignores an invalid CA file, and then no server would be trusted.
    if (request.ca !== undefined) new X509Certificate(request.ca)
    return success(
      createSecureContext({
        minVersion: request.minVersion,
        maxVersion: request.maxVersion,
        ciphers: request.ciphers,
        ca: request.ca,
        // Each certificate of the file is trusted, also an intermediate one without its root.
        allowPartialTrustChain: request.ca !== undefined,
        cert: request.certificate,
        key: request.key,
      }),
    )
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    return failure('denied', `the client certificate or the CA file is invalid: ${quote(reason)}`)
  }
}

/**
 * Starts TLS on an open socket. Node's own root certificates are tried first, because they are in memory.
 * On 'issuer unknown', the caller must try again with those of the system, which take 100 ms to read.
 * `leave` closes the connection to a server that is not trusted.
 */
export async function upgradeToTls(
  plain: Connection,
  request: TlsRequest,
  context: SecureContext,
  deadline: Deadline,
  leave: (socket: Socket) => void,
): Promise<Outcome<Connection> | 'issuer unknown'> {
  const began = deadline.elapsed()
  const opened = await handshake(plain, request, context, deadline)
  if (!opened.ok) return opened
  const secured = opened.value
  const tlsMs = deadline.elapsed() - began
  const tls = describe(secured, request, deadline)
  countGarbage(handshakeBytes)
  const facts: ConnectionFacts = { ...plain.facts, tlsMs, tls }
  if (tls.problem === undefined || !request.verify) return success({ socket: secured, facts })
  leave(secured)
  // OpenSSL names only the last problem. With other roots, the path may not need an expired issuer.
  const code = problemCode(secured)
  const needsRoots = issuerProblems.has(code) || (code === 'CERT_HAS_EXPIRED' && tls.daysLeft > 0)
  if (request.ca === undefined && needsRoots) return 'issuer unknown'
  return failure('untrusted', tls.problem, tls.hint, facts)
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

let roots: string | undefined

export function startTls(socket: Socket, request: TlsRequest, context: SecureContext): TLSSocket {
  return connectTls({
    socket,
    secureContext: context,
    // One record of TLS. The types of Node lack this option.
    ...{ highWaterMark: 16_384 },
    // upgradeToTls() judges the certificate itself, so that it can be shown whatever is wrong with it.
    rejectUnauthorized: false,
    checkServerIdentity: (_, certificate) => checkName(request, certificate),
    servername: parseAddress(request.serverName) === undefined ? request.serverName : undefined,
    ...(request.protocols === undefined ? {} : { ALPNProtocols: [...request.protocols] }),
  })
}

/** Unlike Node, curl and browsers accept no wildcard such as `sh*.example.com`, and no common name beside addresses. */
function checkName(request: TlsRequest, certificate: PeerCertificate): Error | undefined {
  if (request.acceptsAnyName) return undefined
  const subjectaltname = certificate.subjectaltname?.replace(/(?<!DNS:)\*|\*(?!\.)/g, '?')
  const subject = subjectaltname?.includes('IP Address:') ? {} : certificate.subject
  return checkServerIdentity(request.serverName, { ...certificate, subject, subjectaltname })
}

async function handshake(
  plain: Connection,
  request: TlsRequest,
  context: SecureContext,
  deadline: Deadline,
): Promise<Outcome<TLSSocket>> {
  const secured = startTls(plain.socket, request, context)
  const expire = () => noAnswer(deadline, plain.facts)
  const closed = 'the server closed the connection during the TLS handshake'
  const outcome = await raceDeadline<Outcome<TLSSocket>>(deadline, expire, settle => {
    secured.on('error', error => settle(explainTlsError(error, deadline, plain.facts)))
    secured.once('close', () => settle(failure('closed', closed, undefined, plain.facts)))
    secured.once('secureConnect', () => settle(success(secured)))
  })
  if (!outcome.ok) secured.destroy()
  return outcome
}

const notTls = ['ERR_SSL_WRONG_VERSION_NUMBER', 'ERR_SSL_PACKET_LENGTH_TOO_LONG', 'ERR_SSL_HTTP_REQUEST']

function explainTlsError(error: Error, deadline: Deadline, plain: ConnectionFacts): Failure {
  const code = codeOf(error)
  if (notTls.includes(code))
    return failure(
      'malformed',
      'the answer is not TLS',
      [fix('This port does not speak TLS: remove -S, or use http: in the URL')],
      plain,
    )
  return explainSocketError(error, deadline, plain)
}

function problemCode(secured: TLSSocket): string {
  const problem: unknown = secured.authorizationError
  if (problem instanceof Error && 'code' in problem) return String(problem.code)
  return typeof problem === 'string' ? problem : ''
}

function describe(secured: TLSSocket, request: TlsRequest, deadline: Deadline): TlsFacts {
  const certificate = secured.getPeerCertificate(true)
  const expires = Date.parse(certificate.valid_to)
  const daysLeft = (expires - deadline.today()) / 86_400_000
  const names = (certificate.subjectaltname ?? '')
    .split(', ')
    .filter(name => name !== '')
    .map(name => name.replace(/^(?:DNS|IP Address):/, ''))
  const about = {
    version: secured.getProtocol() ?? '',
    cipher: secured.getCipher().name,
    protocol: secured.alpnProtocol || undefined,
    subject: nameOf(certificate.subject),
    issuer: nameOf(certificate.issuer),
    names: names.slice(0, 50),
    validFrom: isoDate(certificate.valid_from),
    validTo: isoDate(certificate.valid_to),
    daysLeft,
    expiringIssuer: findExpiringIssuer(secured, certificate, request, deadline),
  }
  if (secured.authorized) return about
  let code = problemCode(secured)
  if (request.acceptsUnknownIssuer && issuerProblems.has(code)) {
    // Without a root, OpenSSL does not check the dates of the last issuer, and Node does not check the name.
    if ((about.expiringIssuer ?? about).daysLeft < 0) code = 'CERT_HAS_EXPIRED'
    else if (checkName(request, certificate)) code = 'ERR_TLS_CERT_ALTNAME_INVALID'
    else return { ...about, hasUnknownIssuer: true }
  }
  return { ...about, ...explainProblem(code, secured, about, certificate, request) }
}

/** A server may send hundreds of certificates, but real chains have at most five. */
const maxChainLength = 12

function findExpiringIssuer(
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

function explainProblem(
  code: string,
  secured: TLSSocket,
  about: Omit<TlsFacts, 'problem'>,
  certificate: DetailedPeerCertificate,
  request: TlsRequest,
): { problem: string; hint?: Hint } {
  // Clients may fail in the same way, so the advice for the server comes first.
  const ca = [
    fix(
      code === 'UNABLE_TO_VERIFY_LEAF_SIGNATURE'
        ? 'Give the server the full chain, with the intermediate certificate, and reload the service'
        : 'Install a certificate that clients trust, with its full chain, and reload the service',
    ),
    orElse(
      fix('If clients trust this issuer, use --ca-cert FILE. If no client verifies it, use --no-verify'),
    ),
  ]
  const own = `certificate ${quote(about.subject)}`
  switch (code) {
    case 'CERT_HAS_EXPIRED': {
      const { subject, daysLeft, validTo } = about.daysLeft < 0 ? about : (about.expiringIssuer ?? about)
      if (daysLeft > 0) return { problem: `an issuer of certificate ${quote(subject)} has expired` }
      const kind = about.daysLeft < 0 ? '' : `${about.expiringIssuer?.kind} `
      return {
        problem: `${kind}certificate ${quote(subject)} expired ${describeDays(-daysLeft)} ago, on ${validTo}`,
      }
    }
    case 'CERT_NOT_YET_VALID':
      return { problem: `${own} is not valid before ${about.validFrom}` }
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
      return { problem: `${own} is self-signed`, hint: ca }
    case 'ERR_TLS_CERT_ALTNAME_INVALID': {
      const shown = about.names.length === 0 ? about.subject : about.names.slice(0, 3).join(', ')
      return {
        problem: `the certificate is for ${quote(shown)}, not for ${request.serverName}`,
        hint: [
          fix(
            `If clients use ${quoteWord(request.serverName)}, install a certificate for it, and reload the service`,
          ),
          orElse(fix('Give the check the name that clients use: -H NAME -I ADDRESS, or --server-name NAME')),
        ],
      }
    }
    default:
      if (certificate.issuer === undefined) return { problem: 'the server has no certificate', hint: ca }
      if (!issuerProblems.has(code)) {
        // Node.js has no code for some reasons, such as a short key.
        const reason: string = code === 'UNSPECIFIED' ? '' : `: ${code.toLowerCase().replaceAll('_', ' ')}`
        const place: string = quoteWord(
          formatEndpoint(`${secured.remoteAddress}`, Number(secured.remotePort)),
        )
        const command = `openssl s_client -brief -connect ${place} -servername ${quoteWord(request.serverName)}`
        return { problem: `${own} is invalid${reason}`, hint: [inspect('See the reason', command)] }
      }
      return {
        problem: `${own} is signed by ${quote(about.issuer)}, which this host does not trust`,
        hint: ca,
      }
  }
}

function nameOf(name: DetailedPeerCertificate['subject'] | undefined): string {
  const shown: unknown = name?.CN ?? name?.O ?? ''
  return String(Array.isArray(shown) ? shown.join(', ') : shown)
}

/** Converts OpenSSL's `Jan  2 03:04:05 2026 GMT` to RFC 3339. A Date would load the time zones, which cost 1 MB. */
function isoDate(printed = ''): string {
  const [name = '', day = '', time = '', year = ''] = printed.split(' ').filter(word => word !== '')
  const month = months.indexOf(name) + 1
  if (month === 0) return ''
  return `${year.padStart(4, '0')}-${`${month}`.padStart(2, '0')}-${day.padStart(2, '0')}T${time.slice(0, 8)}Z`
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
