/** Starts TLS on an open connection, and verifies the server's certificate. */

import { X509Certificate } from 'node:crypto'
import type { Socket } from 'node:net'
import {
  checkServerIdentity,
  connect as connectTls,
  createSecureContext,
  type DetailedPeerCertificate,
  type PeerCertificate,
  type SecureContext,
  type TLSSocket,
} from 'node:tls'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { codeOf, quote, quoteWord } from '@lvs/plugin/text'
import { parseAddress } from '#addresses/address.ts'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { describeDays } from '#data/days.ts'
import { fix, type Hint, inspect, orElse } from '#findings/action.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { findExpiringIssuer, isoDate, nameOf, systemRoots } from './certificate-chain.ts'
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
