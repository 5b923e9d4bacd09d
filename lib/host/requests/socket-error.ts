import { type Deadline, remaining } from '@lvs/plugin'
import { codeOf } from '@lvs/plugin/text'
import { elsewhere, type Hint, inspect } from '#findings/action.ts'
import { type Failure, failure } from '#probes/outcome.ts'
import type { ConnectionFacts } from './connection-facts.ts'

/** Builds the failure for a server that did not respond before the deadline, or before the check was stopped. */
export function noAnswer(deadline: Deadline, connection?: ConnectionFacts): Failure {
  if (remaining(deadline) <= 50) return noAnswerWithin(deadline.seconds, connection)
  return failure('timeout', 'no answer before the check was stopped', undefined, connection)
}

export function noAnswerWithin(seconds: number, connection?: ConnectionFacts): Failure {
  return failure('timeout', `no answer within ${seconds} s`, undefined, connection)
}

const explanations: Readonly<Record<string, readonly [Failure['kind'], string]>> = {
  ECONNREFUSED: ['refused', 'connection refused'],
  ECONNRESET: ['closed', 'the server reset the connection'],
  EPIPE: ['closed', 'the server closed the connection'],
  EHOSTUNREACH: ['unreachable', 'no route to host'],
  ENOPROTOOPT: ['unreachable', 'protocol unreachable'],
  ENETUNREACH: ['unreachable', 'this host has no route to the server (network unreachable)'],
  EHOSTDOWN: ['unreachable', 'host is down'],
  EACCES: ['denied', 'this host forbids the connection (firewall or prohibit route)'],
  EPERM: ['denied', 'this host forbids the connection (firewall)'],
  EADDRNOTAVAIL: ['denied', 'this host has no free address or port for the connection'],
  EMFILE: ['denied', 'this process has too many open files'],
  ENFILE: ['denied', 'this host has too many open files'],
  EINVAL: [
    'denied',
    'this host cannot connect to the address (blackhole route, or link-local address without %INTERFACE)',
  ],
}

export function explainSocketError(error: Error, deadline: Deadline, connection?: ConnectionFacts): Failure {
  if (deadline.signal.aborted) return noAnswer(deadline, connection)
  const code = codeOf(error)
  if (code === 'ETIMEDOUT')
    return failure('timeout', 'no answer (connection timed out)', undefined, connection)
  if (code.startsWith('ERR_SSL') || code === 'EPROTO') {
    const reason = 'reason' in error ? String(error.reason) : error.message
    return failure('refused', `TLS handshake failed (${reason})`, undefined, connection)
  }
  const [kind, text] = explanations[code] ?? ['malformed', `connection failed: ${error.message}`]
  const failed = failure(kind, text, undefined, connection)
  if (code === 'ENETUNREACH') return { ...failed, cause: 'no-own-route' }
  return kind === 'denied' ? { ...failed, code } : failed
}

/** Builds a hint to run a command on the host of the check. */
export function inspectThisHost(command: string): Hint {
  return [elsewhere(inspect('Run on this host', command))]
}

export function closedSilently(connection: ConnectionFacts): Failure {
  return failure('closed', 'the server closed the connection without sending anything', undefined, connection)
}
