import type { Downstream, Replication } from '#core/replication.ts'

/** What a database tells about its other clients, and about its replication. Each part is absent if it does not show that. */
export interface Condition {
  /** Why it refuses writes. A node of Galera refuses all statements. */
  readonly refusal?: 'memory' | 'replicas' | 'galera' | undefined
  /** Bytes. Only if it cannot evict keys. */
  readonly memory?: Usage | undefined
  readonly connections?: Usage | undefined
  /** It has rejected a connection while the check was watching. */
  readonly isRejecting?: boolean | undefined
  /** The clients that have waited longer than `lockSeconds`, and the longest time. */
  readonly waiting?: { readonly clients: number; readonly seconds: number } | 'no privilege' | undefined
  /** The commits that hang. */
  readonly stall?: Stall | 'no privilege' | undefined
  /** Its settings let each commit wait for more replicas than it has. An idle server shows that too. */
  readonly lacksSyncReplica?: boolean | undefined
  /** Only a replica has it. */
  readonly replication?: Replication | undefined
  /** Only a primary has them. */
  readonly replicas?: readonly Downstream[] | 'no privilege' | undefined
  /** The server has not answered these questions. */
  readonly isUnread?: true
}

export interface Stall {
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

/** A server shows the age of a statement, but not of its commit. The commit of a long statement is over a moment later. */
export async function confirmStall(
  ask: () => Promise<Condition>,
  wait: (ms: number) => Promise<void>,
): Promise<Condition> {
  const first: Condition = await ask()
  if (typeof first.stall !== 'object') return first
  await wait(secondReadingMs)
  return ask()
}

export function isNearLimit(usage: Usage | undefined): usage is Usage {
  return usage !== undefined && usage.used >= nearShare * usage.limit
}

/** undefined for anything but a plain number that is not negative. */
export function readAmount(value: unknown): number | undefined {
  const text: string = typeof value === 'number' || typeof value === 'string' ? `${value}` : ''
  return /^\d{1,15}(?:\.\d{1,9})?$/.test(text) ? Number(text) : undefined
}

/** For a time. The schemas of a look accept no larger one. */
export function readSeconds(value: unknown): number | undefined {
  const seconds: number | undefined = readAmount(value)
  return seconds && Math.min(Math.round(seconds), 1e9)
}

export function readUsage(used: unknown, limit: unknown): Usage | undefined {
  const [part, whole] = [readAmount(used), readAmount(limit)]
  return part === undefined || !whole ? undefined : { used: part, limit: whole }
}
