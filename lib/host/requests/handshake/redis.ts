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

export async function runRedisHandshake(
  line: HandshakeConnection,
  { user, password, mayDisclose, asksCondition }: HandshakeRequest,
): Promise<HandshakeResult> {
  if (password !== undefined && !mayDisclose) return pingWithoutLogin(line)
  const login: string[][] = password === undefined ? [] : [['AUTH', ...(user ? [user] : []), password]]
  for (const command of [...login, ['PING']]) {
    line.send(writeCommand(...command))
    const status: HandshakeResult = await line.read(readRedisStatus)
    // Redis logs nothing for a client without a password.
    if (password === undefined && status.words?.startsWith('NOAUTH')) return handshakeOk
    if (status.kind !== 'serves') return status
  }
  // Some proxies close the connection after a command that they do not know.
  line.known = handshakeOk
  line.send(writeCommand('INFO', 'replication'))
  const standing: HandshakeResult = await line.read(readRedisRole)
  if (!asksCondition || standing.isReadOnly === undefined) return standing
  return line.addCondition(standing, () => askCondition(line))
}

/** Redis has no login by challenge. A server that is full or loading shows that without one. */
async function pingWithoutLogin(line: HandshakeConnection): Promise<HandshakeResult> {
  line.send(writeCommand('PING'))
  const status: HandshakeResult = await line.read(readRedisStatus)
  if (status.kind === 'serves' || status.kind === 'refuses us') line.withholdPassword()
  return status
}

async function askCondition(line: HandshakeConnection): Promise<DatabaseHealth> {
  const first: RedisInfo = await askInfo(line)
  if (!needsSecondReading(first)) return readRedisCondition(first)
  await line.wait(secondReadingMs)
  return readRedisCondition(await askInfo(line), first)
}

async function askInfo(line: HandshakeConnection): Promise<RedisInfo> {
  const ask = (names: readonly string[]): Promise<RedisInfo> => {
    line.send(names.map(name => writeCommand('INFO', name)).join(''))
    return line.read(heard => readInfo(heard, names.length))
  }
  const info: RedisInfo = await ask(sections)
  return evictsVolatile(info) ? new Map([...info, ...(await ask(['keyspace']))]) : info
}
