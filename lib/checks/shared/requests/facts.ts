import type { Model } from '@lvs/host/keepalived-conf'
import type { FirstHop, OwnAddress } from '@lvs/host/network'
import type { Failure, FailureKind } from '@lvs/host/probes'
import type { ConnectionFacts, HandshakeResult, HttpViolation, Timed } from '@lvs/host/requests'

export interface ServiceTarget {
  /** The VIP, or its name. */
  readonly host: string
  readonly port: number
  /** Default: TCP. */
  readonly protocol?: 'TCP' | 'UDP'
  /** The content of --config, if it has been read already. */
  readonly model?: Model
}

/** The responses of a service: through its VIP, and directly from its real servers. */
export interface ServiceFacts<Attempt> {
  /** A file or variable of this host that could not be read: nothing was sent then. */
  readonly problem?: Failure
  readonly vip: readonly Attempt[]
  readonly realServers: readonly Attempt[]
  /** The endpoints of real servers that were not probed, because the others took too long. */
  readonly skipped?: readonly string[]
  /** Further connections through the VIP that only read the certificate: a real server may have another one. */
  readonly certificates?: readonly Attempt[]
  /** Only set with --certificate-server or --certificate-name. */
  readonly handshakes?: readonly Handshake[]
  /** The name for SNI in the requests. Only set with `handshakes`. */
  readonly serverName?: string
  /** This host has the VIP itself: the connections did not leave it. */
  readonly own?: LocallyBoundVip
  /** The first hop of the packets for the VIP. Only set if nothing at the VIP has responded. */
  readonly firstHop?: FirstHop
}

export interface LocallyBoundVip extends OwnAddress {
  /**
   * What the IPVS of this host does with its own connections to the VIP. With `NAT` they reach a real server.
   * With `direct` (DR, TUN) no response can come back. With `marks` IPVS may not see them.
   * `nothing`: a program on this host responds.
   */
  readonly ipvs: 'nothing' | 'NAT' | 'direct' | 'marks'
}

/** The fields that every test request has, whatever its protocol. */
export interface ServiceAttempt {
  /** `192.0.2.10:25` */
  readonly endpoint: string
  readonly trouble?: Failure
  /** The last connection. */
  readonly connection?: ConnectionFacts
  /** The connection before all redirects, if there were any: its certificate is that of the VIP. */
  readonly firstConnection?: ConnectionFacts
}

/** A TLS handshake without a request. */
export interface Handshake extends ServiceAttempt {
  /** The name of --certificate-name. Absent: the name of the requests. */
  readonly name?: string
  readonly isVip: boolean
}

/** One test request over TCP. Times are in ms. */
export interface TcpAttempt extends ServiceAttempt, Partial<Timed> {
  readonly received?: string
  readonly bytes?: number
  /** For each text of -e, in their order: whether the response contains it. */
  readonly found?: readonly boolean[]
  readonly ended?: string
  /** The result of the protocol handshake. Only with --protocol. */
  readonly standing?: HandshakeResult
}

/** One redirect that was followed. */
export interface HttpRedirect {
  readonly status: number
  readonly to: string
}

interface SearchedText {
  readonly text: string
  readonly found: boolean
}

/** What was searched for in a response, and whether it was found. */
export interface ResponseSearchResults {
  readonly headers: readonly SearchedText[]
  readonly strings: readonly SearchedText[]
  readonly notStrings: readonly SearchedText[]
  readonly pattern?: SoughtPattern
  /** The pattern of -R, if -r is given too. */
  readonly secondPattern?: SoughtPattern
}

export type SoughtPattern = SearchedText & { readonly problem?: string }

/** One request, with the redirects it led to. Times in ms, from the first to the last of them. */
export interface HttpAttempt extends ServiceAttempt, Partial<Timed> {
  readonly status?: number
  readonly statusLine?: string
  readonly headers?: readonly (readonly [string, string])[]
  readonly hops: readonly HttpRedirect[]
  /** Why the last redirect was not followed. */
  readonly redirectProblem?: string
  readonly bodyBytes?: number
  readonly bodyCut?: boolean
  /** How many bytes were searched. It may be less than --max-body, because connections share the memory. */
  readonly searchedBytes?: number
  /** The status line contained a text of -e before its secrets were hidden. */
  readonly isExpected?: boolean
  readonly decodeProblem?: string
  /** The page may be valid, but the check has no decoder for its Content-Encoding. */
  readonly lacksDecoder?: boolean
  /** The rules of HTTP that the responses break, although clients accept them. */
  readonly flaws?: readonly HttpViolation[]
  readonly searched?: ResponseSearchResults
  /** The beginning of the body. */
  readonly excerpt?: string
  /** The parts that a health page of Kubernetes marks as failed, such as `[-]etcd failed`. */
  readonly failedParts?: string
  readonly firstByteMs?: number
}

/** True if no connection was made: the packets stop somewhere on their path to the service and back. */
export function failedToConnect({ trouble, connection, firstConnection }: ServiceAttempt): boolean {
  if (trouble === undefined || (connection ?? firstConnection) !== undefined) return false
  return ['timeout', 'refused', 'unreachable'].includes(trouble.kind)
}

/**
 * True if the peer is at fault.
 * The other failures mean that this host could not send the request or read the response, which is UNKNOWN.
 */
export function isPeersFault(kind: FailureKind): boolean {
  return !['denied', 'missing', 'unresolved', 'over-limit'].includes(kind)
}
