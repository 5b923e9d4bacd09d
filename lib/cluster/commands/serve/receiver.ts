import type { Finding } from '#rules/findings.ts'

/** The way by which one monitoring system sends its checks. */
export interface Front {
  /** Undefined if this host does not have this monitoring system. */
  describe(): Finding | undefined
  /** Answers the checks that run, and leaves the next ones to the monitoring system. */
  stop(): Promise<void>
}

/** So long may running checks delay the end: longer than the default of -t. */
export const patienceMs = 12_000
