import type { Remedies } from '../../../core/remedy.ts'
import { askServer } from '../exchange/remedies.ts'
import type { databaseRules } from './rules.ts'

export const databaseRemedies = {
  'database-nearly-full': {
    means:
      'The database is close to a limit. At that limit, it rejects new clients. Redis without free memory refuses writes.',
    confirm: [askServer],
    fix: [
      { text: 'End idle connections, or make the pools of the applications smaller.' },
      { text: 'Raise max_connections. In Redis, raise maxclients or maxmemory.' },
      { text: 'If Redis is a cache, set its maxmemory-policy to allkeys-lru.' },
    ],
  },
  'clients-wait-for-lock': {
    means:
      'One session holds a lock that other clients need. It is often an open transaction, a migration or a backup. Advisory locks do not count.',
    confirm: [
      askServer,
      { text: 'In PostgreSQL, pg_blocking_pids(pid) in pg_stat_activity shows who holds the lock.' },
      { text: 'In MySQL and MariaDB, read SHOW PROCESSLIST and information_schema.innodb_trx.' },
    ],
    fix: [
      { text: 'End the session that holds the lock, with pg_terminate_backend() or KILL.' },
      { text: 'If a planned job takes so long, use --state clients-wait-for-lock=ok.' },
    ],
  },
  'commits-hang': {
    means:
      'The database accepts logins and answers reads, but it does not confirm writes. Usually it waits for a synchronous replica, or for disk space.',
    confirm: [
      askServer,
      {
        text: 'In PostgreSQL, pg_stat_activity shows the wait event SyncRep. Compare pg_stat_replication with synchronous_standby_names.',
      },
      { text: 'In MySQL and MariaDB, read the states in SHOW PROCESSLIST.' },
    ],
    fix: [
      { text: 'Start the synchronous replica, or repair its link.' },
      {
        text: 'To continue without it, empty synchronous_standby_names, or turn off rpl_semi_sync_master_enabled. A failover may then lose writes.',
      },
      { text: 'If the disk is full, free some space. MariaDB continues within a minute.' },
    ],
  },
  'replication-stopped': {
    means:
      'The replica answers, but its data are old. Its readers get these, and a failover to it would lose the newer writes. A delay on purpose does not count.',
    confirm: [askServer],
    fix: [
      { text: 'Read the log of the replica. In MySQL and MariaDB, SHOW REPLICA STATUS has the error.' },
      { text: 'If somebody has paused it, use START REPLICA or pg_wal_replay_resume().' },
      { text: 'If the primary has removed the logs that the replica needs, copy the data again.' },
    ],
  },
} as const satisfies Remedies<typeof databaseRules>
