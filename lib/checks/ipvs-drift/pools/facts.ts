import type { Action } from '@lvs/host/findings'
import type { HealthCheckResult } from '@lvs/host/keepalived'
import type { Outcome } from '@lvs/host/probes'
import type { State } from '@lvs/plugin'

/** What `check_ipvs_drift --agent` reports about the pools and the real servers of its director. */
export interface DirectorPools {
  /** Set if the director reaches no real server. Its own network is then the likely cause. */
  readonly isCutOff?: boolean
  readonly pools: readonly PoolState[]
  readonly servers: readonly ServerState[]
}

export interface PoolState {
  /** As namePool() writes it. */
  readonly name: string
  readonly virtualServers: number
  readonly configured: number
  readonly up: number
  /** The percentage of real servers that are up, drained or standbys. undefined without real servers. */
  readonly share?: number
  /** Connections. */
  readonly active: number
  readonly inactive: number
  /** Set if its health checks wait for the VIP, which is on another director. */
  readonly isSuspended?: true
  readonly problem?: ReportedProblem
}

export interface ServerState {
  readonly address: string
  /** True if a health check would remove it. */
  readonly isChecked: boolean
  /** Set if the director has removed it from a virtual server. */
  readonly problem?: ReportedProblem
}

/** A finding of check_ipvs_drift on a director. */
export interface ReportedProblem {
  readonly rule: string
  readonly state: State
  readonly text: string
  readonly actions: readonly Action[]
}

/** What `check_ipvs_drift --remote` has gathered. */
export interface RemoteFacts {
  readonly directors: readonly DirectorAnswer[]
  readonly requests: readonly OwnRequest[]
  /** The result of the check on the real server. It is only asked for the cause of a failure. */
  readonly agent?: {
    readonly isCritical: boolean
    readonly text: string
    readonly rule?: string
    readonly hints?: readonly string[]
  }
}

/** The answer of a director, with only the pool or the real server that the call is about. */
export interface DirectorAnswer {
  readonly name: string
  readonly answer: Outcome<DirectorPools>
}

/** A health check that the monitoring host has repeated. */
export interface OwnRequest {
  /** `192.0.2.21:80` */
  readonly endpoint: string
  readonly seconds: number
  readonly verdict: HealthCheckResult
}
