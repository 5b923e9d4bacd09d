/** The result of a health check of keepalived that this program has repeated, and the functions that build it. */

import { type Action, type Hint, inspect } from '#findings/action.ts'
import type { Failure, FailureKind } from '#probes/outcome.ts'

/**
 * The cause of a failure, where its kind is not precise enough. `silent`: the server does not react at all.
 * `closed-port`: it refuses the connection. `page`: the text begins with the path of a page.
 * `no-host`, `several-hosts`, `misdelivered`: according to ARP.
 */
export type FailureCause =
  | NonNullable<Failure['cause']>
  | 'silent'
  | 'no-ping'
  | 'closed-port'
  | 'page'
  | 'no-host'
  | 'several-hosts'
  | 'misdelivered'

/** The result of a health check that was repeated. Plain JSON without secrets. */
export type HealthCheckResult =
  | { readonly result: 'passed' }
  | {
      readonly result: 'failed'
      /** `answer`: the server responds, but not as expected. */
      readonly kind: FailureKind | 'answer'
      readonly cause?: FailureCause
      /** What went wrong, such as `/health answers 404` or `connection refused`. */
      readonly text: string
      readonly expected?: string
      readonly hint?: Hint
      /** The HTTP status, if it is wrong. */
      readonly status?: number
      /** The body shows that the server has another role than the path asks for. */
      readonly reportsOtherRole?: true | undefined
      /** The digest of the page is wrong. */
      readonly isOtherPage?: true
      /** The error of the system, such as `EINVAL`. */
      readonly code?: string
      /** The URL that failed, without secrets. */
      readonly url?: string
      /** The host name that the check sends, if it is not that of the URL. */
      readonly host?: string
    }
  /** The check was not repeated, or its result proves nothing. */
  | { readonly result: 'unknown'; readonly text: string }

/** The result of a repeated health check that has failed. */
export type FailedVerdict = Extract<HealthCheckResult, { result: 'failed' }>

export const passed: HealthCheckResult = { result: 'passed' }

export function unknown(text: string): HealthCheckResult {
  return { result: 'unknown', text }
}

export function wrongAnswer(text: string, expected?: string): FailedVerdict {
  return { result: 'failed', kind: 'answer', text, expected }
}

/** Error codes that are caused by this host, each with a text and a next step. "It" in a text is the real server. */
const localErrors: Readonly<Record<string, readonly [text: string, action: Action]>> = {
  EINVAL: [
    'this host has a blackhole route to it',
    inspect('Show the route', 'ip route show type blackhole'),
  ],
  EADDRNOTAVAIL: [
    'this host has no free port for the connection',
    inspect('Look for what uses them', 'ss -s; sysctl net.ipv4.ip_local_port_range'),
  ],
}

/** Converts the failure of a probe into the result of the health check. */
export function failedWith({ kind, text, hint, cause, connection, code = '' }: Failure): HealthCheckResult {
  const own = localErrors[code]
  if (own !== undefined) return { result: 'failed', kind, text: own[0], hint: [own[1]], code }
  const failed = { result: 'failed', kind, cause, text, hint } as const
  // The next two texts are replaced: the originals say how long the check waited, which depends on its deadline.
  if (kind === 'timeout') return { ...failed, cause: 'silent', text: 'no answer' }
  if (cause === 'own-drops')
    return { ...failed, text: 'this host dropped its own packets (firewall, or full connection table)' }
  // If the connection was open, the refusal came from TLS, and the port is not closed.
  return kind === 'refused' && connection === undefined ? { ...failed, cause: 'closed-port' } : failed
}
