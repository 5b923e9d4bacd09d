/** Decides whether the result of a repeated health check contradicts the IPVS table, and how long keepalived may need to react. */

import type { FailedVerdict, HealthCheckResult } from '@lvs/host/keepalived'
import type { CheckCandidate } from './choose-checks.ts'

/** A repeated health check with its result. */
export interface RepeatedCheckResult {
  readonly candidate: CheckCandidate
  readonly verdict: HealthCheckResult
}

/** Seconds that keepalived may be late. */
const margin = 1
/**
 * The minimum timeout in seconds.
 * The first check also loads programs, and the kernel needs more than a second to show that it drops its own packets.
 */
const minTimeout = 2

/**
 * True if keepalived can have got the same results. A firewall or SELinux may forbid the user of this check what keepalived
 * may do: then not even the real servers that keepalived uses (`isUp`) respond. A wrong answer counts as a response.
 */
export function isTrusted(answers: readonly RepeatedCheckResult[]): boolean {
  const up = answers.filter(({ candidate, verdict }) => candidate.isUp && verdict.result !== 'unknown')
  return (
    up.length === 0 ||
    up.some(
      ({ verdict }) =>
        verdict.result !== 'failed' ||
        verdict.kind === 'answer' ||
        (verdict.cause === 'page' && verdict.kind !== 'timeout'),
    )
  )
}

export function failsWith({ verdict }: RepeatedCheckResult, ...kinds: FailedVerdict['kind'][]): boolean {
  return verdict.result === 'failed' && kinds.includes(verdict.kind)
}

/** True if the service has not accepted a connection. */
export function isUnconnected(answer: RepeatedCheckResult): boolean {
  return isUnreached(answer) || failsWith(answer, 'refused', 'unreachable')
}

/** True if the connection attempt got no reply at all. The network may then be at fault, not the service. */
export function isUnreached({ verdict }: RepeatedCheckResult): boolean {
  return verdict.result === 'failed' && verdict.cause === 'silent'
}

/**
 * True if keepalived uses a real server that fails, or does not use one that passes its only check (`isOnly`).
 * `isTwin`: the entry may be that of the sorry server, so it fits any result.
 */
export function contradictsTable(answer: RepeatedCheckResult): boolean {
  const { isUp, isOnly, isTwin } = answer.candidate
  if (isTwin) return false
  if (answer.verdict.result === 'passed') return !isUp && isOnly
  // Other failures prove nothing: keepalived may have more permissions, or a TLS library that accepts older servers.
  return isUp && !isTlsAlert(answer) && failsWith(answer, 'refused', 'timeout', 'unreachable', 'answer')
}

function isTlsAlert({ verdict }: RepeatedCheckResult): boolean {
  return verdict.result === 'failed' && verdict.kind === 'refused' && verdict.cause !== 'closed-port'
}

/**
 * Turns a rejected SSL_GET into an unknown result, for a keepalived with a client certificate.
 * The repeated check has none, so a server may reject only this check.
 */
export function ignoreMissingClientCertificate(answer: RepeatedCheckResult): RepeatedCheckResult {
  const { candidate, verdict } = answer
  const status = verdict.result === 'failed' ? verdict.status : undefined
  const isRejected =
    isTlsAlert(answer) || failsWith(answer, 'closed') || [400, 401, 403].includes(status ?? 0)
  if (candidate.check !== 'SSL_GET' || !isRejected) return answer
  return { candidate, verdict: { result: 'unknown', text: 'only keepalived has the client certificate' } }
}

/**
 * Returns the seconds to wait for a real server.
 * keepalived waits for the connection, and then again for the response: only after both does a silent server fail.
 * If it has failed already, one of them is enough.
 */
export function healthCheckTimeoutOf({ checker, isUp }: CheckCandidate): number {
  const { timeout = 5 } = checker
  return Math.max(isUp ? 2 * timeout : timeout, minTimeout)
}

/**
 * Returns the seconds in which keepalived gets the same result and changes the table: until its next check, and for all
 * retries.
 */
export function reactionTime(answer: RepeatedCheckResult): number {
  const { checker, isUp } = answer.candidate
  const { delayLoop = 60, timeout = 5, retry = 1, delayBeforeRetry = 1 } = checker
  if (!isUp) return delayLoop + margin
  // keepalived waits for a connection, and then again for a response.
  // A lost route ends our attempt at once, but not one that has begun.
  const attempt = failsWith(answer, 'timeout', 'unreachable') ? 2 * timeout : 0
  return delayLoop + attempt + retry * (delayBeforeRetry + attempt) + margin
}

/**
 * Returns the seconds that keepalived may need beyond its reaction time.
 * A firewall refuses with ICMP, and the kernel limits the rate of these messages.
 * So each attempt of keepalived may wait in vain, although ours was refused at once.
 */
export function possibleDelay(answer: RepeatedCheckResult): number {
  const { timeout = 5, retry = 1 } = answer.candidate.checker
  return failsWith(answer, 'refused') ? (retry + 1) * timeout : 0
}
