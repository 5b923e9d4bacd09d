import type { Finding } from '#rules/findings.ts'

/** The interface through which `lvs-checks serve` receives checks from one monitoring system. */
export interface CheckReceiver {
  /** Returns the status for `serve --status`; undefined if this host does not have this monitoring system. */
  describe(): Finding | undefined
  /** Finishes the running checks, and leaves later ones to the monitoring system. */
  stop(): Promise<void>
}

/** The maximum time for which running checks delay a shutdown. It is longer than the default of -t. */
export const shutdownGraceMs = 12_000
