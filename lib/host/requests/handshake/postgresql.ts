import type { Client } from 'pg'
import type { HandshakeRequest } from '../target.ts'
import { HandshakeAbortError, type HandshakeConnection } from './handshake-connection.ts'
import { confirmStall, type DatabaseHealth } from './parse/condition.ts'
import { describeError, type HandshakeResult, handshakeOk } from './parse/handshake-result.ts'
import {
  classifyPostgresql,
  isLoggedIn,
  readLoginAnswer,
  readSession,
  readTlsOffer,
  terminate,
  tlsRequest,
  writeStartup,
} from './parse/postgresql.ts'
import {
  accessQuery,
  conditionQuery,
  type QueryRow,
  readPostgresqlCondition,
  replicasQuery,
} from './parse/postgresql-condition.ts'

/**
 * Queries whether the server is read-only.
 * It ignores a setting for the role of the check, because that does not affect the clients.
 */
const readOnlyQuery: string = `SELECT pg_is_in_recovery() OR EXISTS (SELECT 1 FROM pg_settings
WHERE name = 'default_transaction_read_only' AND setting = 'on' AND source NOT IN ('user', 'database user'))`

/** Runs the PostgreSQL handshake. Without a password, the first response to the startup message is enough. */
export async function runPostgresqlHandshake(
  session: HandshakeConnection,
  request: HandshakeRequest,
): Promise<HandshakeResult> {
  const { password } = request
  const [user, database] = [request.user || 'lvs_checks', request.database ?? 'postgres']
  session.send(tlsRequest)
  const offer: boolean | HandshakeResult = await session.read(readTlsOffer)
  if (typeof offer !== 'boolean') return offer
  await session.secure(offer)
  // The demanded TLS is missing or untrusted. The caller reports that instead of this result.
  if (session.distrust !== undefined) return handshakeOk
  if (password !== undefined) return logIn(session, { ...request, user, password, database })
  session.send(writeStartup(user, database))
  const first: HandshakeResult = await session.read(readLoginAnswer)
  if (!isLoggedIn(session.heard)) return first
  // `known` is the result if the server closes the connection now. `lastWords` is sent before the check closes it.
  session.known = first
  session.lastWords = terminate
  return session.read(readSession)
}

/** Logs in with pg. `mayDisclose` lets the server get the password itself, and `asksCondition` adds the health queries. */
async function logIn(
  session: HandshakeConnection,
  { user, password = '', database, mayDisclose, asksCondition }: HandshakeRequest,
): Promise<HandshakeResult> {
  const { Client, DatabaseError } = await import('pg')
  const stream = Object.assign(session.lend(), {
    setNoDelay: () => undefined,
    connect: () => queueMicrotask(() => stream.emit('connect')),
  })
  // For a missing or empty setting, pg would read the environment and ~/.pgpass.
  const client = new Client({
    ...{ user, password: () => password, database, application_name: 'lvs-checks' },
    ...{ stream: () => stream, ssl: false, sslnegotiation: 'postgres' },
    types: { getTypeParser: () => String },
  })
  client.on('error', error => session.reportInvalid(error))
  let challenges = 0
  // Each challenge costs up to 100,000 hashes.
  client.connection.prependListener('authenticationSASLContinue', () => {
    if (++challenges > 1) throw new HandshakeAbortError('a second challenge for the password')
  })
  // The error keeps the listener of pg from answering.
  client.connection.prependListener('authenticationCleartextPassword', () => {
    if (mayDisclose) return
    session.withholdPassword()
    throw new HandshakeAbortError('a request for the password')
  })
  try {
    await client.connect()
    session.lastWords = terminate
    const { rows } = await client.query({ text: readOnlyQuery, rowMode: 'array' })
    const result: HandshakeResult = { ...handshakeOk, isReadOnly: rows[0] && rows[0][0] === 't' }
    // No await here: errors of these queries must not reach the catch, because the server has already served the check.
    return asksCondition
      ? session.addCondition(result, () =>
          confirmStall(
            () => askCondition(client),
            ms => session.wait(ms),
          ),
        )
      : result
  } catch (error) {
    if (error instanceof DatabaseError) return classifyPostgresql(error.code ?? '', error.message ?? '')
    return describeError('unclear', error instanceof Error ? error.message : '')
  }
}

async function askCondition(client: Client): Promise<DatabaseHealth> {
  const ask = async (text: string): Promise<QueryRow[]> => (await client.query<QueryRow>(text)).rows
  const [access] = await ask(accessQuery)
  if (access?.allowed !== 't')
    return { waiting: 'no privilege', stall: 'no privilege', replicas: 'no privilege' }
  const [row = {}] = await ask(conditionQuery)
  return readPostgresqlCondition(row, row.is_replica === 't' ? undefined : await ask(replicasQuery))
}
