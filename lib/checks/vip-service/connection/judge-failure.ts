import { type Action, fix } from '../../../core/action.ts'
import { type Finding, group, withoutMetrics } from '../../../core/finding.ts'
import { say } from '../../../core/phrase.ts'
import type { Failure, FailureKind } from '../../../probe/outcome.ts'
import type { Conversation } from '../facts.ts'
import type { HttpGiven } from '../http/options.ts'
import { usesTls } from '../http/request.ts'
import type { ServiceOptions } from '../options.ts'
import type { serverRules } from '../rules.ts'
import { chosenStates, type TcpGiven } from '../tcp/options.ts'
import { endOf, judgeCertificate } from '../tls/judge/certificate.ts'
import { adviseTls } from '../tls/judge/tls-advice.ts'
import { type Addressee, measureTime, type Verdict } from './judge.ts'
import { adviseProxy } from './proxy-advice.ts'

const ruleOfFailure: Readonly<Record<FailureKind, keyof typeof serverRules>> = {
  timeout: 'no-answer',
  refused: 'refused',
  unreachable: 'unreachable',
  closed: 'broken-off',
  malformed: 'malformed',
  untrusted: 'certificate-untrusted',
  denied: 'cannot-ask',
  missing: 'cannot-ask',
  unresolved: 'cannot-ask',
}

/** No usable answer: CRITICAL if the server is at fault, UNKNOWN if this host could not ask. */
export function reportFailure(
  server: Addressee,
  { connection }: Conversation,
  { kind, text, hint, code }: Failure,
  options: ServiceOptions & Partial<Pick<TcpGiven, 'refuse'>>,
): Finding {
  const rule = code === undefined ? ruleOfFailure[kind] : 'cannot-ask'
  const chosen = rule === 'refused' && connection === undefined ? options.refuse : undefined
  return server.report(rule, say`${server.name}: ${text}`, {
    state: chosen && chosenStates[chosen],
    actions: hint,
    values: rule === 'no-answer' && connection !== undefined ? { isConnected: true } : undefined,
    metrics: [measureTime(options, undefined)],
  })
}

/** `-H VIP -p 5432` may come from a command of check_tcp. Such a server accepts the connection, but not the request. */
function adviseTcp({ connection }: Conversation, options: HttpGiven | TcpGiven): Action[] | undefined {
  if (connection === undefined || !('onredirect' in options) || usesTls(options)) return undefined
  const { port = 80, url, 'IP-address': address } = options
  const mayMeanTcp: boolean = port !== 80 && (url ?? address) === undefined
  return mayMeanTcp ? [fix(`If port ${port} does not speak HTTP, add --tcp`)] : undefined
}

/** The same for a connection that may have TLS or the PROXY protocol. Its certificate is judged too. */
export function judgeFailure(
  server: Addressee,
  attempt: Conversation,
  trouble: Failure,
  options: HttpGiven | TcpGiven,
): Verdict {
  const { connection, firstConnection } = attempt
  const proxyAdvice = adviseProxy(attempt, options)
  const advice = adviseTls(attempt, options) ?? trouble.hint ?? adviseTcp(attempt, options)
  const hint = proxyAdvice ? [...proxyAdvice, ...(advice ?? [])].slice(0, 2) : advice
  const failed = reportFailure(server, attempt, { ...trouble, hint }, options)
  const reason = trouble.text
  const certificate = judgeCertificate(server, attempt, options)?.finding
  if (certificate === undefined) return { finding: failed, reason }
  const metrics = [...failed.metrics, ...certificate.metrics]
  // An expired certificate is untrusted too: that is one problem.
  const isExpired =
    firstConnection === undefined && connection?.tls !== undefined && endOf(connection.tls).daysLeft < 0
  if (failed.rule === 'certificate-untrusted' && isExpired)
    return { finding: { ...certificate, metrics }, reason }
  if (certificate.state === 'OK') return { finding: { ...failed, metrics }, reason }
  const both = [failed, certificate].map(withoutMetrics)
  return { finding: group('the connection and its certificate', both, { metrics }), reason }
}
