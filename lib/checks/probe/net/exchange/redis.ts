import { type Condition, secondReadingMs } from '#parsers/exchange/condition.ts'
import { readRedisRole, readRedisStatus, writeCommand } from '#parsers/exchange/redis.ts'
import {
  evictsVolatile,
  type Info,
  needsSecondReading,
  readInfo,
  readRedisCondition,
} from '#parsers/exchange/redis-condition.ts'
import { type Standing, serves } from '#parsers/exchange/standing.ts'
import type { Exchange } from '../target.ts'
import type { Line } from './line.ts'

/** The sections of INFO to query. Before version 7, INFO takes only one at a time. */
const sections: readonly string[] = ['server', 'clients', 'memory', 'stats', 'errorstats', 'replication']

export async function askRedis(line: Line, { user, password, asksCondition }: Exchange): Promise<Standing> {
  const login: string[][] = password === undefined ? [] : [['AUTH', ...(user ? [user] : []), password]]
  for (const command of [...login, ['PING']]) {
    line.send(writeCommand(...command))
    const status: Standing = await line.read(readRedisStatus)
    // Redis logs nothing for a client without a password.
    if (password === undefined && status.words?.startsWith('NOAUTH')) return serves
    if (status.kind !== 'serves') return status
  }
  // Some proxies close the connection after a command that they do not know.
  line.known = serves
  line.send(writeCommand('INFO', 'replication'))
  const standing: Standing = await line.read(readRedisRole)
  if (!asksCondition || standing.isReadOnly === undefined) return standing
  return line.addCondition(standing, () => askCondition(line))
}

async function askCondition(line: Line): Promise<Condition> {
  const first: Info = await askInfo(line)
  if (!needsSecondReading(first)) return readRedisCondition(first)
  await line.wait(secondReadingMs)
  return readRedisCondition(await askInfo(line), first)
}

async function askInfo(line: Line): Promise<Info> {
  const ask = (names: readonly string[]): Promise<Info> => {
    line.send(names.map(name => writeCommand('INFO', name)).join(''))
    return line.read(heard => readInfo(heard, names.length))
  }
  const info: Info = await ask(sections)
  return evictsVolatile(info) ? new Map([...info, ...(await ask(['keyspace']))]) : info
}
