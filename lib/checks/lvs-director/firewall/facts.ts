import type { Protocol } from '@lvs/host/addresses'
import type { ValueRange } from '@lvs/host/firewall'
import type { Tunnel } from '@lvs/host/ipvs'
import type { Method } from '@lvs/host/keepalived-conf'
import type { FirewallFacts } from '#shared/firewall/facts.ts'

/** The firewall rules, and the settings that decide how they see the packets of IPVS. */
export interface DirectorFirewallFacts {
  readonly firewall: FirewallFacts
  /** net.ipv4.vs.conntrack: IPVS keeps its connections in the table of connection tracking. undefined: unknown. */
  readonly conntrack?: boolean
  /** net.netfilter.nf_conntrack_tcp_loose: a connection may begin with any packet. undefined: unknown. */
  readonly loose?: boolean
  readonly services: readonly BalancedService[]
  /** Addresses of this host that rules exclude: no client has them. */
  readonly own?: readonly string[]
  /** Senders of multicast adverts that the rules may treat differently: the networks of the instances, and parts of them. */
  readonly senders?: readonly string[]
  /** For each firewall mark that keepalived.conf balances. */
  readonly marks?: readonly MarkFacts[]
  /** For each real server, the interface to its network: `lo` if it is this host itself. */
  readonly links: Readonly<Record<string, string>>
}

/** Which packets get a firewall mark. */
export interface MarkFacts {
  readonly family: 4 | 6
  readonly mark: number
  /** True if a rule sets the mark. */
  readonly isSet: boolean
  /** Set if rules set the mark only for something that this host does not have: `interface ens192`. */
  readonly foreign?: string
  /** The later rule that replaces the mark with another one. */
  readonly replaced?: { readonly mark: number; readonly rule: string; readonly removal: string }
  /** The only port for which rules set the mark, if real servers refuse it and it is not the port of the health checks. */
  readonly refused?: number
  /** The port that keepalived checks. */
  readonly checked?: number
}

/** An address and port, or a firewall mark, that keepalived.conf balances. */
export interface BalancedService {
  readonly family: 4 | 6
  readonly protocol: Protocol
  readonly address?: string
  readonly port?: number
  readonly mark?: number
  /** All addresses and ports that get this mark, if the rules name the addresses. Without ports: all of them. */
  readonly marked?: { readonly addresses: readonly string[]; readonly ports: readonly ValueRange[] }
  /** The clients that have had responses lately, if they are few. */
  readonly clients?: readonly string[]
  readonly servers: readonly BalancedServer[]
}

export interface BalancedServer {
  readonly address: string
  readonly port: number
  /** The port that keepalived checks; undefined if it does not connect. */
  readonly checked?: number
  readonly method: Method
  /** Only with TUN. Absent: ipip. */
  readonly tunnel?: Tunnel
}
