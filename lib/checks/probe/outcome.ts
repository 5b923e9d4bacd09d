import type { Hint } from '#core/action.ts'
import type { ConnectionFacts } from './net/connection-facts.ts'

/**
 * Why a probe has no answer. A failure is data: the judge of the check decides what it means.
 *
 * timeout: no answer before the deadline. denied: this user is not allowed to ask. missing: no such file or program.
 * unresolved: the name has no address. refused: the peer refused. unreachable: a router or this host reports that there
 * is no route. closed: the peer closed the connection too early. malformed: the answer is invalid. untrusted: the TLS
 * certificate cannot be trusted. over-limit: the answer exceeds a limit of our reader, so it may be valid.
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

export interface Failure {
  readonly ok: false
  readonly kind: FailureKind
  /** What happened, without the subject: `connection refused`, `no answer within 10 s`. */
  readonly text: string
  /** What to do, with the exact command. */
  readonly hint?: Hint
  /** The connection, if the failure came after it was open. */
  readonly connection?: ConnectionFacts
  /** If this host has not sent any packet: the error of the system, such as `EINVAL`. */
  readonly code?: string
  /** For callers that describe these failures in their own words. */
  readonly cause?:
    | 'own-drops'
    | 'no-own-route'
    | 'no-route-at-router'
    | 'confined'
    | 'older-agent'
    | 'overloaded'
}

export type Outcome<T> = { readonly ok: true; readonly value: T } | Failure

export function success<T>(value: T): Outcome<T> {
  return { ok: true, value }
}

export function failure(kind: FailureKind, text: string, hint?: Hint, connection?: ConnectionFacts): Failure {
  return {
    ok: false,
    kind,
    text,
    hint,
    connection,
  }
}

/** The value, for callers that treat a failure like a missing answer. */
export function valueIfOk<T>(outcome: Outcome<T> | undefined): T | undefined {
  return outcome?.ok ? outcome.value : undefined
}

/** @param what the subject with its verb: `the headers exceed` */
export function overLimit(what: string, limit: string, connection?: ConnectionFacts): Failure {
  return failure('over-limit', `${what} the check's limit of ${limit}`, undefined, connection)
}

/** True if the peer is at fault. The other failures mean that this host could not ask, or not read the answer: UNKNOWN. */
export function isPeersFault(kind: FailureKind): boolean {
  return !['denied', 'missing', 'unresolved', 'over-limit'].includes(kind)
}
