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
    (line: HandshakeConnection, exchange: HandshakeRequest) => Promise<HandshakeResult>
  >
> = {
  postgresql: runPostgresqlHandshake,
  mysql: runMysqlHandshake,
  redis: runRedisHandshake,
  smtp: line => line.read(heard => readSmtpGreeting(heard, line.ownAddress)),
}

export async function runProtocolHandshake(
  target: Target,
  exchange: HandshakeRequest,
  deadline: Deadline,
): Promise<Outcome<Timed & { readonly connection: ConnectionFacts; readonly standing: HandshakeResult }>> {
  const { protocol, password } = exchange
  // Loading a client library takes longer than most responses, so it must not count as the time of the server.
  if (protocol === 'postgresql' && password !== undefined) await import('pg')
  if (protocol === 'mysql' && (password ?? target.tls) !== undefined) await import('mysql2')
  const startsPlain: boolean = protocol === 'postgresql' || protocol === 'mysql'
  const first: Target = startsPlain ? { ...target, tls: undefined } : target
  const opened = await connect(first, deadline)
  if (!opened.ok) return opened
  const { connectMs, tlsMs = 0 } = opened.value.facts
  const began: number = deadline.elapsed()
  const line = new HandshakeConnection(opened.value, target, deadline)
  const last = await raceDeadline<Outcome<HandshakeResult>>(
    deadline,
    () => noAnswer(deadline, line.facts),
    settle => {
      line.onFailure = problem =>
        settle(problem.kind === 'closed' && line.known ? success(line.known) : problem)
      dialogues[protocol](line, exchange).then(
        standing => settle(success(standing)),
        error => line.reportInvalid(error),
      )
    },
  )
  const { served } = line
  const outcome: Outcome<HandshakeResult> = last.ok || served === undefined ? last : success(served.standing)
  const totalMs: number = connectMs + tlsMs + (served?.elapsed ?? deadline.elapsed()) - began - line.ownMs
  line.leave()
  if (line.distrust !== undefined) return line.distrust
  if (!outcome.ok) return outcome
  const { kind, words = '' } = outcome.value
  if (kind !== 'foreign') return success({ connection: line.facts, standing: outcome.value, totalMs })
  const text: string = `the answer is not ${productNames[protocol]}: ${quote(words, 40)}`
  return failure('malformed', text, undefined, line.facts)
}
