import type { Hint } from '#findings/action.ts'
import type { ConnectionFacts } from '#requests/connection-facts.ts'

/**
 * Why a probe has no result. A failure is data: the check decides what it means. timeout: no response before the deadline.
 * denied: this user lacks the permission. missing: no such file or program. unresolved: the name has no address. refused:
 * the peer refused. unreachable: a router or this host reports that there is no route. closed: the peer closed the
 * connection too early. malformed: the response is invalid. untrusted: the TLS certificate cannot be trusted. over-limit:
 * the response exceeds a limit of the check, so it may be valid.
 */
export type FailureKind = (typeof failureKinds)[number]

export const failureKinds = [
  'timeout',
  'denied',
  'missing',
  'unresolved',
  'refused',
  'unreachable',
  'closed',
  'malformed',
  'untrusted',
  'over-limit',
] as const

/** Why a probe has no result, with the hint that helps. */
export interface Failure {
  readonly ok: false
  readonly kind: FailureKind
  /** What happened, without the subject: `connection refused`, `no answer within 10 s`. */
  readonly text: string
  /** What to do, with the exact command. */
  readonly hint?: Hint
  /** The connection, if the failure came after it was open. */
  readonly connection?: ConnectionFacts
  /** The error code of the system, such as `EINVAL`, if this host has not sent any packet. */
  readonly code?: string
  /** A more precise cause, for callers that describe these failures in their own words. */
  readonly cause?: 'own-drops' | 'no-own-route' | 'no-route-at-router' | 'confined' | 'overloaded'
}

/** The result of a probe, or why it has none. A probe never throws. */
export type Outcome<T> = { readonly ok: true; readonly value: T } | Failure

/** Makes the outcome of a probe that has a result. */
export function success<T>(value: T): Outcome<T> {
  return { ok: true, value }
}

/** Makes the outcome of a probe that has no result. */
export function failure(kind: FailureKind, text: string, hint?: Hint, connection?: ConnectionFacts): Failure {
  return {
    ok: false,
    kind,
    text,
    hint,
    connection,
  }
}

/** Returns the value of a successful outcome, or undefined for a failure. */
export function valueIfOk<T>(outcome: Outcome<T> | undefined): T | undefined {
  return outcome?.ok ? outcome.value : undefined
}

/** Returns an `over-limit` failure. `what` is the subject with its verb, such as `the headers exceed`. */
export function overLimit(what: string, limit: string, connection?: ConnectionFacts): Failure {
  return failure('over-limit', `${what} the check's limit of ${limit}`, undefined, connection)
}
