/**
 * Queries MySQL or MariaDB for connections, lock waits, hanging commits and replication.
 * The server counts and may log each denied statement, so the grants of the account decide which queries run.
 */
import { catchUpSeconds, follows, type Replication, replicationGraceSeconds } from '../replication.ts'
import {
  type CommitStall,
  type DatabaseHealth,
  lockSeconds,
  readAmount,
  readSeconds,
  readUsage,
} from './condition.ts'

type Row = Readonly<Record<string, unknown>>
export type Query = (statement: string) => Promise<readonly Row[]>
type Variables = ReadonlyMap<string, unknown>

const semiSync: string = "Variable_name LIKE 'rpl_semi_sync_%'"
const variablesQuery: string = `SHOW GLOBAL VARIABLES WHERE ${semiSync} OR Variable_name IN
('max_connections', 'version', 'wsrep_on', 'wsrep_provider')`
const statusQuery: string = `SHOW GLOBAL STATUS WHERE ${semiSync} OR Variable_name IN
('Threads_connected', 'Uptime', 'wsrep_ready', 'wsrep_local_state', 'Innodb_row_lock_current_waits')`

/** Counts the commits that hang, and their causes. Often only the first commit shows the cause, and the others queue behind it. */
const stallQuery: string = `SELECT COUNT(*) AS clients, SUM(state LIKE '%semi-sync%') AS for_replica, SUM(state LIKE '%space') AS for_disk
FROM information_schema.processlist WHERE command IN ('Query', 'Execute') AND user <> 'system user'
AND (state = 'Waiting for someone to free space' OR time >= ${lockSeconds}
  AND (state LIKE 'Waiting for semi-sync ACK%' OR state IN ('Commit', 'waiting for handler commit')))`

/** Lists the clients that wait for a lock. The state "User lock" is left out, because clients wait in it on purpose. */
const tableWaits: string = `SELECT time AS seconds FROM information_schema.processlist
WHERE command IN ('Query', 'Execute') AND state LIKE 'Waiting for %lock' AND user <> 'system user'`
const rowWaits: string = `SELECT TIMESTAMPDIFF(SECOND, trx_wait_started, CONVERT_TZ(NOW(), @@time_zone, 'SYSTEM'))
FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'`

/** Runs the queries. `isReadOnly` is the variable read_only: a read-only MariaDB without a source counts as a broken replica. */
export async function askMysqlCondition(
  query: Query,
  isReadOnly: boolean | undefined,
): Promise<DatabaseHealth> {
  const rows: Row[] = [...(await query(variablesQuery)), ...(await query(statusQuery))]
  const variables: Variables = new Map(rows.map(row => [`${row.Variable_name}`.toLowerCase(), row.Value]))
  const connections = readUsage(variables.get('threads_connected'), variables.get('max_connections'))
  if (connections === undefined) return { isUnread: true }
  // Percona XtraDB Cluster has no global wsrep_on.
  const isGalera: boolean = variables.has('wsrep_on')
    ? variables.get('wsrep_on') === 'ON'
    : (variables.get('wsrep_provider') || 'none') !== 'none'
  if (isGalera && variables.get('wsrep_ready') === 'OFF')
    return { connections, refusal: 'galera', replication: { state: 'starting' } }
  const grants: string[] = (await query('SHOW GRANTS')).map(each => `${Object.values(each)[0]}`)
  const common: DatabaseHealth = isGranted(grants, ['PROCESS'])
    ? { connections, waiting: await askWaiting(query, variables), stall: await askStall(query) }
    : { connections, waiting: 'no privilege', stall: 'no privilege' }
  if (isGalera) return { ...common, replication: readGalera(readAmount(variables.get('wsrep_local_state'))) }
  const replication: Replication | undefined = isGranted(grants, ['SLAVE MONITOR', 'REPLICATION CLIENT'])
    ? await askReplication(query, variables, isReadOnly)
    : { state: 'unknown', reason: 'no privilege' }
  return { ...common, replication, lacksSyncReplica: lacksSyncReplica(variables) }
}

/** Maps wsrep_local_state to a replication state. State 4 is in sync. A donor has state 2, and so has a node with wsrep_desync. */
function readGalera(state: number | undefined): Replication {
  if (state === 2) return { state: 'stopped', reason: 'paused', isDesynced: true }
  return state === 4 ? follows : { state: 'starting' }
}

/**
 * True if commits wait long for semi-synchronous replicas that are missing.
 * After its timeout, the server continues without replicas. The default is 10 s.
 */
function lacksSyncReplica(variables: Variables): boolean {
  const read = (name: string): unknown =>
    variables.get(`rpl_semi_sync_master_${name}`) ??
    variables.get(`rpl_semi_sync_source_${name.replace('slave', 'replica')}`)
  return (
    read('status') === 'ON' &&
    read('wait_no_slave') === 'ON' &&
    Number(read('timeout')) > lockSeconds * 1000 &&
    Number(read('clients')) < Number(read('wait_for_slave_count') ?? 1)
  )
}

async function askStall(query: Query): Promise<CommitStall | undefined> {
  const [row = {}] = await query(stallQuery)
  const clients: number = readAmount(row.clients) ?? 0
  if (readAmount(row.for_disk)) return { cause: 'disk', clients }
  if (readAmount(row.for_replica)) return { cause: 'replica', clients }
  // The commit of one large transaction may take long.
  return clients > 1 ? { cause: 'unknown', clients } : undefined
}

function isGranted(grants: readonly string[], privileges: readonly string[]): boolean {
  return grants
    .flatMap(line => /^GRANT ([A-Z_, ]+) ON \*\.\* TO /.exec(line)?.[1]?.split(/, ?/) ?? [])
    .some(each => each === 'ALL PRIVILEGES' || privileges.includes(each))
}

async function askWaiting(query: Query, variables: Variables): Promise<DatabaseHealth['waiting']> {
  // Reading the transactions blocks InnoDB for a moment.
  const hasRowWaits: boolean = Boolean(readAmount(variables.get('innodb_row_lock_current_waits')))
  const waits: string = hasRowWaits ? `${tableWaits} UNION ALL ${rowWaits}` : tableWaits
  const [row] = await query(
    `SELECT COUNT(*) AS clients, MAX(seconds) AS seconds FROM (${waits}) waits WHERE seconds >= ${lockSeconds}`,
  )
  return { clients: readAmount(row?.clients) ?? 0, seconds: readSeconds(row?.seconds) ?? 0 }
}

async function askReplication(
  query: Query,
  variables: Variables,
  isReadOnly: boolean | undefined,
): Promise<Replication | undefined> {
  const version: string = `${variables.get('version')}`
  const isMariadb: boolean = version.includes('MariaDB')
  const isOld: boolean = /^(?:5\.|8\.0\.(?:1?\d|2[01])\b)/.test(version)
  const sources = await query(`SHOW ${isMariadb ? 'ALL SLAVES' : isOld ? 'SLAVE' : 'REPLICA'} STATUS`)
  const all: Replication[] = sources.map(source =>
    readSource(source, readSeconds(variables.get('uptime')) ?? 0),
  )
  // The group replication of MySQL has no such row.
  if (all.length === 0)
    return isMariadb && isReadOnly ? { state: 'interrupted', reason: 'no source' } : undefined
  return (
    all.find(({ state }) => state === 'stopped') ?? all.find(({ state }) => state !== 'follows') ?? follows
  )
}

function readSource(row: Row, uptime: number): Replication {
  const receiver: unknown = row.Slave_IO_Running ?? row.Replica_IO_Running
  const applier: unknown = row.Slave_SQL_Running ?? row.Replica_SQL_Running
  const code: number | undefined =
    readAmount(row.Last_SQL_Errno) || readAmount(row.Last_IO_Errno) || undefined
  if (typeof receiver !== 'string' || typeof applier !== 'string') return { state: 'unknown' }
  const isRunning: boolean = receiver === 'Yes' && applier === 'Yes'
  const hasEnded: boolean = receiver === 'No' || applier === 'No'
  if (hasEnded && code !== undefined) return { state: 'stopped', reason: 'error', code }
  if (!isRunning && uptime < replicationGraceSeconds.interrupted) return { state: 'starting' }
  if (hasEnded) return { state: 'stopped', reason: 'paused' }
  if (!isRunning) return { state: 'interrupted', reason: 'no link', code }
  const lag: number = readSeconds(row.Seconds_Behind_Master ?? row.Seconds_Behind_Source) ?? 0
  const seconds: number = lag - (readSeconds(row.SQL_Delay) ?? 0)
  if (seconds < replicationGraceSeconds.behind) return follows
  return uptime < catchUpSeconds ? { state: 'starting' } : { state: 'behind', seconds }
}
