import type { ReplicaSeenByPrimary, Replication } from '../replication.ts'

/**
 * What a database reports about its other clients, and about its replication.
 * Each part is absent if the server does not show it.
 */
export interface DatabaseHealth {
  /** Why the server refuses writes. A node of Galera refuses all statements. */
  readonly refusal?: 'memory' | 'replicas' | 'galera' | undefined
  /** Used and maximum memory in bytes. Set only if the server cannot evict keys. */
  readonly memory?: Usage | undefined
  readonly connections?: Usage | undefined
  /** The server has rejected a connection during the check. */
  readonly isRejecting?: boolean | undefined
  /** The clients that have waited longer than `lockSeconds`, and the longest time. */
  readonly waiting?: { readonly clients: number; readonly seconds: number } | 'no privilege' | undefined
  /** The commits that hang. */
  readonly stall?: CommitStall | 'no privilege' | undefined
  /** The settings let each commit wait for more replicas than the server has. An idle server shows that too. */
  readonly lacksSyncReplica?: boolean | undefined
  /** The state of replication. Set only for a replica. */
  readonly replication?: Replication | undefined
  /** The connected replicas. Set only for a primary. */
  readonly replicas?: readonly ReplicaSeenByPrimary[] | 'no privilege' | undefined
  /** The server has not answered these queries. */
  readonly isUnread?: true
}

/** Clients of a database whose commits wait, and what they wait for. */
export interface CommitStall {
  readonly cause: 'replica' | 'disk' | 'unknown'
  readonly clients: number
}

export interface Usage {
  readonly used: number
  readonly limit: number
}

export const lockSeconds: number = 30
const nearShare: number = 0.9

export const secondReadingMs: number = 1_000

/**
 * Queries the server, and again a moment later if commits seem to hang.
 * A server shows the age of a statement, but not of its commit. The commit of a long statement is over a moment later.
 */
export async function confirmStall(
  ask: () => Promise<DatabaseHealth>,
  wait: (ms: number) => Promise<void>,
): Promise<DatabaseHealth> {
  const first: DatabaseHealth = await ask()
  if (typeof first.stall !== 'object') return first
  await wait(secondReadingMs)
  return ask()
}

/** True if a database uses nearly all of a limit, such as that of its connections. */
export function isNearLimit(usage: Usage | undefined): usage is Usage {
  return usage !== undefined && usage.used >= nearShare * usage.limit
}

/** Parses a plain number that is not negative; undefined for anything else. */
export function readAmount(value: unknown): number | undefined {
  const text: string = typeof value === 'number' || typeof value === 'string' ? `${value}` : ''
  return /^\d{1,15}(?:\.\d{1,9})?$/.test(text) ? Number(text) : undefined
}

/** Parses a duration in seconds, and caps it at the maximum that the schemas of a snapshot accept. */
export function readSeconds(value: unknown): number | undefined {
  const seconds: number | undefined = readAmount(value)
  return seconds && Math.min(Math.round(seconds), 1e9)
}

export function readUsage(used: unknown, limit: unknown): Usage | undefined {
  const [part, whole] = [readAmount(used), readAmount(limit)]
  return part === undefined || !whole ? undefined : { used: part, limit: whole }
}
