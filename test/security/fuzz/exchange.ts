import { databaseSchema, replicationSchema } from '../../../lib/cluster/wire/replication.ts'
import { reportsOtherRole } from '../../../lib/host/keepalived-conf/role.ts'
import { readMysqlGreeting } from '../../../lib/host/requests/handshake/parse/mysql.ts'
import { findReplication, readMember } from '../../../lib/host/requests/handshake/parse/patroni.ts'
import {
  readLoginAnswer,
  readSession,
  readTlsOffer,
} from '../../../lib/host/requests/handshake/parse/postgresql.ts'
import { readRedisRole, readRedisStatus } from '../../../lib/host/requests/handshake/parse/redis.ts'
import { readInfo, readRedisCondition } from '../../../lib/host/requests/handshake/parse/redis-condition.ts'
import { readSmtpGreeting } from '../../../lib/host/requests/handshake/parse/smtp.ts'
import { patroniAnswers, redisInfos, writeInfo } from '../../support/databases.ts'
import { pgAnswers, redisAnswers } from '../../support/exchanges.ts'
import { greetings } from '../../support/greetings.ts'
import type { Target } from './target.ts'

const readers = [
  readTlsOffer,
  readLoginAnswer,
  readSession,
  readMysqlGreeting,
  readRedisStatus,
  readRedisRole,
  readSmtpGreeting,
]

export const exchange: Target = {
  name: 'first exchange with a server',
  group: 'greeting',
  seeds: [
    ...[pgAnswers, redisAnswers, greetings].flatMap(each => Object.values(each)),
    ...Object.values(redisInfos).map(writeInfo),
    ...Object.values(patroniAnswers).map(each => JSON.stringify(each)),
  ],
  run(input) {
    const { replication, replicas } = readRedisCondition(
      readInfo(Buffer.from(input, 'latin1'), 1) ?? new Map(),
    )
    const member = readMember(input)
    reportsOtherRole(input, '/primary')
    const all = [member, readMember(JSON.stringify(patroniAnswers.leader))].flatMap(each =>
      each ? { ...each, names: [] } : [],
    )
    // A look with an invalid value could not be opened again.
    databaseSchema.parse({ protocol: 'redis', replication, replicas })
    for (const each of all) replicationSchema.optional().parse(findReplication(each, all, 0))
    for (const read of readers) {
      const result = read(Buffer.from(input.slice(0, 16_384), 'latin1'), '192.0.2.3')
      if (typeof result === 'object' && (result.words?.length ?? 0) > 300)
        throw new Error('the server has chosen the size of our facts')
    }
  },
}
