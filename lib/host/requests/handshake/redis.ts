import type { HandshakeRequest } from '../target.ts'
import type { HandshakeConnection } from './handshake-connection.ts'
import { type DatabaseHealth, secondReadingMs } from './parse/condition.ts'
import { type HandshakeResult, handshakeOk } from './parse/handshake-result.ts'
import { readRedisRole, readRedisStatus, writeCommand } from './parse/redis.ts'
import {
  evictsVolatile,
  needsSecondReading,
  type RedisInfo,
  readInfo,
  readRedisCondition,
} from './parse/redis-condition.ts'

/** The sections of INFO to query. Before version 7, INFO takes only one at a time. */
const sections: readonly string[] = ['server', 'clients', 'memory', 'stats', 'errorstats', 'replication']

/**
 * Sends AUTH if there is a password, then PING, and asks for the role. The result says whether the server serves clients.
 * `mayDisclose` lets the server get the password, and `asksCondition` adds its memory, connections and replication.
 */
export async function runRedisHandshake(
  session: HandshakeConnection,
  { user, password, mayDisclose, asksCondition }: HandshakeRequest,
): Promise<HandshakeResult> {
  if (password !== undefined && !mayDisclose) return pingWithoutLogin(session)
  const login: string[][] = password === undefined ? [] : [['AUTH', ...(user ? [user] : []), password]]
  for (const command of [...login, ['PING']]) {
    session.send(writeCommand(...command))
    const status: HandshakeResult = await session.read(readRedisStatus)
    // Redis logs nothing for a client without a password.
    if (password === undefined && status.words?.startsWith('NOAUTH')) return handshakeOk
    if (status.kind !== 'serves') return status
  }
  // Some proxies close the connection after a command that they do not know. `known` is the result then.
  session.known = handshakeOk
  session.send(writeCommand('INFO', 'replication'))
  const result: HandshakeResult = await session.read(readRedisRole)
  if (!asksCondition || result.isReadOnly === undefined) return result
  return session.addCondition(result, () => askCondition(session))
}

/** Sends only PING to a server that must not get the password. One that is full or loading shows that without a login. */
async function pingWithoutLogin(session: HandshakeConnection): Promise<HandshakeResult> {
  session.send(writeCommand('PING'))
  const status: HandshakeResult = await session.read(readRedisStatus)
  if (status.kind === 'serves' || status.kind === 'refuses us') session.withholdPassword()
  return status
}

async function askCondition(session: HandshakeConnection): Promise<DatabaseHealth> {
  const first: RedisInfo = await askInfo(session)
  if (!needsSecondReading(first)) return readRedisCondition(first)
  await session.wait(secondReadingMs)
  return readRedisCondition(await askInfo(session), first)
}

async function askInfo(session: HandshakeConnection): Promise<RedisInfo> {
  const ask = (names: readonly string[]): Promise<RedisInfo> => {
    session.send(names.map(name => writeCommand('INFO', name)).join(''))
    return session.read(heard => readInfo(heard, names.length))
  }
  const info: RedisInfo = await ask(sections)
  return evictsVolatile(info) ? new Map([...info, ...(await ask(['keyspace']))]) : info
}
