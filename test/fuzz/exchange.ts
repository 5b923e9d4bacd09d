import { readMysqlGreeting } from '../../lib/parsers/exchange/mysql.ts'
import { readLoginAnswer, readSession, readTlsOffer } from '../../lib/parsers/exchange/postgresql.ts'
import { readRedisRole, readRedisStatus } from '../../lib/parsers/exchange/redis.ts'
import { readSmtpGreeting } from '../../lib/parsers/exchange/smtp.ts'
import { pgAnswers, redisAnswers } from '../support/exchanges.ts'
import { greetings } from '../support/greetings.ts'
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
  seeds: [pgAnswers, redisAnswers, greetings].flatMap(each => Object.values(each)),
  run(input) {
    for (const read of readers) {
      const result = read(Buffer.from(input.slice(0, 16_384), 'latin1'), '192.0.2.3')
      if (typeof result === 'object' && (result.words?.length ?? 0) > 300)
        throw new Error('the server has chosen the size of our facts')
    }
  },
}
