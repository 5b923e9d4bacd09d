/**
 * Derives the memory usage, connections and replication of Redis from INFO alone.
 * A forbidden CONFIG would leave an entry in the ACL log.
 */

import { parseAddress } from '#addresses/address.ts'
import {
  follows,
  maxReplicas,
  type ReplicaSeenByPrimary,
  type Replication,
  replicationGraceSeconds,
} from '../replication.ts'
import {
  type DatabaseHealth,
  isNearLimit,
  readAmount,
  readSeconds,
  readUsage,
  type Usage,
} from './condition.ts'

/** The fields of the sections of INFO. */
export type RedisInfo = ReadonlyMap<string, string>

/** Parses the fields in the responses to `answers` INFO commands. undefined while they are incomplete. */
export function readInfo(heard: Buffer, answers: number): RedisInfo | undefined {
  const text: string = heard.toString('latin1')
  let at: number = 0
  for (let left = answers; left > 0; left--) {
    const end: number = text.indexOf('\r\n', at)
    const [, length] = /^\$(\d{1,9})$/.exec(text.slice(at, end)) ?? []
    at = end + 2 + (length === undefined ? 0 : Number(length) + 2)
    if (end < 0 || at > text.length) return undefined
  }
  return new Map(text.matchAll(/^(\w+):(.*)$/gm).map(([, key = '', value = '']) => [key, value]))
}

/** Derives the health of Redis from INFO. `earlier` has the same fields from a moment ago, to show which counters rise. */
export function readRedisCondition(info: RedisInfo, earlier: RedisInfo = info): DatabaseHealth {
  const connections: Usage | undefined = readUsage(info.get('connected_clients'), info.get('maxclients'))
  if (!info.has('used_memory')) return { isUnread: true }
  const hasRisen = (key: string): boolean => readCounter(info, key) > readCounter(earlier, key)
  const isRejecting: boolean | undefined = hasRisen('rejected_connections') || undefined
  if (info.get('role') !== 'master') return { connections, isRejecting, replication: readLink(info) }
  const memory: Usage | undefined = readMemory(info)
  const isFull: boolean = (memory !== undefined && memory.used > memory.limit) || hasRisen('errorstat_OOM')
  const lacksReplicas: boolean =
    info.get('min_slaves_good_slaves') === '0' || hasRisen('errorstat_NOREPLICAS')
  const refusal = isFull ? 'memory' : lacksReplicas ? 'replicas' : undefined
  return { connections, isRejecting, memory, refusal, replicas: listReplicas(info) }
}

/**
 * True if INFO must be read again to see whether an error counter still rises.
 * A counter above 0 may be old. So only a rise counts, and it is only looked for while the server is near the limit.
 */
export function needsSecondReading(info: RedisInfo): boolean {
  const { refusal, memory, connections } = readRedisCondition(info)
  const has = (key: string): boolean => readCounter(info, key) > 0
  // INFO does not show how many replicas the server demands.
  const good: number = Number(info.get('min_slaves_good_slaves'))
  const hasFew: boolean = good === 1 || good < Number(info.get('connected_slaves'))
  const mayRefuse: boolean =
    (has('errorstat_OOM') && isNearLimit(memory)) || (has('errorstat_NOREPLICAS') && hasFew)
  return (refusal === undefined && mayRefuse) || (has('rejected_connections') && isNearLimit(connections))
}

/** True if the eviction policy can only evict keys that expire. The section `keyspace` counts them. */
export function evictsVolatile(info: RedisInfo): boolean {
  return info.get('maxmemory') !== '0' && /^volatile/.test(info.get('maxmemory_policy') ?? '')
}

function readCounter(info: RedisInfo, key: string): number {
  return readAmount(info.get(key)?.replace(/^count=(\d+).*/, '$1')) ?? 0
}

function readMemory(info: RedisInfo): Usage | undefined {
  const usage: Usage | undefined = readUsage(info.get('used_memory'), info.get('maxmemory'))
  const hasExpiring = (): boolean =>
    info.entries().some(([key, value]) => /^db\d/.test(key) && /expires=[1-9]/.test(value))
  const canEvict: boolean = evictsVolatile(info)
    ? hasExpiring()
    : info.get('maxmemory_policy') !== 'noeviction'
  if (usage === undefined || canEvict) return undefined
  return { ...usage, used: Math.max(0, usage.used - readCounter(info, 'mem_not_counted_for_evict')) }
}

function readLink(info: RedisInfo): Replication {
  if (info.get('master_link_status') === 'up') return follows
  // It is -1 if the link has never been up.
  const seconds: number | undefined = readSeconds(info.get('master_link_down_since_seconds'))
  const isNew: boolean = Number(info.get('uptime_in_seconds')) < replicationGraceSeconds.interrupted
  if (info.get('master_sync_in_progress') === '1' || isNew) return { state: 'starting' }
  return { state: 'interrupted', reason: 'no link', seconds }
}

/** Parses lines such as `slave0:ip=192.0.2.22,port=6379,state=online,offset=42,lag=0`. */
function listReplicas(info: RedisInfo): ReplicaSeenByPrimary[] {
  const lines = [...info].filter(([key]) => /^slave\d+$/.test(key)).slice(0, maxReplicas)
  return lines.map(([, line]): ReplicaSeenByPrimary => {
    const find = (key: string): string => new RegExp(`(?:^|,)${key}=([^,]*)`).exec(line)?.[1] ?? ''
    const address: string = parseAddress(find('ip'))?.text ?? ''
    if (find('state') !== 'online') return { address, state: 'starting' }
    // A replica confirms its offset each second. While it loads the first copy, that is 0.
    const seconds: number = readSeconds(find('lag')) ?? 0
    if (seconds < replicationGraceSeconds.interrupted) return { address, ...follows }
    if (find('offset') === '0') return { address, state: 'starting' }
    return { address, state: 'interrupted', reason: 'not at leader', seconds }
  })
}
