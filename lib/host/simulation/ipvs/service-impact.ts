import type { SecondsRange } from '../cluster-state.ts'

/** The predicted effect of an event on one virtual server, on the director that gets its clients afterwards. */
export interface PredictedServiceImpact {
  /** The virtual server, as formatService() writes it. */
  readonly key: string
  /** Absent for a firewall mark. */
  readonly vip?: string
  /** The pool, only behind a proxy. `before` and `after` then have the names of the servers. */
  readonly pool?: string
  /** The websites of the pool, if they have names. */
  readonly websites?: readonly string[]
  readonly director: string
  /** The director that had its clients, if that is another one. */
  readonly from?: string
  /** The addresses of the real servers that get new clients. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  readonly outcome: ServiceOutcome
  /** The outcome before the event. Absent if no director had its clients. */
  readonly was?: ServiceOutcome
  readonly cause?: OutcomeReason
  /** Real servers that get clients although they are dead or drained: until `noticed`, or else for good. */
  readonly wrong?: readonly string[]
  /** How long some new clients fail, until a health check notices. */
  readonly noticed?: SecondsRange
  /** True if the proxy has no health checks, so it retries the dead server again and again, and then another one. */
  readonly isTriedAgain?: true
  /** With NAT: the real servers send their answers to this address, but another director has it. */
  readonly gateway?: { readonly address: string; readonly director: string }
  /** The weights of the remaining real servers add up to less than the quorum needs. */
  readonly quorum?: { readonly weight: number; readonly needed: number }
  /**
   * What happens to UDP clients that keep their port. `stay`: on the dead real server, for as long as they send.
   * `wait`: until their entries expire. `may wait`: the setting that decides this is unknown.
   */
  readonly flows?: 'stay' | 'wait' | 'may wait'
  /** Open connections that break. Absent if that is unknown. */
  readonly broken?: number
  /** Further connections without a synchronized copy. They may be so new that the copy is still in transit. */
  readonly young?: number
  /** Why the director lacks connections. */
  readonly loss?: ConnectionLossReason
  /** The VIP of this firewall mark is unknown, and only some VIPs move. So its clients may stay where they are. */
  readonly mayStay?: true
}

/**
 * What the clients of a virtual server get. `missing`: the director lacks this virtual server.
 * `some fail`: a dead real server keeps getting clients. `no way back`: the responses go to another director.
 */
export type ServiceOutcome =
  | 'served'
  | 'some refused'
  | 'some fail'
  | 'sorry server'
  | 'no server'
  | 'no way back'
  | 'missing'
  | 'unknown'

/** Why a virtual server has its `ServiceOutcome`. */
export type OutcomeReason =
  /** Of `some refused`: a hash meets weight 0, or real servers are full. `hash` may also explain `unknown` and `sorry server`. */
  | 'hash'
  | 'threshold'
  /** Of `some fail`. `persistence`: persistent clients stay on an inhibited real server. */
  | 'no health check'
  | 'persistence'
  /** Of `noticed` after a failover: the health checks of the director have not run yet. With alpha, it has no real server until then. */
  | 'ha_suspend'
  | 'start'
  | 'alpha'
  /** Of `unknown`: the database must first choose another leader, nothing shows that another server works, or the pool is unknown. */
  | 'leader'
  | 'unproven'
  | 'pool unseen'
  /** Of `unknown`: at most half of the API servers of Kubernetes remain. */
  | 'etcd'
  /** Of `missing`: its file lacks the virtual server too. */
  | 'not configured'

/** Why the director that takes over lacks open connections. */
export type ConnectionLossReason =
  /** Their real server is the old director itself, and the new one does not use it. */
  | 'own server'
  /** One of the two directors has no lvs_sync_daemon. */
  | 'no sync'
  /** Both have one, but no copies arrive. */
  | 'sync fails'
  /** Copies arrive, but not of these connections. */
  | 'not copied'
  /** The director has just started. */
  | 'start'
  /** sloppy_tcp would continue them, but the director may choose other real servers. */
  | 'other hash'
