/** The states of a database replica. Plain JSON, without any text from the server. */
import { describeAge } from '#data/days.ts'

/** The states of a database replica. */
export const replicationStates = [
  'follows',
  'starting', // it has just started, or it copies the data
  'interrupted', // it may connect again by itself
  'stopped', // it waits for the operator
  'behind',
  'unknown',
] as const

/** The reasons why a replica does not follow its leader, or why that is unknown. */
export const replicationReasons = [
  'no link',
  'no source',
  'not at leader',
  'paused',
  'error',
  'no login',
  'no privilege',
] as const

/** Whether a database replica follows its leader, and why not. */
export interface Replication {
  readonly state: (typeof replicationStates)[number]
  readonly reason?: (typeof replicationReasons)[number] | undefined
  /** The proven duration of this state. With `behind`: the age of the data, minus an intended delay. */
  readonly seconds?: number | undefined
  /** The number of the error in MySQL. Its text is omitted, because it may quote a statement. */
  readonly code?: number | undefined
  /** Set for a desynced Galera node. It still receives all writes, but may apply them late. */
  readonly isDesynced?: true | undefined
}

/** What a primary knows about one of its replicas. */
export interface ReplicaSeenByPrimary extends Replication {
  readonly address: string
}

export const follows: Replication = { state: 'follows' }

/** The seconds that each state may last before it is a fault. A switchover or a restart interrupts each replica. */
export const replicationGraceSeconds = { interrupted: 30, starting: 3_600, behind: 300 } as const
/** Seconds after its start in which a replica may still catch up. */
export const catchUpSeconds: number = 900
/** The minimum size of a lag. After an idle time, the last transaction is old although nothing is missing. */
export const minLagBytes: number = 16 * 2 ** 20
/** The maximum number of replicas that are reported for one database. */
export const maxReplicas: number = 50

/** True if a replica has stopped, or has not followed its leader for too long. */
export function isReplicationBroken({ state, seconds = 0 }: Replication): boolean {
  return (
    state === 'stopped' ||
    (state !== 'follows' && state !== 'unknown' && seconds >= replicationGraceSeconds[state])
  )
}

/** The values of a finding that show that the fault may end by itself. A backup pauses a replica, or holds it back with a lock. */
export interface ReplicationPause {
  readonly isPaused?: true
  readonly lag?: number | undefined
}

/** Returns the values for a finding about a replica that is paused or behind. */
export function describePause({ state, reason, seconds }: Replication): ReplicationPause {
  if (reason === 'paused') return { isPaused: true }
  return state === 'behind' ? { isPaused: true, lag: seconds } : {}
}

/** Describes a replication fault, as the rest of a sentence that begins with the name of the replica. */
export function describeReplication({ state, reason, seconds = 0, code, isDesynced }: Replication): string {
  if (isDesynced) return 'is desynced from its Galera cluster, so its data may be old'
  const age: string = describeAge(seconds)
  const since: string = seconds < replicationGraceSeconds.interrupted ? '' : ` for at least ${age}`
  const error: string = code ? ` (error ${code})` : ''
  if (state === 'behind') return `is ${age} behind its primary`
  if (state === 'starting') return since ? `has been synchronizing${since}` : 'is still synchronizing'
  if (reason === 'paused') return 'does not replicate: somebody has paused its replication'
  if (reason === 'error')
    return `does not replicate: it has stopped after an error${code ? ` (${code})` : ''}`
  if (reason === 'no source') return 'does not replicate: it is read-only, but has no primary'
  const source: string = reason === 'not at leader' ? 'the leader' : 'its primary'
  return `does not replicate: it ${since ? 'has had' : 'has'} no link to ${source}${since}${error}`
}
