/** Derives the replication state of the members of a Patroni cluster from their responses to `/health`. */

import {
  catchUpSeconds,
  follows,
  minLagBytes,
  type Replication,
  replicationGraceSeconds,
} from '../replication.ts'
import { readAmount } from './condition.ts'

/** What `/health` of a member shows about replication. Patroni 3.0 has no `replication_state`. */
export interface PatroniMember {
  readonly isReplica: boolean
  readonly isRunning: boolean
  /** The start time of PostgreSQL, in milliseconds since the epoch. */
  readonly started: number
  /** The time of the last replayed transaction, in the same unit. NaN if the member does not show it. */
  readonly replayed: number
  readonly timeline: number | undefined
  /** The bytes of WAL that the member has written or replayed. */
  readonly location: number | undefined
  readonly isPaused: boolean
  readonly isStreaming: boolean
  /** The member has the tag nofailover or noloadbalance, so it may be delayed on purpose. */
  readonly isExcluded: boolean
  /** The member has the tag nostream: it only reads an archive. */
  readonly isOffline: boolean
  /** The name and the address of each client to which the member sends WAL. */
  readonly receivers: readonly (readonly unknown[])[]
}

/** Parses the body of `/health`; undefined for the response of another program. */
export function readMember(body: string): PatroniMember | undefined {
  try {
    const { patroni, role, state, xlog = {}, tags = {}, replication = [], ...rest } = JSON.parse(body)
    if (typeof patroni !== 'object') return undefined
    return {
      isReplica: role === 'replica',
      isRunning: state === 'running',
      started: Date.parse(rest.postmaster_start_time),
      replayed: Date.parse(xlog.replayed_timestamp),
      timeline: readAmount(rest.timeline),
      location: readAmount(xlog.location ?? xlog.replayed_location),
      isPaused: xlog.paused === true,
      isStreaming: rest.replication_state === 'streaming',
      isExcluded: Boolean(tags.nofailover || tags.noloadbalance),
      isOffline: Boolean(tags.nostream),
      receivers: replication.map((each: Record<string, unknown>) => [
        each.application_name,
        each.client_addr,
      ]),
    }
  } catch {
    return undefined
  }
}

/** A member of a Patroni cluster, with its name and its address in the pool of a proxy. */
export interface NamedMember extends PatroniMember {
  /** The name and the address of the member in the pool. */
  readonly names: readonly string[]
}

/**
 * Returns the replication state of a member. undefined for the leader, and if no single leader is known: then no replica can
 * follow. `all` are the members of one cluster, and `now` is in milliseconds since the epoch.
 */
export function findReplication(
  member: NamedMember,
  all: readonly NamedMember[],
  now: number,
): Replication | undefined {
  const [leader, other] = all.filter(({ isReplica, isRunning }) => isRunning && !isReplica)
  if (!member.isReplica || leader === undefined || other !== undefined) return undefined
  if (!member.isRunning) return { state: 'starting' }
  if (member.isPaused) return { state: 'stopped', reason: 'paused' }
  const secondsSince = (time: number): number => Math.max(0, Math.floor((now - time) / 1000)) || 0
  const receivers = all.flatMap(member => member.receivers)
  const isOf = ({ names }: NamedMember, receiver: readonly unknown[]): boolean =>
    names.some(name => receiver.includes(name))
  const lag: number = Number(leader.location) - Number(member.location)
  const age: number = secondsSince(member.replayed || member.started)
  const uptime: number = Math.min(secondsSince(member.started), secondsSince(leader.started))
  if (member.isStreaming || receivers.some(receiver => isOf(member, receiver))) {
    if (member.isExcluded || age < replicationGraceSeconds.behind || !(lag >= minLagBytes)) return follows
    return uptime < catchUpSeconds ? { state: 'starting' } : { state: 'behind', seconds: age }
  }
  // A receiver that fits no member may be this one, under another name and address.
  const hasUnknownReceiver: boolean = receivers.some(receiver => !all.some(one => isOf(one, receiver)))
  // Only a lag on the same timeline counts, because a switchover begins a new one.
  const isStale: boolean =
    lag > 0 &&
    member.timeline === leader.timeline &&
    Math.min(age, uptime) >= replicationGraceSeconds.interrupted
  if (hasUnknownReceiver && !isStale) return follows
  if (member.isOffline) return { state: 'unknown' }
  return {
    state: 'interrupted',
    reason: 'not at leader',
    seconds: isStale ? replicationGraceSeconds.interrupted : undefined,
  }
}
