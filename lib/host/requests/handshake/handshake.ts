/** Runs the protocol handshake with PostgreSQL, MySQL, Redis or an SMTP server, and reports whether the server serves clients. */

import { type Deadline, raceDeadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { connect } from '../connection.ts'
import type { ConnectionFacts, Timed } from '../connection-facts.ts'
import { noAnswer } from '../socket-error.ts'
import type { HandshakeRequest, Target } from '../target.ts'
import { HandshakeConnection } from './handshake-connection.ts'
import { runMysqlHandshake } from './mysql.ts'
import { type HandshakeProtocol, type HandshakeResult, productNames } from './parse/handshake-result.ts'
import { readSmtpGreeting } from './parse/smtp.ts'
import { runPostgresqlHandshake } from './postgresql.ts'
import { runRedisHandshake } from './redis.ts'

/** For each protocol, the shortest harmless dialogue that shows whether a server serves its clients. */
const dialogues: Readonly<
  Record<
    HandshakeProtocol,
    (session: HandshakeConnection, request: HandshakeRequest) => Promise<HandshakeResult>
  >
> = {
  postgresql: runPostgresqlHandshake,
  mysql: runMysqlHandshake,
  redis: runRedisHandshake,
  smtp: session => session.read(heard => readSmtpGreeting(heard, session.ownAddress)),
}

/** Connects and runs the handshake. `standing` says whether the server serves clients. Another protocol is a failure. */
export async function runProtocolHandshake(
  target: Target,
  request: HandshakeRequest,
  deadline: Deadline,
): Promise<Outcome<Timed & { readonly connection: ConnectionFacts; readonly standing: HandshakeResult }>> {
  const { protocol, password } = request
  // Loading a client library takes longer than most responses, so it must not count as the time of the server.
  if (protocol === 'postgresql' && password !== undefined) await import('pg')
  if (protocol === 'mysql' && (password ?? target.tls) !== undefined) await import('mysql2')
  // These two protocols negotiate TLS inside their handshake.
  const startsPlain: boolean = protocol === 'postgresql' || protocol === 'mysql'
  const first: Target = startsPlain ? { ...target, tls: undefined } : target
  const opened = await connect(first, deadline)
  if (!opened.ok) return opened
  const { connectMs, tlsMs = 0 } = opened.value.facts
  const began: number = deadline.elapsed()
  const session = new HandshakeConnection(opened.value, target, deadline)
  const last = await raceDeadline<Outcome<HandshakeResult>>(
    deadline,
    () => noAnswer(deadline, session.facts),
    settle => {
      session.onFailure = problem =>
        settle(problem.kind === 'closed' && session.known ? success(session.known) : problem)
      dialogues[protocol](session, request).then(
        standing => settle(success(standing)),
        error => session.reportInvalid(error),
      )
    },
  )
  // Once the server has served the check, a failure of the later health queries changes neither the result nor the time.
  const { served } = session
  const outcome: Outcome<HandshakeResult> = last.ok || served === undefined ? last : success(served.standing)
  const totalMs: number = connectMs + tlsMs + (served?.elapsed ?? deadline.elapsed()) - began - session.ownMs
  session.leave()
  // `distrust` is set if the server was not trusted with the password.
  if (session.distrust !== undefined) return session.distrust
  if (!outcome.ok) return outcome
  const { kind, words = '' } = outcome.value
  if (kind !== 'foreign') return success({ connection: session.facts, standing: outcome.value, totalMs })
  const text: string = `the answer is not ${productNames[protocol]}: ${quote(words, 40)}`
  return failure('malformed', text, undefined, session.facts)
}
