import type { Pool } from '../../../parsers/proxy/proxy.ts'
import type { LoggedError } from '../../../probe/host/unit-log.ts'

export interface ServedPool extends Pool {
  /** The services that lead there, as formatService() writes them. */
  readonly services: readonly string[]
}

/** A program that serves VIPs on this director. */
export interface OwnProgram {
  /** `HAProxy`, `nginx`, or else its unit. */
  readonly name: string
  readonly unit?: string | undefined
  readonly services: readonly string[]
  readonly pools: readonly ServedPool[]
  /** The socket at which root can give orders to HAProxy. */
  readonly socket?: string | undefined
  /** HAProxy has not shown its statistics, so its queues and limits are unknown. */
  readonly lacksStatistics?: true | undefined
  /** The last one of the last minutes. */
  readonly error?: LoggedError | undefined
}

export interface ProgramFacts extends OwnProgram {
  /** The limits of connections that it has reached, at two looks in a row. */
  readonly full?: readonly { readonly services: readonly string[]; readonly limit: number }[]
  readonly change?: FailedChange | undefined
  /** A notify script may start it. */
  readonly isScripted?: boolean
}

/** The files of a proxy differ from those that it has loaded, and it does not accept them. */
export interface FailedChange {
  /** The command that tests them. */
  readonly test: string
  /** What that reports. */
  readonly error: string | undefined
  /** A reload has failed. Its reason may only be in the log. */
  readonly reload: { readonly seconds: number; readonly error: string | undefined } | undefined
}
