/**
 * The queries for the connections, lock waits and replication of PostgreSQL, and the parsers of their results.
 * They return only numbers, and the addresses of replicas. They need a privilege only for the latter, and for wait events.
 */
import { parseAddress } from '#addresses/address.ts'
import {
  catchUpSeconds,
  follows,
  maxReplicas,
  minLagBytes,
  type ReplicaSeenByPrimary,
  type Replication,
  replicationGraceSeconds,
} from '../replication.ts'
import { type DatabaseHealth, lockSeconds, readAmount, readSeconds, readUsage } from './condition.ts'

export type QueryRow = Readonly<Record<string, unknown>>

/** Tests whether the other queries can run. A query that fails would leave an error in the log. */
export const accessQuery: string = `SELECT current_setting('server_version_num')::int >= 100000 AND count(*) = 4 AS allowed
FROM pg_class WHERE relname IN ('pg_locks', 'pg_stat_activity', 'pg_stat_replication', 'pg_stat_wal_receiver')
AND has_table_privilege(oid, 'SELECT')`

/**
 * The query for connections, lock waits, commits and replication.
 * Clients wait on purpose for an advisory lock, and CREATE INDEX CONCURRENTLY for a virtualxid. Autovacuum has no user.
 * `waitstart` exists since version 14. Without a privilege, `sync_state` is null, so each replica may be synchronous.
 */
export const conditionQuery: string = `WITH clients AS (
  SELECT pid, wait_event, query_start FROM pg_stat_activity WHERE datid IS NOT NULL AND usesysid IS NOT NULL
), waits AS (
  SELECT extract(epoch FROM now() - (to_jsonb(l) ->> 'waitstart')::timestamptz) AS seconds
  FROM pg_locks l JOIN clients USING (pid) WHERE NOT granted AND locktype NOT IN ('advisory', 'virtualxid')
)
SELECT (SELECT count(*) FROM clients) AS connections,
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
    - coalesce(current_setting('reserved_connections', true)::int, 0) AS most,
  (SELECT count(*) FROM waits WHERE seconds >= ${lockSeconds}) AS waiting,
  (SELECT round(max(seconds)) FROM waits) AS waited,
  (SELECT count(*) FROM clients WHERE wait_event = 'SyncRep' AND query_start <= now() - interval '${lockSeconds} s') AS stalled,
  pg_has_role('pg_read_all_stats', 'USAGE') AS sees_waits,
  CASE WHEN current_setting('synchronous_standby_names') <> '' AND current_setting('max_wal_senders') <> '0'
    THEN coalesce(substring(current_setting('synchronous_standby_names') FROM '^[A-Za-z ]*([0-9]+) *[(]'), '1') END AS sync_needed,
  (SELECT count(*) FROM pg_stat_replication WHERE sync_state IS DISTINCT FROM 'async') AS sync_replicas,
  current_setting('synchronous_commit') NOT IN ('off', 'local') AS is_sync,
  pg_is_in_recovery() AS is_replica,
  CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS is_paused,
  EXISTS (SELECT 1 FROM pg_stat_wal_receiver) AS is_streaming,
  pg_last_wal_receive_lsn() IS NOT NULL AS has_streamed,
  EXISTS (SELECT 1 FROM pg_settings WHERE name = 'restore_command' AND setting <> '') AS has_archive,
  (SELECT setting::int / 1000 FROM pg_settings WHERE name = 'recovery_min_apply_delay') AS delay,
  pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() AS unapplied,
  round(extract(epoch FROM now() - pg_last_xact_replay_timestamp())) AS age,
  round(extract(epoch FROM now() - pg_postmaster_start_time())) AS uptime`

/** Lists the physical replicas. A logical replica has a database, and counts as a client. */
export const replicasQuery: string = `SELECT host(r.client_addr) AS address, r.state, round(extract(epoch FROM flush_lag)) AS lag
FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid) WHERE a.datid IS NULL LIMIT ${maxReplicas}`

/** Parses the row of `conditionQuery` and those of `replicasQuery`. `replicas` is undefined if the server is a replica. */
export function readPostgresqlCondition(
  row: QueryRow,
  replicas: readonly QueryRow[] | undefined,
): DatabaseHealth {
  const clients: number | undefined = readAmount(row.waiting)
  if (clients === undefined) return { isUnread: true }
  const common: DatabaseHealth = {
    connections: readUsage(row.connections, row.most),
    waiting: { clients, seconds: readSeconds(row.waited) ?? 0 },
  }
  if (replicas === undefined) return { ...common, replication: readReplication(row) }
  const isHidden: boolean = replicas.some(({ state }) => state === null)
  return {
    ...common,
    ...readCommits(row),
    replicas: isHidden ? 'no privilege' : replicas.slice(0, maxReplicas).map(readReplica),
  }
}

function readCommits(row: QueryRow): Pick<DatabaseHealth, 'stall' | 'lacksSyncReplica'> {
  const [needed = 0, present = 0, clients = 0] = [row.sync_needed, row.sync_replicas, row.stalled].map(
    readAmount,
  )
  const lacksSyncReplica: boolean = row.is_sync === 't' && present < needed
  if (clients > 0) return { lacksSyncReplica, stall: { cause: 'replica', clients } }
  return { lacksSyncReplica, stall: needed > 0 && row.sees_waits !== 't' ? 'no privilege' : undefined }
}

function readReplication(row: QueryRow): Replication {
  const [uptime = 0, delay = 0, age = 0] = [row.uptime, row.delay, row.age].map(readSeconds)
  if (row.is_paused === 't') return { state: 'stopped', reason: 'paused' }
  if (row.is_streaming !== 't') {
    if (uptime < replicationGraceSeconds.interrupted) return { state: 'starting' }
    // A replica only connects after it has applied all that it has, and some replicas only read an archive.
    const mayWait: boolean = row.has_streamed !== 't' && (delay > 0 || row.has_archive === 't')
    return mayWait ? { state: 'unknown' } : { state: 'interrupted', reason: 'no link' }
  }
  // With a delay, an old transaction may only show that the primary was idle before the next one.
  if (delay > 0 || age < replicationGraceSeconds.behind || (readAmount(row.unapplied) ?? 0) < minLagBytes)
    return follows
  return uptime < catchUpSeconds ? { state: 'starting' } : { state: 'behind', seconds: age }
}

/**
 * Parses a row of `replicasQuery`. The primary cannot distinguish a slow replay from an intended delay.
 * So only the time until the replica has the data counts.
 */
function readReplica({ address: given, state, lag }: QueryRow): ReplicaSeenByPrimary {
  const address: string = parseAddress(`${given}`)?.text ?? ''
  const seconds: number = readSeconds(lag) ?? 0
  if (state !== 'streaming') return { address, state: 'starting' }
  return seconds < replicationGraceSeconds.behind
    ? { address, ...follows }
    : { address, state: 'behind', seconds }
}
