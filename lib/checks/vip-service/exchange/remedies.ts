import type { Remedies } from '../../../core/remedy.ts'
import type { exchangeRules } from './rules.ts'

export const askServer = {
  run: 'check_vip_service --tcp -H RIP -p PORT --protocol postgresql',
  text: 'Run this for each server behind the VIP, with the --protocol and --auth-file of your check.',
} as const

export const exchangeRemedies = {
  'clients-rejected': {
    means:
      'The server accepts the connection, but answers with an error instead of serving. The message contains its own words.',
    confirm: [askServer],
    fix: [
      { text: 'If the server has too many clients, end idle connections, or raise its limit.' },
      { text: 'If it is starting or loading its data, wait. Its log shows the progress.' },
      {
        text: 'If a node of Galera is not ready, bring the other nodes back. Its log shows why it has left.',
      },
      { text: 'If Redis reports MISCONF, it cannot save its data. Free its disk, or fix the permissions.' },
      {
        run: 'mysqladmin flush-hosts',
        text: 'Run this on the database server if MySQL has blocked the address of a proxy.',
      },
    ],
  },
  'read-only': {
    means:
      'The VIP leads to a replica, or to a server in read-only mode. Clients can read, but their writes fail.',
    confirm: [askServer],
    fix: [
      { text: 'If another server is writable, move the VIP there, or fix the health check of the proxy.' },
      { text: 'If no server is writable, promote one. Make sure first that the old primary stays down.' },
      { text: 'If a PostgreSQL is not a replica, turn off its default_transaction_read_only.' },
      { text: 'If clients only read at this address, use --read-only.' },
    ],
  },
  'writes-refused': {
    means: 'Redis is the master and answers reads, but each write gets the error OOM or NOREPLICAS.',
    confirm: [{ ...askServer, run: 'check_vip_service --tcp -H RIP -p PORT --protocol redis' }],
    fix: [
      {
        text: 'If its memory is full, raise maxmemory or delete keys. For a cache, set maxmemory-policy to allkeys-lru.',
      },
      { text: 'If it lacks replicas, bring them back, or lower min-replicas-to-write.' },
    ],
  },
  'login-refused': {
    means:
      'The server answers, but does not let the check in. It may log an error for each run. Other clients may not be affected.',
    confirm: [askServer],
    fix: [
      { text: 'With --auth-file: correct USER:PASSWORD in that file, or create the account.' },
      {
        text: 'For PostgreSQL, add `host postgres lvs_checks ADDRESS/32 scram-sha-256` to pg_hba.conf. The role need not exist.',
      },
      { text: 'For Redis, allow the account the commands PING and INFO.' },
    ],
  },
} as const satisfies Remedies<typeof exchangeRules>
