import { parseEndpoint } from '@lvs/host/addresses'
import { type Action, fix } from '@lvs/host/findings'
import type { Failure, FailureKind } from '@lvs/host/probes'
import { findEarliestExpiry } from '@lvs/host/requests'
import { group } from '@lvs/plugin'
import { say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { HttpAttempt, ServiceAttempt, TcpAttempt } from '../facts.ts'
import type { HttpGiven } from '../http/options.ts'
import { type TlsChoice, usesTls } from '../http/request.ts'
import { type ProxyChoice, proxyVersionOf, type ServiceOptions } from '../options.ts'
import type { serverRules } from '../rules.ts'
import { chosenStates, type TcpGiven } from '../tcp/options.ts'
import { judgeCertificate } from '../tls/judge/certificate.ts'
import { type AttemptVerdict, measureTime, type ProbedServer } from './judge.ts'

/** The rule for each kind of failure that is the server's fault. */
const ruleOfFailure: Readonly<Partial<Record<FailureKind, keyof typeof serverRules>>> = {
  timeout: 'no-answer',
  refused: 'refused',
  unreachable: 'unreachable',
  closed: 'broken-off',
  malformed: 'malformed',
  untrusted: 'certificate-untrusted',
}

/** Reports a request without a usable response: CRITICAL if the server is at fault, UNKNOWN if this host could not send it. */
export function reportFailure(
  server: ProbedServer,
  { connection }: ServiceAttempt,
  { kind, text, hint, code }: Failure,
  options: ServiceOptions & Partial<Pick<TcpGiven, 'refuse'>>,
): Finding {
  // A failure only has a system error `code` if this host has not sent any packet.
  const rule = (code === undefined ? ruleOfFailure[kind] : undefined) ?? 'cannot-ask'
  // -r of --tcp and --udp chooses the state, but only for a refusal before the connection was open.
  const chosen = rule === 'refused' && connection === undefined ? options.refuse : undefined
  return server.report(rule, say`${server.name}: ${text}`, {
    state: chosen && chosenStates[chosen],
    actions: hint,
    values: rule === 'no-answer' && connection !== undefined ? { isConnected: true } : undefined,
    metrics: [measureTime(options, undefined)],
  })
}

/**
 * Suggests --tcp if the port may not speak HTTP. `-H VIP -p 5432` may come from a command of check_tcp.
 * Such a server accepts the connection, but not the request. Only the options of HTTP have `onredirect`.
 */
function adviseTcp({ connection }: ServiceAttempt, options: HttpGiven | TcpGiven): Action[] | undefined {
  if (connection === undefined || !('onredirect' in options) || usesTls(options)) return undefined
  const { port = 80, url, 'IP-address': address } = options
  const mayMeanTcp: boolean = port !== 80 && (url ?? address) === undefined
  return mayMeanTcp ? [fix(`If port ${port} does not speak HTTP, add --tcp`)] : undefined
}

const shortenAnswer = [
  fix('Make this answer smaller, or check only the connection: use --tcp -H HOST -p PORT'),
]

/** Like `reportFailure`, for a connection that may use TLS or the PROXY protocol. Its certificate is evaluated too. */
export function judgeFailure(
  server: ProbedServer,
  attempt: ServiceAttempt,
  trouble: Failure,
  options: HttpGiven | TcpGiven,
): AttemptVerdict {
  const { connection, firstConnection } = attempt
  const proxyAdvice = adviseProxy(attempt, options)
  const advice = adviseTls(attempt, options) ?? trouble.hint ?? adviseTcp(attempt, options)
  const guesses = proxyAdvice ? [...proxyAdvice, ...(advice ?? [])].slice(0, 2) : advice
  const hint = trouble.kind === 'over-limit' ? shortenAnswer : guesses
  const failed = reportFailure(server, attempt, { ...trouble, hint }, options)
  const reason = trouble.text
  const certificate = judgeCertificate(server, attempt, options)?.finding
  if (certificate === undefined) return { finding: failed, reason }
  const metrics = [...failed.metrics, ...certificate.metrics]
  // An expired certificate is untrusted too: that is one problem.
  const isExpired =
    firstConnection === undefined &&
    connection?.tls !== undefined &&
    findEarliestExpiry(connection.tls).daysLeft < 0
  if (failed.rule === 'certificate-untrusted' && isExpired)
    return { finding: { ...certificate, metrics }, reason }
  if (certificate.state === 'OK') return { finding: { ...failed, metrics }, reason }
  return { finding: group('the connection and its certificate', [failed, certificate]), reason }
}

/** What to do if the server seems to take the header of the PROXY protocol for an invalid request. */
export function adviseProxy(
  { status, trouble, connection }: Partial<HttpAttempt>,
  options: ProxyChoice,
): Action[] | undefined {
  if (proxyVersionOf(options) === undefined) return undefined
  const isRejected =
    trouble === undefined
      ? status === 400
      : connection !== undefined && connection.tls === undefined && trouble.kind !== 'timeout'
  const option = options['proxy-protocol'] === undefined ? '--haproxy-protocol' : '--proxy-protocol'
  return isRejected ? [fix(`If this port does not expect the PROXY protocol, remove ${option}`)] : undefined
}

/** Ports with TLS from the first byte (IANA), and 8443 and its like for servers that may not open 443. */
const tlsPorts = /443$|^(?:465|563|636|853|989|99[0-5]|5061|5671|8883)$/

/** The texts with which nginx, Apache, Go and Tomcat respond to a request without TLS. */
const demandsTls =
  /plain HTTP request was sent to HTTPS|speaking plain HTTP to an SSL|HTTP request to an HTTPS server|requires TLS/

/** The first bytes of a TLS alert. */
const tlsAlert = '\x15\x03'

/** What to do if the server seems to expect TLS, but the check did not use it. */
export function adviseTls(
  attempt: Partial<HttpAttempt> & TcpAttempt,
  options: TlsChoice,
): Action[] | undefined {
  const { endpoint, trouble, connection, excerpt, received, hops = [] } = attempt
  if (usesTls(options) || hops.length > 0) return undefined
  if (demandsTls.test(excerpt ?? received ?? '') || received?.startsWith(tlsAlert))
    return [fix('This port speaks TLS: add -S')]
  const port = parseEndpoint(endpoint)?.port
  const isCut = trouble !== undefined && connection !== undefined
  return isCut && tlsPorts.test(`${port}`) ? [fix(`Port ${port} usually speaks TLS: add -S`)] : undefined
}
