import type { Table } from '@lvs/host/ipvs'
import type { VirtualServer } from '@lvs/host/keepalived-conf'
import type { ExpectedFacts, HeldVip } from '../../facts.ts'
import type { MtuRejections } from '../facts.ts'

/** The input for examining the path of client packets through this director. */
export interface PathRequest {
  readonly expected: ExpectedFacts
  /** The VIPs on this host, without those of a real server. */
  readonly vips: readonly HeldVip[]
  readonly table: Table
  /** The virtual servers of keepalived.conf. */
  readonly blocks?: readonly VirtualServer[]
  /** The real servers that are this host itself. */
  readonly localServers?: readonly string[]
  /** True if persistent clients stay with a real server that has weight 0. */
  readonly keepsDrainedClients?: boolean
  /** The option --no-ping is set: real servers that work get no pings. */
  readonly skipsCables?: boolean
  /** Real servers that keepalived has removed several times lately. */
  readonly restless?: readonly string[]
  /** When the instances of this host became MASTER according to the log, in milliseconds since the epoch. */
  readonly takeovers?: readonly number[]
  /** A process in the network namespace of IPVS, if that is another one. */
  readonly pid: number | undefined
  /** The result of `watchRejections`. Sampling takes seconds, so it starts at the beginning of the check. */
  readonly rejections?: Promise<readonly MtuRejections[]>
  /** The check may use the rights of root. */
  readonly isPrivileged: boolean
}
