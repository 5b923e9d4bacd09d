import type { RequestFailure } from './traffic.ts'

/** One line of an access log. It never leaves its host. */
export interface LoggedRequest {
  /** Of its end, in milliseconds since the epoch. */
  readonly time: number
  /** It counts for each of these subjects, such as its program, its website, its pool and its server. The smallest comes last. */
  readonly keys: readonly string[]
  readonly status?: number | undefined
  /** The proxy has answered, and no server. */
  readonly isOfProxy?: boolean | undefined
  readonly failure?: RequestFailure | undefined
  readonly ms?: number | undefined
  readonly client?: string | undefined
  /** Without its query. */
  readonly path?: string | undefined
}
