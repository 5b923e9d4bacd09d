import type { RequestFailure } from './traffic.ts'

/** One line of an access log. It never leaves its host. */
export interface LoggedRequest {
  /** The end of the request, in milliseconds since the epoch. */
  readonly time: number
  /**
   * The subjects for which the request counts, such as its program, its website, its pool and its server.
   * The smallest comes last.
   */
  readonly keys: readonly string[]
  readonly status?: number | undefined
  /** True if the proxy itself has responded, and no server. */
  readonly isOfProxy?: boolean | undefined
  readonly failure?: RequestFailure | undefined
  readonly ms?: number | undefined
  readonly client?: string | undefined
  /** The URL path, without its query. */
  readonly path?: string | undefined
}
