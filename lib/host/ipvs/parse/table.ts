import type { ServiceId } from '#addresses/service.ts'
import type { Tunnel } from '../tunnel.ts'

/** How packets reach a real server. The kernel shows `Local` if the real server is this host. */
export type Forward = 'DR' | 'NAT' | 'TUN' | 'Local'

/** A real server of the kernel. */
export interface TableServer {
  readonly family: 4 | 6
  /** Canonical text of the address. */
  readonly address: string
  readonly port: number
  readonly forward: Forward
  /** undefined without TUN, or if the source does not show it. */
  readonly tunnel?: Tunnel
  readonly weight: number
  /** Thresholds of connections, 0 for none; undefined if the source does not show them. */
  readonly upper?: number
  readonly lower?: number
  /** The number of connections; undefined if the source does not show them. */
  readonly active?: number
  readonly inactive?: number
}

/** A virtual server of the kernel. */
export interface TableService {
  readonly service: ServiceId
  readonly scheduler: string
  /** Flags of the scheduler such as `sh-port`; undefined if the source does not show them. */
  readonly flags?: readonly string[]
  /** One-packet scheduling; undefined for an IPv6 address in `/proc/net/ip_vs`, which does not show it. */
  readonly onePacket: boolean | undefined
  /**
   * Set if the family of a firewall mark is a guess:
   * `/proc/net/ip_vs` does not show it, and neither a mask nor a real server reveals it.
   */
  readonly familyAssumed?: true
  readonly persistence?: {
    /** Jiffies in `/proc/net/ip_vs`, otherwise seconds. */
    readonly timeout: number
    /** Bits of the client's address that count. The default is all: 32 (IPv4) or 128 (IPv6). */
    readonly granularity: number
    /** Persistence engine such as `sip`; undefined for none, or if the source does not show it. */
    readonly engine?: string
  }
  readonly servers: readonly TableServer[]
}

/** The kernel's IPVS table. */
export interface Table {
  /** `/proc/net/ip_vs`, `ipvsadm -Sn` or `ipvsadm -Ln`: each shows other details. */
  readonly source: 'proc' | 'save' | 'list'
  /** The virtual servers by the keys of `formatService`, in the order of the source. */
  readonly services: ReadonlyMap<string, TableService>
}
