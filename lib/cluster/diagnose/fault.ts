import type { About } from '../../core/finding.ts'
import type { Impact } from '../../core/rule.ts'
import type { State } from '../../core/state.ts'
import type { Service } from '../model/parts.ts'
import type { Statement } from '../model/problem.ts'
import type { Standing } from '../wire/answer.ts'
import type { StayReason } from './stay/reason.ts'

/** One fault, with everything that the checks report about it. */
export interface Fault {
  readonly cause: Statement
  /** The cause itself, and the same statement of other hosts or checks. */
  readonly alike: readonly Statement[]
  readonly consequences: readonly Statement[]
  /** The consequences that it may explain, but need not. */
  readonly uncertain: ReadonlySet<Statement>
  /** Other problems lie on the way of its service, but do not explain it. */
  readonly hasOthersOnItsWay: boolean
  readonly state: State
  /** The worst that its statements mean for clients. */
  readonly clients: Impact
  /** The statements that clients feel. */
  readonly hurting: readonly Statement[]
  readonly hurtsUsers: boolean
  /** It follows from planned work, and clients do not feel it. */
  readonly isPlanned: boolean
  readonly harms: readonly Harm[]
  /** Why the VIP has not left the director on which its service fails. */
  readonly stay?: Stay
  readonly disagreement?: Disagreement
  readonly cutOff?: CutOff
}

/** What clients use: a service, or a VIP without any. */
export type Target = Service | string

/** What one fault does to the clients of one target. */
export interface Harm {
  readonly target: Target
  readonly state: 'CRITICAL' | 'WARNING'
  /** Only these websites or pools of the service fail. */
  readonly part?: Pick<About, 'websites' | 'pools'> | undefined
  /** The statement that shows it. */
  readonly statement: Statement
  /** A connection through the VIP has shown it. Otherwise another check expects it. */
  readonly isSeen: boolean
}

/** Hosts that are running, although they are silent towards one host. So the fault lies between the two. */
export interface CutOff {
  readonly hosts: readonly string[]
  /** The director that gets no answer; undefined for the monitoring host. */
  readonly from: string | undefined
  /** That of the first host. */
  readonly sign: SignOfLife
}

/** What shows that a host is running. */
export type SignOfLife =
  | { readonly of: 'agent' | 'request' | 'ping' }
  | { readonly of: 'health check'; readonly director: string }
  | { readonly of: 'VIP'; readonly vip: string }

/** Why a failover has not saved a service: its VIP stays on the director where it fails, or a notify script had no effect. */
export interface Stay {
  readonly vip: string
  readonly holder: string
  readonly instance: string
  /** The script that should have started the service, or moved its address. */
  readonly notify?: NonNullable<Standing['notify']> & { readonly task: 'service' | 'address' }
  readonly reason?: StayReason
  /** Why a usual tracked script would not help: it would fail on each standby, or its request would not meet the fault. */
  readonly caveat?: 'started by notify' | 'fault before the socket'
}

/** In what a health check differs from the request of a client. */
export type CheckGap =
  | { readonly of: 'no check' | 'ping' | 'connection only' | 'content' | 'records' | 'source address' }
  | {
      readonly of: 'address' | 'protocol' | 'port' | 'path' | 'timeout'
      readonly check: string
      readonly client: string
    }
  | { readonly of: 'Host name'; readonly check: string | undefined; readonly client: string | undefined }
  | { readonly of: 'TLS'; readonly isUsed: boolean }

/** A health check and a client get different results from the same real servers. */
export interface Disagreement {
  /** `blind`: clients fail, but keepalived uses the real servers. `wrong`: it has removed them, but they serve a client. */
  readonly kind: 'blind' | 'wrong'
  readonly service: Service
  /** Their names. */
  readonly servers: readonly string[]
  readonly gaps: readonly CheckGap[]
  /** Clients get a page with the right status, but with the wrong content. */
  readonly isContent?: boolean
}
