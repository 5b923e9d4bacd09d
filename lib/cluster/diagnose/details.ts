import type { Inquiry } from '#model/group/changes/inquiry.ts'
import type { Service } from '#model/parts.ts'
import type { InstanceElectionState } from '#wire/answer.ts'
import type { NoFailoverReason } from './missed-failover/reason.ts'

/** Further explanations of a fault. They change no verdict. */
export interface FaultDetails {
  /** Why the VIP has not left the director on which its service fails. */
  readonly stay?: MissedFailover
  readonly disagreement?: HealthCheckDisagreement
  readonly cutOff?: CutOff
  /** What has changed since the fault was absent, and how its host differs. */
  readonly inquiry?: Inquiry
}

/** Hosts that are running, although one host gets no response from them. So the fault lies in the network between them. */
export interface CutOff {
  readonly hosts: readonly string[]
  /** The director that gets no response; undefined for the monitoring host. */
  readonly from: string | undefined
  /** What shows that the first host is running: `its agent answers`. */
  readonly sign: string
}

/** Why a failover has not saved a service: its VIP stays on the director where it fails, or a notify script had no effect. */
export interface MissedFailover {
  readonly vip: string
  readonly holder: string
  readonly instance: string
  /** The script that should have started the service, or moved its address. */
  readonly notify?: NonNullable<InstanceElectionState['notify']> & { readonly task: 'service' | 'address' }
  /** Why the VIP does not move. */
  readonly reason?: NoFailoverReason
  /** Why a usual tracked script would not help: it would fail on each standby, or its request would not hit the fault. */
  readonly caveat?: 'started by notify' | 'fault before the socket'
}

/** One way in which a health check differs from the request of a client. */
export type HealthCheckDifference =
  | { readonly of: 'no check' | 'ping' | 'connection only' | 'content' | 'records' }
  | {
      readonly of: 'address' | 'protocol' | 'port' | 'path'
      readonly check: string
      readonly client: string
    }
  | { readonly of: 'Host name'; readonly check: string | undefined; readonly client: string | undefined }
  | { readonly of: 'TLS'; readonly isUsed: boolean }

/** Clients fail on these real servers, but their health check passes. */
export interface HealthCheckDisagreement {
  readonly service: Service
  /** The names of the real servers. */
  readonly servers: readonly string[]
  readonly gap: HealthCheckDifference
  /** Clients get a page with the right status, but with the wrong content. */
  readonly isContent?: boolean
}
