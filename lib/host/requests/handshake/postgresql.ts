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

export async function runPostgresqlHandshake(
  line: HandshakeConnection,
  exchange: HandshakeRequest,
): Promise<HandshakeResult> {
  const { password } = exchange
  const [user, database] = [exchange.user || 'lvs_checks', exchange.database ?? 'postgres']
  line.send(tlsRequest)
  const offer: boolean | HandshakeResult = await line.read(readTlsOffer)
  if (typeof offer !== 'boolean') return offer
  await line.secure(offer)
  if (line.distrust !== undefined) return handshakeOk
  if (password !== undefined) return logIn(line, { ...exchange, user, password, database })
  line.send(writeStartup(user, database))
  const first: HandshakeResult = await line.read(readLoginAnswer)
  if (!isLoggedIn(line.heard)) return first
  line.known = first
  line.lastWords = terminate
  return line.read(readSession)
}

async function logIn(
  line: HandshakeConnection,
  { user, password = '', database, mayDisclose, asksCondition }: HandshakeRequest,
): Promise<HandshakeResult> {
  const { Client, DatabaseError } = await import('pg')
  const stream = Object.assign(line.lend(), {
    setNoDelay: () => undefined,
    connect: () => queueMicrotask(() => stream.emit('connect')),
  })
  // For a missing or empty setting, pg would read the environment and ~/.pgpass.
  const client = new Client({
    ...{ user, password: () => password, database, application_name: 'lvs-checks' },
    ...{ stream: () => stream, ssl: false, sslnegotiation: 'postgres' },
    types: { getTypeParser: () => String },
  })
  client.on('error', error => line.reportInvalid(error))
  let challenges = 0
  // Each challenge costs up to 100,000 hashes.
  client.connection.prependListener('authenticationSASLContinue', () => {
    if (++challenges > 1) throw new HandshakeAbortError('a second challenge for the password')
  })
  // The error keeps the listener of pg from answering.
  client.connection.prependListener('authenticationCleartextPassword', () => {
    if (mayDisclose) return
    line.withholdPassword()
    throw new HandshakeAbortError('a request for the password')
  })
  try {
    await client.connect()
    line.lastWords = terminate
    const { rows } = await client.query({ text: readOnlyQuery, rowMode: 'array' })
    const standing: HandshakeResult = { ...handshakeOk, isReadOnly: rows[0] && rows[0][0] === 't' }
    // No await here: errors of these queries must not reach the catch, because the server has already served the check.
    return asksCondition
      ? line.addCondition(standing, () =>
          confirmStall(
            () => askCondition(client),
            ms => line.wait(ms),
          ),
        )
      : standing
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
