/**
 * Reports the condition of a database: connections, memory, locks, hanging commits and replication.
 * These problems concern a server and not one connection, so they stand beside the result of the connections.
 */

import { parseAddress, parseEndpoint } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import { fix, hostAt, inspect, type ProblemSubjects } from '@lvs/host/findings'
import {
  describePause,
  describeReplication,
  type HandshakeProtocol,
  type HandshakeResult,
  isNearLimit,
  isReplicationBroken,
  productNames,
} from '@lvs/host/requests'
import { group } from '@lvs/plugin'
import { count, formatSize, type Phrase, plural, say } from '@lvs/plugin/text'
import { adviseOnReplication, adviseOnStall } from '#advice/database.ts'
import type { DatabaseResult } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import { hostOf } from '../connection/judge.ts'
import type { ServiceFacts, TcpAttempt } from '../facts.ts'
import { report } from '../rules.ts'
import { type TcpGiven, usesLogin } from '../tcp/options.ts'

/** A database server that has served the check. */
interface Database extends Pick<HandshakeResult, 'isReadOnly' | 'condition'> {
  readonly protocol: HandshakeProtocol
  readonly endpoint: string
  /** The name with which each sentence about the server begins. */
  readonly name: Phrase
  readonly about: ProblemSubjects
}

/**
 * Adds these problems to `verdict`, the result of the connections. `standing` of an attempt is its protocol handshake.
 * A problem is reported for the real servers that show it, and otherwise once for the VIP.
 */
export function addDatabases(
  verdict: Finding,
  { vip, realServers }: ServiceFacts<TcpAttempt>,
  options: TcpGiven,
  about: ProblemSubjects,
): Finding {
  const { protocol } = options
  if (protocol === undefined || protocol === 'smtp') return verdict
  const list = (attempts: readonly TcpAttempt[], isDirect: boolean): Database[] =>
    attempts.flatMap(({ endpoint, standing, connection }) => {
      if (standing?.kind !== 'serves') return []
      const address: string = parseAddress(hostOf(endpoint))?.text ?? connection?.address ?? hostOf(endpoint)
      const name: Phrase = say`${isDirect ? hostAt(address, endpoint) : endpoint}: ${productNames[protocol]}`
      const own: ProblemSubjects = isDirect ? { ...about, realServers: [address] } : about
      return { ...standing, protocol, endpoint, name, about: own }
    })
  const [throughVip, direct] = [list(vip, false), list(realServers, true)]
  // Only the VIP must take writes. Hanging commits keep their locks and their connections, so those are no further problems.
  const stalls: Finding[] = options['read-only']
    ? []
    : throughVip.flatMap(database => judgeCommits(database) ?? [])
  const judges =
    stalls.length > 0 ? [judgeReplica] : [judgeConnections, judgeMemory, judgeLocks, judgeReplica]
  const others: Finding[] = judges.flatMap(judge => {
    const judgeAll = (all: readonly Database[]): Finding[] =>
      all.flatMap(database => judge(database, options) ?? [])
    const named: Finding[] = judgeAll(direct)
    return named.length > 0 ? named : judgeAll(throughVip).slice(0, 1)
  })
  const problems: Finding[] = [...stalls.slice(0, 1), ...others]
  const databases = [...throughVip.slice(0, 1), ...direct].map(database => observe(database, options))
  const whole: Finding = problems.length === 0 ? verdict : group(verdict.text, [verdict, ...problems])
  return { ...whole, notes: verdict.notes, observed: { ...whole.observed, databases } }
}

function observe(database: Database, options: TcpGiven): DatabaseResult {
  const { protocol, endpoint, about, isReadOnly, condition } = database
  const { replication, replicas } = condition ?? {}
  const server = about.realServers && { address: about.realServers[0], port: parseEndpoint(endpoint)?.port }
  const lacksLogin: boolean = condition === undefined && !usesLogin(options)
  const hidden = lacksLogin ? 'no login' : replicas === 'no privilege' ? replicas : undefined
  return {
    ...{ protocol, ...server, isReadOnly, replication, hidden },
    replicas: replicas === 'no privilege' ? undefined : replicas,
  }
}

function judgeConnections(
  { name, protocol, about, condition }: Database,
  options: TcpGiven,
): Finding | undefined {
  const { connections, isRejecting } = condition ?? {}
  if (connections === undefined) return undefined
  const { limit } = connections
  // The server also counts the other connections of this check, so they are subtracted.
  const used: number = isRejecting ? connections.used : connections.used - (options.connections - 1)
  if (!isRejecting && !isNearLimit({ used, limit })) return undefined
  const end: string = isRejecting ? ', and rejects new clients' : ''
  const words: string = `uses ${used} of its ${limit} connections${end}`
  return report('database-nearly-full', say`${name} ${words}`, {
    ...(isRejecting && { case: 'if the database rejects connections', clients: 'some fail' }),
    about,
    values: { used, limit, symptom: `${productNames[protocol]} ${words}`, namesCause: true },
    actions: [
      fix(`End idle connections, or raise ${protocol === 'redis' ? 'maxclients' : 'max_connections'}`),
    ],
  })
}

function judgeMemory({ name, about, condition }: Database, options: TcpGiven): Finding | undefined {
  const { memory, refusal } = condition ?? {}
  if (!isNearLimit(memory) || refusal === 'memory' || options['read-only']) return undefined
  const percent: number = Math.floor((100 * memory.used) / memory.limit)
  const text: Phrase = say`${name} uses ${percent} % of its maxmemory of ${formatSize(memory.limit)}, and cannot evict keys`
  return report('database-nearly-full', text, {
    about,
    values: { ...memory },
    actions: [fix('Raise maxmemory or delete keys, before Redis refuses writes')],
  })
}

const stallCauses = {
  replica: ', waiting for a synchronous replica',
  disk: ', because its disk is full',
  unknown: '',
} as const

function judgeCommits({ name, protocol, about, isReadOnly, condition }: Database): Finding | undefined {
  const stall = typeof condition?.stall === 'object' ? condition.stall : undefined
  if (isReadOnly || (stall === undefined && !condition?.lacksSyncReplica)) return undefined
  const cause = stall?.cause ?? 'replica'
  const words: string = stall
    ? `has ${count(stall.clients, 'commit')} that ${plural(stall.clients, 'hangs', 'hang')}${stallCauses[cause]}`
    : 'lacks a synchronous replica, so commits must wait'
  return report('commits-hang', say`${name} ${words}`, {
    ...(stall === undefined && { case: 'if the check has seen no such commit', clients: 'slow' }),
    about,
    variant: cause,
    values: { clients: stall?.clients, symptom: `${productNames[protocol]} ${words}`, namesCause: true },
    actions: adviseOnStall(protocol, cause),
  })
}

function judgeLocks({ name, protocol, about, condition }: Database): Finding | undefined {
  const waiting = condition?.waiting
  if (typeof waiting !== 'object' || waiting.clients === 0) return undefined
  const { clients, seconds } = waiting
  const who: string = `${count(clients, 'client')} that ${plural(clients, 'has', 'have')} waited`
  const view: string = protocol === 'mysql' ? 'SHOW PROCESSLIST' : 'pg_blocking_pids(pid) in pg_stat_activity'
  const time: string = `${clients > 1 ? 'up to ' : ''}${describeAge(seconds)}`
  const words: string = `has ${who} ${time} for a lock`
  return report('clients-wait-for-lock', say`${name} ${words}`, {
    about,
    values: { ...waiting, symptom: `${productNames[protocol]} ${words}`, namesCause: true },
    actions: [inspect(`Find the session that holds the lock, with ${view}`)],
  })
}

function judgeReplica(database: Database): Finding | undefined {
  const { name, protocol, endpoint, about, isReadOnly, condition: { replication } = {} } = database
  // A promoted server often keeps its old source, and a read-only server needs none.
  if (replication === undefined || !isReadOnly || replication.reason === 'no source') return undefined
  // One run cannot see how long this has lasted. The monitoring system repeats the check before it notifies.
  const isUndated: boolean = replication.state === 'interrupted' && replication.seconds === undefined
  if (!isReplicationBroken(replication) && !isUndated) return undefined
  return report('replication-stopped', say`${name} ${describeReplication(replication)}`, {
    about,
    values: { seconds: replication.seconds, code: replication.code, ...describePause(replication) },
    actions: [adviseOnReplication(protocol, replication, about.realServers ? endpoint : 'the replica')],
  })
}
