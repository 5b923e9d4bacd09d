import type { Method } from '../../parsers/keepalived/model.ts'

/** The cluster as it is configured. */
export interface Layout {
  readonly name: string
  /** Only one host was checked. */
  readonly isOneHost?: true
  readonly directors: readonly NamedHost[]
  readonly realServers: readonly NamedHost[]
  readonly vips: readonly string[]
  readonly services: readonly VirtualService[]
  readonly instances?: readonly ConfiguredInstance[]
  /** Those of `vips` that a script moves. */
  readonly floating?: readonly FloatingAddress[]
}

export interface FloatingAddress {
  readonly address: string
  /** It follows the MASTER of this instance; undefined: of the only one. */
  readonly instance?: string
  /** The directors that should have it on an interface. */
  readonly bound: 'master' | 'all' | 'none'
}

/** A VRRP instance of one director. It needs the interfaces and trackers of its whole sync group. */
export interface ConfiguredInstance {
  readonly name: string
  readonly vips: readonly string[]
  readonly interfaces?: readonly string[]
  readonly trackers?: readonly string[]
}

export interface NamedHost {
  readonly name: string
  readonly addresses: readonly string[]
  readonly isBehindNat?: true
}

export interface VirtualService {
  /** As formatService() writes it. */
  readonly key: string
  /** Where clients connect to. For a firewall mark, only the site file knows. */
  readonly vip?: string
  readonly port?: number
  /** A firewall mark whose clients use UDP, according to the site file. */
  readonly isUdpMark?: true
  /** undefined for a program on the directors, such as HAProxy. */
  readonly scheduler?: string
  readonly servers: readonly Server[]
  /** What the monitoring host asks for as a client; undefined unless it uses HTTP. */
  readonly request?: PageRequest
  /** What it asks instead. `one-way`: a datagram that needs no answer. */
  readonly question?: 'dns' | 'datagram' | 'one-way'
  readonly sendsProxyHeader?: true
  /** Why it sends nothing to this UDP service. */
  readonly unasked?: WhyUnasked
}

/** `older agent`: its description has the health check, but not its question. */
export type WhyUnasked = 'no question' | 'secret' | 'older agent'

export interface PageRequest {
  readonly isTls: boolean
  /** Without its query. */
  readonly path: string
  /** undefined: it sends an address. */
  readonly host?: string
}

export interface HealthCheck {
  readonly type: string
  /** undefined for a script, a file or BFD. */
  readonly address?: string
  readonly port?: number
  readonly timeout?: number
  /** Only if it is known to ask for exactly one page. */
  readonly page?: PageRequest
  readonly comparesPage?: boolean
}

export interface Server {
  readonly address: string
  readonly port: number
  readonly method: Method
  readonly weight?: number
  readonly isSorry?: true
  /** undefined if they are unknown, or differ between the directors. */
  readonly checks?: readonly HealthCheck[]
}
